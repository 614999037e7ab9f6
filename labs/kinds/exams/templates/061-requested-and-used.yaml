covers: { cka: troubleshooting/usage, ckad: observability/monitoring }
chapter: resources
variables:
  k: kubectl -n <<namespace>>
  nodes:
    - { full: worker-1, busy: worker-2 }
    - { full: worker-2, busy: worker-1 }
  containers:
    - { first: 320, second: 60, largest: api }
    - { first: 70, second: 280, largest: cache }
  cpu: { from: 900, to: 1800, step: 100 }
cluster: { workers: 2, addOns: [metrics-server] }
objects: |
  apiVersion: v1
  kind: Pod
  metadata: { name: <<app>> }
  spec:
    nodeName: <<nodes.busy>>
    containers:
      - name: api
        image: workbook.example/web-app:1.0
        env: [{ name: MEMORY_MB, value: "<<containers.first>>" }]
        resources: { requests: { cpu: 300m } }
      - name: cache
        image: workbook.example/web-app:1.0
        env: [{ name: MEMORY_MB, value: "<<containers.second>>" }, { name: PORT, value: "8081" }]
  ---
  apiVersion: v1
  kind: Pod
  metadata: { name: <<other>> }
  spec:
    nodeName: <<nodes.full>>
    containers: [{ name: web, image: "nginx:1.27", resources: { limits: { cpu: <<cpu>>m } } }]
  ---
  apiVersion: v1
  kind: Pod
  metadata: { name: <<other>>-preview }
  spec:
    nodeName: <<nodes.busy>>
    containers: [{ name: web, image: "nginx:1.27" }]
setUp: [sleep 35]
mayChange: []
durationSeconds: 1
checks:
  - id: node
    conditions: [{ command: cat /opt/answers/node.txt, matches: '^<<nodes.full>>\s+<<cpu>>m?$' }]
  - id: container
    conditions: [{ command: cat /opt/answers/container.txt, matches: ^<<containers.largest>>$ }]
  - id: class
    conditions: [{ command: cat /opt/answers/best-effort.txt, matches: "^(pod/)?<<other>>-preview$" }]
solution: |
  kubectl describe nodes | grep -E '^Name:|^  cpu  '
  echo <<nodes.full>> <<cpu>>m > /opt/answers/node.txt
  <<k>> top pod <<app>> --containers
  echo <<containers.largest>> > /opt/answers/container.txt
  <<k>> get pods -o jsonpath='{.items[?(@.status.qosClass=="BestEffort")].metadata.name}' > /opt/answers/best-effort.txt
right:
  without-the-unit: { replace: { <<cpu>>m: "<<cpu>>" } }
wrong:
  node-with-more-pods: { replace: { echo <<nodes.full>>: echo <<nodes.busy>> }, fails: node }
  other-class: { replace: { BestEffort: Burstable }, fails: class }
