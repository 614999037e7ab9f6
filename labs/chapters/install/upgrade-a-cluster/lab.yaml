schema: workbook.lab/v2
version: 2
seed: 513
answer: commands
cluster: { kubeadm: v1.35.6, workers: 1, nodes: { worker-1: { images: all } } }
setUp: [kubectl create deployment shop --image=workbook.example/web-app:1.0, sleep 25]
mayChange: anything
durationSeconds: 3

predictions:
  - { id: column, kind: choice, options: [both, first, neither], answer: neither }

picture:
  view: apps
  apps:
    - name: shop
      parts:
        - kind: server
          name: API server
          command: kubectl version 2> /dev/null | grep Server | grep -oE 'v1\S+'
          wanted: v1.36.2
        - kind: server
          name: control-plane
          command: kubectl get node control-plane 2> /dev/null | grep -oE 'v1\S+'
          wanted: v1.36.2
        - kind: server
          name: worker-1
          command: kubectl get node worker-1 2> /dev/null | grep -oE 'v1\S+'
          wanted: v1.36.2

checks:
  - { id: column, prediction: column }
  - id: control-plane
    points: 2
    conditions:
      - { command: kubectl version | grep Server, matches: v1\.36\.2$ }
      - message: control-plane/recorded
        command: kubectl -n kube-system get configmap kubeadm-config -o yaml | grep kubernetesVersion
        matches: v1\.36\.2$
  - id: kubelets
    points: 2
    conditions:
      - each: [control-plane, worker-1]
        command: kubectl get node <<id>> --no-headers
        matches: ^\S+ +Ready .* v1\.36\.2$
      - message: kubelets/configuration
        holds: >-
          events.exists(e, e.reason == "KubeletConfigUpgraded" && e.facts.node == "worker-1"
          && e.facts.version.startsWith("v1.36."))
  - id: drained
    conditions:
      - each: [control-plane, worker-1]
        holds: >-
          [events.filter(e, e.reason == "NodeTainted" && e.name == "<<id>>")].all(changes,
          [events.filter(e, e.actor == "<<id>>/kubelet" && e.reason in ["Started", "Killing"]
          && (e.namespace == "default" || e.name.startsWith("coredns-")))].all(pods,
          events.filter(e, e.reason == "ProcessStarted" && e.actor == "<<id>>/kubelet").exists(restart,
          changes.exists(c, c.id < restart.id && c.facts.taints.contains("unschedulable")
          && !changes.exists(later, later.id > c.id && later.id < restart.id))
          && pods.all(p, p.id > restart.id
          || pods.exists(k, k.reason == "Killing" && k.name == p.name && k.id < restart.id)))))
        observed: '"<<id>>"'
      - each: [control-plane, worker-1]
        message: drained/order
        holds: >-
          events.filter(e, e.reason == "ProcessStarted" && e.actor == "control-plane/kube-apiserver").exists(upgrade,
          events.exists(e, e.id > upgrade.id && e.reason == "ProcessStarted" && e.actor == "<<id>>/kubelet"))
        observed: '"<<id>>"'

diagnoses:
  - checks: [control-plane]
    message: control-plane/skew
    command: kubectl version | grep Server; kubectl get nodes
    matches: (?s)^Server Version. v1\.35\..* v1\.36\.
  - checks: [drained]
    message: drained/skipped
    holds: >-
      cluster.nodes.exists(n, n.status.nodeInfo.kubeletVersion.startsWith("v1.36.") && !events.exists(e,
      e.reason == "NodeTainted" && e.name == n.metadata.name && e.facts.taints.contains("unschedulable")))

replies:
  harms: [control-plane/skew, drained/skipped]
  milestones:
    - { check: control-plane, message: kubeadm, command: ssh control-plane kubeadm version, matches: v1\.36\.2 }
    - check: kubelets
      message: kubelet
      each: [control-plane, worker-1]
      command: kubectl get node <<id>> --no-headers
      matches: v1\.36\.2$
