terms:
  - { term: CNI, chinese: 容器网络接口 }
  - { term: IPAM, chinese: IP 地址管理 }
  - { term: network namespace, chinese: 网络命名空间 }
steps:
  removed: |-
    `job` has finished, but still holds one of the two addresses in `/root/apps.json` on `worker-1`. Do the runtime's work: call `/opt/cni/bin/bridge` to disconnect that namespace and free its address.

    `ssh worker-1 ip -n job addr`
  added: Call the plugin with the same file to connect the namespace `api`, with container ID `e52a` and interface `eth0`. It should get the job's old address and reach `db`.
checks:
  removed:
    title: Nothing of job remains
    proves: DEL undoes everything that ADD did for the same container ID.
  added:
    title: The plugin has connected api
    proves: One ADD creates the interface, reserves the address and adds the rules.
  kept:
    title: db is still connected
    proves: Each call affects only the container that it names.
messages:
  removed/interface:
    expected: the veth pair of job to be gone
    observed: job still has {found}
    happened: "`job` still has an interface: {found}."
    next: Call the plugin with `CNI_COMMAND=DEL` and the path of that namespace.
  removed:
    expected: no reservation or rule with the job's container ID
    happened: A reservation or NAT rule still carries the job's container ID, `b94f`.
    next: DEL succeeds even if nothing matches, so call it with this ID.
  added/address:
    expected: the address that job had
    happened: "`api` does not have the job's old address on `eth0`."
    next: Call ADD once that address is free. If a failed ADD left an `eth0` behind, remove it with DEL first.
  added/reserved:
    expected: a reservation and a masquerading rule for e52a
    happened: The address of `api` is not reserved for `e52a` and `eth0`.
    next: Let the plugin configure the namespace. Call ADD with `CNI_CONTAINERID=e52a`, `CNI_IFNAME=eth0` and the unchanged file.
  added/rules:
    expected: the three NAT rules that ADD creates for e52a
    observed: the number of rules with that ID is {found}
    happened: "`e52a` does not have the three NAT rules that ADD creates."
    next: Undo that command, or start over, and make changes only by calling the plugin.
  added:
    expected: api to reach db across the bridge
    happened: "`api` could not ping `db` directly across the bridge."
    next: Undo that command, or start over, and make changes only by calling the plugin.
  kept:
    expected: the address, reservation and rule of db
    happened: "`db` lost its address or its reservation."
    next: Undo that command, or start over, and match each reservation file to a namespace by its address.
  kept/rules:
    expected: the three NAT rules of db, whose container ID is 7c1e
    observed: the number of rules with that ID is {found}
    happened: The NAT rules of `db` have changed.
    next: Undo that command, or start over, and make changes only by calling the plugin.
  removed/port:
    expected: the veth pair of job to be gone
    observed: apps0 has a third port
    happened: The bridge `apps0` has more than two ports.
    next: Call the plugin with `CNI_COMMAND=DEL` and the path of the job's namespace.
phrases:
  unaddressed: api has no address
  address: api has {found}
hints:
  - Find the address of `job` with `ip -n job addr`. The reservation file for that address has the container ID.
  - The files are in `/var/lib/cni/networks/apps`. DEL takes the same variables and the same configuration as ADD, and must come first because the range is full.
  - Run `CNI_COMMAND=DEL CNI_CONTAINERID=b94f CNI_NETNS=/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json`. Repeat it with `ADD`, `e52a` and `/run/netns/api`.
