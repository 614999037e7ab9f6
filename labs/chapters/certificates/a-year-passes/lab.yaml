schema: workbook.lab/v2
version: 3
seed: 143
answer: commands
claims: [001-60, 001-64]
simulatedOnly: commands
cluster: { workers: 1, kubeadm: true, certificates: { ageMillis: 31532400000 } }
reducedCluster: { heartbeats: when-noticed }
setUp:
  - sleep 25
  - kubectl apply -f shop.yaml
  - kubectl rollout status deployment shop
mayChange:
  - File control-plane:/etc/kubernetes/pki/apiserver*
  - File control-plane:/etc/kubernetes/pki/front-proxy-client.*
  - File control-plane:/etc/kubernetes/pki/etcd/server.*
  - File control-plane:/etc/kubernetes/pki/etcd/peer.*
  - File control-plane:/etc/kubernetes/pki/etcd/healthcheck-client.*
  - File control-plane:/etc/kubernetes/admin.conf
  - File control-plane:/etc/kubernetes/super-admin.conf
  - File control-plane:/etc/kubernetes/scheduler.conf
  - File control-plane:/etc/kubernetes/controller-manager.conf
  - File control-plane:/etc/kubernetes/manifests/etcd.yaml changed
  - File control-plane:/etc/kubernetes/manifests/kube-apiserver.yaml changed
  - File control-plane:/etc/kubernetes/manifests/kube-controller-manager.yaml changed
  - File control-plane:/etc/kubernetes/manifests/kube-scheduler.yaml changed
durationSeconds: 3720

picture: { view: expiry, node: control-plane }

checks:
  - { id: files, points: 3, code: true }
  - { id: held, points: 3, code: true }
  - { id: you, points: 2, code: true }
  - { id: shop, points: 2, guard: true, critical: true, code: true }
prerequisites: { held: [files], you: [files, "held:held/stopped"] }

replies:
  mayBreak: ["File control-plane:/etc/kubernetes/*"]
