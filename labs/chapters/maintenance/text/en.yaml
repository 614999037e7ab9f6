title: "Node maintenance: drain and disruption budgets"

quiz:
  cordon:
    stem: You cordon a node that runs two of a Deployment's Pods. Where are those replicas a minute later?
    options:
      same: Still where they were
      moved: On another node
      pending: Waiting as `Pending`
    explanations:
      same: Cordoning only keeps new Pods off the node. It takes a drain to remove those that already run.
      moved: That would be the result of a drain, which evicts the Pods in addition to cordoning the node.
      pending: Nothing has stopped the Pods, so the ReplicaSet has no reason to create any new ones.
  come-back:
    stem: A drain moves both replicas from `worker-1` to `worker-2`. You uncordon `worker-1` and wait five minutes. How many run on `worker-1`?
    options:
      one: One
      both: Both
      none: None
    explanations:
      one: Nothing rebalances running Pods by default. Restart the rollout if you want them to be placed again.
      both: The evicted Pods no longer exist, and their replacements have no connection with the old node.
      none: The scheduler places each Pod once, so the node stays empty until something creates new Pods.
  delete:
    stem: "A budget has `minAvailable: 2` for two replicas. You run `kubectl delete pod` on one of them. What happens?"
    options:
      refused: The API server refuses
      deleted: The Pod goes as usual
      waits: It waits for a third Pod
    explanations:
      refused: It would refuse an eviction, as sent by a drain, but a budget has no say over deletions.
      deleted: A budget is consulted only for evictions, and an ordinary deletion does not go through that API.
      waits: Nothing starts a replacement in advance. The ReplicaSet reacts only after a Pod has been deleted.
  single:
    stem: "A Deployment has one replica and a budget with `minAvailable: 1`. Another node has plenty of room. What does a drain of its node do?"
    options:
      hangs: It retries without end
      surges: It starts a new Pod first
      evicts: It evicts the Pod after 30 s
    explanations:
      hangs: The eviction would leave no ready Pod, and nothing creates a second one, so it is refused every time.
      surges: A rolling update can add a Pod first, but an eviction only removes one and leaves the rest to the ReplicaSet.
      evicts: A budget does not expire. The grace period begins only once an eviction has been allowed.
  force:
    stem: You drain a node with `--force`. One of its Pods was created with `kubectl run`. What becomes of that Pod?
    options:
      moved: It restarts on another node
      stays: It is left running
      gone: It is gone for good
    explanations:
      moved: A Pod never changes its node. It seems to move only when a controller creates a replacement.
      stays: That is what happens to the Pods of a DaemonSet, if you pass `--ignore-daemonsets` to the drain.
      gone: The Pod has no controller, so nothing replaces it, which is why the drain asks for that flag.
  allowed:
    stem: "A Deployment has five replicas, of which four are ready. Its budget has `maxUnavailable: 2`. How many ready Pods may be evicted now?"
    options:
      two: Two
      one: One
      none: None
    explanations:
      two: That would leave three Pods unavailable, because the unready one counts, whatever made it unready.
      one: Three Pods must remain, and four are ready. The unready Pod has already used part of the budget.
      none: Only one Pod is unavailable so far, and the budget has room for two at the same time.
  pending:
    stem: A drain evicted one Pod and has been stuck ever since. That Pod's replacement is `Pending`. What do you do?
    options:
      room: Find out why no node takes it
      force: Run it again with `--force`
      bypass: Add `--disable-eviction` to the drain
    explanations:
      room: The budget has room again only when the replacement is ready, so it needs a node on which to start.
      force: That flag is for Pods without a controller, and has no effect on a disruption budget.
      bypass: The remaining Pods would be deleted, and their replacements would be pending too, which means an outage.
  unhealthy:
    stem: Every Pod of an application is running but not ready, and its budget blocks a drain. Which setting lets such Pods be evicted?
    options:
      grace: "`terminationGracePeriodSeconds`"
      taints: "`nodeTaintsPolicy`"
      policy: "`unhealthyPodEvictionPolicy`"
    explanations:
      grace: This limits how long a Pod may take to stop, but the eviction is refused before that time begins.
      taints: This belongs to a topology spread constraint, and affects only where new Pods may be placed.
      policy: With the value `AlwaysAllow`, running Pods that are not ready may be evicted whatever the budget says.
  power:
    stem: Which of these keeps an application available when a node suddenly loses power?
    options:
      budget: "A budget with `maxUnavailable: 0`"
      spread: Replicas spread over several nodes
      more: More replicas, wherever they happen to run
    explanations:
      budget: A budget can only refuse evictions, and a node that loses power does not ask for one.
      spread: The replicas on the other nodes are already running, so they serve while the lost ones are replaced.
      more: If all of them are on the failed node, it makes no difference how many there were.
  skew:
    stem: "Three nodes run 2, 2 and 1 matching Pods. The constraint has `maxSkew: 1` and `DoNotSchedule`. Where may the next Pod go?"
    options:
      lowest: Only to the node with one
      any: To any of the three nodes
      nowhere: Nowhere
    explanations:
      lowest: On either of the others, the count would reach three, which is two more than the lowest.
      any: The skew is calculated with the new Pod included, so a node that is already ahead is ruled out.
      nowhere: Placing it on the node with one Pod makes all three counts equal, which satisfies the constraint.
  percentage:
    stem: |-
      `search` has three replicas, all ready, and the other nodes have room. This budget blocks a drain. What is the smallest number of replicas with which it would not?

      ```text
      NAME     MIN AVAILABLE   MAX UNAVAILABLE   ALLOWED DISRUPTIONS   AGE
      search   80%             N/A               0                     30s
      ```
    options:
      four: Four
      five: Five
      six: Six
    explanations:
      four: 80% of four is 3.2, which is rounded up, so all four would have to stay.
      five: 80% of five is four, which leaves one Pod to evict. With three or four replicas, rounding up leaves none.
      six: Six would work, since five must then stay, but five replicas already leave one to spare.
  unprotected:
    stem: |-
      A drain evicted the three replicas of `cart` together. They are ready again now, and `kubectl describe pdb cart` includes these lines. What is wrong?

      ```text
      Max unavailable:  1
      Selector:         app=carts
      Status:
          Allowed disruptions:  0
          Current:              0
          Desired:              0
          Total:                0
      ```
    options:
      selector: The budget does not match the Pods
      spent: The drain has used the budget up
      minimum: The budget also needs `minAvailable`
    explanations:
      selector: "`Total` should be 3. A budget whose selector matches nothing protects nothing, even though it shows no allowed disruptions."
      spent: A budget recovers as soon as the replacements are ready, and it would still count them under `Total`.
      minimum: "A budget takes one of the two fields, and `maxUnavailable: 1` would have been enough."
  budget-already-spent:
    stem: |-
      The budget of `mail` has `maxUnavailable: 1`. A drain prints `Cannot evict pod` for one of its ready Pods, and has not evicted any.

      ```text
      $ kubectl get deployment mail
      NAME   READY   UP-TO-DATE   AVAILABLE   AGE
      mail   2/3     3            2           5m
      ```

      What is wrong?
    options:
      spent: A missing replica has used up the allowance
      strict: Such a budget never allows an eviction
      force: The drain was started without `--force`
    explanations:
      spent: A Pod that is not ready counts against the budget, whatever the cause. Find out what is wrong with the third one, and the drain can go on.
      strict: With three ready replicas, this budget allows one eviction at a time, which is all that a drain needs.
      force: "`--force` confirms the loss of Pods that have no controller. The API server would refuse this eviction all the same."
  spread-blocks-replacement:
    stem: |-
      Three replicas ran on three nodes. One node fails. Some minutes later, its Pod gets a replacement, which stays `Pending` although the other two nodes are nearly idle.

      ```yaml
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: { app: api }
      ```

      What is wrong?
    options:
      one: "`maxSkew: 1` allows one Pod on each node"
      empty: The failed node counts as an empty domain
      old: The old Pod has to finish terminating first
    explanations:
      one: "`maxSkew` limits the difference between nodes, and not the number on each. Three usable nodes could run two replicas each."
      empty: "A second Pod on either other node would be two ahead of the empty one. `nodeTaintsPolicy: Honor` leaves the failed node out, because it is tainted."
      old: A Deployment's Pod does not wait for the one that it replaces. The scheduler already leaves the terminating Pod out of its count.
  empty-the-node:
    stem: "`{node}` runs `mail`, and needs a reboot. Move `mail` off it, and keep new Pods away."
    explanations:
      right: A drain cordons the node and evicts its Pods. The DaemonSet's Pod stays, and the ReplicaSet replaces the other on `{other}`.
      wrong: The node must end up closed to new Pods, with `mail` running on the other one.
      agent: kubectl has evicted nothing, because a DaemonSet has a Pod there. Its error says how to proceed.
  make-room:
    stem: This budget would block every drain. Make room for one eviction, without changing the budget or adding another workload.
    explanations:
      right: The budget requires {count} ready Pods, so each replica beyond those is one that a drain may evict.
      wrong: The allowed disruptions are the ready Pods minus those that must remain. The budget has to stay as it is.
  budget-without-pods:
    stem: A drain evicted all replicas of `{app}` together. Make this budget let them go one at a time, also after future releases, and cover no other Pods.
    explanations:
      right: A budget finds its Pods by their labels. It now counts all three, and lets a drain evict one.
      wrong: "`Total` is the number of Pods that the budget covers. It should be three, with one disruption allowed."
      one-revision: The label `pod-template-hash` changes with the Pod template, so this budget would not cover the Pods of the next release.
      other-pods: This selector would also match the Pods of an application that is deployed later.

misconceptions:
  cordon-evicts:
    belief: Cordoning a node removes its Pods.
    truth: It only keeps new Pods away. A drain also evicts the running ones.
  pods-move-back:
    belief: Pods return to a node once it is uncordoned.
    truth: The scheduler places only new Pods. Restart the rollout to spread them again.
  budget-stops-everything:
    belief: A PodDisruptionBudget keeps a number of Pods running, whatever happens.
    truth: It can only refuse evictions. Deletions, rollouts and crashes are not subject to it.
  drain-starts-replacements-first:
    belief: A drain starts a Pod's replacement before it evicts the Pod.
    truth: It only evicts. A single replica therefore either has an outage or blocks the drain.
