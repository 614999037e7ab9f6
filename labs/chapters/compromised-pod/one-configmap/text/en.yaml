steps:
  token, backup: The Pod `banner` needs only the ConfigMap `banner`, yet its token can read Secrets. That permission was meant for the ServiceAccount `backup`, so find where it comes from and narrow it.
  network, fetches: |-
    An intruder in `banner` could still connect anywhere. Starting from a copy of `egress.yaml`, allow only what this script needs: DNS and the API server's port.

    `kubectl exec banner -- sh /app/fetch.sh`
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
    happened: The ServiceAccount `banner` can still read Secrets.
    next: Run `kubectl get rolebindings -o wide`. Which of these bindings apply to the account?
  token/more:
    expected: no permission beyond the ConfigMap banner
    observed: the account may also read other ConfigMaps or create Pods
    happened: "`banner` may now read other ConfigMaps or create Pods."
    next: Run `kubectl auth can-i --list --as=system:serviceaccount:default:banner`, and take back what you added.
  network:
    expected: no connection to the ledger or the internet
    happened: "`banner` can still connect to a server that it does not need."
    next: Read `kubectl describe networkpolicy`. Does a policy select the Pod, and does each rule name a destination as well as a port?
  network/more:
    expected: no other address to be allowed
    happened: "`banner` may still connect to more than the API server and DNS."
    next: Allow the API server's one address, with the prefix length 32.
  network/ports:
    expected: only the API server's port to be allowed on its node
    happened: "`banner` may connect to other ports on the API server's node."
    next: etcd and a kubelet listen on that address too. Add the endpoint's port to the rule.
  fetches:
    expected: the ConfigMap banner
    happened: "`banner` can no longer fetch its ConfigMap."
    next: A 403 means that a permission is gone. After a timeout, compare your policy with `kubectl get endpointslice kubernetes`, and see that it allows DNS.
  backup:
    expected: the account backup may list Secrets
    observed: it has lost that permission
    happened: "`backup` can no longer list Secrets."
    next: The backup relied on the same binding. Bind its role to that one account.
facts:
  group: The RoleBinding `nightly` applies to every ServiceAccount in `default`.
hints:
  - Read the columns for groups and ServiceAccounts in `kubectl get rolebindings -o wide`, and then `kubectl get endpointslice kubernetes`.
  - Every ServiceAccount is in the group of its namespace. And in this cluster, a policy sees a packet after the Service's address and port were replaced by those of the endpoint.
  - Create the binding `nightly` again with `--serviceaccount=default:backup`. Add a rule to the policy for the `ipBlock` 192.168.64.2/32 and port 6443.
