schema: workbook.lab/v2
version: 2
answer: commands
claims: [000-11, 003-17]
level:
  series: components
  number: 4
  section: scheduler
  begin: { prompt: "kubectl get nodes; kubectl describe nodes | grep -E '^Name:|cpu.*%'" }
  example: |-
    sh bind.sh POD NODE
cluster:
  workers: 3
  kubeadm: true
  nodes: { worker-1: { images: all }, worker-2: { images: all }, worker-3: { images: all } }
  flows:
    - name: customers
      node: worker-1
      to: { serviceIp: 10.96.0.80 }
      exchange: { kind: http, port: 80, path: / }
      ratePerSecond: 10
setUp:
  - kubectl create service clusterip shop --tcp=80 --clusterip=10.96.0.80
  - 'kubectl run batch --image=nginx:1.27 --overrides=''{"spec":{"nodeName":"worker-1","containers":[{"name":"nginx","image":"nginx:1.27","resources":{"requests":{"cpu":"2"}}}]}}'''
  - sleep 5
  - ssh control-plane mv /etc/kubernetes/manifests/kube-scheduler.yaml /root
  - ssh worker-2 systemctl stop kubelet
  - sleep 55
  - 'kubectl run large --image=nginx:1.27 --labels=app=shop --overrides=''{"spec":{"containers":[{"name":"nginx","image":"nginx:1.27","resources":{"requests":{"cpu":"3"}}}]}}'''
  - 'kubectl run small --image=nginx:1.27 --labels=app=shop --overrides=''{"spec":{"containers":[{"name":"nginx","image":"nginx:1.27","resources":{"requests":{"cpu":"1"}}}]}}'''
mayChange: anything
durationSeconds: 3

picture:
  view: switchboard
  app: shop
  node: worker-1
  goal: running
  show: workers
  facts:
    cpus: { goal: read, value: cpu *%, look: kubectl describe node worker-3, hides: [cpus] }

reads:
  # kubectl adds up a node's requests from its Pods.
  cpus: { from: pods, of: [batch, kube-proxy-*], matches: '"nodeName":"worker-' }

checks:
  - { id: read, code: true }
  - { id: running, code: true }
  - { id: scored, code: true }
