terms:
  - { term: "class A, B, C, D, E", chinese: 地址分类 }
  - { term: subnet mask, chinese: 子网掩码 }
  - { term: loopback address, chinese: 回环地址 }
predictions:
  bad-row:
    ask: Which row of the wiki page is impossible?
    options:
      a: class A
      b: class B
      c: class C
      d: class D
      e: class E
  why:
    ask: Why is it impossible?
    options:
      octet: an octet is out of range
      order: the address is reserved
      mask: its mask is too long
  classes:
    ask: For each class, give the leading bits, the lowest and highest first octet, and the default prefix length.
    options:
      a: A
      b: B
      c: C
      d: D
      e: E
      bits: leading bits
      from: from
      to: to
      mask: mask /
  loopback:
    ask: Which first octet is reserved for loopback?
checks:
  bad-row:
    title: The impossible row
    proves: 1226 cannot be an octet. It is a misprint for 126.
  why:
    title: The reason
    proves: An octet has eight bits, so its value is between 0 and 255.
  bits:
    title: Leading bits
    proves: The patterns 0, 10, 110, 1110 and 1111 cover every possible first octet.
  ranges:
    title: First octets
    proves: You can calculate each range from its leading bits.
  masks:
    title: Default masks
    proves: Classes allowed only /8, /16 and /24, whereas CIDR allows any prefix length.
  loopback:
    title: Loopback
    proves: 127 belongs to class A, but every host uses it to refer to itself.
messages:
  bad-row:
    expected: class A
    observed: you chose another row
    next: Every number in an address must fit in eight bits. Look for one that is larger than 255.
  bad-row/b:
    expected: class A
    observed: you chose another row
    next: Every number in an address must fit in eight bits. Look for one that is larger than 255.
  bad-row/c:
    expected: class A
    observed: you chose another row
    next: Every number in an address must fit in eight bits. Look for one that is larger than 255.
  bad-row/d:
    expected: class A
    observed: you chose another row
    next: Every number in an address must fit in eight bits. Look for one that is larger than 255.
  bad-row/e:
    expected: class A
    observed: you chose another row
    next: Every number in an address must fit in eight bits. Look for one that is larger than 255.
  why:
    expected: an octet has 8 bits
    observed: you chose another reason
    next: The row contains 1226. Compare that with the largest value that eight bits can hold.
  why/order:
    expected: an octet has 8 bits
    observed: you chose another reason
    next: The row contains 1226. Compare that with the largest value that eight bits can hold.
  why/mask:
    expected: an octet has 8 bits
    observed: you chose another reason
    next: The row contains 1226. Compare that with the largest value that eight bits can hold.
  bits:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Each class has one more leading 1 than the class before it, followed by a 0. Class E has no 0. Enter only those bits.
  ranges:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Pad the leading bits to eight with zeros for the lowest value, and with ones for the highest. Then convert both to decimal.
  ranges/b-at-127:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: 127 is 01111111, which begins with 0 and so belongs to class A. Convert 10000000 to find the start of class B.
  ranges/a-to-128:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: 128 is 10000000, which begins with 1 and so is outside class A. Convert 01111111 to find the end of class A.
  masks:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The network part is one octet in class A, two in class B and three in class C. Enter its length in bits.
  loopback:
    expected: "{expected}"
    observed: you answered {answered}
    next: The name localhost refers to a loopback address. Enter the first octet of that address.
  loopback/zero:
    expected: "{expected}"
    observed: you answered 0
    next: 0.0.0.0/8 is also reserved, but it means "this network". Loopback is at the other end of class A.
  loopback/one-two-six:
    expected: "{expected}"
    observed: you answered 126
    next: 126 is the last first octet that was assigned to a network. Loopback comes directly after it.
hints:
  - What is the largest number that fits in eight bits? Compare it with each number on the wiki page.
  - The patterns are 0xxxxxxx, 10xxxxxx, 110xxxxx, 1110xxxx and 1111xxxx. Replace each x with 0 for the lowest value and with 1 for the highest.
  - The ranges are 0–127, 128–191, 192–223, 224–239 and 240–255. The prefix lengths are 8, 16 and 24, and loopback is 127.
simplified:
  - Classes are historical. Since 1993, routers have used the prefix length of each route instead.
