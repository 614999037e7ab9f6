packets: [ udp-query, truncated, handshake, tcp-query, full-answer ]
largest: "29"
transport: { "20": { plain: udp, edns: udp }, "40": { plain: tcp, edns: udp }, "100": { plain: tcp, edns: tcp } }
