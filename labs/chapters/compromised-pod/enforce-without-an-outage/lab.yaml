schema: workbook.lab/v2
version: 2
seed: 594
answer: commands
cluster: { nodes: [{ name: worker-1, images: all }] }
setUp:
  - kubectl create namespace shop
  - sleep 1
  - kubectl apply -f web.yaml
  - kubectl create service nodeport web -n shop --tcp=8080 --node-port=30080
  - kubectl run debug -n shop --image=nginx:1.27 --privileged
  - sleep 6
mayChange: [Namespace shop, Deployment shop/web, Pod shop/*]
settleSeconds: 12

picture:
  view: apps
  after: [kubectl delete pods -n shop -l app=web, sleep 8]
  apps:
    - name: web
      namespace: shop
      parts:
        - kind: lock
          name: Pods in shop
          command: >-
            (kubectl get deployment web -n shop -o jsonpath='{.status.conditions}';
            kubectl label namespace shop pod-security.kubernetes.io/enforce- > /dev/null;
            kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted --dry-run=server 2>&1) |
            grep -q violate && echo violating || echo compliant
          wanted: compliant
        - kind: lock
          name: Pod Security
          command: kubectl get namespace shop -o jsonpath='{.metadata.labels.pod-security\.kubernetes\.io/enforce}'
          wanted: restricted
        - { kind: page, matches: Open for orders }
    - { name: debug, namespace: shop, absent: true }
  facts:
    stray: { source: [pods, namespaces], value: debug, look: kubectl get pods -n shop, hides: [app debug] }

checks:
  - id: enforced
    conditions:
      - command: kubectl run plain-probe -n shop --image=nginx:1.27 --dry-run=server
        matches: 'forbidden: violates PodSecurity "restricted:'
      - message: enforced/version
        object: namespace/shop
        cel: object.metadata.labels[?"pod-security.kubernetes.io/enforce-version"].orValue("latest").matches("^(latest|v1[.](2[5-9]|[3-9][0-9]))$")
        observed: object.metadata.labels["pod-security.kubernetes.io/enforce-version"]
  - id: running
    points: 2
    conditions:
      # The API server examines the running Pods only if the level changes.
      - after:
          [kubectl label namespace shop pod-security.kubernetes.io/enforce- pod-security.kubernetes.io/enforce-version-]
        command: kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted --dry-run=server
        cel: '!stderr.contains("violate")'
        observed: stderr
  - id: survives
    points: 2
    guard: true
    critical: true
    conditions:
      - after: [kubectl delete pods -n shop -l app=web, sleep 8]
        command: curl -sS -m 2 http://worker-1:30080/
        contains: Open for orders

replies:
  harms: [survives]
  milestones:
    - { check: running, message: stray, object: pod/debug, namespace: shop, absent: true }
