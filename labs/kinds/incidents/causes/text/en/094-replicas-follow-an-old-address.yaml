title: Replicas that follow an old address
change: During a problem with DNS, the replicas got the address of the leader's Pod in place of the Service's name.
exposedBy: The leader was restarted, and its new Pod got another address.
explanation: >-
  The replicas kept calling an address that no Pod had. A replica without a link goes on serving the data that it has, and its probe only
  opens a connection, so both stayed ready. Give them the name of the Service, which follows the Pod.
diagnosis:
  - The replica's link is down, and it knows its leader by an IP address.
  - The leader's Pod has another address.
wrong:
  the-new-address: A StatefulSet keeps a Pod's name and volume, but not its IP address.
  only-the-running-servers: "`REPLICAOF` changes the running server. The next one starts with the arguments in the template."
