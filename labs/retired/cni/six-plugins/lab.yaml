schema: workbook.lab/v2
seed: 72
answer: predictions
kind: packet-trace prediction
claims: [000-56, 000-57, 003-39]
simulatedOnly: answers
reducedCluster: true

predictions:
  - id: plugins
    kind: table
    rows: [bridge, ipvlan, loopback, macvlan, ptp, vlan]
    columns:
      - { id: makes, kind: choice, options: [cable, cable-and-bridge, on-eth0, nothing] }
      - { id: mac, kind: choice, options: [yes, no] }
      - { id: ip, kind: choice, options: [yes, no] }
      - { id: host, kind: choice, options: [yes, no] }
      - { id: lan, kind: choice, options: [yes, no] }

runs:
  - each: { bridge: eth0, ipvlan: eth0, loopback: lo, macvlan: eth0, ptp: eth0, vlan: eth0 }
    steps:
      - ssh worker-1 ip -br link
      - ssh worker-1 'ip netns add box; CNI_COMMAND=ADD CNI_CONTAINERID=box CNI_NETNS=/run/netns/box CNI_IFNAME=<<value>> CNI_PATH=/opt/cni/bin /opt/cni/bin/<<id>>' < <<id>>.json
      - ssh worker-1 ip -br link
      - ssh worker-1 ip -n box addr
      # The node has gained no, one or two interfaces.
      - observe: plugins/<<id>>/makes
        cel: >-
          [stdout.contains(" eth0@") ? "on-eth0" : "nothing", "cable", "cable-and-bridge"]
          [size(results[2].stdout.split("\n")) - size(results[0].stdout.split("\n"))]
      - observe: plugins/<<id>>/mac
        cel: stdout.findAll("link/ether \\S+").exists(link, !results[0].stdout.contains(link.split(" ")[1]))
      - observe: plugins/<<id>>/ip
        cel: stdout.findAll("inet \\S+").exists(address, !address.startsWith("inet 127."))
      - ADDRESS=$(ssh worker-1 ip -n box addr | grep 'inet .* eth0' | awk '{print $2}' | cut -d/ -f1)
      - test -n "$ADDRESS" && ssh worker-1 ping -c 1 -W 1 $ADDRESS
      - { observe: plugins/<<id>>/host, cel: exitCode == 0 }
      - test -n "$ADDRESS" && ssh worker-2 ping -c 1 -W 1 $ADDRESS
      - { observe: plugins/<<id>>/lan, cel: exitCode == 0 }

checks:
  - { id: makes, points: 2, prediction: plugins, columns: [makes] }
  - id: mac
    points: 2
    prediction: plugins
    columns: [mac]
    diagnoses:
      - { cell: ipvlan/mac, answer: yes, message: parents-mac, misconception: cni/every-interface-has-a-mac }
  - { id: ip, points: 2, prediction: plugins, columns: [ip] }
  - id: host
    points: 2
    prediction: plugins
    columns: [host]
    diagnoses:
      - { cell: macvlan/host, answer: yes, message: isolated, misconception: cni/macvlan-reaches-its-node }
      - { cell: ipvlan/host, answer: yes, message: isolated, misconception: cni/macvlan-reaches-its-node }
  - id: lan
    points: 2
    prediction: plugins
    columns: [lan]
    diagnoses:
      - cell: bridge/lan
        answer: yes
        message: unknown-range
        misconception: cni/every-machine-knows-the-range
      - { cell: vlan/lan, answer: yes, message: tagged, misconception: cni/vlan-is-the-lan }
