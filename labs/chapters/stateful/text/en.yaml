title: Stateful applications

quiz:
  data-after-deletion:
    stem: A database in a StatefulSet stores an order on the volume from its claim template. You delete the Pod. What does the replacement find?
    options:
      there: The order that was stored
      empty: A new, empty volume
      refused: Nothing, since it is not replaced
    explanations:
      there: The claim outlasts the Pod, and the replacement has the same name, so it mounts the same volume.
      empty: That would apply to an emptyDir. The StatefulSet reuses the existing claim instead of creating another.
      refused: A StatefulSet replaces a deleted Pod as soon as the old one is gone.
  empty-dir:
    stem: A Deployment's Pod writes a file to an `emptyDir` volume. You delete the Pod. What does the replacement find there?
    options:
      there: The file, on any node
      same-node: The file, if it is on the same node
      empty: An empty directory, on any node
    explanations:
      there: An emptyDir survives container restarts, but it is deleted along with its Pod.
      same-node: The kubelet removes the directory with the Pod, so even the same node provides a new one.
      empty: Every Pod gets its own emptyDir. Data that must outlast a Pod needs a claim.
  balanced-inside:
    stem: A cluster has no external load balancer. A Pod opens ten connections to a Service with two ready Pods. Which of them are likely to receive some?
    options:
      nobody: Neither of them
      both: Both of them
      one: Exactly one of them
    explanations:
      nobody: Traffic within the cluster needs no external device, because kube-proxy writes rules on every node.
      both: The node's rules choose a Pod for each connection, so the connections are distributed.
      one: That would need session affinity. By default, each connection gets its own random choice.
  alias:
    stem: The Service `far` has type `ExternalName` and points to `db.example.com`. Which record does cluster DNS hold for `far.default.svc.cluster.local`?
    options:
      address: The external machine's address
      name: An alias for the external name
      cluster-ip: The Service's own ClusterIP
    explanations:
      address: The Service stores no address. That comes from resolving the external name in a further step.
      name: It is a CNAME record. The client resolves the external name and connects to it directly.
      cluster-ip: An ExternalName Service has no ClusterIP and no forwarding rules. It exists only in DNS.
  alias-of-an-address:
    stem: "A Service has `type: ExternalName` and `externalName: 192.0.2.10`. What do clients get when they look up the Service?"
    options:
      nothing: A failed lookup
      address: That IP address
      proxy: A ClusterIP that forwards there
    explanations:
      nothing: An alias must point to a name, so this does not resolve. Use an EndpointSlice for an address.
      address: The value is treated as a DNS name, even though it looks like an address.
      proxy: This type never forwards. For that you need a Service without a selector, plus an EndpointSlice.
  two-lists:
    stem: A Service has your own EndpointSlice, whose address count is {listed}. You add a selector that matches {pods} ready Pods. Over how many addresses are connections distributed?
    explanations:
      right: "There are {right}: {pods} in the controller's slice and {listed} in yours, which remains until you delete it."
      wrong: kube-proxy uses every EndpointSlice that has the Service's label. Add up their addresses.
      stateful/selector-clears-the-list: The controller creates its own slice and leaves yours alone, so your addresses still receive connections.
  next-name:
    stem: The StatefulSet `db` has the Pods `db-0`, `db-1` and `db-2`. You delete `db-1`. What is its replacement called?
    options:
      new: "`db-` with a random suffix"
      next: "`db-3`, the next unused number"
      same: "`db-1`, the same as before"
    explanations:
      new: A ReplicaSet names its Pods that way. A StatefulSet uses ordinals and fills the gap.
      next: Three replicas always have the ordinals 0 to 2, so the missing one is recreated.
      same: The name is the replica's identity, and its claim and DNS name depend on it.
  members:
    stem: A new StatefulSet with default settings has {replicas} replicas, but its image cannot be pulled. How many Pods exist five minutes later?
    explanations:
      right: The controller waits for the first Pod to become ready, so it never creates the second.
      wrong: Each Pod is created only after the previous one is ready, and the first never becomes ready.
      stateful/members-start-together: "By default, Pods are created one at a time. Only `podManagementPolicy: Parallel` creates them together."
  new-address:
    stem: A client talks to the StatefulSet Pod `db-0`, which is then replaced. How can the client find the new Pod?
    options:
      address: By its IP address, which is inherited
      name: By its DNS name, which is stable
      neither: By neither, so it must be reconfigured
    explanations:
      address: The replacement gets its own IP address, which is usually a different one.
      name: The headless Service points the same name at the new Pod, so the client only has to resolve it again.
      neither: The headless Service gives each member a DNS name that survives the replacement.
  force:
    stem: A node's kubelet has stopped. You delete one of that node's Pods with `--force`. What happens to the Pod's process?
    options:
      ends: It is killed immediately
      runs-on: It keeps running there
      restarted: It moves to another node
    explanations:
      ends: The kubelet would have to stop it. Force deletion only removes the object from the API.
      runs-on: The container runtime keeps it running, so a replacement could become a second writer.
      restarted: Processes do not move. A replacement may start elsewhere while the old process continues.
  no-database:
    stem: Which of these is a monitoring system, and so has a reason to run outside the cluster that it watches?
    options:
      zabbix: Zabbix
      mysql: MySQL
      zookeeper: ZooKeeper
    explanations:
      zabbix: A monitoring system must keep working when the cluster fails, or it cannot raise the alarm.
      mysql: MySQL is a database, which can run in a StatefulSet or under an operator.
      zookeeper: ZooKeeper is a coordination service, and its named members are a good fit for a StatefulSet.
  fits:
    stem: Match each requirement to the object that meets it.
    options:
      alike: Interchangeable replicas
      members: Members with their own names and data
      each-node: One Pod on every node
      address: An external server with an IP address
      name: An external server with a DNS name
      deployment: Deployment
      stateful-set: StatefulSet
      daemon-set: DaemonSet
      slice: Service and EndpointSlice
      external-name: ExternalName
    explanations:
      right: Workloads differ in how they name and place Pods, and external Services in whether they take a name or an address.
      wrong: Ask which kind keeps Pod names, which follows the nodes, and which of the Services can take an IP address.
  read-the-members:
    stem: |-
      A new StatefulSet should have three members.

      ```text
      $ kubectl get statefulset queue
      NAME    READY   AGE
      queue   0/3     5m
      $ kubectl get pods
      NAME      READY   STATUS    RESTARTS   AGE
      queue-0   0/1     Running   0          5m
      ```

      Where do you look first?
    options:
      probe: At the readiness probe of `queue-0`
      room: At the free memory on the nodes
      claim: At the volume claim of `queue-1`
    explanations:
      probe: The first Pod runs but is not ready, and the controller creates the next one only when it is.
      room: A Pod that fits on no node is listed as `Pending`. These two have not even been created.
      claim: A Pod that waits for its volume is listed as `Pending`. The controller has not reached `queue-1` yet.
  writes-sometimes-fail:
    stem: |-
      Of three members, only `db-0` accepts writes. An application connects to this Service as `db`, and some of its writes are refused.

      ```yaml
      apiVersion: v1
      kind: Service
      metadata:
        name: db
      spec:
        clusterIP: None
        selector:
          app: db
        ports:
          - port: 6379
      ```

      Which change fixes that?
    options:
      address: Give the Service a cluster IP
      member: Connect to `db-0.db` instead
      target: Add a `targetPort` of 6379
    explanations:
      address: kube-proxy would then choose a member at random, so most connections would still miss the primary.
      member: "`db` resolves to all ready members, whereas `db-0.db` leads only to the one that accepts writes."
      target: That is the default already. The connections do arrive, but some arrive at a follower.
  no-replication:
    stem: A StatefulSet with a claim template runs one PostgreSQL server, with no settings for replication. You scale it to two for the first time. What data does the new member have?
    options:
      copy: A copy of the first member's data
      shared: The same files as the first member
      empty: None of the first member's data
    explanations:
      copy: A claim template describes a new volume. Kubernetes copies nothing into it from the other members.
      shared: That would happen with one claim under `volumes`. A claim template gives each member its own.
      empty: It starts on an empty volume, as an unrelated database. Replication is something that you configure in PostgreSQL.
  broken-update:
    stem: A StatefulSet with default settings has five ready members. You release a version that never becomes ready. Which members still serve ten minutes later?
    options:
      all: All five, beside one extra Pod
      low: Those with the ordinals 0 to 3
      high: Those with the ordinals 1 to 4
    explanations:
      all: Two Pods cannot have one identity, so the controller deletes a member before it creates the replacement.
      low: The update begins with the highest ordinal, and goes no further while that Pod is not ready.
      high: Pods are created from zero upward, but updated from the highest ordinal downward.
  members-without-names:
    stem: |-
      The Pods of `db` are ready, and the name `members` resolves to their addresses. But `db-0.members` does not resolve.

      ```yaml
      kind: Service
      metadata: { name: members }
      spec:
        clusterIP: None
        selector: { app: db }
      ---
      kind: StatefulSet
      metadata: { name: db }
      spec:
        serviceName: db
      ```

      What is wrong?
    options:
      headless: The Service lacks a cluster IP
      link: The StatefulSet names another Service
      selector: The selector misses the Pod `db-0`
    explanations:
      headless: "That is as it should be: a headless Service publishes the Pods' own addresses, which is what a member's name needs."
      link: Members get their DNS names under the Service in `serviceName`. That says `db`, and no such Service exists, so the two names must be made equal.
      selector: "`members` resolves to the addresses of the Pods, so the selector finds them. A selector alone does not give each one a name."
  discard-a-volume:
    stem: The StatefulSet `db`, whose claim template is `data`, was scaled from three members to one. `db-{member}` had corrupt files. Make sure that it alone starts empty when you scale up later.
    explanations:
      right: Scaling down leaves the claims, which are named after the template and the Pod. If `db-{member}` returns, the controller creates a new one.
      wrong: The Pod is already gone. Which object still holds that member's volume, and what is it called?
      retained: The claim is gone, but its volume still exists, and so does the data on it.
      others: The volume of another member is being deleted too, although its data has to stay.
  stuck-member:
    stem: You released a wrong image tag, and corrected the StatefulSet a minute ago. Get all members ready, without restarting a healthy one.
    explanations:
      right: The controller was waiting for `db-{last}` to become ready. Once that Pod is gone, it creates another from the corrected template.
      wrong: The template is already correct, but the controller updates nothing while a member is not ready. Only that member needs your help.
  name-the-members:
    stem: Both members of `db` are ready, but they cannot find each other by name. Fix their Service, and keep it headless.
    explanations:
      right: Members get DNS names only under the Service that their StatefulSet names in `serviceName`. A matching selector is not enough.
      wrong: A member's DNS name has two parts, and the first is the Pod's name. Where does the second come from?

misconceptions:
  data-belongs-outside:
    belief: Stateful applications cannot run on Kubernetes.
    truth: They can, with StatefulSets and claims. Whether they should depends on your experience and requirements.
  empty-dir-keeps-data:
    belief: Whatever an application writes is still there after a restart.
    truth: A container's files are lost at a restart, and an emptyDir at Pod deletion. A claim survives both.
  balancers-stand-outside:
    belief: Load balancing requires a device in front of the cluster.
    truth: Every node balances connections to Services. An external load balancer is for outside clients.
  external-name-takes-addresses:
    belief: ExternalName accepts a name or an IP address.
    truth: It is a DNS alias and needs a name. For an address, write an EndpointSlice.
  external-name-forwards:
    belief: An ExternalName Service forwards connections.
    truth: It only provides a DNS alias, and the client connects directly.
  selector-clears-the-list:
    belief: Adding a selector replaces a Service's manually created EndpointSlice.
    truth: That slice remains and receives connections until you delete it.
  every-pod-is-new:
    belief: Every replacement Pod gets a new name and an empty volume.
    truth: In a StatefulSet, the replacement has the same name and mounts the same claim.
  members-start-together:
    belief: A StatefulSet starts all its Pods at once.
    truth: By default, it creates each Pod only after the previous one is ready.
  identity-is-the-address:
    belief: A StatefulSet Pod keeps its IP address when it is replaced.
    truth: The address usually changes. The DNS name stays and resolves to the new address.
  force-ends-the-process:
    belief: Force deleting a Pod stops its processes.
    truth: It only removes the object. On an unreachable node, the processes may keep running.
  waiting-is-a-fault:
    belief: A StatefulSet that does not replace a Terminating Pod is broken.
    truth: It waits for confirmation that the old Pod has stopped, so that two Pods never share one identity.
