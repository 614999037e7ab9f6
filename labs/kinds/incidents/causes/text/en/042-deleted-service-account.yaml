title: A deleted ServiceAccount
change: A cleanup deleted the ServiceAccount `<<api>>`, which looked unused because it had no Secret.
explanation: >-
  A Pod's token is valid only while its ServiceAccount exists, so the API server responded with 401, before it looked at any permission.
  The token also contains the account's UID, which a new account of the same name does not have. Create the account, and replace the Pods.
  The RoleBinding refers to it by name, and works again.
diagnosis:
  - The API server does not accept the token at all. A missing permission would be `forbidden`.
  - The Pods use this ServiceAccount.
  - It no longer exists.
wrong:
  same-pods: A token names the UID of its ServiceAccount, so the tokens in running Pods do not fit a new one.
