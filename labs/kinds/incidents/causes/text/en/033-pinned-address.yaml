title: A Pod's address in /etc/hosts
change: During a DNS problem, `hostAliases` tied the name `<<db>>` to the address of the database's Pod.
exposedBy: The database's Pod was replaced, and got another address.
explanation: >-
  The resolver reads `/etc/hosts` before it asks DNS, so the API kept using the old address, while the new Pod had another one. `nslookup`
  asks only DNS, and showed the right address all along. Remove the alias, so that the name leads to the Service again.
diagnosis:
  - The API cannot connect to the database, and logs the address that it tried.
  - Neither the Service nor the Pod has that address.
  - It comes from the Pod's hosts file.
wrong:
  new-address: A Pod's IP address lasts only as long as that Pod.
