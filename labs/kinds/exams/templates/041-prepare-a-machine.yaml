covers: { cka: architecture/machines }
chapter: install
variables:
  node: [worker-1, worker-2]
  connections: [196608, 393216, 524288]
  rebooted: [[ssh <<node>> reboot, sleep 2]]
cluster:
  workers: 2
  nodes: { <<node>>: { needs: [swapoff, modules, sysctls] } }
durationSeconds: 1
checks:
  - id: swap
    conditions:
      - { command: ssh <<node>> swapon --show, matches: ^$ }
      - { after: [<<rebooted>>], command: ssh <<node>> swapon --show, matches: ^$ }
  - id: module
    conditions:
      - { command: ssh <<node>> lsmod, matches: "(?m)^br_netfilter" }
      - { after: [<<rebooted>>], command: ssh <<node>> lsmod, matches: "(?m)^br_netfilter" }
  - id: parameters
    points: 2
    conditions:
      - each: { now: { steps: [] }, later: { steps: <<rebooted>> } }
        after: [<steps>]
        command: ssh <<node>> sysctl net.ipv4.ip_forward net.netfilter.nf_conntrack_max
        matches: = 1\s.*= <<connections>>$
solution: |
  ssh <<node>>
  swapoff -a
  sed -i /swap/d /etc/fstab
  modprobe br_netfilter
  echo br_netfilter > /etc/modules-load.d/k8s.conf
  echo 'net.ipv4.ip_forward = 1' > /etc/sysctl.d/k8s.conf
  echo 'net.netfilter.nf_conntrack_max = <<connections>>' >> /etc/sysctl.d/k8s.conf
  sysctl --system
  exit
right:
  other-files:
    replace: { /swap/d: "'/swap/s/^/#/'", /etc/sysctl.d/k8s.conf: /etc/sysctl.conf, --system: -p }
wrong:
  swap-returns: { replace: { sed -i /swap/d /etc/fstab: "" }, fails: swap }
  module-not-listed: { replace: { /etc/modules-load.d/: /tmp/ }, fails: module }
  not-loaded: { replace: { sysctl --system: "" }, fails: parameters }
