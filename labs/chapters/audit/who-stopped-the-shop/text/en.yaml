steps:
  account: The Deployment `shop` has lost its Pod. The audit log, `/var/log/kubernetes/audit.log` on `control-plane`, recorded how.
  person: Several people obtained tokens for that account. Trace this one back through `/var/log/kubernetes/audit.log`.
  token, others: "`/var/log/kubernetes/audit.log` on `control-plane` shows which token stopped `shop`. Invalidate it, while other people can still get new tokens for that ServiceAccount and scale `shop`."
  path: The person who obtained that token could simply get another. Take that permission from them.
  shop: Now reopen the shop. Give the Deployment `shop` one ready replica again.
predictions:
  account: { ask: "Which ServiceAccount stopped the shop?" }
  person:
    ask: Who obtained the token that was used?
    options: { ana: ana, ben: ben, chen: chen, dana: dana, release: release }
checks:
  account: { title: The ServiceAccount is identified }
  person: { title: The person is identified }
  token:
    title: The token no longer authenticates
    proves: A token belongs to one ServiceAccount object, and not to a later one of the same name.
  path:
    title: That person cannot obtain another token
    proves: The permission to impersonate a user gives everything that the user may do.
  shop: { title: The shop has one ready replica }
  others: { title: The other people and new tokens keep their access }
messages:
  account:
    expected: the account whose request set the replicas to 0
    observed: you answered {answered}
    next: List the requests that patch `shop`, with their bodies and status codes. A refused request changed nothing.
  account/controller:
    expected: the account whose request set the replicas to 0
    observed: you named a controller
    next: The controller only followed the desired state. Find the request that changed the Deployment.
  person/ana:
    expected: the person whose token set the replicas to 0
    observed: you chose ana
    next: Ana's tokens were used too. Check the body and the status code of each of those requests.
  person/ben:
    expected: the person whose token set the replicas to 0
    observed: you chose ben
    next: Ben tried to change the Deployment. Check the status code of that request.
  person/dana:
    expected: the person whose token set the replicas to 0
    observed: you chose dana
    next: Dana obtained the last token before the change, but was it the one that was used? Compare the IDs.
  person/release:
    expected: the person whose token set the replicas to 0
    observed: you chose release
    next: That name is in `impersonatedUser`. Read `user` in the same event.
  token:
    expected: the status 401 for the token that was used
    happened: The token that stopped the shop still authenticates.
    next: Removing a binding does not invalidate a token. Which object must still exist for it to authenticate?
  path:
    expected: that person to be unable to act as that ServiceAccount
    observed: they still can
    happened: That person still has the permission that got them the token.
    next: Find the person's name in `kubectl get clusterrolebindings -o wide`.
  shop:
    expected: one ready replica of `shop`
    happened: "`shop` does not have exactly one ready replica."
    next: Scale the Deployment up again.
  others:
    expected: the other people to obtain tokens as before
    happened: Someone else can no longer obtain tokens.
    next: Remove only one person's access. If you deleted the ServiceAccount, create it again.
  others/deployer:
    expected: the ServiceAccount to be able to scale `shop`
    happened: The ServiceAccount can no longer scale `shop`.
    next: Keep its RoleBinding, which refers to it by name and so also applies to a new account.
  others/locked-out:
    expected: the other people to obtain tokens as before
    observed: at least one of them lost that permission
    happened: You locked out someone whose token did not stop the shop.
    next: Undo that command, and remove only the access of the person who obtained that token.
hints:
  - Copy the log with `scp`, and select the events whose `objectRef.name` is `shop`. Print the user, the body and the status code.
  - The successful request has a token's ID in `user.extra`. Search the log for that ID, and you find the request that issued it.
  - Read `user` in the event that issued the token, and delete that person's ClusterRoleBinding. Then delete the ServiceAccount, create it again, and scale `shop` to 1.
