checks:
  token:
    title: The token reads no Secret, and no other ConfigMap
    proves: A token has the permissions of its account and of all the account's groups.
  network:
    title: Only the API server and DNS can be reached
    proves: An egress policy can allow the API server by the address of its endpoint.
  fetches: { title: The Pod can still fetch its ConfigMap }
  backup: { title: The account backup can still list Secrets }
messages:
  token:
    expected: no access to Secrets for the account banner
    observed: it may still read them
    next: Run `kubectl get rolebindings -o wide`. Which of these bindings apply to the account?
  token/more:
    expected: no permission beyond the ConfigMap banner
    observed: the account may also read other ConfigMaps or create Pods
    next: Run `kubectl auth can-i --list --as=system:serviceaccount:default:banner`, and take back what you added.
  network:
    expected: no connection to the ledger or the internet
    next: Read `kubectl describe networkpolicy`. Does a policy select the Pod, and does each rule name a destination as well as a port?
  network/more:
    expected: no other address to be allowed
    next: Allow the API server's one address, with the prefix length 32.
  network/ports:
    expected: only the API server's port to be allowed on its node
    next: etcd and a kubelet listen on that address too. Add the endpoint's port to the rule.
  fetches:
    expected: the ConfigMap banner
    next: A 403 means that a permission is gone. After a timeout, compare your policy with `kubectl get endpointslice kubernetes`, and see that it allows DNS.
  backup:
    expected: the account backup may list Secrets
    observed: it has lost that permission
    next: The backup relied on the same binding. Bind its role to that one account.
hints:
  - Read the columns for groups and ServiceAccounts in `kubectl get rolebindings -o wide`, and then `kubectl get endpointslice kubernetes`.
  - Every ServiceAccount is in the group of its namespace. And in this cluster, a policy sees a packet after the Service's address and port were replaced by those of the endpoint.
  - Create the binding `nightly` again with `--serviceaccount=default:backup`. Add a rule to the policy for the `ipBlock` 192.168.64.2/32 and port 6443.
