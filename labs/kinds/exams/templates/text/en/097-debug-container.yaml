title: Inspect a container that has no shell
task: |
  The Service `<<app>>` in the namespace `<<namespace>>` refuses connections, and the image of the Pod `<<app>>` has no shell. Do not delete that Pod or change its container.

  1. Add a container named `<<name>>`, with the image `busybox:1.37`, to the running Pod.
  2. Write the TCP port on which the application really listens to `/opt/answers/port.txt`.
  3. Make port 8080 of the Service reach the application.
checks:
  container: The Pod has the ephemeral container
  port: port.txt has the listening port
  service: The Service responds on port 8080
phrases:
  ephemeral: no ephemeral container has this name and image
explanation: |
  `kubectl debug` adds an ephemeral container, which shares the Pod's network, so `netstat` shows the application's sockets. `containerPort` is only a declaration, and can be wrong.
