right:
  largest-first:
    says: the rows from the last to the first
  edns-first:
    says: the columns in the other order
    answers:
      transport/20: { edns: udp, plain: udp }
      transport/40: { edns: udp, plain: tcp }
      transport/100: { edns: tcp, plain: tcp }
  with-a-word: { says: with the word behind the number, answers: { largest: 29 addresses } }

wrong:
  tcp-first:
    says: a connection to begin with
    answers: { packets: [handshake, udp-query, truncated, tcp-query, full-answer] }
    fails: packets
    message: packets/tcp-first
  rest-only:
    says: the rest comes by itself
    answers: { packets: [udp-query, truncated, handshake, full-answer, tcp-query] }
    fails: packets
    message: packets/rest-only
  cut-off-last:
    says: the mark comes at the end
    answers: { packets: [udp-query, handshake, tcp-query, truncated, full-answer] }
    fails: packets
  whole-packet:
    says: 512 divided by 16
    answers: { largest: "32" }
    fails: largest
    message: largest/whole-packet
  without-header: { says: the header is forgotten, answers: { largest: "30" }, fails: largest }
  udp-only:
    says: DNS is UDP
    answers: { transport/40/plain: udp }
    fails: transport
    message: transport/udp-only
  edns-takes-all:
    says: EDNS has no limit
    answers: { transport/100/edns: udp }
    fails: transport
    message: transport/udp-only
  tcp-for-few:
    says: 20 addresses are many already
    answers: { transport/20/plain: tcp }
    fails: transport
evidence:
  packets: { recording: test/parity/data/keys/real-network.txt }
  largest: { recording: test/parity/data/keys/real-network.txt }
  transport: { recording: test/parity/data/keys/real-network.txt }
