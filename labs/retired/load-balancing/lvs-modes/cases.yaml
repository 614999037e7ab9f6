right:
  columns-turned:
    says: the columns in the other order
    answers:
      packets:
        nat-request: { frame: server, to: server, from: client }
        nat-reply: { frame: director, to: client, from: server }
        dr-request: { frame: server, to: virtual, from: client }
        dr-reply: { frame: router, to: client, from: virtual }
        tun-request: { frame: server, to: server, from: director }
        tun-reply: { frame: router, to: client, from: virtual }
  cells-capital:
    says: the cells in capital letters
    answers:
      packets:
        nat-request: { from: CLIENT, to: SERVER, frame: SERVER }
        nat-reply: { from: SERVER, to: CLIENT, frame: DIRECTOR }
        dr-request: { from: CLIENT, to: VIRTUAL, frame: SERVER }
        dr-reply: { from: VIRTUAL, to: CLIENT, frame: ROUTER }
        tun-request: { from: DIRECTOR, to: SERVER, frame: SERVER }
        tun-reply: { from: VIRTUAL, to: CLIENT, frame: ROUTER }
  cells-spaced:
    says: spaces around the cells
    answers:
      packets:
        nat-request: { from: " client ", to: " server ", frame: " server " }
        nat-reply: { from: " server ", to: " client ", frame: " director " }
        dr-request: { from: " client ", to: " virtual ", frame: " server " }
        dr-reply: { from: " virtual ", to: " client ", frame: " router " }
        tun-request: { from: " director ", to: " server ", frame: " server " }
        tun-reply: { from: " virtual ", to: " client ", frame: " router " }

wrong:
  nat-straight:
    says: "NAT: the answer goes straight home"
    answers: { packets/nat-reply/frame: router }
    fails: nat
    message: nat/straight
  nat-source:
    says: "NAT: the director asks in its own name"
    answers: { packets/nat-request/from: director }
    fails: nat
  dr-address:
    says: DR changes the address
    answers: { packets/dr-request/to: server }
    fails: dr
    message: dr/rewritten
  dr-back:
    says: "DR: the answer comes back"
    answers: { packets/dr-reply/frame: director }
    fails: dr
    message: dr/back
  dr-source:
    says: "DR: the server answers in its own name"
    answers: { packets/dr-reply/from: server }
    fails: dr
  tun-plain:
    says: "TUN: routers see the virtual address"
    answers: { packets/tun-request/to: virtual }
    fails: tun
    message: tun/unpacked
  tun-back:
    says: "TUN: the answer comes back"
    answers: { packets/tun-reply/frame: director }
    fails: tun
    message: tun/back
  both-answer:
    says: all who have the address answer
    answers: { answers: both }
    fails: answers
    message: answers/both
  server-answers:
    says: the server answers
    answers: { answers: server }
    fails: answers
    message: answers/server

standard: []

harmless:
  spaces: { says: spaces around the words, answers: { answers: " director " } }
  capitals: { says: capital letters, answers: { answers: DIRECTOR } }
  capital-first: { says: a capital at the front, answers: { answers: Director } }
  reversed:
    says: the answers in reverse order
    answers:
      answers: director
      packets:
        nat-request: { from: client, to: server, frame: server }
        nat-reply: { from: server, to: client, frame: director }
        dr-request: { from: client, to: virtual, frame: server }
        dr-reply: { from: virtual, to: client, frame: router }
        tun-request: { from: director, to: server, frame: server }
        tun-reply: { from: virtual, to: client, frame: router }
  last-first:
    says: the last answer first
    answers:
      answers: director
      packets:
        nat-request: { from: client, to: server, frame: server }
        nat-reply: { from: server, to: client, frame: director }
        dr-request: { from: client, to: virtual, frame: server }
        dr-reply: { from: virtual, to: client, frame: router }
        tun-request: { from: director, to: server, frame: server }
        tun-reply: { from: virtual, to: client, frame: router }
  first-last:
    says: the first answer last
    answers:
      answers: director
      packets:
        nat-request: { from: client, to: server, frame: server }
        nat-reply: { from: server, to: client, frame: director }
        dr-request: { from: client, to: virtual, frame: server }
        dr-reply: { from: virtual, to: client, frame: router }
        tun-request: { from: director, to: server, frame: server }
        tun-reply: { from: virtual, to: client, frame: router }
  cells-capital-first:
    says: a capital at the front of each cell
    answers:
      packets:
        nat-request: { from: Client, to: Server, frame: Server }
        nat-reply: { from: Server, to: Client, frame: Director }
        dr-request: { from: Client, to: Virtual, frame: Server }
        dr-reply: { from: Virtual, to: Client, frame: Router }
        tun-request: { from: Director, to: Server, frame: Server }
        tun-reply: { from: Virtual, to: Client, frame: Router }
  rows-turned:
    says: the rows from the last to the first
    answers:
      packets:
        tun-reply: { from: virtual, to: client, frame: router }
        tun-request: { from: director, to: server, frame: server }
        dr-reply: { from: virtual, to: client, frame: router }
        dr-request: { from: client, to: virtual, frame: server }
        nat-reply: { from: server, to: client, frame: director }
        nat-request: { from: client, to: server, frame: server }
evidence:
  packets:
    source:
      [
        "https://github.com/acassen/keepalived/blob/6766827a5210/doc/source/load_balancing_techniques.rst",
        "man 8 ipvsadm",
      ]
  answers:
    source: "https://github.com/acassen/keepalived/blob/6766827a5210/doc/source/load_balancing_techniques.rst"
