terms:
  - { term: CNI, chinese: 容器网络接口 }
  - { term: IPAM, chinese: IP 地址管理 }
  - { term: network namespace, chinese: 网络命名空间 }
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
    next: Call the plugin with `CNI_COMMAND=DEL` and the path of that namespace.
  removed:
    expected: no reservation or rule with the job's container ID
    next: DEL finds both by the container ID and succeeds even if nothing matches. Call it with this ID. Deleting a file leaves the rule behind.
  added/address:
    expected: the address that job had
    next: If ADD reports that no addresses are available, release the job's address first. Remove the `eth0` that a failed ADD left behind with DEL, then try again.
  added/reserved:
    expected: a reservation and a masquerading rule for e52a
    next: Let the plugin configure the namespace. Call ADD with `CNI_CONTAINERID=e52a`, `CNI_IFNAME=eth0` and the unchanged file.
  added/rules:
    expected: the three NAT rules that ADD creates for e52a
    observed: the number of rules with that ID is {found}
    next: Start over, and make both changes only by calling the plugin.
  added:
    expected: api to reach db across the bridge
    next: Start over, and make both changes only by calling the plugin.
  kept:
    expected: the address, reservation and rule of db
    next: Start over. Match each reservation file to a namespace by its address before you call DEL.
  kept/rules:
    expected: the three NAT rules of db, whose container ID is 7c1e
    observed: the number of rules with that ID is {found}
    next: Start over, and make both changes only by calling the plugin.
  removed/port:
    expected: the veth pair of job to be gone
    observed: apps0 has a third port
    next: Call the plugin with `CNI_COMMAND=DEL` and the path of that namespace.
phrases:
  unaddressed: api has no address
  address: api has {found}
hints:
  - Find the address of `job` with `ip -n job addr`. The reservation file for that address has the container ID.
  - The files are in `/var/lib/cni/networks/apps`. DEL takes the same variables and the same configuration as ADD, and must come first because the range is full.
  - Run `CNI_COMMAND=DEL CNI_CONTAINERID=b94f CNI_NETNS=/run/netns/job CNI_IFNAME=eth0 CNI_PATH=/opt/cni/bin /opt/cni/bin/bridge < /root/apps.json`. Repeat it with `ADD`, `e52a` and `/run/netns/api`.
