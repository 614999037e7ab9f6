title: What Kubernetes automates

quiz:
  unit:
    stem: A Pod has two containers, and the cluster has two idle nodes. Where do the containers run?
    options:
      two: One on each node, to spread the load
      one: Both together on the same node
      chosen: On the node that each container names
    explanations:
      two: The scheduler places whole Pods. It chooses one node, and all of the Pod's containers run there.
      one: The Pod is the unit of scheduling. It has one spec.nodeName, which applies to all of its containers.
      chosen: A container has no field that names a node. Placement is a property of the Pod.
  docker:
    stem: Which container runtime do the nodes of this Kubernetes 1.36 cluster report in `status.nodeInfo.containerRuntimeVersion`?
    options:
      docker: docker
      runc: runc
      containerd: containerd
    explanations:
      docker: Built-in support for Docker Engine was removed in 1.24, although images built with Docker still run.
      runc: runc is a low-level tool that the runtime uses to start processes. The kubelet does not talk to it directly.
      containerd: The kubelet delegates containers to containerd in this cluster. CRI-O is the other common choice.
  who-replaces:
    stem: You delete a Pod that belongs to a Deployment. Which component creates its replacement?
    options:
      controller: The ReplicaSet controller
      kubelet: The kubelet on its node
      scheduler: The cluster's scheduler
    explanations:
      controller: It counts the Pods that match its selector, finds one too few, and creates another.
      kubelet: The kubelet runs the containers of Pods that are assigned to its node. It does not create replacements.
      scheduler: The scheduler chooses a node for a Pod that already exists. It does not create Pods.
  new-uid:
    stem: You delete both Pods of a Deployment. What exists 20 seconds later?
    options:
      same: The same two Pods, restarted
      new: Two new Pods with new UIDs
      gone: No Pods, until you scale up again
    explanations:
      same: A deleted object does not come back. The controller creates new Pods from the template.
      new: The desired count is still two, so the controller creates two Pods, each with its own name and UID.
      gone: You deleted the Pods, not the desired state. The Deployment still asks for two replicas.
  heal-or-scale:
    stem: A Deployment has two replicas. One Pod is deleted, and another appears. Which operation is that?
    options:
      heal: Self-healing
      scale: Scaling up
      roll-out: A rollout
    explanations:
      heal: The desired count was two throughout. Restoring the actual state to an unchanged desired state is healing.
      scale: Scaling changes spec.replicas, but here the desired count stayed the same the whole time.
      roll-out: A rollout replaces Pods because the Pod template changed, and this template did not change.
  dead-node:
    stem: A node loses power. When does `kubectl get nodes` show it as NotReady?
    options:
      at-once: Within a second or two
      minutes: After about five minutes
      under-a-minute: After just under a minute
    explanations:
      at-once: A failed node cannot report anything. The control plane has to wait for its heartbeats to be overdue.
      minutes: Five minutes is how long Pods tolerate an unreachable node. The node itself is marked much earlier.
      under-a-minute: The kubelet sends a heartbeat every 10 seconds, and the node is marked after 50 seconds without one.
  hang:
    stem: "An application without probes hangs: its process is running but does not respond. What does Kubernetes do in the next 15 minutes?"
    options:
      repaired: It restarts the container
      unnoticed: It takes no action at all
      removed: It removes the Pod from its Service
    explanations:
      repaired: A restart requires the process to exit or a probe to fail, and neither happens here.
      unnoticed: Kubernetes reacts to exits, missed node heartbeats and failed probes. A hang without a probe causes none of these.
      removed: Without a probe, a running container counts as ready, so the Service keeps sending it connections.
  open-traffic:
    stem: A cluster has no NetworkPolicy. Another team's Pod sends a request to your Service. What happens?
    options:
      answered: It reaches your application
      blocked: It is dropped by the network
      asked: It must present an API token
    explanations:
      answered: Traffic between Pods is allowed until a NetworkPolicy restricts it, even across namespaces.
      blocked: There is no default isolation between Pods. You need a NetworkPolicy and a network plugin that enforces it.
      asked: Tokens authenticate requests to the API server. Traffic between Pods does not pass through it.
  slow-pod:
    stem: A Service has two Pods without probes. One becomes so slow that clients time out. What share of new connections still goes to it?
    options:
      fewer: A small share of them
      none: None of them
      half: About half of them
    explanations:
      fewer: A Service does not measure response times. It selects a ready Pod at random.
      none: A Pod is removed only when it stops being ready. Without a probe, it stays ready while it runs.
      half: Each ready Pod is equally likely to be selected, however slowly it responds.
  tolerance:
    stem: A HorizontalPodAutoscaler with default settings targets 50% CPU usage and measures 52%. Does it scale up?
    options:
      yes: Yes, any excess triggers scaling
      no: No, that is close enough to the target
      after-five: Yes, after waiting five minutes
    explanations:
      yes: It ignores readings within 10% of the target, because otherwise the replica count would change constantly.
      no: 52 divided by 50 is 1.04, so the reading is 4% above the target and within the 10% tolerance.
      after-five: The five-minute wait applies to scaling down. This reading is within the tolerance, so nothing happens.
  layer-four:
    stem: A colleague says that a Service balances load “at layer 4”. What does the 4 refer to?
    options:
      osi: The transport layer of the OSI model
      four-layers: The number of proxies on the path
      four-ways: The number of types of Service
    explanations:
      osi: Layer 4 is the transport layer, so a Service looks at addresses and ports but not at HTTP requests.
      four-layers: The number names a layer of the OSI reference model. It does not count anything on the path.
      four-ways: The number has nothing to do with Service types. It names the OSI layer of TCP and UDP.
  version:
    stem: Kubernetes 1.36 is current, and a team still runs 1.28. Which versions receive fixes from the Kubernetes project?
    options:
      old: Every minor version of the past three years
      newest: The three most recent minor versions
      all: Every minor version since the first release
    explanations:
      old: Each minor version is maintained for about 14 months. Support for 1.28 ended in October 2024.
      newest: The three most recent minor versions are maintained, each for about 14 months, so 1.28 no longer gets fixes.
      all: Older versions receive no fixes from the project, not even for security problems.
  drain:
    stem: You run `kubectl drain` on a node that hosts one Pod of a Deployment. Other nodes have room. What is true half a minute later?
    options:
      elsewhere: A new Pod runs on another node
      lost: The Deployment has one Pod fewer
      moved: The same Pod has moved to another node
    explanations:
      elsewhere: Draining evicts the Pod and marks the node unschedulable. The ReplicaSet controller creates a replacement, which is scheduled elsewhere.
      lost: The desired replica count has not changed, so the controller replaces the evicted Pod.
      moved: A Pod stays on one node for its whole life. The replacement is a different Pod with a new UID.

misconceptions:
  kubelet-recreates:
    belief: The kubelet recreates a Pod that was deleted.
    truth: The kubelet runs Pods that already exist. A controller creates the missing ones.
  the-same-pod-comes-back:
    belief: A deleted Pod of a Deployment comes back.
    truth: The controller creates a different Pod, with a new name, UID and IP address.
  somebody-restores-everything:
    belief: Kubernetes restores anything that is deleted.
    truth: It restores only what a desired state asks for. A Pod without a controller is not replaced.
  healing-is-scaling:
    belief: A new Pod means that the application was scaled.
    truth: If the desired replica count did not change, the new Pod replaces a lost one, which is healing.
  rollout-is-scaling:
    belief: A shrinking ReplicaSet means that the application is scaling down.
    truth: During a rollout, the old ReplicaSet shrinks while the new one grows. The Deployment's replica count stays the same.
  controllers-place-pods:
    belief: The controllers decide where Pods run.
    truth: Controllers create Pods without a node, and the scheduler then chooses one.
  failure-is-seen-at-once:
    belief: A node failure is detected and repaired immediately.
    truth: The node is marked as not ready after 50 seconds without a heartbeat. Its Pods are evicted 300 seconds later.
  everything-takes-minutes:
    belief: Kubernetes checks for changes about once a minute.
    truth: Controllers are notified of changes within milliseconds. Only detecting a failed node takes a timeout.
  everything-is-repaired:
    belief: Kubernetes detects and repairs every failure.
    truth: It detects container exits, missed node heartbeats and failed probes. A hang without a probe goes unnoticed.
  docker-below:
    belief: Kubernetes runs on top of Docker.
    truth: The kubelet usually uses containerd or CRI-O. Images built with Docker run without Docker being installed.
  secure-by-default:
    belief: Kubernetes isolates applications by default.
    truth: Every Pod can connect to every other Pod until you add a NetworkPolicy.
  balancing-is-clever:
    belief: A Service prefers the least busy Pod.
    truth: By default, a Service selects a ready Pod at random and knows nothing about load.
  containers-are-placed:
    belief: The scheduler places each container separately.
    truth: The scheduler places Pods, and all containers of a Pod run on the same node.
