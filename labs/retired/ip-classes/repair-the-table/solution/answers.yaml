bad-row: a
why: octet
classes:
  a: { bits: "0", from: 1, to: 126, mask: 8 }
  b: { bits: "10", from: 128, to: 191, mask: 16 }
  c: { bits: "110", from: 192, to: 223, mask: 24 }
  d: { bits: "1110", from: 224, to: 239 }
  e: { bits: "1111", from: 240, to: 255 }
loopback: 127
