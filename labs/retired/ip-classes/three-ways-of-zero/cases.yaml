right:
  hops-reversed:
    says: hops in another order
    answers:
      hops:
        192.0.2.9: { hop: gateway }
        11.0.0.1: { hop: gateway }
        10.0.0.1: { hop: east }
        10.2.0.1: { hop: east }
        10.1.200.3: { hop: north }
  reach-reversed:
    says: reach in another order
    answers:
      reach: { other-pod: { localhost: no, pod-ip: yes }, same-pod: { localhost: yes, pod-ip: yes } }
  meanings-reversed:
    says: meanings in another order
    answers:
      meanings:
        packet-to-it: never
        route-prefix: every-destination
        listen: all-local
        dhcp-source: no-address-yet

wrong:
  hops-10-1-200-3-hop-gateway:
    says: the default route comes first
    answers: { hops/10.1.200.3/hop: gateway }
    fails: hops
    message: hops/first-match
  hops-10-1-200-3-hop-east:
    says: the /8 wins over the /16
    answers: { hops/10.1.200.3/hop: east }
    fails: hops
    message: hops/shorter
  hops-10-2-0-1-hop-north:
    says: 10.2 lies in 10.1/16
    answers: { hops/10.2.0.1/hop: north }
    fails: hops
  hops-11-0-0-1-hop-east: { says: 11 lies in 10/8, answers: { hops/11.0.0.1/hop: east }, fails: hops }
  reach-other-pod-localhost-yes:
    says: localhost is the node
    answers: { reach/other-pod/localhost: yes }
    fails: reach
    message: reach/loopback
  reach-same-pod-localhost-no:
    says: localhost is the container
    answers: { reach/same-pod/localhost: no }
    fails: reach
  packets-0-0-0-0-destination-yes:
    says: packets to 0.0.0.0
    answers: { packets/0.0.0.0/destination: yes }
    fails: packets
    message: packets/zero
  packets-255-255-255-255-source-yes:
    says: packets from the broadcast address
    answers: { packets/255.255.255.255/source: yes }
    fails: packets
  packet-to-it-every-destination:
    says: 0.0.0.0 is everybody
    answers: { meanings/packet-to-it: every-destination }
    fails: meanings
    message: meanings/destination
  listen-every-destination:
    says: listening for everybody's packets
    answers: { meanings/listen: every-destination }
    fails: meanings
    message: meanings/listens-everywhere
  dhcp-source-all-local:
    says: all local addresses
    answers: { meanings/dhcp-source: all-local }
    fails: meanings

standard: [answers]
evidence:
  meanings: { source: ["https://www.rfc-editor.org/rfc/rfc6890", "man 7 ip"] }
  packets: { source: "https://www.rfc-editor.org/rfc/rfc6890" }
  hops: { recording: test/parity/data/keys/lab-linux.txt }
  reach: { recording: test/parity/data/keys/lab-linux.txt }
