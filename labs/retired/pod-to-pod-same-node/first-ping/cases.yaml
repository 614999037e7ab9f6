right:
  rows-reversed:
    says: the rows in reverse order
    answers:
      frames:
        fourth: { kind: echo-reply, from: b, to: a, reaches: a }
        third: { kind: echo-request, from: a, to: b, reaches: b }
        second: { kind: arp-reply, from: b, to: a, reaches: a }
        first: { kind: arp-request, from: a, to: everybody, reaches: b-and-c }
  columns-reversed:
    says: the columns in reverse order
    answers:
      frames/first: { reaches: b-and-c, to: everybody, from: a, kind: arp-request }
      frames/second: { reaches: a, to: a, from: b, kind: arp-reply }
      frames/third: { reaches: b, to: b, from: a, kind: echo-request }
      frames/fourth: { reaches: a, to: a, from: b, kind: echo-reply }
  tried: { says: tries something first, commands: [ssh worker-1 bridge fdb] }

wrong:
  first-kind-echo-request:
    says: "first: kind echo-request"
    answers: { frames/first/kind: echo-request }
    fails: kind
  second-from-bridge:
    says: "second: from bridge"
    answers: { frames/second/from: bridge }
    fails: from
    message: from/bridge-answers
  fourth-from-a: { says: "fourth: from a", answers: { frames/fourth/from: a }, fails: from }
  first-to-bridge:
    says: "first: to bridge"
    answers: { frames/first/to: bridge }
    fails: to
    message: to/to-the-bridge
  third-to-bridge:
    says: "third: to bridge"
    answers: { frames/third/to: bridge }
    fails: to
    message: to/through-the-bridge
  second-to-everybody: { says: "second: to everybody", answers: { frames/second/to: everybody }, fails: to }
  first-reaches-b: { says: "first: reaches b", answers: { frames/first/reaches: b }, fails: reaches }
  third-reaches-b-and-c:
    says: "third: reaches b-and-c"
    answers: { frames/third/reaches: b-and-c }
    fails: reaches
    message: reaches/always-flooded
  fifth-kind-arp-request:
    says: "fifth: kind arp-request"
    answers: { again/fifth/kind: arp-request }
    fails: again
    message: again/asks-again
  fifth-reaches-b-and-c:
    says: "fifth: reaches b-and-c"
    answers: { again/fifth/reaches: b-and-c }
    fails: again
    message: again/floods-again
  sixth-reaches-b: { says: "sixth: reaches b", answers: { again/sixth/reaches: b }, fails: again }
evidence:
  frames: { recording: test/parity/data/keys/lab-linux.txt }
  again: { recording: test/parity/data/keys/lab-linux.txt }
