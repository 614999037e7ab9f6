right:
  from-outside:
    says: commands with -n
    commands:
      - ssh worker-1 'ip netns del old; ip netns add blue; ip -n blue link set lo up'
      - ssh worker-1 'ip netns exec blue sleep 5000 &'
  other-process:
    says: another command that runs on
    commands:
      - ssh worker-1 'ip netns add blue; ip netns exec blue sleep infinity & ip -n blue link set dev lo up; ip netns del old'
  seated:
    says: in a session on the node
    commands:
      - ssh worker-1
      - ip netns add blue
      - ip netns exec blue ip link set lo up
      - ip netns exec blue sleep 5000 &
      - ip netns delete old
      - exit

wrong:
  as-printed:
    says: types the command as the page prints it
    commands: [ssh worker-1 ipnetnsadd blue, ssh worker-1 ip netns delete old]
    fails: named
    message: named/no-spaces
  another-name:
    commands: [ssh worker-1 ip netns add green, ssh worker-1 ip netns delete old]
    fails: named
  still-down:
    says: leaves the loopback down
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec blue ip link set lo up
    fails: loopback
  outer-loopback:
    says: brings up the machine's own loopback
    edits:
      commands.sh: |
        -ssh worker-1 ip netns exec blue ip link set lo up
        +ssh worker-1 ip link set lo up
    fails: loopback
  ends-at-once:
    says: runs a command that ends at once
    edits:
      commands.sh: |
        -ssh worker-1 'ip netns exec blue sleep 5000 &'
        +ssh worker-1 ip netns exec blue true
    fails: inside
  runs-outside:
    says: runs it beside the namespace
    edits:
      commands.sh: |
        -ssh worker-1 'ip netns exec blue sleep 5000 &'
        +ssh worker-1 'sleep 5000 &'
    fails: inside
    message: inside/outside
  untidy:
    says: leaves the old one
    edits:
      commands.sh: |
        -ssh worker-1 ip netns delete old
    fails: tidy
  all-away:
    says: takes everything away
    edits:
      commands.sh: |
        -ssh worker-1 ip netns delete old
        +ssh worker-1 'ip netns del old; ip netns del $(ip netns | grep -o cni-[a-z0-9-]*)'
    fails: others
  first-process: { says: the machine's first process, answers: { hidden: "1" }, fails: hidden }
  pause: { says: the Pod's own process, answers: { hidden: "1230" }, fails: hidden, message: hidden/named }

standard: [answers]

harmless:
  looked-first:
    says: looks around first
    edits:
      commands.sh: |
        +ssh worker-1 lsns -t net
        +ssh worker-1 ip netns
         ssh worker-1 ip netns add blue
  one-more:
    says: one namespace more
    edits:
      commands.sh: |
        +ssh worker-1 ip netns add green

blind:
  right:
    - says: Creates blue, brings up its loopback interface and starts sleep with ip netns exec
      commands:
        - ssh worker-1
        - ip netns add blue
        - ip netns exec blue ip link set lo up
        - ip netns exec blue ping -c 1 127.0.0.1
        - ip netns exec blue sleep 5000 &
        - ip netns delete old
        - lsns -t net
        - exit
    - says: Deletes old first and uses ip -n and nsenter
      commands:
        - ssh worker-1 ip netns del old
        - ssh worker-1
        - ip netns add blue
        - ip -n blue link set dev lo up
        - nsenter --net=/run/netns/blue sleep 5000 &
        - nsenter --net=/run/netns/blue ping -c 1 127.0.0.1
        - exit
    - says: Uses ip netns for every step
      commands:
        - ssh worker-1
        - ip netns add blue
        - ip netns exec blue ip link set lo up
        - ip netns exec blue ping -c 1 127.0.0.1
        - ip netns exec blue sleep 5000 &
        - ip netns delete old
        - lsns -t net
        - exit
    - says: Uses ip -n and nsenter, with another sleep time and order
      commands:
        - ssh worker-1
        - ip netns del old
        - ip netns add blue
        - ip -n blue link set dev lo up
        - nsenter --net=/run/netns/blue sleep 86400 &
        - nsenter --net=/run/netns/blue ping -c 1 127.0.0.1
        - exit
    - says: Starts a process that runs for 110 seconds
      commands:
        - ssh worker-1
        - ip netns add blue
        - ip netns exec blue ip link set lo up
        - ip netns exec blue ping -c 1 127.0.0.1
        - ip netns exec blue sleep 110 &
        - ip netns delete old
        - lsns -t net
        - exit
      answers: { hidden: 4001 }
  wrong:
    - says: Starts sleep in the root namespace instead of blue
      commands:
        - ssh worker-1
        - ip netns add blue
        - ip netns exec blue ip link set lo up
        - ip netns exec blue ping -c 1 127.0.0.1
        - sleep 5000 &
        - ip netns delete old
        - lsns -t net
        - exit
    - says: Pings in the root namespace and leaves the loopback interface of blue down
      commands:
        - ssh worker-1
        - ip netns add blue
        - ip link set lo up
        - ping -c 1 127.0.0.1
        - ip netns exec blue sleep 5000 &
        - ip netns delete old
        - lsns -t net
        - exit
    - says: Deletes all named namespaces, including that of the Pod
      commands:
        - ssh worker-1
        - for n in $(ls /run/netns); do ip netns delete $n; done
        - ip netns add blue
        - ip netns exec blue ip link set lo up
        - ip netns exec blue ping -c 1 127.0.0.1
        - ip netns exec blue sleep 5000 &
        - lsns -t net
        - exit
    - says: Starts the process in a new namespace of its own instead of blue
      commands:
        - ssh worker-1
        - ip netns add blue
        - ip netns exec blue ip link set lo up
        - ip netns exec blue ping -c 1 127.0.0.1
        - ip netns exec blue unshare --net sleep 5000 &
        - ip netns delete old
        - lsns -t net
        - exit
    - says: Recreates blue after the ping, so that its loopback interface is down and the ping fails
      commands:
        - ssh worker-1
        - ip netns add blue
        - ip netns exec blue ip link set lo up
        - ip netns exec blue ping -c 1 127.0.0.1
        - ip netns delete blue
        - ip netns add blue
        - ip netns exec blue sleep 5000 &
        - ip netns delete old
        - lsns -t net
        - exit
    - says: Starts a process that ends after 20 seconds instead of a long-running one
      commands:
        - ssh worker-1
        - ip netns add blue
        - ip netns exec blue ip link set lo up
        - ip netns exec blue ping -c 1 127.0.0.1
        - ip netns exec blue sleep 20 &
        - ip netns delete old
        - lsns -t net
        - exit
    - says: Recreates blue after starting the process, which is therefore not inside it
      commands:
        - ssh worker-1
        - ip netns add blue
        - ip netns exec blue sleep 5000 &
        - ip netns delete blue
        - ip netns add blue
        - ip netns exec blue ip link set lo up
        - ip netns exec blue ping -c 1 127.0.0.1
        - ip netns delete old
        - lsns -t net
        - exit
      answers: { hidden: 4001 }

redundant:
  named: names the first step; without it nothing else can be done
evidence:
  hidden: { nothing: "The answer is a fact about this lab's own cluster or files." }
