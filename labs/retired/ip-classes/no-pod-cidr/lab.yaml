schema: workbook.lab/v2
version: 2
seed: 1109
answer: commands
views: [address, object]
cluster: { nodeIpam: { clusterCidr: 10.244.0.0/22, nodeMask: 24 } }
setUp:
  - |-
    kubectl create -f - <<'EOF'
    apiVersion: v1
    kind: Node
    metadata:
      name: worker-3
      annotations: { example.com/note: Waiting for a new disk. Back on Monday. }
    ---
    apiVersion: v1
    kind: Node
    metadata:
      name: worker-4
      annotations: { example.com/note: Returned to the vendor in March. }
    EOF
  - sleep 2
  - |-
    kubectl create -f - <<'EOF'
    apiVersion: v1
    kind: Node
    metadata:
      name: worker-5
      annotations: { example.com/note: New. Boot it once it has a Pod CIDR. }
    EOF
  - sleep 2
mayChange: [Node worker-*]
durationSeconds: 20

predictions:
  - { id: prefix, kind: number, unit: count, answer: 19 }

picture:
  view: pool
  of: pod-cidrs
  needs: [worker-1, worker-2, worker-3, worker-5]
  note: example.com/note
  facts:
    returned:
      source: nodes
      value: Returned to the vendor
      look: kubectl describe node worker-4
      hides: [node worker-4]
    repair: { source: nodes, value: Back on Monday, look: kubectl describe node worker-3, hides: [node worker-3] }

checks:
  - id: block
    points: 3
    conditions:
      - object: node/worker-5
        cel: object.?spec.?podCIDR.orValue("") != ""
        phrase: none
      - message: block/free
        objects: nodes
        cel: >-
          objects.filter(n, n.metadata.name == "worker-5").all(own,
            own.spec.podCIDR.matches("^10[.]244[.][0-3][.]0/24$") &&
            objects.filter(n, n.?spec.?podCIDR.orValue("") == own.spec.podCIDR).size() == 1)
        observed: objects.filter(n, n.metadata.name == "worker-5")[0].spec.podCIDR
  - id: kept
    guard: true
    critical: true
    conditions:
      - { object: node/worker-1, field: spec.podCIDR, equals: 10.244.0.0/24 }
      - { object: node/worker-2, field: spec.podCIDR, equals: 10.244.1.0/24 }
      - { object: node/worker-3, field: spec.podCIDR, equals: 10.244.2.0/24 }
  - id: prefix
    prediction: prefix
    diagnoses:
      - { answer: 20, message: sixteen }

replies:
  harms: [block/free]
