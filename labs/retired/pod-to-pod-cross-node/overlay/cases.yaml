right:
  rows-reversed:
    says: the rows in reverse order
    answers:
      heads:
        outer: { source: worker-1, destination: worker-2, protocol: udp }
        inner: { source: a, destination: b, protocol: icmp }
  columns-reversed:
    says: the columns in reverse order
    answers:
      heads/inner: { protocol: icmp, destination: b, source: a }
      heads/outer: { protocol: udp, destination: worker-2, source: worker-1 }
  tried: { says: tries something first, commands: [ssh worker-1 ip link] }

wrong:
  outer-source-a:
    says: "outer: source a"
    answers: { heads/outer/source: a }
    fails: source
    message: source/pods-outside
  outer-destination-b:
    says: "outer: destination b"
    answers: { heads/outer/destination: b }
    fails: destination
    message: destination/pods-outside
  inner-source-worker-1:
    says: "inner: source worker-1"
    answers: { heads/inner/source: worker-1 }
    fails: source
    message: source/translated
  outer-protocol-icmp:
    says: "outer: protocol icmp"
    answers: { heads/outer/protocol: icmp }
    fails: protocol
  full-mtu: { says: the MTU of the nodes, answers: { mtu: 1500 }, fails: mtu, message: mtu/no-room }
  only-udp: { says: leaves room for UDP alone, answers: { mtu: 1472 }, fails: mtu }
  lost: { says: says that it is lost, answers: { big: lost }, fails: big, message: big/lost }
  cut: { says: says that it is cut, answers: { big: cut }, fails: big, message: big/cut }
evidence:
  heads: { recording: test/parity/data/keys/lab-linux.txt }
  mtu: { recording: test/parity/data/keys/lab-linux.txt }
  big: { recording: test/parity/data/keys/lab-linux.txt }
