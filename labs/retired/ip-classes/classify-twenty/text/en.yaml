terms:
  - { term: private address, chinese: 私有地址 }
  - { term: loopback address, chinese: 回环地址 }
  - { term: IP address, chinese: IP 地址 }
predictions:
  addresses:
    ask: Give each address's class and special block, and say whether it is reachable across the internet.
    options:
      letter: class
      block: block
      internet: Internet?
      a: A
      b: B
      c: C
      d: D
      e: E
      none: "none: an ordinary address"
      private: private
      shared: shared
      loopback: loopback
      link-local: link-local
      documentation: documentation
      multicast: multicast
      reserved: reserved
      broadcast: limited broadcast
      this-network: this network
checks:
  letters:
    title: Classes
    proves: The leading bits of the first octet determine the class.
  blocks:
    title: Special blocks
    proves: The prefix length determines exactly where a block ends.
  internet:
    title: Reachability across the internet
    proves: Internet routers do not deliver packets to private, shared, local or reserved addresses.
messages:
  letters:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: The class depends only on the first octet. Write it in binary, and compare its leading bits with the table of classes.
  blocks:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Work out the first and last address of the nearest block in the table of special addresses, then check whether this address falls between them.
  blocks/twelve:
    expected: "{row}: {expected}"
    observed: "you answered: private"
    next: Not every address that begins with 172 is private. In 172.16.0.0/12, the second octet runs from 16 to 31.
  blocks/shared:
    expected: "{row}: {expected}"
    observed: "you answered: none"
    next: 100.64.0.0/10 is set aside for providers' internal networks. Its second octet runs from 64 to 127.
  blocks/free:
    expected: "{row}: {expected}"
    observed: "you answered: none"
    next: 240.0.0.0/4 is the former class E, which is still set aside. Look it up in the table of special addresses.
  internet:
    expected: "{row}: {expected}"
    observed: you answered {answered}
    next: Of these addresses, only those outside every special block are reachable across the internet. Check the block first.
  internet/everywhere:
    expected: no
    observed: "you answered: yes"
    next: 255.255.255.255 reaches only the local link, because routers do not forward it.
  internet/free:
    expected: no
    observed: "you answered: yes"
    next: Class E is reserved, so internet routers have no route to it.
hints:
  - Fill in one column at a time. The class depends on the first octet, and the last column follows from the block.
  - 172.16.0.0/12 ends at 172.31.255.255, and 100.64.0.0/10 ends at 100.127.255.255. A /16 fixes the first two octets exactly.
  - The public addresses are 8.8.8.8, 172.32.0.1, 100.128.0.1, 192.169.0.1, 172.15.255.255, 11.0.0.1 and 169.253.0.1. Only these are reachable across the internet.
simplified:
  - Some multicast groups can be routed between networks. The one in this lab, 224.0.0.1, stays on its link.
