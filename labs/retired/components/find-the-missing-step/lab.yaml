schema: workbook.lab/v2
version: 2
seed: 25
answer: commands
kind: fault injection
claims: [000-10, 000-15]
cluster: { workers: 1, kubeadm: true }
setUp:
  - sleep 25
  - ssh control-plane mv /etc/kubernetes/manifests/kube-controller-manager.yaml /root
  - sleep 5
  - ssh worker-1 systemctl stop kubelet
  - kubectl create deployment shop --image=nginx:1.27 --replicas=2
mayChange: anything
durationSeconds: 30

picture:
  view: components
  deployment: shop
  node: worker-1
  facts:
    manager:
      source: [pods, control-plane]
      value: kube-scheduler
      lacks: kube-controller-manager
      look: kubectl get pods -n kube-system
      hides: [component kube-controller-manager, component kube-scheduler]
    kubelet:
      source: [worker-1, nodes]
      value: [inactive, Stopped kubelet, Kubelet stopped posting]
      look: ssh worker-1 systemctl status kubelet
      hides: [component kubelet]

checks:
  - id: created
    points: 2
    conditions:
      - holds: size(cluster.pods.filter(p, has(p.metadata.ownerReferences) && p.metadata.name.startsWith("shop-"))) > 0
        phrase: no-pods
  - id: running
    points: 2
    conditions:
      - holds: >-
          size(cluster.pods.filter(p, has(p.metadata.ownerReferences) && p.spec.?nodeName.orValue("") == "worker-1" &&
          p.metadata.name.startsWith("shop-") && p.status.phase == "Running")) >= 2
        phrase: not-running
      - message: running/lasting
        after: [kubectl scale deployment shop --replicas=3, kubectl rollout status deployment/shop --timeout=45s]
        holds: ready.shop == 3
  - id: same-app
    guard: true
    conditions:
      - { object: deployment/shop, field: spec.replicas, equals: 2 }
      - { object: deployment/shop, field: spec.template.spec.containers.*.image, image: "nginx:1.27" }
prerequisites: { running: [created] }

diagnoses:
  - checks: [created, running]
    message: component-removed
    command: ssh control-plane ls /etc/kubernetes/manifests
    cel: '!["etcd", "kube-apiserver", "kube-scheduler"].all(name, stdout.contains(name))'

replies:
  harms: [component-removed]
  milestones:
    - check: created
      message: kubelet
      command: ssh worker-1 systemctl is-active kubelet
      matches: ^active
