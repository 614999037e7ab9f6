title: An egress policy that blocks the API server
change: After an audit, the NetworkPolicy `<<policy>>` limited the API to the cluster's Pods and the ClusterIP of the API server.
explanation: >-
  This network plugin, like most, applies policies after a Service's address has been rewritten. The packets were by then addressed to port
  6443 of the control plane node, which is neither in the `ipBlock` nor on the Pod network. Allow the address and port that the
  EndpointSlice `kubernetes` lists.
diagnosis:
  - The API's connections to the API server time out.
  - A new policy seems to allow exactly that address.
  - The packets really go to this address and port.
wrong:
  delete-it: That policy kept the API from reaching the Internet. Create a policy that still does, and that allows what the application needs.
  any-address: A rule for every address opens its ports to the Internet too. Allow only the destination that the application needs.
