title: Repair a Service
task: |
  In the namespace `<<namespace>>`, requests to `http://<<app>>` fail, although the Pods of the Deployment `<<app>>` are healthy. You can test from the Pod `client`.

  1. Make the Service `<<app>>` select the Deployment's Pods, and no others.
  2. Make it respond on port 80.

  Change only the Service.
checks:
  selected: The Service selects both Pods
  responds: The Service responds on port 80
phrases:
  endpoints: the Service's endpoints are not exactly the Deployment's two Pods
explanation: |
  If a Service has no ready endpoints, check that its selector matches ready Pods, and that they declare its `targetPort` if that is a name. If it has endpoints and still refuses connections, compare its `targetPort` with the port on which the container listens.
