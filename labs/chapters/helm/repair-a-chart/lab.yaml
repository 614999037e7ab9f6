schema: workbook.lab/v2
version: 2
seed: 483
answer: files
simulatedOnly: own-nodes
cluster: { nodes: [{ name: worker-1, images: all }] }
editable: [chart/templates/deployment.yaml, chart/templates/service.yaml]
files:
  - chart/templates/deployment.yaml
  - chart/templates/service.yaml
  - chart/values.yaml
  - chart/Chart.yaml
  - lunch.yaml
  - dinner.yaml
apply:
  - helm upgrade --install lunch ./chart -f lunch.yaml
  - helm upgrade --install dinner ./chart -f dinner.yaml
durationSeconds: 8

picture:
  view: requests
  apps:
    - name: lunch
      replicas: 1
      parts:
        [{ kind: memory, command: "kubectl get deployment lunch -o jsonpath='{.spec..limits.memory}'", wanted: 64Mi }]
    - name: dinner
      replicas: 2
      parts:
        [{ kind: memory, command: "kubectl get deployment dinner -o jsonpath='{.spec..limits.memory}'", wanted: 128Mi }]
  requests: [{ service: lunch, to: lunch }, { service: dinner, to: dinner }]

checks:
  - id: limits
    conditions:
      # The templates may give their objects any names, so Helm's annotation says which release an object belongs to.
      - each: { lunch: 64Mi, dinner: 128Mi }
        objects: deployments
        cel: >-
          objects.exists(d, d.metadata.annotations["meta.helm.sh/release-name"] == "<<id>>"
          && d.spec.template.spec.containers.all(c, c.?resources.?limits.?memory.orValue("") == "<<value>>"))
        observed: >-
          objects.map(d, d.metadata.name + ": " + d.spec.template.spec.containers[0].?resources.?limits.?memory.orValue("<none>")).join(", ")
      - message: other-values
        command: helm template dinner ./chart -f dinner.yaml --set resources.limits.memory=32Mi | grep memory
        contains: 32Mi
  - id: replicas
    conditions:
      - each: &replicas { lunch: 1, dinner: 2 }
        objects: deployments
        cel: >-
          objects.exists(d, d.metadata.annotations["meta.helm.sh/release-name"] == "<<id>>"
          && d.status.?readyReplicas.orValue(0) == <<value>>)
        observed: 'objects.map(d, d.metadata.name + ": " + string(d.status.?readyReplicas.orValue(0))).join(", ")'
      - message: other-values
        command: "helm template dinner ./chart -f dinner.yaml --set replicaCount=3 | grep replicas:"
        contains: "3"
  - id: services
    conditions:
      - each: *replicas
        command: >-
          of() { helm get manifest <<id>> | yq "select(.kind == \"$1\") | .metadata.name"; };
          kubectl get endpointslices -l kubernetes.io/service-name=$(of Service) -o jsonpath='{..targetRef.name}'; echo; of Deployment
        cel: >-
          [stdout.split("\n")].all(lines, lines.size() == 2 && lines[0].split(" ").size() == <<value>>
          && lines[0].split(" ").all(pod, pod.startsWith(lines[1] + "-")))
        observed: 'stdout.contains("\n") ? stdout.split("\n")[0].replace(" ", ", ") : ""'
prerequisites: { services: [replicas] }

diagnoses:
  - message: limits/none
    checks: [limits]
    objects: deployments
    cel: objects.exists(d, d.spec.template.spec.containers.all(c, !c.?resources.?limits.hasValue()))

replies:
  harms: [limits/none]
