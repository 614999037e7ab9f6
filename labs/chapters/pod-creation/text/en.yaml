title: How a Pod is created

quiz:
  when-the-ip:
    stem: When is a new Pod's IP address assigned?
    options:
      containers: After its containers are created
      sandbox: While its sandbox is being created
      binding: When the scheduler binds it
    explanations:
      containers: Containers join the sandbox's existing network, so the address is assigned before they are created.
      sandbox: The runtime calls the network plugin while it creates the sandbox, before any application container exists.
      binding: The scheduler only selects a node. The network plugin on that node assigns the address later.
  who-tells:
    stem: A Pod has just been bound to `worker-1`. How does that node's kubelet find out?
    options:
      own-watch: Through its watch on the API server
      scheduler: Through a call from the scheduler
      controller-manager: Through a call from the controller manager
    explanations:
      own-watch: Each kubelet watches for Pods whose spec.nodeName is its node, and the binding sets that field.
      scheduler: The scheduler does not connect to nodes. It writes the binding to the API server and is then done.
      controller-manager: Controllers write objects to the API server. The kubelet finds its work there by watching.
  no-port:
    stem: "An application listens on port 8080, but its Pod declares no `ports`. A Service with `port: 8080` selects the Pod. What do the Service's clients get?"
    options:
      closed: Refused connections
      only-inside: Connection timeouts
      reachable: Normal responses
    explanations:
      closed: Declaring a containerPort does not open a port, so leaving it out does not close one.
      only-inside: Nothing filters undeclared ports. Any port that the application listens on is reachable at the Pod's address.
      reachable: The Service forwards to port 8080, where the application listens. A declaration is needed only for a named targetPort.
  first-object:
    stem: You run `kubectl create deployment web --image=nginx`. Which object is stored first?
    options:
      replicaset: A ReplicaSet
      deployment: A Deployment
      pod: A Pod
    explanations:
      replicaset: The ReplicaSet comes second. The Deployment controller creates it after it sees the Deployment.
      deployment: kubectl sends only the Deployment. Controllers then create the ReplicaSet and, from that, the Pods.
      pod: The Pod comes third. The ReplicaSet controller creates it after it sees the ReplicaSet.
  init-order:
    stem: A Pod lists the init containers `schema` and `assets`, in that order, and the container `web`. In which order do they start?
    options:
      web: web
      assets: assets
      schema: schema
    explanations:
      right: Init containers run one at a time in list order, and the application starts after the last has succeeded.
      wrong: The kubelet waits for each init container to succeed before it starts the next, and starts web last.
      pod-creation/init-in-parallel: Ordinary init containers do not overlap. Each must succeed before the next in the list starts.
  fourth-restart:
    stem: "A container with `restartPolicy: Always` crashes 2 seconds after every start. About how long does the kubelet wait before the fourth restart?"
    options:
      none: 0 seconds
      twenty: 20 seconds
      forty: 40 seconds
    explanations:
      none: Only the first restart is immediate. After that, the wait starts at 10 seconds and doubles.
      twenty: That is the wait before the third restart, because the waits are 0, 10, 20 and 40 seconds.
      forty: The waits are 0, 10, 20 and 40 seconds, and they keep doubling up to five minutes.
  first-runs-alone:
    stem: A Pod's first container has a small image, and the second one's image takes 30 seconds to pull. What is the situation after 15 seconds?
    options:
      runs-unseen: The first runs, and READY shows 0/2
      runs-shown: The first runs, and READY shows 1/2
      none-runs: Neither runs, and READY shows 0/2
    explanations:
      runs-unseen: The kubelet has started the first container, but it writes no new status until the second pull ends.
      runs-shown: The first container does run, but the kubelet is waiting for the pull and has not reported it yet.
      none-runs: The kubelet starts each container before it pulls the next image, so the first is already running.
  phase-with-one:
    stem: The first container of the Pod `app` is running, and the second one's image is still being pulled. What does `kubectl get pod app -o jsonpath='{.status.phase}'` print?
    options:
      running: Running
      containercreating: ContainerCreating
      pending: Pending
    explanations:
      running: Running requires all containers to have been created, and the second one does not exist yet.
      containercreating: ContainerCreating is the reason why a container is waiting. kubectl shows it under STATUS, but it is not a phase.
      pending: The phase is Pending until the last container has been created, which includes the time spent pulling images.
  bad-tag:
    stem: A Pod names an image tag that does not exist. At which stage does its creation stop?
    options:
      scheduling: Scheduling it to a node
      image: Pulling the image on its node
      admission: Admission in the API server
    explanations:
      scheduling: The scheduler does not check whether an image exists, so it assigns a node as usual.
      image: The Pod gets a node and an address. Then the pull fails, with the status ErrImagePull or ImagePullBackOff.
      admission: The API server does not contact the image registry, so it stores the Pod as usual.
  cut-watch:
    stem: The only node loses its connection to the API server, and you immediately create a Pod. What is the Pod's state 20 seconds later?
    options:
      bound-only: Bound to the node but not started
      runs: Bound to the node and running
      other-node: Waiting without a node
    explanations:
      bound-only: The node still counts as ready, so the scheduler binds the Pod. The kubelet cannot see that until it reconnects.
      runs: The scheduler writes only to the API server, so the disconnected kubelet does not know about the Pod.
      other-node: A node counts as ready until its heartbeats have been missing for 50 seconds, so the scheduler still uses it.
  over-quota:
    stem: 'A namespace has a ResourceQuota with `pods: "0"`. You apply a Pod manifest there. What happens?'
    options:
      pending: The Pod is created and stays Pending
      refused: The request fails with Forbidden
      waits: The request is queued for later
    explanations:
      pending: Pending is a phase of a stored Pod. This Pod is rejected before it can be stored.
      refused: Admission checks the quota before the Pod is stored, and kubectl prints the error "exceeded quota".
      waits: The API server does not keep rejected requests. A ReplicaSet would retry, but kubectl does not.
  order:
    stem: Put these steps in the creation of a Pod in order.
    options:
      started: the container is started
      pulled: the image is pulled
      ip: the Pod gets its IP address
      bound: the Pod is bound to a node
      stored: the Pod is stored
    explanations:
      right: The Pod is stored and bound. Then the node creates the sandbox with its address, pulls the image and starts the container.
      wrong: Only a stored Pod can be bound. On the node, the sandbox comes before the image and the container.
      pod-creation/ip-after-containers: The address belongs to the sandbox, which the node creates before it pulls images or starts containers.
  gates:
    stem: Put the API server's steps for a request to create a Pod in order.
    options:
      stored: storage in etcd
      admission: admission
      authentication: authentication
      authorization: authorization
    explanations:
      right: The API server identifies the user, checks their permissions and checks the object, and only then stores it.
      wrong: Permissions depend on who the user is, and admission examines only requests that have been authorized.
      pod-creation/refused-means-pending: All three checks come before storage, so a Pod that fails one of them is never stored.
  who-makes-pods:
    stem: Match each item to the component that creates it.
    options:
      replica-set: the ReplicaSet of a Deployment
      pod-object: the Pod object of a ReplicaSet
      binding: the binding of a Pod to a node
      container: the container on the node
      deployment-controller: Deployment controller
      replica-set-controller: ReplicaSet controller
      scheduler: scheduler
      kubelet: kubelet, through the runtime
    explanations:
      right: Each component takes one step, and learns of the previous one by watching the API server.
      wrong: The Deployment controller creates ReplicaSets, the ReplicaSet controller creates Pods, the scheduler binds them, and the kubelet runs them.
      pod-creation/kubectl-makes-pods: kubectl sends only the Deployment. Controllers, the scheduler and the kubelet perform all the later steps.

misconceptions:
  ip-after-containers:
    belief: A Pod gets its IP address after its containers are created.
    truth: The network plugin assigns it with the sandbox, before any application container exists.
  all-start-together:
    belief: First all containers are created, then all are started.
    truth: Each is pulled, created and started before the kubelet turns to the next.
  scheduler-tells-kubelet:
    belief: The scheduler tells the node about its new Pod.
    truth: It writes a binding to the API server, and the kubelet sees that through its watch.
  kubectl-makes-pods:
    belief: kubectl creates a Deployment's ReplicaSet and Pods.
    truth: kubectl sends only the Deployment. Controllers create the ReplicaSet and the Pods.
  one-container-is-enough:
    belief: A Pod is Running, and ready, as soon as one container runs.
    truth: The phase is Pending until all are created, and Ready needs every container.
  status-is-live:
    belief: kubectl get pods shows a container as soon as it runs.
    truth: The status can lag. The kubelet writes no update while it is waiting for a long pull.
  not-running-is-not-scheduled:
    belief: A Pod that does not run has not been scheduled.
    truth: If the Pod has a node, scheduling is complete, and the failure is on that node.
  port-must-be-declared:
    belief: A port that the manifest does not declare is closed.
    truth: Any port that the application listens on is reachable, whether or not it is declared.
  init-in-parallel:
    belief: Init containers run at the same time, or alongside the application.
    truth: Except for native sidecars, each runs to completion in turn before the application starts.
  restart-without-wait:
    belief: A container that crashes is started again at once, every time.
    truth: The kubelet waits 10 s, 20 s, 40 s and so on, at most 5 minutes.
  server-pushes-work:
    belief: The control plane hands Pods to nodes, so it knows at once when one is unreachable.
    truth: The kubelet fetches its Pods itself, and a node counts as ready until its heartbeats have been missing for 50 seconds.
  refused-means-pending:
    belief: A Pod that violates a quota waits as Pending.
    truth: Admission rejects the request, so no Pod is stored.
