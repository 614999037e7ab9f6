terms:
  - { term: ENI, chinese: 弹性网络接口 }
  - { term: DaemonSet, chinese: 守护进程集 }
  - { term: IPAM, chinese: IP 地址管理 }
steps:
  spare: |-
    Two nodes hold 45 VPC addresses for only 11 Pods. Configure the DaemonSet `aws-node` in `kube-system`, so that the busy `worker-1` keeps exactly 2 addresses free.

    `ssh worker-1 curl -s localhost:61678/metrics`
  minimum: |-
    `worker-2` runs just one Pod, so a burst of new ones would now wait for addresses. Have every node hold at least 6 in total.

    `ssh worker-2 curl -s localhost:61678/metrics`
checks:
  spare:
    title: The busy node keeps two free addresses
    proves: A target in addresses replaces the default of one whole ENI.
  minimum:
    title: The quiet node keeps six addresses, and grows with its Pods
    proves: The minimum counts used and free addresses together.
messages:
  spare:
    expected: two more addresses than Pods
    observed: "aws-node on worker-1 reports {found}"
    happened: "`worker-1` does not have exactly 2 free addresses."
    next: Use `kubectl -n kube-system set env daemonset/aws-node`. `WARM_ENI_TARGET` counts whole interfaces, so which variable counts addresses?
  minimum:
    expected: six addresses on the quiet node
    observed: "aws-node on worker-2 reports {found}"
    happened: The pool of `worker-2` has the wrong size.
    next: "`WARM_IP_TARGET` counts free addresses, whereas `MINIMUM_IP_TARGET` counts used ones too."
  minimum/growth:
    expected: two free addresses after more Pods start
    observed: "aws-node on worker-2 reports {found}"
    happened: "After more Pods started, `worker-2` did not have exactly 2 free addresses: {found}."
    next: Which of your variables keeps addresses free?
hints:
  - The agent reads its targets from environment variables. List them with `kubectl -n kube-system set env daemonset/aws-node --list`.
  - One variable sets the number of free addresses, and another the smallest total. You need both.
  - Run `kubectl -n kube-system set env daemonset/aws-node WARM_IP_TARGET=2 MINIMUM_IP_TARGET=6`.
simplified:
  - The VPC is one /24, and each node draws its addresses from a fixed part of it. A released address can be reused at once, where the real agent waits 30 seconds.
