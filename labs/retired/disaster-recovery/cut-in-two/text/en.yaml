terms:
  - { term: split brain, chinese: 脑裂 }
  - { term: majority (quorum), chinese: 多数派 }
  - { term: linearizable read, chinese: 线性一致读 }
predictions:
  sides:
    ask: What works 20 seconds into the partition?
    options:
      city-a: City A
      city-b: City B
      writes: Writes
      fresh: Linearizable reads
      old: Serializable reads
      running: Existing Pods run
      starting: New Pods start
  copies:
    ask: After ten minutes, how many replicas of `shop` are actually running in both cities together?
checks:
  writes:
    title: Writes
    proves: Only the side with a quorum, three of five members, can write.
  reads:
    title: Reads
    proves: A linearizable read needs a quorum, while a serializable read uses the member's own copy.
  pods:
    title: Pods
    proves: A kubelet keeps existing containers running, but needs the API server to learn of new Pods.
  copies:
    title: Ten minutes later
    proves: The control plane replaced the unreachable Pod, whose kubelet never learned of the deletion.
messages:
  writes:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: A write needs more than half of all five members. Count the members on this side.
  writes/both:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Two of five members are not a quorum. If both sides could write, their data would diverge.
  writes/nobody:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: Three of five members are a quorum, so this side can continue without the other two.
  reads:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: A linearizable read needs a quorum, as a write does. A serializable read needs only one member.
  reads/fresh:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: City B cannot know whether city A has accepted newer writes, so it cannot guarantee a current result.
  reads/silent:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: A serializable read is served from the member's own copy, even if that may be stale. It needs no quorum.
  pods:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: "Decide which needs the API server: keeping a container running, or learning about a new Pod."
  pods/stopped:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: A kubelet that loses the API server leaves its containers running. Only changes fail to reach it.
  pods/started:
    expected: "{expected} for {row}"
    observed: you answered {answered}
    next: The API server is on the other side of the partition, so this kubelet never learns of the new Pod.
  copies:
    expected: "{expected}"
    observed: "{answered}"
    next: After about six minutes, the unreachable Pod is evicted and replaced in city A. Decide whether the original stops.
  copies/as-wished:
    expected: "{expected}"
    observed: "{answered}"
    next: The ReplicaSet counts two, but the evicted Pod's kubelet never saw the deletion. Count that container too.
  copies/one-city:
    expected: "{expected}"
    observed: "{answered}"
    next: The container in city B keeps running, and city A also starts a replacement. Count both.
hints:
  - Work out which side has a quorum, and which operations need one.
  - In city B, only the operations that need neither a quorum nor the API server continue.
  - Everything works in city A. In city B, serializable reads work and existing Pods run. After ten minutes, three replicas are running.
simplified:
  - There is only one API server. A second one in city B could not write either, because its etcd members have no quorum.
