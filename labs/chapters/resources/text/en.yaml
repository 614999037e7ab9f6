title: Requests, limits, QoS and eviction
quiz:
  idle-but-full:
    stem: A node has 2000Mi allocatable. Its only Pod requests 1500Mi and uses 50Mi. What happens to a new Pod that requests 600Mi?
    options:
      runs: It runs, since the memory is unused
      pending: It stays `Pending`
      evicts: It displaces the first Pod
    explanations:
      runs: The scheduler does not look at use. It adds up requests, and 2100Mi is more than the node offers.
      pending: Only 500Mi is left to request, however little the first Pod really uses at the moment.
      evicts: Eviction responds to real shortages on a node, and this node has plenty of free memory.
  above-the-request:
    stem: A container requests 100Mi, has no limit, and uses 800Mi on a node with memory to spare. What happens to it?
    options:
      runs: It keeps running
      killed: The kernel kills it
      moved: It moves to a larger node
    explanations:
      runs: A request is not a ceiling. The excess matters only if the node later runs short of memory.
      killed: The kernel enforces limits, and this container has none. Exceeding a request is allowed while memory is free.
      moved: A Pod is scheduled once and never moves. At most, it is evicted and replaced by another.
  above-the-cpu-limit:
    stem: A container with a CPU limit of `200m` tries to keep a whole core busy. What happens?
    options:
      killed: It is killed and restarted
      evicted: Its Pod is evicted
      slowed: It runs more slowly
    explanations:
      killed: That happens at a memory limit. CPU time can be withheld, so there is no need to kill anything.
      evicted: The kubelet evicts Pods when memory or disk space runs short, but never because of CPU use.
      slowed: The kernel throttles it to a fifth of a core, and its status shows no sign of that.
  who-goes-first:
    stem: A node runs short of memory. Pod `a` requests nothing and uses 100Mi. Pod `b` requests 500Mi and uses 2000Mi. Their priorities are equal. Which does the kubelet evict?
    options:
      a: "`a`, which is BestEffort"
      b: "`b`, which is Burstable"
      both: Both at the same moment
    explanations:
      a: The kubelet does not rank by QoS class. Both exceed their requests, so the size of the excess decides.
      b: It is 1500Mi above its request, while the other Pod is only 100Mi above its request of zero.
      both: The kubelet evicts one Pod and then measures again, and removing the larger one ends this shortage.
  only-limits:
    stem: A Pod's only container has limits for CPU and memory, and no requests. What is the Pod's QoS class?
    options: { guaranteed: Guaranteed, burstable: Burstable, best: BestEffort }
    explanations:
      guaranteed: A missing request is copied from the limit, so the two are equal for both resources.
      burstable: That would need a request below a limit, or a resource without one. Here the limits become the requests.
      best: That class is for Pods in which no container has any request or limit for CPU or memory.
  units:
    stem: "A manifest says `memory: 400m`. How much is that?"
    options: { mega: 400 million bytes, mebi: 400 mebibytes, milli: Less than one byte }
    explanations:
      mega: That is `400M`, with a capital letter. The case of the suffix changes its meaning.
      mebi: That is `400Mi`, which is probably what the author of the manifest meant to write.
      milli: A small `m` means thousandths, which suits CPU. As memory, this is 0.4 bytes.
  killed-or-evicted:
    stem: A Pod has kept its name, its restart count is 4, and `Last State` says `OOMKilled`. Its node has ample free memory. What should you look at?
    options:
      limit: The container's limit
      request: The requests of the other Pods
      threshold: The kubelet's eviction threshold
    explanations:
      limit: The kernel kills a container that needs more than its own limit, even on an empty node.
      request: Those decide scheduling and the order of eviction. An eviction would have ended this Pod for good.
      threshold: An eviction fails the whole Pod and is never followed by a restart within the same Pod.
  after-eviction:
    stem: The kubelet evicts a Pod that belongs to a Deployment. What follows?
    options:
      restart: It restarts when memory is free
      replace: A new Pod takes its place
      move: The same Pod moves to another node
    explanations:
      restart: An evicted Pod has the phase `Failed`, which is final, so the kubelet never starts it again.
      replace: The ReplicaSet creates a replacement, while the failed Pod remains for you to inspect or delete.
      move: A Pod stays bound to its node for life. Anything that runs elsewhere is a new Pod.
  new-limit-range:
    stem: You add a LimitRange with a default memory limit to a namespace. What happens to the Pods that already run there without limits?
    options:
      applied: They get the limit at once
      evicted: They are evicted
      nothing: They stay as they are
    explanations:
      applied: Defaults are filled in while a Pod is being created, and existing Pods are not revisited.
      evicted: A LimitRange only affects requests to the API server, and removes nothing that already runs.
      nothing: A Pod that is still `BestEffort` has no limit. Only new Pods get the default, so the surprise may come with the next rollout.
  cpu-request:
    stem: Two containers without limits both want all the CPU of a node. One requests `300m`, and the other `100m`. How is the time divided?
    options:
      equal: Equally between the two
      weights: About three to one
      capped: Each gets just its request, and the rest is idle
    explanations:
      equal: When CPU is contended, the requests act as weights, so the larger request gets more time.
      weights: The kernel divides contended CPU time by weight, and the weights follow from the requests.
      capped: Only a limit leaves CPU time unused. Without one, the containers share all that is available.
  limit-becomes-request:
    stem: |-
      An application uses 200Mi. Its Pod stays `Pending`, although every node has 4Gi allocatable and runs nothing else.

      ```yaml
      resources:
        requests: { cpu: 100m }
        limits: { memory: 8Gi }
      ```

      What is wrong?
    options:
      limits: The scheduler adds up memory limits
      copied: The Pod requests 8Gi of memory
      cpu: The CPU request needs a CPU limit
    explanations:
      limits: It adds up requests. With a memory request of 256Mi, the Pod would be placed despite this limit.
      copied: A limit without a request sets the request to the same value, and no node has that much.
      cpu: A request without a limit is valid, and lets the container use idle cores.
  heap-fills-the-limit:
    stem: |-
      This container is `OOMKilled` under load, on a node with plenty of free memory. `-Xmx1g` lets its heap grow to 1Gi.

      ```yaml
      command: [java, -Xmx1g, -jar, shop.jar]
      resources:
        requests: { cpu: 500m, memory: 512Mi }
        limits: { cpu: 500m, memory: 1Gi }
      ```

      Which change helps?
    options:
      request: Raise the memory request to 1Gi
      heap: Raise the heap size to 2Gi
      limit: Raise the memory limit to 1500Mi
    explanations:
      request: That protects the Pod when the node runs short. The kernel would still kill it at the same limit.
      heap: Java would then take even more memory before it cleans up, and the limit stays where it is.
      limit: The limit covers the whole process, which needs memory for threads and code on top of its heap.
  evicted-below-limit:
    stem: |-
      Last night, `index` grew to 1250Mi, and its node ran short of memory. But the kubelet evicted `thumbs`, which uses only 900Mi.

      ```yaml
      # index
      requests: { memory: 1300Mi }
      limits: { memory: 2Gi }
      ---
      # thumbs
      requests: { memory: 100Mi }
      limits: { memory: 1Gi }
      ```

      What is wrong with `thumbs`?
    options:
      limit: Its limit leaves too little room
      request: Its request is far below its use
      class: Its QoS class is the lower one
    explanations:
      limit: The kubelet's ranking ignores limits. A container that reaches its limit is `OOMKilled` and restarted, and its Pod stays.
      request: The kubelet starts with Pods that exceed their request, whichever caused the shortage. `index` uses more memory, but no more than it reserved.
      class: Both Pods are `Burstable`, because their requests are below their limits. Besides, the kubelet's ranking does not use the class.
  measure-the-use:
    stem: "`{pod}` requests 800Mi of memory, and you suspect that much of it is wasted. Show the number, in Mi, on which to base a better request."
    explanations:
      right: "`kubectl top` reports the measured working set. That is the number to compare with the request and the limit."
      wrong: The Pod object holds only requests and limits. You need a measurement, and one of this Pod alone.
  reserved-on-a-node:
    stem: These Pods are nearly idle, and you wonder whether another would fit on `worker-1`. Show how much of its memory the scheduler counts as taken.
    explanations:
      right: Under `Allocated resources`, kubectl adds up the requests of the node's Pods, which come to {total} here.
      wrong: The total is neither a measurement nor a field of the node. kubectl adds it up in its detailed report on a node.
  killed-at-start:
    stem: This program needs a little more than {use}Mi. Change its resources so that it runs, but can never take more than 1Gi.
    explanations:
      right: The kernel kills a container that needs more than its limit, even on an empty node. In production, the request should cover the use too.
      wrong: Which of the two values does the kernel enforce? It must be above the program's need, and at most 1Gi.
  pending-on-an-empty-node:
    stem: The only worker is empty, with 2 cores and 2000Mi allocatable. Get this Pod running with at least 200Mi guaranteed, and leave its limit at {limit}.
    explanations:
      right: Without a memory request, the API server copied the limit, and {limit} did not fit. The scheduler checks only the request.
      wrong: How much memory does a container request if it has only a limit? Mind the unit of any value that you add.
      limit: The memory limit has to stay at {limit}. Which other value does the scheduler look at?
      too-little: "The Pod requests less than 200Mi of memory. Mind the unit: `M` is smaller than `Mi`, and `m` is a thousandth of a byte."

misconceptions:
  scheduler-measures-use:
    belief: The scheduler places Pods according to the memory that is free on each node.
    truth: It adds up requests, and ignores what the Pods really use.
  request-is-a-ceiling:
    belief: A container cannot use more than it requests.
    truth: Only a limit caps its use. Above its request, it merely risks eviction when the node runs short.
  cpu-limit-kills:
    belief: A container that exceeds its CPU limit is killed.
    truth: It is throttled. Only a memory limit kills.
  qos-decides-eviction:
    belief: The kubelet always evicts BestEffort Pods first.
    truth: It ranks Pods by whether they exceed their requests, by priority, and by the size of the excess.
