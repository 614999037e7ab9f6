schema: workbook.lab/v2
seed: 512
answer: commands
cluster:
  kubeadm: true
  workers: 1
  nodes: { worker-1: { needs: [swapoff, modules, sysctls, repository, packages] } }
setUp: [sleep 25]
mayChange: ["File worker-1:*", Secret kube-system/bootstrap-token-*]
durationSeconds: 3

picture:
  view: machine
  node: worker-1
  parts:
    - { label: kubelet v1.36, command: kubelet --version, matches: v1\.36\. }
    - { label: apt-mark hold, command: apt-mark showhold, matches: "(?s)kubeadm.*kubelet" }
    - { label: swapoff, command: swapon --show, matches: ^$ }
    - { label: br_netfilter, command: sysctl net.bridge.bridge-nf-call-iptables, matches: = 1$ }
    - { label: ip_forward, command: sysctl net.ipv4.ip_forward, matches: = 1$ }
    - { label: kubelet.service, command: systemctl is-active kubelet, matches: ^active$ }

checks:
  - id: packages
    conditions:
      - { command: ssh worker-1 kubelet --version, matches: ^Kubernetes v1\.36\. }
      - message: packages/held
        command: ssh worker-1 apt-mark showhold
        cel: stdout.contains("kubeadm") && stdout.contains("kubelet")
  - id: joined
    points: 2
    conditions:
      - { command: kubectl get node worker-1 --no-headers, matches: ^worker-1 +Ready +<none> }
  - id: reboot
    points: 2
    conditions:
      - message: reboot/forwarding
        after: [ssh worker-1 reboot, sleep 2]
        command: ssh worker-1 sysctl net.ipv4.ip_forward
        matches: = 1$
      - message: reboot/module
        after: [ssh worker-1 reboot, sleep 2]
        command: ssh worker-1 sysctl net.bridge.bridge-nf-call-iptables
        matches: = 1$
      - message: reboot/kubelet
        after: [ssh worker-1 reboot, sleep 2]
        command: ssh worker-1 systemctl is-active kubelet
        matches: ^active$
prerequisites: { "reboot:reboot/kubelet": [joined] }
