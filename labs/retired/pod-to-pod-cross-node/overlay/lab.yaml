schema: workbook.lab/v2
seed: 302
answer: predictions
kind: packet-trace prediction
claims: [003-50, 003-55]
simulatedOnly: answers
reducedCluster: true
setUp:
  - kubectl apply -f pods.yaml
  - ssh worker-1 "$(cat worker-1.sh)"
  - ssh worker-2 "$(cat worker-2.sh)"
  - sleep 12

predictions:
  - id: heads
    kind: table
    rows: [inner, outer]
    columns:
      - { id: source, kind: choice, options: [a, worker-1] }
      - { id: destination, kind: choice, options: [b, worker-2] }
      - { id: protocol, kind: choice, options: [icmp, udp] }
  - { id: mtu, kind: number, unit: count }
  - { id: big, kind: choice, options: [lost, told, cut] }

runs:
  - steps:
      - kubectl exec a -- ping -c 1 <<pod/b>>
      - observe: heads/<<id>>
        each:
          inner: { device: flannel.1, kind: echo-request }
          outer: { device: eth0, kind: UDP }
        cel: >-
          packets.filter(p, p.at == "worker-1" && p.step == "out" && p.device == "<<device>>" && p.kind == "<<kind>>").map(p, {
            "source": p.from.split("/")[1], "destination": p.to.split("/")[1], "protocol": p.kind == "UDP" ? "udp" : "icmp"
          })[0]
  - steps:
      - ssh worker-1 ip link show flannel.1
      - observe: mtu
        cel: int(stdout.find("mtu \\d+").split(" ")[1])
      - ssh worker-1 'nsenter -t $(pidof sleep) -n ping -c 1 -M do -s 1472 <<pod/b>>'
      - observe: big
        cel: 'stdout.contains("Frag needed") ? "told" : stdout.contains(" 0% packet loss") ? "cut" : "lost"'

replayPictures:
  - { view: journey, for: [heads] }

checks:
  - id: source
    prediction: heads
    columns: [source]
    diagnoses:
      - cell: outer/source
        answer: a
        message: pods-outside
        misconception: pod-to-pod-cross-node/outer-names-pods
      - cell: inner/source
        answer: worker-1
        message: translated
        misconception: pod-to-pod-cross-node/translated-between-pods
  - id: destination
    prediction: heads
    columns: [destination]
    diagnoses:
      - cell: outer/destination
        answer: b
        message: pods-outside
        misconception: pod-to-pod-cross-node/outer-names-pods
  - { id: protocol, prediction: heads, columns: [protocol] }
  - id: mtu
    points: 2
    prediction: mtu
    diagnoses:
      - { answer: 1500, message: no-room, misconception: pod-to-pod-cross-node/tunnel-is-free }
  - id: big
    points: 2
    prediction: big
    diagnoses:
      - { answer: lost, misconception: pod-to-pod-cross-node/tunnel-is-free }
      - { answer: cut, misconception: pod-to-pod-cross-node/tunnel-is-free }
