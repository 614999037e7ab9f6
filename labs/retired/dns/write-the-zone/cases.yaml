right:
  alias-with-dot: { says: the alias with the dot of the root, answers: { alias: pages.example.com. } }
  reverse-with-dot:
    says: the name of the address with that dot
    answers: { reverse: web.shop.svc.cluster.local. }
  other-order: { says: the Pods of db in another order, answers: { addresses/db: [second, first] } }

wrong:
  headless-vip:
    says: a headless Service has a ClusterIP
    answers: { addresses/db: [cluster-ip] }
    fails: addresses
    message: addresses/virtual
  lazy-vip:
    says: without ready Pods there is the ClusterIP
    answers: { addresses/lazy: [cluster-ip] }
    fails: addresses
    message: addresses/virtual
  pods:
    says: a Service is its Pods
    answers: { addresses/web: [first, second] }
    fails: addresses
    message: addresses/pods
  no-endpoints:
    says: no endpoints, no address
    answers: { addresses/mail: [nothing] }
    fails: addresses
    message: addresses/empty
  unready:
    says: all Pods of db
    answers: { addresses/db: [first, second, third] }
    fails: addresses
    message: addresses/unready
  unready-name:
    says: a Pod that is not ready has its name
    answers: { addresses/db-2: [third] }
    fails: addresses
    message: addresses/unready
  unnamed:
    says: an SRV record for every port
    answers: { ports/mail/records: "1" }
    fails: ports
    message: ports/unnamed
  target: { says: the Pods' port, answers: { ports/web/port: "8080" }, fails: ports, message: ports/target }
  one-of-two:
    says: one SRV record for the whole Service
    answers: { ports/db/records: "1" }
    fails: ports
  alias-itself:
    says: the alias is its own name
    answers: { alias: docs.shop.svc.cluster.local }
    fails: alias
  reverse-short: { says: the short name, answers: { reverse: web }, fails: reverse }
  no-name:
    says: no such record is no such name
    answers: { ipv6: no-name }
    fails: ipv6
    message: ipv6/no-name
  same: { says: the same address, answers: { ipv6: same }, fails: ipv6, message: ipv6/same }
evidence:
  addresses: { recording: test/parity/data/keys/real-network.txt }
  ports: { recording: test/parity/data/keys/real-network.txt }
  alias: { recording: test/parity/data/keys/real-network.txt }
  reverse: { recording: test/parity/data/keys/real-network.txt }
  ipv6: { recording: test/parity/data/keys/real-network.txt }
