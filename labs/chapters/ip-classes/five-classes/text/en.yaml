level:
  learned: "Classes A, B and C once implied a network's size, D is for groups, and E is reserved. The shop takes class C, and its printer goes silent."
checks:
  classes: { title: The bits have spelled all five classes }
messages:
  classes:
    expected: an address of each class
    observed: none of class {missing}
    happened: "{address} is class {letter}, so `ifconfig` assumes that its first {prefixLength} bits name the network."
    next: Class {missing} begins with the bits {bits}.
  same:
    expected: an address of each class
    observed: none of class {missing}
    happened: "{address} is still class {letter}, because only the colored bits decide."
    next: Class {missing} begins with the bits {bits}.
  multicast:
    expected: an address of each class
    observed: none of class {missing}
    happened: "{address} is class D, or multicast: it names a group of hosts, so `ifconfig` cannot give it to one."
    next: Class {missing} begins with the bits {bits}.
  reserved:
    expected: an address of each class
    observed: none of class {missing}
    happened: "{address} is in the reserved class E, which Linux accepts but many routers drop."
    next: Class {missing} begins with the bits {bits}.
hints:
  - Each card shows the first bits of its class. Only the four on the left matter.
simplified:
  - "Only old tools such as `ifconfig` derive a mask from the class. `ip address` does not, and so does not count here."
