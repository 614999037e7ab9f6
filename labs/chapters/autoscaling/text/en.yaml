title: "Autoscaling: Pods and nodes"

quiz:
  how-many:
    stem: Three Pods each request 100m of CPU and use {uses}m. Their HPA has a utilization target of 50%. How many replicas does it calculate?
    explanations:
      right: The result is 3 × {uses} ÷ 50, rounded up so that utilization does not stay above the target.
      wrong: Multiply the replica count by the current utilization, divide by the target, and round the result up.
      autoscaling/rounds-down: The HPA rounds up, because rounding down would leave the Pods above their target.
  load-gone:
    stem: An HPA with default behavior manages three busy Pods. The load suddenly drops to almost nothing. When does it remove Pods?
    options:
      at-once: On its next pass, within 15 seconds
      later: All together, after about five minutes
      gradually: Gradually, one Pod every minute
    explanations:
      at-once: It calculates a smaller size on the next pass, but uses its highest recommendation from the last five minutes.
      later: Once the last high recommendation leaves the five-minute stabilization window, the HPA scales down in one step.
      gradually: A scaleDown policy could do that, but the default policy removes all surplus Pods together after the window.
  no-requests:
    stem: Three Pods have no requests or limits, and each uses half a CPU. Their HPA targets 50% CPU utilization. What does it do?
    options:
      stays: It leaves the replica count alone
      grows: It increases the replica count
      shrinks: It decreases the replica count
    explanations:
      stays: Utilization is a percentage of the request. Without one, the HPA reports FailedGetResourceMetric and changes nothing.
      grows: The HPA has no request to compare the usage with, so it cannot tell whether half a CPU is high.
      shrinks: The HPA does not fall back to the node's capacity. Without a request, it cannot calculate utilization.
  who-measures:
    stem: A cluster has no metrics add-on. You create a CPU-based HPA for a busy Deployment. What does the TARGETS column show before the slash?
    options:
      known: The usage measured by the kubelets
      zero: "`cpu: 0%`"
      unknown: "`cpu: <unknown>`"
    explanations:
      known: The kubelets measure usage, but the HPA reads only the Metrics API, which nothing is serving here.
      zero: A missing measurement is not treated as zero, because that would make the HPA remove busy Pods.
      unknown: The HPA reads the Metrics API, which needs an add-on such as metrics-server. Without it, usage is unknown.
  daemon-set:
    stem: An HPA targets a DaemonSet whose Pods are busy. What happens?
    options:
      scaled: The DaemonSet gets more Pods
      refused: The HPA reports that it cannot scale
      busy-nodes: Each of the busy nodes gets a second Pod
    explanations:
      scaled: A DaemonSet runs one Pod on each eligible node, so it has no replica count to increase.
      refused: An HPA writes to the scale subresource, which a DaemonSet lacks. Its AbleToScale condition reports FailedGetScale.
      busy-nodes: An HPA does not make decisions per node, and a DaemonSet keeps one Pod on each.
  full-node:
    stem: An HPA scales a Deployment to six Pods that request 1 CPU each. The cluster has one node with 4 CPUs and no other autoscaler. What happens to the last two Pods?
    options:
      wait: They stay Pending with no node
      run: They run on a newly added node
      squeezed: They run with smaller requests
    explanations:
      wait: The HPA changes only the replica count. The scheduler finds no room for the last two Pods.
      run: An HPA does not add nodes. That takes a node autoscaler such as the Cluster Autoscaler.
      squeezed: The HPA does not change requests, and the scheduler does not place a Pod whose requests do not fit.
  hot-nodes:
    stem: Every node is at 100% CPU usage and has more than half of its CPU requested. No Pod is Pending. What does the Cluster Autoscaler do?
    options:
      one-more: It adds another node
      moved: It redistributes the Pods
      same: It makes no change
    explanations:
      one-more: It adds nodes only for unschedulable Pods. High CPU usage does not trigger it.
      moved: It does not balance load. It evicts Pods only from a node that it is removing.
      same: No Pod needs a new node, and no node has low enough requests to be removed. Usage plays no part.
  too-large:
    stem: The only node group has machines with 2 CPUs and is below its maximum size. A new Pod requests 3 CPUs. What happens?
    options:
      machine: A node is added and the Pod runs
      waits: No node is added and the Pod waits
      larger: A larger node is added to the group
    explanations:
      machine: The autoscaler first checks whether the Pod would fit on a new machine, and this one would not.
      waits: A new machine would not help, so the Pod stays Pending with a NotTriggerScaleUp event.
      larger: All machines in a group are the same size. You would need to configure another group with larger ones.
  queue:
    stem: "A queue holds a steady 40 messages. An HPA follows it with `type: AverageValue` and `averageValue: 10`, starting from one replica. How many replicas does it settle on?"
    explanations:
      right: AverageValue is a target per Pod, so 40 messages at 10 per Pod need four replicas.
      wrong: Divide the queue length by the target per Pod. CPU usage and the starting count do not affect the result.
      autoscaling/cpu-shows-all-work: This HPA follows the queue length, so it scales up even if the worker's CPU is idle.
      autoscaling/value-is-per-pod: That would be one Pod per message, but the target allows ten messages for each Pod.
  advice:
    stem: "A VPA with `updateMode: Off` recommends 247m of CPU for Pods that request 400m. You restart the Deployment. What do you get?"
    options:
      nothing: The same number of Pods, at 400m
      requests: The same number of Pods, at 247m
      replicas: A larger number of Pods, at 400m
    explanations:
      nothing: In this mode, the VPA only writes a recommendation to its status and does not modify Pods.
      requests: The modes Initial and Recreate set the requests of new Pods, but Off does not.
      replicas: A VPA does not change the replica count in any mode. That is the HPA's job.
  fresh-cluster:
    stem: You have just created a cluster with kubeadm. What does `kubectl get vpa -A` print?
    options:
      none: A message that no resources were found
      system: A list of VPAs for the system Pods
      no-such-type: An error that the resource type is unknown
    explanations:
      none: You would see that for a built-in kind such as hpa, but the VPA's custom resource is not defined yet.
      system: kubeadm does not install the VPA, so its system Pods have no VPA objects.
      no-such-type: The VPA is an add-on. Until its CustomResourceDefinition is installed, the API server does not know the kind.
  which-number:
    stem: Match each autoscaler with what it changes.
    options:
      hpa: HorizontalPodAutoscaler
      vpa: VerticalPodAutoscaler
      cluster: Cluster Autoscaler
      nodes: the number of nodes
      replicas: the number of replicas
      requests: each Pod's CPU and memory requests
    explanations:
      right: "Each autoscaler controls one setting: the HPA sets replicas, the VPA sets requests, and the Cluster Autoscaler sets the node count."
      wrong: Horizontal scaling means more Pods, and vertical scaling means larger Pods. The third autoscaler provides nodes for them.
  abbreviation:
    stem: An alert says “CA failed to scale up”. Which component does it mean?
    options:
      custom: The autoscaler for custom metrics
      cluster: The autoscaler for cluster nodes
      container: The autoscaler for container sizes
    explanations:
      custom: Custom metrics are handled by the ordinary HPA. In this context, CA stands for Cluster Autoscaler.
      cluster: CA is the usual abbreviation for the Cluster Autoscaler, which adds and removes nodes.
      container: Container requests are adjusted by the VerticalPodAutoscaler, which is abbreviated VPA rather than CA.
  who-wakes-it:
    stem: A ScaledObject has scaled a queue worker to zero. A message arrives in the queue. What starts the first Pod?
    options:
      keda: KEDA, at its next poll
      hpa: The HPA, at its next pass
      service: The Service, at once
    explanations:
      keda: KEDA polls the queue itself and scales from zero to one. The HPA that it created takes over from there.
      hpa: The HPA that KEDA creates handles the range from one replica upward, and is inactive at zero.
      service: A Service only forwards connections to Pods that exist, and it knows nothing about the queue.
  at-the-ceiling:
    stem: |-
      `api` is slow, and its Pods are all running. The cluster has a Cluster Autoscaler, but neither Pods nor nodes are being added. What should you change?

      ```text
      NAME   REFERENCE        TARGETS         MINPODS   MAXPODS   REPLICAS   AGE
      api    Deployment/api   cpu: 150%/60%   2         4         4          2m
      ```
    options:
      target: Lower the HPA's utilization target
      replicas: Raise the HPA's replica limit
      nodes: Raise the node group's size limit
    explanations:
      target: The formula already gives 4 × 150 ÷ 60 = 10 replicas. A larger result would be cut to four as well.
      replicas: The HPA would ask for ten replicas, but `maxReplicas` is four. If the new Pods do not fit, nodes will follow.
      nodes: The Cluster Autoscaler acts on Pending Pods, and there are none, because the HPA may not ask for more.
  tiny-request:
    stem: |-
      `docs` has had no visitors yet, and each of its Pods uses 5m of CPU. Still, its HPA has gone from one replica to three. What is wrong?

      ```text
      NAME   REFERENCE         TARGETS         MINPODS   MAXPODS   REPLICAS   AGE
      docs   Deployment/docs   cpu: 100%/50%   1         3         3          2m
      ```
    options:
      missing: The CPU request is missing
      window: The stabilization window is too long
      small: The CPU request is too small
    explanations:
      missing: Without a request, `TARGETS` would show `<unknown>`, and the HPA would not scale at all.
      window: The window delays scaling down. At twice its target, this HPA wants more replicas, not fewer.
      small: If 5m is 100%, the request is 5m. Each new Pod uses that much while idle, so adding Pods cannot lower the average.
  helper-without-request:
    stem: |-
      Since the last release, an HPA that targets 60% CPU shows `<unknown>`. `kubectl top pods` still works.

      ```yaml
      containers:
        - name: app
          resources:
            requests: { cpu: 200m }
        - name: proxy
          resources:
            requests: { memory: 64Mi }
      ```

      What is wrong?
    options:
      limit: Neither container has a CPU limit
      request: One container has no CPU request
      metrics: metrics-server has no data for these Pods
    explanations:
      limit: Utilization is a percentage of the request. The HPA does not look at limits, and works well without them.
      request: The HPA compares the whole Pod's use with its requests, and needs one from every container. Give `proxy` a CPU request too.
      metrics: "`kubectl top` reads the same measurements as the HPA, so they exist. What is missing is the number to divide them by."
  follow-the-load:
    stem: The load on the Deployment `web` changes all day. Have the cluster keep its Pods near {target}% of their CPU request. One Pod is enough at night, and you can afford {max}.
    explanations:
      right: The Pod uses 150% of its request, so the new HPA calculates 150 ÷ {target}, and rounds that up to three replicas.
      wrong: A fixed replica count does not follow the load. Create an HPA with both the target percentage and the maximum.
  why-no-node:
    stem: The node group is below its maximum size, yet no node is added for `{pod}`. Show the Cluster Autoscaler's reason.
    explanations:
      right: The event `NotTriggerScaleUp` says that a new machine would also have too little CPU. The Pod needs a smaller request, or a group of larger machines.
      wrong: The Cluster Autoscaler reports its decision about each waiting Pod, but neither in that Pod's status nor in its log.
  unknown-utilization:
    stem: "`kubectl top pods` works, but the HPA shows `<unknown>`. Fix the Deployment so that the HPA gets a meaningful percentage, and keep both containers with the settings that they have."
    explanations:
      right: The HPA divides the whole Pod's CPU usage by its requests, so it needs a CPU request from `{helper}` too.
      wrong: Utilization is a percentage. What does the HPA divide the usage by, and does every container supply that number?
      zero: With a request of 0, the usage of `{helper}` counts against the request of `app`, so the HPA would add replicas too early. Request the CPU that `{helper}` needs.

misconceptions:
  rounds-down:
    belief: An HPA rounds down, or to the nearest number of Pods.
    truth: It rounds up, so a result of 4.2 becomes 5 replicas.
  every-change-counts:
    belief: An HPA reacts to any difference from its target.
    truth: By default, it changes nothing while the metric is within 10% of the target.
  share-of-limits:
    belief: An HPA's utilization is a percentage of the limit.
    truth: It is a percentage of the request. Limits play no part in the calculation.
  use-alone-counts:
    belief: A utilization target works even if the containers have no requests.
    truth: Without a request, utilization is undefined and the HPA cannot act on that metric.
  always-enough:
    belief: With autoscaling, an application always has enough resources.
    truth: Autoscaling lags behind the load, and is limited by maximums, policies, quotas and node capacity.
  shrinks-at-once:
    belief: An HPA removes Pods as soon as the load drops.
    truth: By default, it uses its highest recommendation from the last five minutes.
  kubelets-tell-the-hpa:
    belief: An HPA measures the CPU usage of Pods itself.
    truth: It reads the Metrics API, which an add-on such as metrics-server must provide.
  scales-anything:
    belief: An HPA can scale every kind of workload.
    truth: The workload needs a scale subresource. A DaemonSet has none, because its size follows the nodes.
  cpu-shows-all-work:
    belief: A large backlog always shows up as high CPU usage.
    truth: A worker that waits for other systems uses little CPU, however long its queue is.
  value-is-per-pod:
    belief: A target of type Value applies to each Pod.
    truth: Value applies to the whole metric. AverageValue is the target per Pod.
  cpu-wakes-from-zero:
    belief: An HPA starts the first Pod when work arrives.
    truth: Without Pods there is no CPU usage to measure, and a CPU-based HPA is inactive at zero replicas.
  nodes-follow-use:
    belief: The Cluster Autoscaler adds nodes when the nodes are busy.
    truth: It considers requests and unschedulable Pods. CPU usage neither adds a node nor keeps one.
  any-machine-will-come:
    belief: Every Pending Pod causes a node to be added.
    truth: A node is added only if the Pod would fit on it and its group is below the maximum size.
  any-pod-can-move:
    belief: The Cluster Autoscaler can drain any node.
    truth: By default, it keeps a node that has a Pod without a controller, because that Pod would not be replaced.
  scalers-help-each-other:
    belief: An HPA and a VPA work well together on the same resource.
    truth: The VPA changes the requests that the HPA divides by, so it can trigger scaling without any change in load.
  growth-means-work:
    belief: If an HPA adds Pods, the load must have increased.
    truth: Utilization also rises when requests are lowered.
  every-scaler-changes-all:
    belief: Every autoscaler changes both the number of Pods and their resources.
    truth: An HPA changes replicas, a VPA changes requests, and the Cluster Autoscaler changes nodes.
  vpa-is-built-in:
    belief: Every cluster has a VPA.
    truth: The VPA is an add-on. Until it is installed, the API server does not know its kind.
  ca-is-custom-metrics:
    belief: CA is the autoscaler for custom metrics.
    truth: CA stands for Cluster Autoscaler. Custom metrics are handled by the ordinary HPA.
