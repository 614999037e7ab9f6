title: Add a control plane node
task: |
  A new cluster has one node, `control-plane`, with a stacked etcd. It has no Pod network yet, and you need not install one. You can reach both machines with `ssh`, and `control-plane` has `etcdctl`.

  1. Join the prepared machine `<<node>>` as a second control plane node.
  2. Then write the output of `etcdctl member list` to `/opt/answers/members.txt` on this host.
checks:
  joined: <<node>> is a control plane node that runs an API server
  members: members.txt lists both etcd members
explanation: |
  A control plane node needs the cluster's CA keys. `upload-certs` stores them in a Secret for two hours, encrypted with the key that it prints. Two etcd members tolerate no failure, so a real cluster needs a third.
