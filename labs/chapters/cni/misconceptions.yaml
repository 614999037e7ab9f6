write-your-own:
  claims: [000-54]
  source: https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
  counterexample: cni-ready-made
every-file-counts:
  claims: [000-53]
  source: https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
  counterexample: cni-first-file
next-file-helps:
  claims: [000-53]
  source: https://kubernetes.io/docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
  counterexample: cni-broken-file
plugins-stand-alone:
  claims: [000-56]
  source: https://github.com/containernetworking/cni/blob/main/SPEC.md
  counterexample: cni-order
bridge-gives-addresses:
  claims: [000-87]
  source: https://www.cni.dev/plugins/current/main/bridge/
  counterexample: cni-who-assigns
kubelet-calls:
  claims: [003-11]
  source: https://kubernetes.io/docs/concepts/architecture/cri/
  counterexample: cni-who-calls
first-gap:
  claims: [000-55]
  source: https://www.cni.dev/plugins/current/ipam/host-local/
  counterexample: cni-next-address
gateway-is-free:
  claims: [000-55]
  source: https://www.cni.dev/plugins/current/ipam/host-local/
  counterexample: cni-pool-size
the-limit-is-max-pods:
  claims: [000-55]
  source: https://www.cni.dev/plugins/current/ipam/host-local/
  counterexample: cni-pool-size
macvlan-reaches-its-node:
  claims: [000-57]
  source: https://www.cni.dev/plugins/current/main/macvlan/
  counterexample: cni-past-the-node
every-machine-knows-the-range:
  claims: [001-18]
  source: https://www.cni.dev/plugins/current/main/bridge/
  counterexample: cni-unknown-range
cgroup-limits-bandwidth:
  claims: [001-30]
  source: https://www.cni.dev/plugins/current/meta/bandwidth/
  counterexample: cni-bandwidth
plugins-do-names:
  claims: [000-55, 003-190]
  source: https://github.com/containernetworking/cni/blob/main/SPEC.md
  counterexample: cni-names
