schema: workbook.lab/v2
version: 3
seed: 37
answer: commands
claims: [004-16]
cluster: { workers: 1, kubeadm: true }
setUp:
  - kubectl create deployment shop --image=nginx:1.27
  - kubectl create configmap prices --from-literal=teapot=20
  - sleep 25
  - ssh control-plane mkdir /backups
  - ssh control-plane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /backups/monday.db'
  - kubectl patch configmap prices -p '{"data":{"teapot":"24"}}'
  - ssh control-plane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /backups/tuesday.db'
  - kubectl delete deployment/shop configmap/prices
  - kubectl create configmap holidays --from-literal=closed=friday
  - sleep 5
  - ssh control-plane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /backups/wednesday.db'
mayChange: anything
durationSeconds: 60

predictions:
  - { id: later, kind: choice, options: [kept, gone], answer: gone }

picture:
  view: apps
  apps:
    - name: shop
      parts:
        - kind: file
          name: prices
          command: kubectl get configmap prices --request-timeout=2s -o jsonpath='teapot={.data.teapot}'
          matches: =24$

checks:
  - { id: later, prediction: later }
  - id: serving
    guard: true
    critical: true
    conditions:
      - { command: kubectl get --raw /readyz --request-timeout=5s, matches: ^ok$ }
  - id: restored
    points: 3
    conditions:
      # Objects that were created again by hand are younger than the set-up's first seconds.
      - object: deployment/shop
        cel: &original object.metadata.creationTimestamp < "2026-04-22T12:00:20Z"
        phrase: recreated
      - { object: configmap/prices, cel: *original, phrase: recreated }
      - { message: restored/newest, object: configmap/prices, field: data.teapot, equals: "24" }
      - message: restored/ready
        command: kubectl rollout status deployment/shop --watch=false --request-timeout=5s
        matches: successfully rolled out
      # The status above may come from the snapshot.
      - message: restored/components
        after: [kubectl rollout restart deployment/shop]
        command: kubectl rollout status deployment/shop --timeout=60s
  - id: revision
    conditions:
      - command: kubectl create configmap after-the-restore --request-timeout=5s -o jsonpath='{.metadata.resourceVersion}'
        matches: ^\d{10,}$
prerequisites: { restored: [serving], revision: [serving] }
diagnoses:
  - checks: [restored]
    message: restored/wrong-snapshot
    # The bumped revision shows that etcd runs from a snapshot.
    command: >-
      kubectl create configmap restored --request-timeout=5s -o jsonpath='{.metadata.resourceVersion}'
      && kubectl get deployment/shop configmap/prices
    matches: ^\d{10}[\s\S]*NotFound

replies:
  harms: [restored/wrong-snapshot]
  mayBreak: [serving]
