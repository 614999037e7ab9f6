right:
  last-first:
    says: the names in the other order
    answers: { names: [kubernetes-host, echo-udp, redis-address, redis-host] }
  quoted:
    says: the value in quotes, as a file would have it
    answers: { port: '"tcp://10.96.0.11:6379"' }
  with-spaces: { says: the option as it is read aloud, answers: { links-off: only kubernetes } }

wrong:
  dash-kept:
    says: the name as it stands in the manifest
    answers: { names: [redis-host, redis-address, echo-udp, kubernetes-host, redis-dash] }
    fails: names
  tcp-for-udp:
    says: the variables are based on TCP
    answers: { names: [redis-host, redis-address, echo-udp, kubernetes-host, echo-tcp] }
    fails: names
    message: names/echo-tcp
  headless-too:
    says: the headless Service as well
    answers: { names: [redis-host, redis-address, echo-udp, kubernetes-host, cache-host] }
    fails: names
    message: names/cache-host
  other-namespace:
    says: all Services of the cluster
    answers: { names: [redis-host, redis-address, echo-udp, kubernetes-host, api-host] }
    fails: names
    message: names/api-host
  system-too:
    says: the Services of the system
    answers: { names: [redis-host, redis-address, echo-udp, kubernetes-host, dns-host] }
    fails: names
    message: names/dns-host
  no-kubernetes:
    says: the API server is forgotten
    answers: { names: [redis-host, redis-address, echo-udp] }
    fails: names
  plain-port: { says: the number of the port, answers: { port: "6379" }, fails: port, message: port/number }
  without-protocol: { says: address and port, answers: { port: 10.96.0.11:6379 }, fails: port }
  none-left:
    says: the field switches all of them off
    answers: { links-off: none }
    fails: links-off
    message: links-off/none
  about-dns:
    says: the field is about DNS
    answers: { links-off: all }
    fails: links-off
    message: links-off/all
evidence:
  names: { recording: test/parity/data/keys/real-network.txt }
  port: { recording: test/parity/data/keys/real-network.txt }
  links-off: { recording: test/parity/data/keys/real-network.txt }
