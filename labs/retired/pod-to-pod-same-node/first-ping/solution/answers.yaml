frames:
  first: { kind: arp-request, from: a, to: everybody, reaches: b-and-c }
  second: { kind: arp-reply, from: b, to: a, reaches: a }
  third: { kind: echo-request, from: a, to: b, reaches: b }
  fourth: { kind: echo-reply, from: b, to: a, reaches: a }
again: { fifth: { kind: echo-request, reaches: b }, sixth: { kind: echo-reply, reaches: a } }
