right:
  capital-letters:
    answers:
      addresses:
        172.31.255.1: { letter: B, block: PRIVATE, internet: NO }
        8.8.8.8: { letter: A, block: NONE, internet: YES }
        127.8.9.10: { letter: A, block: LOOPBACK, internet: NO }
        172.32.0.1: { letter: B, block: NONE, internet: YES }
        100.64.3.3: { letter: A, block: SHARED, internet: NO }
        192.168.255.254: { letter: C, block: PRIVATE, internet: NO }
        169.254.169.254: { letter: B, block: LINK-LOCAL, internet: NO }
        240.0.0.1: { letter: E, block: RESERVED, internet: NO }
        10.244.1.7: { letter: A, block: PRIVATE, internet: NO }
        224.0.0.1: { letter: D, block: MULTICAST, internet: NO }
        192.0.2.5: { letter: C, block: DOCUMENTATION, internet: NO }
        100.128.0.1: { letter: A, block: NONE, internet: YES }
        255.255.255.255: { letter: E, block: BROADCAST, internet: NO }
        0.0.0.0: { letter: A, block: THIS-NETWORK, internet: NO }
        192.169.0.1: { letter: C, block: NONE, internet: YES }
        198.51.100.7: { letter: C, block: DOCUMENTATION, internet: NO }
        172.15.255.255: { letter: B, block: NONE, internet: YES }
        203.0.113.80: { letter: C, block: DOCUMENTATION, internet: NO }
        11.0.0.1: { letter: A, block: NONE, internet: YES }
        169.253.0.1: { letter: B, block: NONE, internet: YES }
  spaced:
    says: spaces in the cells
    answers:
      addresses:
        172.31.255.1: { letter: " b ", block: " private ", internet: " no " }
        8.8.8.8: { letter: " a ", block: " none ", internet: " yes " }
        127.8.9.10: { letter: " a ", block: " loopback ", internet: " no " }
        172.32.0.1: { letter: " b ", block: " none ", internet: " yes " }
        100.64.3.3: { letter: " a ", block: " shared ", internet: " no " }
        192.168.255.254: { letter: " c ", block: " private ", internet: " no " }
        169.254.169.254: { letter: " b ", block: " link-local ", internet: " no " }
        240.0.0.1: { letter: " e ", block: " reserved ", internet: " no " }
        10.244.1.7: { letter: " a ", block: " private ", internet: " no " }
        224.0.0.1: { letter: " d ", block: " multicast ", internet: " no " }
        192.0.2.5: { letter: " c ", block: " documentation ", internet: " no " }
        100.128.0.1: { letter: " a ", block: " none ", internet: " yes " }
        255.255.255.255: { letter: " e ", block: " broadcast ", internet: " no " }
        0.0.0.0: { letter: " a ", block: " this-network ", internet: " no " }
        192.169.0.1: { letter: " c ", block: " none ", internet: " yes " }
        198.51.100.7: { letter: " c ", block: " documentation ", internet: " no " }
        172.15.255.255: { letter: " b ", block: " none ", internet: " yes " }
        203.0.113.80: { letter: " c ", block: " documentation ", internet: " no " }
        11.0.0.1: { letter: " a ", block: " none ", internet: " yes " }
        169.253.0.1: { letter: " b ", block: " none ", internet: " yes " }
  sorted:
    says: the addresses sorted
    answers:
      addresses:
        0.0.0.0: { letter: a, block: this-network, internet: no }
        10.244.1.7: { letter: a, block: private, internet: no }
        100.128.0.1: { letter: a, block: none, internet: yes }
        100.64.3.3: { letter: a, block: shared, internet: no }
        11.0.0.1: { letter: a, block: none, internet: yes }
        127.8.9.10: { letter: a, block: loopback, internet: no }
        169.253.0.1: { letter: b, block: none, internet: yes }
        169.254.169.254: { letter: b, block: link-local, internet: no }
        172.15.255.255: { letter: b, block: none, internet: yes }
        172.31.255.1: { letter: b, block: private, internet: no }
        172.32.0.1: { letter: b, block: none, internet: yes }
        192.0.2.5: { letter: c, block: documentation, internet: no }
        192.168.255.254: { letter: c, block: private, internet: no }
        192.169.0.1: { letter: c, block: none, internet: yes }
        198.51.100.7: { letter: c, block: documentation, internet: no }
        203.0.113.80: { letter: c, block: documentation, internet: no }
        224.0.0.1: { letter: d, block: multicast, internet: no }
        240.0.0.1: { letter: e, block: reserved, internet: no }
        255.255.255.255: { letter: e, block: broadcast, internet: no }
        8.8.8.8: { letter: a, block: none, internet: yes }

wrong:
  172-32-0-1-private:
    says: 172.32 is private
    answers: { addresses/172.32.0.1/block: private }
    fails: blocks
    message: blocks/twelve
  172-15-255-255-private:
    says: 172.15 is private
    answers: { addresses/172.15.255.255/block: private }
    fails: blocks
    message: blocks/twelve
  100-64-3-3-none:
    says: 100.64 is an ordinary address
    answers: { addresses/100.64.3.3/block: none }
    fails: blocks
    message: blocks/shared
  240-0-0-1-none:
    says: 240 is free
    answers: { addresses/240.0.0.1/block: none }
    fails: blocks
    message: blocks/free
  192-169-0-1-private:
    says: 192.169 is private
    answers: { addresses/192.169.0.1/block: private }
    fails: blocks
  169-253-0-1-link-local:
    says: 169.253 is link-local
    answers: { addresses/169.253.0.1/block: link-local }
    fails: blocks
  255-255-255-255-yes:
    says: a broadcast reaches the Internet
    answers: { addresses/255.255.255.255/internet: yes }
    fails: internet
    message: internet/everywhere
  10-244-1-7-yes:
    says: a Pod IP is reachable from outside
    answers: { addresses/10.244.1.7/internet: yes }
    fails: internet
  127-8-9-10-b: { says: 127 is class B, answers: { addresses/127.8.9.10/letter: b }, fails: letters }
  224-0-0-1-e: { says: 224 is class E, answers: { addresses/224.0.0.1/letter: e }, fails: letters }

harmless:
  reversed-rows:
    says: the addresses in reverse order
    answers:
      addresses:
        169.253.0.1: { letter: b, block: none, internet: yes }
        11.0.0.1: { letter: a, block: none, internet: yes }
        203.0.113.80: { letter: c, block: documentation, internet: no }
        172.15.255.255: { letter: b, block: none, internet: yes }
        198.51.100.7: { letter: c, block: documentation, internet: no }
        192.169.0.1: { letter: c, block: none, internet: yes }
        0.0.0.0: { letter: a, block: this-network, internet: no }
        255.255.255.255: { letter: e, block: broadcast, internet: no }
        100.128.0.1: { letter: a, block: none, internet: yes }
        192.0.2.5: { letter: c, block: documentation, internet: no }
        224.0.0.1: { letter: d, block: multicast, internet: no }
        10.244.1.7: { letter: a, block: private, internet: no }
        240.0.0.1: { letter: e, block: reserved, internet: no }
        169.254.169.254: { letter: b, block: link-local, internet: no }
        192.168.255.254: { letter: c, block: private, internet: no }
        100.64.3.3: { letter: a, block: shared, internet: no }
        172.32.0.1: { letter: b, block: none, internet: yes }
        127.8.9.10: { letter: a, block: loopback, internet: no }
        8.8.8.8: { letter: a, block: none, internet: yes }
        172.31.255.1: { letter: b, block: private, internet: no }
evidence:
  addresses: { source: ["https://www.rfc-editor.org/rfc/rfc6890", "https://www.rfc-editor.org/rfc/rfc791"] }
