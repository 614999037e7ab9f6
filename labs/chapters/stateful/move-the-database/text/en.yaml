terms:
  - { term: Service, chinese: 服务 }
  - { term: EndpointSlice, chinese: 端点切片 }
  - { term: selector, chinese: 选择器 }
steps:
  by-alias: The Pod `shop` connects to `db:3306`, but its database is still outside the cluster. A colleague has written `connect.yaml` to link the two.
  connected: A Service without a selector uses the EndpointSlices that you write for it. Change `connect.yaml` so that `db:3306` leads to the database at `192.0.2.10`, and press **Apply**.
  moved: "Tonight, `move.sh` starts the new database in a Pod labeled `app: db`, and a minute later the old machine shuts down. Add commands that send every new connection to that Pod, and press **Apply** to rehearse."
  both-lists: Suppose that the script had only added a selector.
predictions:
  by-alias:
    ask: "The colleague's Service has `type: ExternalName` and `externalName: 192.0.2.10`. Can the shop reach the database through it?"
  both-lists:
    ask: A Service has your own EndpointSlice for the external machine. You add a selector that matches one Pod. Where do new connections go?
    options:
      inside: Only to the Pod
      both: To either one, at random
      outside: Only to the external machine
checks:
  by-alias:
    title: ExternalName with an address
    proves: ExternalName creates a DNS alias, which must point to a name.
  both-lists:
    title: Adding a selector
    proves: A Service uses all its EndpointSlices, and the controller does not delete yours.
  connected:
    title: The shop reaches the external database
    proves: A Service without a selector forwards to the endpoints that you list.
  moved:
    title: Every connection reaches the new database
    proves: The Service's endpoints changed while its name stayed the same.
  same-shop:
    title: The Pod shop is not deleted or recreated
    proves: A stable Service name lets a backend move without changes to its clients.
messages:
  moved/local:
    expected: db:3306 reaches the database from any node
    next: With a local policy, only clients on the database's node can connect. Remove that field.
  by-alias/yes:
    expected: "{expected}"
    observed: you answered {answered}
    next: A DNS alias must point to a name, not an address. Apply the original file and try `kubectl exec shop -- nslookup db.default.svc.cluster.local`.
  both-lists/inside:
    expected: "{expected}"
    observed: you answered {answered}
    next: The controller adds its own EndpointSlice and leaves yours in place. Try it and run `kubectl get endpointslices`.
  both-lists/outside:
    expected: "{expected}"
    observed: you answered {answered}
    next: EndpointSlices have no priority. kube-proxy uses the endpoints of every slice that has the Service's label.
  connected:
    expected: db:3306 leads to 192.0.2.10
    observed: the shop cannot connect
    happened: The shop cannot connect to `db:3306`.
    next: Run `kubectl get endpointslices -l kubernetes.io/service-name=db`. Does it list the database's address and port?
  connected/alias:
    expected: db:3306 leads to 192.0.2.10
    observed: the name db does not resolve
    happened: The name `db` does not resolve.
    next: Run `kubectl exec shop -- nslookup db.default.svc.cluster.local`. What does this type of Service expect as its target?
  moved:
    expected: all {tries} connections reach the new database
    observed: none succeeds after the old machine is shut down
    happened: After the old machine shut down, every connection failed.
    next: Run `sh move.sh`, then `kubectl get endpointslices`. Does one of them list the new Pod's address and port?
  moved/half:
    expected: all {tries} connections reach the new database
    observed: "{reached} of {tries}"
    happened: After the old machine shut down, only {reached} of {tries} connections succeeded.
    next: Run `sh move.sh`, then `kubectl get endpointslices`. Which addresses does the Service have now?
  same-shop:
    expected: the original shop Pod
    observed: it was replaced
    next: The client must keep running. Change only the Service and its endpoints.
  connected/other:
    expected: db:3306 leads to the external database before the migration
    observed: another server accepted the connection
    next: List only 192.0.2.10 in `connect.yaml`, and leave the new database to `move.sh`.
  connected/stray:
    expected: "{wanted} as the only endpoint of db"
    observed: it also lists {address}
    next: Connections are distributed over all endpoints. List only the external database in `connect.yaml`.
  moved/stray:
    expected: the new database as the only endpoint of db
    observed: it lists {address}
    next: Some client could still be sent there. Check `kubectl get endpointslices`, and make `move.sh` leave only the Pod `db-0`.
  moved/replaced:
    expected: db:3306 reaches the database after its Pod is replaced
    observed: the connection failed
    next: Delete `db-0`, and compare its new address with `kubectl get endpointslices`. Who would keep that up to date?
phrases:
  the-pod: the Pod db-0
story:
  night: move.sh runs
  off: the old machine is shut down
hints:
  - For an IP address, you need a Service without a selector and an EndpointSlice that you write yourself.
  - "The label `kubernetes.io/service-name: db` connects the slice to the Service. The script must add a selector and delete your slice."
  - Append `kubectl patch service db -p '{"spec":{"selector":{"app":"db"}}}'` and `kubectl delete endpointslice NAME` to `move.sh`. The alias fails, and two slices share the connections.
simplified:
  - The lab assumes that the data has already been copied to the new database.
  - The new database has one replica and needs no DNS name of its own, so its `serviceName` names the ordinary Service `db`. Several members would need a headless Service.
