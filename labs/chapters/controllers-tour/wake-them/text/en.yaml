terms:
  - { term: DaemonSet, chinese: 守护进程集 }
  - { term: StatefulSet, chinese: 有状态集 }
  - { term: garbage collection, chinese: 垃圾回收 }
  - { term: EndpointSlice, chinese: 端点切片 }
steps:
  daemon-set: |-
    A controller acts only when the cluster differs from the desired state. The DaemonSet `agent` has no Pods, so find out why, and give its controller a reason to create one.

    `kubectl get daemonsets`
  cron-job: Another controller watches the clock. Get it to create a Job for you every minute.
  garbage-collector: The garbage collector deletes objects whose owner is gone. Create something that you can spare, and give the collector work.
  namespace: One controller can remove everything that a team owns. Try the namespace controller on a namespace of your own.
  reactions: Other changes wake other controllers. This cluster has no cloud provider.
predictions:
  reactions:
    ask: Which controller writes first after each change, and what does it write? If no controller writes anything, choose None and Nothing.
    options:
      who: Writes first
      writes: Object written
      image: The image of the Deployment shop changes
      lost-pod: A Pod of shop is deleted (ignore the effect on its Service)
      new-service: A new Service selects the Pods of shop
      database: The StatefulSet db is scaled from 0 to 1
      claim: A claim for 5 GiB is created
      load-balancer: The Service shop becomes type LoadBalancer
      deployment: Deployment controller
      replica-set: ReplicaSet controller
      stateful-set: StatefulSet controller
      endpoint-slice: EndpointSlice controller
      volume-binder: PersistentVolume controller
      service: Service controller
      scheduler: Scheduler
      nobody: None
      replicaset: A ReplicaSet
      pod: A Pod
      service-object: The Service
      endpointslice: An EndpointSlice
      persistentvolumeclaim: A PersistentVolumeClaim
      persistentvolume: A PersistentVolume
      nothing: Nothing
checks:
  who:
    title: You identified the controllers
    proves: Each controller is responsible for particular kinds of objects.
  writes:
    title: You identified what they write
    proves: One controller's output is often another controller's input.
  daemon-set:
    title: The DaemonSet controller created a Pod
    proves: The DaemonSet controller creates one Pod for each eligible node.
  cron-job:
    title: The CronJob controller created a Job
    proves: The CronJob controller creates a Job whenever the schedule is due.
  garbage-collector:
    title: The garbage collector deleted an object
    proves: The garbage collector deletes objects whose owners no longer exist.
  namespace:
    title: The namespace controller processed a deleted namespace
    proves: The namespace controller deletes the contents, after which the namespace is removed.
  shop-open:
    title: The Deployment shop still has two ready Pods
    proves: Your experiments did not disturb the application.
messages:
  who:
    expected: all {total} correct
    observed: "{right} correct; for “{row}” you chose {answered}"
    next: Find the controller that is responsible for this kind of object.
  who/by-service:
    expected: all {total} correct
    observed: "{right} correct; for “{row}” you chose {answered}"
    next: The Service controller provisions cloud load balancers. A different controller maintains the list of a Service's Pods.
  who/by-scheduler:
    expected: all {total} correct
    observed: "{right} correct; for “{row}” you chose {answered}"
    next: The scheduler assigns Pods to nodes. A claim is bound by the controller that manages volumes.
  who/cloud:
    expected: all {total} correct
    observed: "{right} correct; for “{row}” you chose {answered}"
    next: This cluster has no cloud provider, so no load balancer is provisioned and EXTERNAL-IP stays pending.
  who/by-deployment:
    expected: all {total} correct
    observed: "{right} correct; for “{row}” you chose {answered}"
    next: The Deployment controller manages ReplicaSets. A different controller counts their Pods.
  writes:
    expected: all {total} correct
    observed: "{right} correct; for “{row}” you chose {answered}"
    next: Ask which object this controller has to write before anything else can happen. If no controller reacts, nothing is written.
  writes/pods-at-once:
    expected: all {total} correct
    observed: "{right} correct; for “{row}” you chose {answered}"
    next: The Deployment controller does not create Pods directly. It creates the object that manages them.
  daemon-set:
    expected: a Pod of the DaemonSet agent
    observed: the controller has not done this yet
    happened: The DaemonSet controller has created no Pod of `agent`.
    next: Compare NODE SELECTOR in `kubectl get daemonset` with `kubectl get nodes --show-labels`.
  cron-job:
    expected: a Job created by the CronJob controller
    observed: the controller has not done this yet
    happened: The CronJob controller has created no Job.
    next: Run `kubectl get cronjobs,jobs`. Is there a CronJob, and has its schedule been due yet?
  cron-job/schedule:
    expected: a schedule that is due every minute
    observed: "the schedule `{found}`"
    next: Each of the five fields restricts when the CronJob is due. Which value matches every time?
  job-by-hand:
    expected: a Job created by the CronJob controller
    observed: a Job that you created yourself
    next: Look at the owner of your Job in `kubectl describe job`. Which kind of object would create one for you?
  garbage-collector:
    expected: a deletion by the garbage collector
    observed: the controller has not done this yet
    happened: The garbage collector has deleted nothing.
    next: The garbage collector acts when an owner disappears. Which objects own others, and which could you spare?
  namespace:
    expected: a deleted namespace
    observed: the controller has not done this yet
    happened: The namespace controller has removed no namespace.
    next: Run `kubectl get namespaces`. This controller has nothing to do until one of them is terminating.
  shop-open:
    expected: two ready Pods of shop
    observed: a different number
    happened: "`shop` no longer has its two ready Pods."
    next: Restore the Deployment shop to two replicas, or start over. Use separate objects for your experiments.
hints:
  - These controllers react to an eligible node, a schedule, a deleted owner and a deleted namespace. Cause one such change for each of the four.
  - Label a node, create a CronJob, and create and then delete both a Deployment and a namespace.
  - Run `kubectl label node worker-1 agent=yes` and `kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true`. Then create and delete a Deployment named `try` and a namespace named `try`.
simplified:
  - The Service controller runs here, but it writes nothing, because there is no cloud provider for it to call.
