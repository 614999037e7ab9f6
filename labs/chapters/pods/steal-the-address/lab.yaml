schema: workbook.lab/v2
version: 2
answer: commands
claims: [000-39, 000-43, 000-51]
level:
  series: pods
  number: 6
  section: the-sandbox-holds-the-pod-together
  begin: { prompt: kubectl exec bakery-0 -c shop -- kill 1 }
  example: |-
    ssh NODE lsns         # <<namespaces>>
    ssh NODE crictl ps    # <<containers>>
    ssh NODE crictl pods  # <<pods>>
    # <<stopp>>
  draws: run
cluster: { nodes: [{ name: worker-1, images: all }] }
setUp:
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: bakery }
    spec:
      selector: { matchLabels: { app: bakery } }
      template:
        metadata: { labels: { app: bakery } }
        spec:
          containers:
            - { name: shop, image: workbook.example/bakery-shop:1.0 }
            - { name: baker, image: workbook.example/baker:1.0 }
    EOF
  - sleep 5
mayChange: [Pod default/bakery-0, StatefulSet default/bakery]
# A container that was restarted several times waits out its back-off.
settleSeconds: 60

picture:
  view: bakery
  orders: [coffee]
  show: [sandbox, restarts]
  facts:
    pause: { goal: holder, value: " /pause", look: ssh worker-1 lsns, hides: [pause] }

reads:
  pause: { from: [processes, sandboxes, containers], of: [worker-1, node-debugger-*], matches: pause }
  sandboxes: { from: sandboxes, matches: ^POD ID }
  containers: { from: containers, matches: ^CONTAINER }

checks:
  - { id: holder, code: true }
  - { id: address, code: true }
