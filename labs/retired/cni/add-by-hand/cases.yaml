right:
  loopback-late:
    says: loopback after the network
    answers: { calls: [namespace, bridge, host-local, portmap, loopback, container] }
  loopback-between:
    says: "loopback in between: both are set up at the same time"
    answers: { calls: [namespace, bridge, loopback, host-local, portmap, container] }
  looked:
    says: reads the files of the node first
    commands:
      - ssh worker-1 'ls /etc/cni/net.d /var/lib/cni/networks/pods; cat /var/lib/cni/networks/pods/last_reserved_ip.0'

wrong:
  both-files: { says: both files count, answers: { network: both }, fails: network, message: network/both }
  other-file:
    says: containerd's own file
    answers: { network: containerd-net }
    fails: network
    message: network/containerd-net
  address-first:
    says: the address before the interface
    answers: { calls: [namespace, loopback, host-local, bridge, portmap, container] }
    fails: calls
    message: calls/address-first
  portmap-first:
    says: the chained plugin first
    answers: { calls: [namespace, portmap, loopback, bridge, host-local, container] }
    fails: calls
    message: calls/chained-first
  container-first:
    says: the container before its network
    answers: { calls: [namespace, container, loopback, bridge, host-local, portmap] }
    fails: calls
    message: calls/container-first
  no-namespace:
    says: plugins before the namespace
    answers: { calls: [loopback, bridge, host-local, portmap, namespace, container] }
    fails: calls
  gap:
    says: the address that has become free
    answers: { address: 10.22.0.3 }
    fails: address
    message: address/free-again
  gateway:
    says: the first address of the range
    answers: { address: 10.22.0.1 }
    fails: address
    message: address/gateway
  other-range:
    says: an address of the node's own range
    answers: { address: 10.244.0.2 }
    fails: address

survivors:
  answer:calls/swap-2,3: loopback and the network are set up at the same time
evidence:
  network: { source: "https://github.com/containerd/go-cni/blob/0ae33d212ad3/opts.go" }
  calls: { recording: test/parity/data/keys/real-pods.txt }
  address: { recording: test/parity/data/keys/lab-linux.txt }
