title: An egress policy that blocks DNS
change: After an audit, the NetworkPolicy `<<policy>>` was added to keep the namespace's Pods off the Internet.
explanation: >-
  Once a policy restricts a Pod's egress, everything that no rule allows is dropped. This one allows only TCP, and DNS queries use UDP, so
  each lookup waited for its timeout. Keep the policy, and add a rule for UDP port 53 to the DNS Pods.
diagnosis:
  - The API cannot resolve names, and requests hang, which suggests dropped packets.
  - One policy is newer than the others.
  - Every rule is limited to TCP.
wrong:
  delete-it: That policy kept the Pods from reaching the Internet. Create a policy that still does, and that allows what the application needs.
  allow-all: An empty rule allows every destination, so the policy no longer blocks anything.
