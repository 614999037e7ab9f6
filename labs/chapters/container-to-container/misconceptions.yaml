new-has-eth0:
  claims: [003-25]
  source: https://man7.org/linux/man-pages/man8/ip-netns.8.html
  counterexample: container-to-container-fresh
made-is-entered:
  claims: [003-29, 003-179]
  source: https://man7.org/linux/man-pages/man7/namespaces.7.html
  counterexample: container-to-container-inherited
list-is-complete:
  claims: [003-28]
  source: https://man7.org/linux/man-pages/man8/ip-netns.8.html
  counterexample: container-to-container-listed
needs-a-process:
  claims: [003-27]
  source: https://man7.org/linux/man-pages/man8/ip-netns.8.html
  counterexample: container-to-container-without-process
device-everywhere:
  claims: [003-178]
  source: https://man7.org/linux/man-pages/man7/network_namespaces.7.html
  counterexample: container-to-container-moved
localhost-leaves:
  claims: [000-42, 001-76]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: container-to-container-own-address-device
own-address-leaves:
  claims: [000-45]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: container-to-container-own-address-device
one-localhost:
  claims: [003-31]
  source: https://kubernetes.io/docs/concepts/services-networking/
  counterexample: container-to-container-other-localhost
sandbox-is-pod:
  claims: [003-32]
  source: https://kubernetes.io/docs/concepts/architecture/cri/
  counterexample: container-to-container-sandbox-uid
address-of-object:
  claims: [003-32]
  source: https://kubernetes.io/docs/concepts/architecture/cri/
  counterexample: container-to-container-sandbox-address
files-die-with-container:
  claims: [003-34]
  source: https://kubernetes.io/docs/concepts/storage/volumes/
  counterexample: container-to-container-files-after-crash
