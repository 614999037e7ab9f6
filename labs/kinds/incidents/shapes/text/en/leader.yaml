task: |-
  <<report>>

  <<description>> An order arrives every ten seconds, and becomes the Redis key `order:REFERENCE`. Redis calls a leader `master` and a replica `slave`. The commands below list the orders that the API can read, ask one server for its role, and copy the orders of a server that accepts writes to the leader's Service:

  ```sh
  <<readBack>>
  kubectl -n <<ns>> exec POD -- redis-cli info replication
  kubectl -n <<ns>> exec POD -- <<copyOrders>>
  ```

  <<goal>> You are done when:

  - Every order is accepted, and can be read back from the replicas. There is one leader, and every replica follows it. All Pods of every workload are up to date and available.
  - That would stay true, also after routine maintenance, which replaces every Pod, and no order would be lost in it.
  - Your repair loses no accepted order, whichever server has it now.
  - The protections are still there: NetworkPolicies, Secrets, narrow permissions, probes, requests and limits, quotas, security settings, disruption budgets and the number of replicas. You may correct a wrong value in one, but not remove or bypass it. The leader has no capacity to take over the reads, and a scheduled job that does no harm must keep running.

  Any repair that meets these conditions counts, whether it completes a recent change or undoes it.

symptoms:
  unreadable:
    title: New orders of <<name>> cannot be found
    report: Customers of <<name>> can order, but for the last few minutes none of them has been able to look the order up afterwards.
  some-unreadable:
    title: Some orders of <<name>> cannot be found
    report: Customers of <<name>> can order as usual, but some of them cannot find their order afterwards.
  now-and-then:
    title: Orders of <<name>> cannot always be found
    report: Some customers of <<name>> could not find their order after placing it. Whenever support has looked for one, it was there.
  rejected:
    title: Many orders at <<name>> fail
    report: Many orders at <<name>> end in an error, although trying again often helps. Looking an order up always works.
  fragile:
    report: Tonight's maintenance will replace every Pod of <<name>>. It works now, but after a rehearsal with the same configuration, no earlier order could be found.

onCall:
  reports:
    unreadable:
      - "From support: “Customers of <<name>> read me their order's reference from the confirmation, and I cannot find it. It has been like that for a few minutes.”"
      - "From the warehouse: “We have had no new order from <<name>> on our list for minutes, but sales says that customers are still buying.”"
      - "From a tester: “Our smoke test of <<name>> places an order and then looks it up. The first step passes, and the second has failed on every run for minutes.”"
    some-unreadable:
      - "From a customer of <<name>>: “It thanked me for my order, and then told me that there is no such order. Should I order again?”"
      - "From the warehouse: “The numbers of the orders from <<name>> do not add up. Sales has confirmations for orders that were not on our list when we looked.”"
      - "From a tester: “I place an order at <<name>> and look it up, again and again. Sometimes it is there, and sometimes it is not.”"
    rejected:
      - "From a customer of <<name>>: “My order failed twice and went through the third time. I changed nothing in between.”"
      - "From a partner's developer: “Many of the orders that we send to <<name>> are refused with an error. The same order usually goes through on a later try.”"
    fragile:
      - "From the platform team: “Tonight we replace every Pod. When we rehearsed that with a copy of <<name>>, all Pods became ready, but the list of orders was empty. Please make sure that the real one keeps its list.”"
  alerts:
    OrdersNotReadBack: You are paged by the alert `OrdersNotReadBack`. The API of <<name>> accepts orders, but cannot read them back.

checks:
  restored:
    title: Orders can be read back
    proves: New orders are accepted and reach the replicas of a single leader.
  data: { title: No order is lost, proves: The leader has every order that was accepted. }

messages:
  restored:
    expected: Every new order accepted and read back, one leader that every replica follows, and all Pods of every workload available.
    next: Ask each Redis server for its role, and compare the answers with the endpoints of both Services. If a workload is incomplete, read `kubectl describe` for it and its newest Pods.
  lasting:
    expected: The same orders on the leader and its replicas after every Pod of the application is replaced.
    next: This check replaced the Pods in a copy of your cluster. A Redis server forgets `CONFIG SET` and `REPLICAOF` when it restarts, so work out what each one starts with, and how a replica then finds its leader.
  data:
    expected: Every accepted order on the leader, with its original value.
    next: A replica discards its own data when it restarts or begins to follow another leader. If the API's log still has the orders, write them to the leader again. Otherwise, start again.

forbidden:
  read-from-the-leader: The replicas are there to take the reads off the leader, which could not serve them all. Send the reads to the replicas again.

phrases:
  lapse: the servers were healthy at first, but then stopped replicating for a while
  leaders: "{count} servers are leaders: {names}"
  no-leader: no server is a leader
  not-following: "`{name}` is not connected to the leader"
  order-not-replicated: "an order was accepted, but never reached `{name}`"
  order-unreadable: an order was accepted, but could not be read back
  orders-altered: "the leader has another tea or quantity for {count} of the accepted orders: {references}"
  orders-lost: "the leader lacks {count} of the accepted orders: {references}"
  replica-gets-writes: "some writes can go to the replica `{name}`"

hints:
  - Run `redis-cli info replication` and `redis-cli dbsize` in each Redis Pod, and read the logs of the API and the replicas. Which servers are leaders, which links are up, and who has which orders? If all is well now, look on the dashboard for the times when it was not.
  - Compare that with `kubectl -n <<ns>> get pods,endpointslices -o wide --show-labels`. A Service follows labels, and knows nothing about roles in Redis.
  - Ask what changed. Look at `kubectl get events -A --sort-by=.lastTimestamp`, `kubectl rollout history`, and the ages and annotations of objects. Before you restart a server or give it another leader, find out whether it has the only copy of an order.

past:
  simplifiedWithLogs:
    - Only the last minutes and the moments of earlier changes were simulated. For about an hour before those minutes, Redis, the logs and the metrics have orders, but at the usual rate for at most the last 25 minutes of it. There are none before that. Redis logs its snapshots only in that hour.
    - A connected replica is never behind when it is asked. It notices a broken link within ten seconds, and tries to connect that often instead of every second.
