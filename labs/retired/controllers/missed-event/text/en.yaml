terms:
  - { term: ReplicaSet, chinese: 副本集 }
  - { term: reconcile, chinese: 调谐 }
  - { term: owner reference, chinese: 属主引用 }
steps:
  meanwhile: A ReplicaSet has three Pods labeled `app=herd` when its controller stops. Before it restarts, you scale to 5, delete one Pod, scale to 4, and relabel another Pod `app=lost`.
  matching, created, deleted: "The controller restarts, having missed four changes to its three Pods: scaling to 5, one deletion, scaling to 4, and one Pod relabeled `app=lost`."
  orphan: The ReplicaSet selects `app=herd`, but one of its Pods now has `app=lost`.
  total: The controller has caught up with the count of 4, and dealt with the relabeled Pod.
predictions:
  meanwhile:
    ask: Just before the restart, how many Pods have the label app=herd?
  matching:
    ask: Half a minute after the restart, how many Pods have the label app=herd?
  created:
    ask: How many Pods does the controller create after the restart?
  deleted:
    ask: How many Pods does it delete?
  total:
    ask: How many Pods are in the namespace at the end, with any label?
  orphan:
    ask: What happens to the relabeled Pod?
    options:
      deleted: It is deleted
      released: It keeps running without an owner
      still-owned: It keeps running and still belongs to the ReplicaSet
checks:
  meanwhile:
    title: Matching Pods before the restart
    proves: A desired state has no effect until a controller acts on it.
  matching:
    title: Matching Pods after the restart
    proves: The controller compares the current desired state with the current actual state.
  created:
    title: Pods created
    proves: Four were desired and one matched, so the controller created the difference.
  deleted:
    title: Pods deleted
    proves: The controller never acted on the count of five, so it had nothing to undo.
  total:
    title: Pods in the namespace
    proves: The relabeled Pod runs in addition to the ReplicaSet's Pods.
  orphan:
    title: The relabeled Pod
    proves: The controller removes its owner reference from a Pod that no longer matches.
messages:
  meanwhile:
    expected: "{expected}"
    observed: you answered {answered}
    next: Start with three Pods. One was deleted, one lost its label, and no controller was running to create more.
  meanwhile/healed:
    expected: "{expected}"
    observed: you answered {answered}
    next: Scaling only changes the spec. No Pod is created while the controller is stopped.
  matching:
    expected: "{expected}"
    observed: you answered {answered}
    next: The controller works toward the value that spec.replicas has when it restarts.
  matching/five:
    expected: "{expected}"
    observed: you answered {answered}
    next: The controller never sees the 5. It reads the current spec.replicas when it restarts.
  matching/lost:
    expected: "{expected}"
    observed: you answered {answered}
    next: The events are missed, but their result is stored. The controller reads the current spec.replicas when it restarts.
  created:
    expected: "{expected}"
    observed: you answered {answered}
    next: Subtract the number of matching Pods at the restart from the desired number.
  created/replayed:
    expected: "{expected}"
    observed: you answered {answered}
    next: The controller does not replay the changes. It compares the desired count with the matching Pods once.
  created/one:
    expected: "{expected}"
    observed: you answered {answered}
    next: The controller does not react to individual changes. It compares the desired count with the matching Pods.
  deleted:
    expected: "{expected}"
    observed: you answered {answered}
    next: Check whether the matching Pods ever outnumber the desired count.
  deleted/replayed:
    expected: "{expected}"
    observed: you answered {answered}
    next: Only the desired count was five. Those Pods were never created, so there is no surplus to delete.
  total:
    expected: "{expected}"
    observed: you answered {answered}
    next: Add the relabeled Pod to the Pods that match the selector.
  total/orphan-gone:
    expected: "{expected}"
    observed: you answered {answered}
    next: The relabeled Pod is not deleted, so count it too.
  orphan/deleted:
    expected: "{expected}"
    observed: you predicted that it is deleted
    next: The Pod no longer matches the selector, so the controller releases it and leaves it running.
  orphan/still-owned:
    expected: "{expected}"
    observed: you predicted that it is still owned
    next: Ownership follows the selector. The controller removes its owner reference from a Pod that no longer matches.
story:
  away: The ReplicaSet controller is stopped.
  five: kubectl scale rs herd --replicas=5
  deleted: One of the Pods is deleted.
  four: kubectl scale rs herd --replicas=4
  relabelled: A Pod is relabeled app=lost.
  back: The controller restarts.
hints:
  - Ignore the order of the events, and work out the state that the controller finds when it restarts.
  - The controller compares spec.replicas with the number of matching Pods. A Pod that does not match is released, not counted or deleted.
  - One Pod matches before the restart and four afterward. Three are created and none deleted, so five exist in total, one of them without an owner.
simplified:
  - In a highly available cluster, another controller manager would take over through leader election within about 15 seconds.
