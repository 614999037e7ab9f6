schema: workbook.lab/v2
version: 3
seed: 522
answer: files
simulatedOnly: add-ons
cluster:
  nodes: [{ name: worker-1, images: all }]
  addOns: [ingress-controller]
  loadBalancers: [203.0.113.10]
editable: [ferry.yaml, network.yaml]
setUp:
  - "echo '<h1>Next ferry: 09:40</h1>' > index.html"
  - printf 'FROM nginxinc/nginx-unprivileged:1.28\nCOPY index.html /usr/share/nginx/html/\n' > Dockerfile
  - docker login registry.workbook.example -u learner -p secret
  - docker build --push -t registry.workbook.example/ferry:1.0 .
  - kubectl create secret docker-registry registry --docker-server=registry.workbook.example --docker-username=learner --docker-password=secret
  - sleep 3
settleSeconds: 35
durationSeconds: 55
traffic: [{ name: passengers, service: ferry, port: 80, requestsPerSecond: 5 }]
faults:
  - {
      atSeconds: 0,
      delay: { from: control-plane/kube-apiserver, to: worker-1/kube-proxy, millis: 2500 },
      forSeconds: 54,
    }
  - { id: release, atSeconds: 1, steps: [{ background: kubectl rollout restart deployments }] }

picture:
  view: requests
  traffic: passengers
  apps:
    - name: ferry
      replicas: 2
      parts:
        - {
            kind: secret,
            name: imagePullSecrets,
            command: "kubectl get pods -o jsonpath='{.items[0].spec.imagePullSecrets[*].name}'",
            matches: .,
          }
        - {
            kind: probe,
            command: "kubectl get deployment ferry -o jsonpath='{.spec..readinessProbe..port}' | sed 's/^./:&/'",
            matches: .,
          }
        - {
            kind: timer,
            name: preStop,
            command: "kubectl get deployment ferry -o jsonpath='{.spec..preStop}' | grep -oE '[0-9]+' | sed 's/.*/sleep &/'",
            matches: 'sleep ([3-9]|\d\d)',
            wanted: "> 3",
          }
  requests:
    - { to: ferry, command: "curl -sSi -m 2 -H 'Host: ferry.example' http://203.0.113.10" }
  facts:
    secret:
      source: events
      value: Failed to pull
      lacks: imagePullSecrets
      look: kubectl get pods -o yaml
      hides: [part imagePullSecrets]
    probe:
      source: deployments
      value: "Containers:\n"
      lacks: readiness*
      look: kubectl get deployment ferry -o yaml
      hides: [part probe]
    pause:
      source: deployments
      value: terminationGracePeriodSeconds
      lacks: preStop
      look: kubectl get deployment ferry -o yaml
      hides: [part preStop]

checks:
  - id: running
    conditions:
      - { command: kubectl get deployments --no-headers, matches: '^\S+ +2/2 +2 .*$' }
  - id: reachable
    points: 2
    conditions:
      - { command: "curl -sS -m 2 -H 'Host: ferry.example' 203.0.113.10", matches: Next ferry }
  - id: release
    points: 2
    conditions:
      - { traffic: passengers }
      # The real server listens before kube-proxy has caught up, so this releases a version that never responds.
      - message: release/probe
        after:
          - >-
            kubectl get deployments -o json
            | jq '.items[].spec.template.spec.containers[] |= (.command = ["sleep", "600"] | del(.args))' | kubectl replace -f -
          - sleep 30
        objects: pods
        cel: >-
          objects.all(p, p.spec.containers[0].?command.orValue([]) != ["sleep", "600"]
          || !p.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))
prerequisites: { reachable: [running], release: [running] }
