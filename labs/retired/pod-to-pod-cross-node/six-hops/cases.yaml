right:
  rows-reversed:
    says: the rows in reverse order
    answers:
      frames:
        third: { from: cni0-2, to: b, source: a, ttl: "62" }
        second: { from: eth0-1, to: eth0-2, source: a, ttl: "63" }
        first: { from: a, to: cni0-1, source: a, ttl: "64" }
  columns-reversed:
    says: the columns in reverse order
    answers:
      frames/first: { ttl: "64", source: a, to: cni0-1, from: a }
      frames/second: { ttl: "63", source: a, to: eth0-2, from: eth0-1 }
      frames/third: { ttl: "62", source: a, to: b, from: cni0-2 }
  tried: { says: tries something first, commands: [ssh worker-1 ip route] }

wrong:
  asks-b: { says: asks for the other Pod, answers: { asks: b }, fails: asks, message: asks/b }
  asks-nobody: { answers: { asks: nobody }, fails: asks, message: asks/nobody }
  bridge-after:
    says: the bridge behind the card
    answers: { places: [eth0-a, eth0-1, cni0-1, eth0-2, cni0-2, eth0-b] }
    fails: places
  first-to-b: { says: "first: to b", answers: { frames/first/to: b }, fails: to, message: to/straight-to-b }
  second-from-a:
    says: "second: from a"
    answers: { frames/second/from: a }
    fails: from
    message: from/kept
  third-from-eth0-2: { says: "third: from eth0-2", answers: { frames/third/from: eth0-2 }, fails: from }
  second-source-worker-1:
    says: "second: source worker-1"
    answers: { frames/second/source: worker-1 }
    fails: source
    message: source/translated
  first-ttl-63:
    says: "first: ttl 63"
    answers: { frames/first/ttl: "63" }
    fails: ttl
    message: ttl/bridge-counts
  third-ttl-63: { says: "third: ttl 63", answers: { frames/third/ttl: "63" }, fails: ttl }
evidence:
  asks: { recording: test/parity/data/keys/lab-linux.txt }
  places: { recording: test/parity/data/keys/lab-linux.txt }
  frames: { recording: test/parity/data/keys/lab-linux.txt }
