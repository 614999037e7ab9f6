127-is-ordinary:
  claims: [000-94, 000-105]
  source: https://www.iana.org/assignments/iana-ipv4-special-registry/
  counterexample: ip-loopback
172-is-private:
  claims: [000-111]
  source: https://www.iana.org/assignments/iana-ipv4-special-registry/
  counterexample: ip-172-32
three-private-ranges:
  claims: [000-114]
  source: https://www.iana.org/assignments/iana-ipv4-special-registry/
  counterexample: ip-link-local
240-is-free:
  claims: [000-101]
  source: https://www.iana.org/assignments/iana-ipv4-special-registry/
  counterexample: ip-class-e
broadcast-is-world-wide:
  claims: [000-102]
  source: https://www.iana.org/assignments/iana-ipv4-special-registry/
  counterexample: ip-broadcast
zero-is-a-destination:
  claims: [000-103, 000-104]
  source: https://www.iana.org/assignments/iana-ipv4-special-registry/
  counterexample: ip-zero
default-route-wins:
  claims: [000-104]
  source: https://www.rfc-editor.org/rfc/rfc4632
  counterexample: ip-longest-prefix
loopback-is-the-node:
  claims: [000-105]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: ip-loopback-of-a-pod
private-never-clashes:
  claims: [000-113]
  source: https://www.rfc-editor.org/rfc/rfc4632
  counterexample: ip-overlap
every-address-is-a-host:
  claims: [000-62]
  source: https://www.rfc-editor.org/rfc/rfc4632
  counterexample: ip-hosts
class-decides:
  claims: [000-93]
  source: https://www.rfc-editor.org/rfc/rfc4632
  counterexample: ip-longest-prefix
link-local-is-broken:
  claims: [000-109]
  source: https://www.rfc-editor.org/rfc/rfc3927
  counterexample: ip-link-local
addresses-are-pooled:
  source: https://kubernetes.io/docs/concepts/cluster-administration/networking/
  counterexample: ip-classes-fifth-node
