schema: workbook.lab/v2
version: 3
answer: commands
claims: [000-102, 000-103, 000-105]
level:
  series: ip-classes
  number: 5
  section: read-the-error
  draws: cluster
  begin: { prompt: kubectl get pods -o wide }
  example: |-
    kubectl describe pods
    kubectl set env deploy/NAME VARIABLE=VALUE
cluster: { nodes: [{ name: worker-1, images: all }] }
setUp:
  - |-
    kubectl apply -f - <<'EOF'
    apiVersion: apps/v1
    kind: Deployment
    metadata: { name: shop }
    spec:
      strategy: { type: Recreate }
      selector: { matchLabels: { app: shop } }
      template:
        metadata: { labels: { app: shop } }
        spec:
          terminationGracePeriodSeconds: 1
          containers:
            - name: server
              image: busybox:1.37
              command: [httpd, -f, -p, "$(BIND_TO):8080"]
              env: [{ name: BIND_TO, value: 127.0.0.1 }]
              readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 }
            - name: sidecar
              image: busybox:1.37
              command: [sleep, infinity]
    EOF
  - sleep 10
mayChange: [Deployment default/shop, ReplicaSet default/shop-*, Pod default/shop-*]
settleSeconds: 8
durationSeconds: 2

picture:
  view: address-map
  scene: listener
  node: worker-1
  pod: shop
  port: 8080
  goals: [{ kind: clients, check: clients }, { kind: sidecar, check: sidecar }]
  facts:
    setting:
      source: [pods, deployments, replicasets, exec]
      value: 127.0.0.1
      look: kubectl describe deployment shop
      hides: [listener]
    probe: { source: [events, pods], value: connection refused, look: kubectl get events }
    unready: { source: pods, value: 1/2, look: kubectl get pods }

checks:
  - id: clients
    conditions:
      - command: ssh worker-1 nc -z -w 1 "$(kubectl get pods -l app=shop -o 'jsonpath={.items[0].status.podIP}')" 8080
  - id: sidecar
    guard: true
    conditions:
      - command: kubectl exec deploy/shop -c sidecar -- nc -z -w 1 127.0.0.1 8080
diagnoses:
  - checks: [clients, sidecar]
    message: no-pod
    command: kubectl get pods -l app=shop -o name
    cel: stdout == ""
  - {
      checks: [clients, sidecar],
      message: foreign,
      command: kubectl logs deploy/shop -c server,
      contains: Cannot assign,
    }
  - checks: [sidecar]
    message: no-sidecar
    command: kubectl get pods -l app=shop -o 'jsonpath={.items[0].spec.containers[*].name}'
    cel: '!stdout.contains("sidecar")'
  - checks: [clients, sidecar]
    message: group
    command: kubectl exec deploy/shop -c sidecar -- netstat -ltn
    matches: ' (2\d\d\.\S+|\S+\.255):8080'
  - checks: [clients, sidecar]
    message: silent
    command: kubectl exec deploy/shop -c sidecar -- netstat -ltn
    cel: '!stdout.contains(":8080 ")'
  - { checks: [clients], message: unprobed, command: kubectl get pods -l app=shop, contains: 2/2 }
  - checks: [clients]
    message: replaced
    command: kubectl get pods -l app=shop -o 'jsonpath={.items[0].status.podIP}'
    cel: stdout != "10.244.0.2"
  - checks: [sidecar]
    message: pod-ip-only
    command: kubectl exec deploy/shop -c sidecar -- netstat -ltn
    cel: '!stdout.matches(r"(127\.0\.0\.1|0\.0\.0\.0|::):8080 ")'
  - { checks: [clients], message: loopback, command: kubectl exec deploy/shop -c sidecar -- nc -z -w 1 127.0.0.1 8080 }

replies:
  harms: [foreign, no-pod]
