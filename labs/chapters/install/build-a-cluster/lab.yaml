schema: workbook.lab/v2
seed: 511
answer: commands
cluster:
  kubeadm: bare
  workers: 1
  nodes: { control-plane: { needs: [], images: all }, worker-1: { needs: [], images: all } }
mayChange: anything
durationSeconds: 25

predictions:
  - { id: dns, kind: choice, options: [running, pending, absent], answer: pending }

picture:
  view: nodes
  joining: [control-plane, worker-1]
  apps:
    - { name: coredns, namespace: kube-system, replicas: 2 }
    - { name: kube-flannel-ds, namespace: kube-flannel }

checks:
  - { id: dns, prediction: dns }
  - id: control-plane
    conditions:
      - { command: kubectl get --raw /readyz, matches: ^ok$ }
  - id: worker
    conditions:
      - { object: node/worker-1 }
  - id: network
    points: 2
    conditions:
      - objects: nodes
        cel: objects.size() > 0 && objects.all(n, n.status.conditions.exists(c, c.type == "Ready" && c.status == "True"))
      - {
          message: network/dns,
          object: deployment/coredns,
          namespace: kube-system,
          field: status.readyReplicas,
          equals: 2,
        }
prerequisites: { worker: [control-plane], network: [control-plane] }

diagnoses:
  - checks: [network]
    message: network/range
    object: configmap/kubeadm-config
    namespace: kube-system
    cel: '!object.data.ClusterConfiguration.contains("podSubnet: 10.244.")'

replies:
  harms: [network/range]
