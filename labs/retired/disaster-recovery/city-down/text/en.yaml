terms:
  - { term: RPO, chinese: 恢复点目标 }
  - { term: RTO, chinese: 恢复时间目标 }
  - { term: fencing, chinese: 隔离 }
predictions:
  runbook:
    ask: Put the failover steps in order.
    options:
      switch: Switch the DNS name to city B
      promote: Promote the database replica
      fence: Fence city A
  lost:
    ask: How many seconds of orders are lost?
  down:
    ask: For how many seconds is the shop unavailable to the worst-affected customer?
checks:
  served:
    title: City B serves the shop
    proves: The standby had its Pods and Service before the disaster.
  runbook:
    title: The order of the steps
    proves: There was never a second primary, and customers arrived only after the database accepted writes.
  lost:
    title: Data loss (RPO)
    proves: With asynchronous replication, the writes within the lag are lost.
  down:
    title: Downtime (RTO)
    proves: The outage includes the failover steps and the lifetime of cached DNS responses.
messages:
  served/nothing-there:
    expected: the Service shop in city B
    observed: city B has no such Service, so the name could not be switched
    next: Compare `kubectl get services` with and without `--context kubernetes-admin@city-b`. Which cluster did you deploy to?
  served/only-pods:
    expected: the Service shop in city B
    observed: Pods are running there without a Service
    next: The DNS name needs a Service to point to. Apply all of `shop.yaml` in city B.
  served:
    expected: responses from city B at the end of the drill
    observed: the Service exists but does not respond
    next: Check its Pods with `kubectl --context kubernetes-admin@city-b get pods,endpointslices`.
  runbook/split:
    expected: one database that accepts orders
    observed: the old primary restarted and accepted {orders} orders that the new one never saw
    next: Two primaries were active at once. Make sure that the old one cannot return before you promote the replica.
  runbook/read-only:
    expected: a writable database when customers arrive
    observed: customers reached city B while its database was read-only
    next: A replica rejects writes until it is promoted. Promote it before you switch the traffic.
  lost:
    expected: "{expected}"
    observed: "{answered}"
    next: The replica has only what reached it before the failure. Use its lag.
  lost/nothing:
    expected: "{expected}"
    observed: "{answered}"
    next: The replica lags behind, so the latest confirmed orders existed only in city A. etcd does not store them either. Use the lag.
  down:
    expected: "{expected}"
    observed: "{answered}"
    next: Add the duration of the three steps to the time for which a client may cache the old DNS response.
  down/at-the-switch:
    expected: "{expected}"
    observed: "{answered}"
    next: That is when the DNS record changes. A client that looked it up just before keeps the old address, so add the TTL.
  down/same-as-lost:
    expected: "{expected}"
    observed: "{answered}"
    next: That is the data loss. The downtime runs from the failure until the last customer reaches city B.
  served/other-service:
    expected: port 80 of the Service shop leads to port 8080 of both Pods
    observed: the Service in city B has other ports or endpoints
    next: Clients use the same port in both cities. Apply `shop.yaml` to city B without changes.
  served/late:
    expected: both Pods ready in city B before the drill
    observed: they became ready only after city A failed
    next: A standby must be running already. Apply `shop.yaml` to city B without changes.
  served/other:
    expected: city B runs the Deployment in shop.yaml, with its image and both replicas
    observed: it runs something else
    next: A standby must carry the whole load. Apply `shop.yaml` to city B without changes.
story:
  fire: city A loses power
  promoted: the replica in city B becomes the primary
  switched: shop.example points to city B
hints:
  - "`kubectl config get-contexts` lists both clusters. Select one with `--context`."
  - Avoid two primaries at once, and do not send customers to a read-only database.
  - Fence, promote, then switch. You lose 8 seconds of orders, and the downtime is 180 seconds of steps plus 60 seconds of TTL.
simplified:
  - The database is modeled outside the cluster, and the shop's Pods respond without it.
  - Clients respect the TTL here. Some real clients cache addresses for longer.
