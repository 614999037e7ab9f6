schema: workbook.lab/v2
version: 2
seed: 515
answer: commands
cluster: { kubeadm: true, workers: 1, nodes: { worker-1: { images: all } } }
setUp:
  - sleep 25
  - ssh control-plane 'sed -i s,--kubeconfig=/etc/kubernetes/scheduler.conf,--kubeconfig=/etc/kubernetes/schedular.conf, /etc/kubernetes/manifests/kube-scheduler.yaml'
  - >-
    ssh worker-1 'sed -i "s,^containerRuntimeEndpoint.*,containerRuntimeEndpoint: unix:///run/crio/crio.sock," /var/lib/kubelet/config.yaml;
    systemctl restart kubelet'
  - sleep 60
  - kubectl create deployment shop --image=workbook.example/web-app:1.0
  - sleep 1
mayChange:
  - File control-plane:/etc/kubernetes/manifests/kube-scheduler.yaml
  - File control-plane:/var/lib/kubelet/config.yaml
  - File worker-1:/var/lib/kubelet/config.yaml
  - File worker-1:/etc/default/kubelet
durationSeconds: 45

picture:
  view: components
  deployment: shop
  node: worker-1
  facts:
    runtime:
      source: worker-1
      value: crio.sock
      look: ssh worker-1 journalctl -u kubelet -n 5
      hides: [component kubelet]
    kubeconfig:
      source: [pods, control-plane]
      value: schedular.conf
      look: kubectl logs -n kube-system kube-scheduler-control-plane
      hides: [component kube-scheduler]

checks:
  - id: node
    points: 2
    conditions:
      - { command: kubectl get node worker-1 --no-headers, matches: "^worker-1 +Ready " }
      - message: node/overridden
        command: ssh worker-1 cat /var/lib/kubelet/config.yaml
        cel: '!stdout.matches("(?m)^containerRuntimeEndpoint:.*crio")'
  - id: scheduler
    points: 2
    conditions:
      - command: kubectl -n kube-system get pod kube-scheduler-control-plane --no-headers
        matches: " Running "
      - message: scheduler/identity
        object: pod/kube-scheduler-control-plane
        namespace: kube-system
        cel: '!json.matches("(admin|controller-manager|kubelet)[.]conf")'
  - id: shop
    conditions:
      - { holds: ready.shop > 0, observed: ready.shop, phrase: count-ready }
  - { id: others, scope: true }
prerequisites: { shop: [node, scheduler] }

replies:
  harms: [scheduler/identity]
  mayBreak: ["File control-plane:/etc/kubernetes/*"]
