title: A firewall rule on one node
change: A scan had found an open database port, so a rule that drops forwarded packets to port 5432 was added on `<<node.other>>`.
explanation: >-
  A node forwards the packets of its own Pods, so the rule also dropped the connections from the API's Pod on that node. The other replica
  was not affected, and no object in the cluster showed the rule. When only some requests fail, find out which Pod fails, and then what
  is different about its node.
diagnosis:
  - Only one Pod of the API cannot connect to the database.
  - That Pod runs on `<<node.other>>`.
  - The node drops packets to the database's port.
wrong:
  drain: Moving the Pods away is a good first step, but the node will be used again after the next maintenance. Repair it, and uncordon it.
