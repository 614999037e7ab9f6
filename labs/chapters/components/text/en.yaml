title: Cluster components

quiz:
  control-plane-down:
    stem: The whole control plane is down. An application has several replicas, and the container of one hangs and fails its liveness probe. What happens?
    options:
      stopped: Clients get no responses until the control plane returns
      answered: Healthy replicas respond, and the hung container is restarted
      unwatched: Healthy replicas respond, but the hung container is not restarted
    explanations:
      stopped: Client requests do not pass through the control plane. The Service rules and the containers are on the nodes.
      answered: Traffic needs only the nodes, and the kubelet keeps probing and restarting the containers that it knows about. Until the restart, requests that reach the hung replica fail, because nothing can update the Service's endpoints.
      unwatched: The kubelet runs the probe and restarts the container by itself. It reports the restart later.
  without-etcd:
    stem: A firewall blocks all connections between the worker nodes and etcd. The only Pod behind a Service is then replaced. What do clients see?
    options:
      stopped: They fail because the Service cannot be found
      frozen: They are still sent to the old Pod
      follow: They are sent to the replacement Pod
    explanations:
      stopped: Clients do not look up Services in etcd. Kernel rules on the node translate the Service's address.
      frozen: kube-proxy gets its updates from the API server, which it can still reach.
      follow: Worker nodes do not connect to etcd. kube-proxy learns the new address from the API server.
  names-down:
    stem: CoreDNS is stopped. A client opens a new connection to a Service's IP address. What happens?
    options:
      answered: The client gets a response as before
      lost: The connection fails because the Service cannot be found
      stale: It works until kube-proxy next looks up the name
    explanations:
      answered: DNS only translates names into addresses. This client already has the address, and the kernel's rules lead it to a Pod.
      lost: Only clients that need to look up the name are affected. The address works without DNS.
      stale: kube-proxy does not use DNS for this. It reads Pod addresses from the API server.
  without-api:
    stem: kube-proxy on every node loses its connection to the API server. No Pod has changed yet. What happens to clients of a Service?
    options:
      frozen: The existing rules serve them, but later changes are missed
      follow: Nothing changes, because kube-proxy falls back to reading etcd
      stopped: Their connections are refused until kube-proxy reconnects
    explanations:
      frozen: The last rules stay in the kernel. If a Pod is replaced later, kube-proxy misses it and clients go to the old address.
      follow: kube-proxy has no credentials for etcd. The API server is its only source.
      stopped: kube-proxy does not forward packets. The kernel keeps applying the rules that are already there.
  proxies-dead:
    stem: kube-proxy is stopped on all nodes. A client in the cluster connects to a Pod's own IP address. What happens?
    options:
      lost: The connection times out
      answered: The Pod responds as usual
      one-node: It works only from the same node
    explanations:
      lost: The network plugin provides the Pod network. kube-proxy only adds Service addresses.
      answered: Traffic to a Pod's address uses the network plugin's routes, which do not depend on kube-proxy.
      one-node: The network plugin also provides the routes between nodes, and it is unaffected.
  bare-pod:
    stem: kube-controller-manager is stopped, and you create a bare Pod in the default namespace. What happens?
    options:
      runs: It is scheduled and runs
      pending: It is stored and stays Pending
      refused: The API server rejects it
    explanations:
      runs: You created the Pod, so no controller has to. The scheduler assigns a node, and the kubelet starts it.
      pending: The scheduler assigns nodes, and it is a separate process that is still running.
      refused: The API server accepts valid, authorized objects without checking whether any controller is running.
  kubelets-dead:
    stem: A node's kubelet has crashed, and everything else is healthy. A container with a liveness probe hangs on that node. What happens to it in the next minute?
    options:
      restarted: A controller restarts it
      replaced: The API server has the runtime restart it
      hangs-on: It stays hung on the node
    explanations:
      restarted: Controllers create and delete Pods. They cannot restart a container on a node.
      replaced: The control plane does not talk to container runtimes. Only the kubelet does.
      hangs-on: The kubelet runs the probes, so the hang goes unnoticed. The node is marked unreachable after about 50 seconds, and its Pods are evicted minutes later.
  logs:
    stem: The API server and the kubelets cannot reach each other. Which of `kubectl get pods` and `kubectl logs` still works?
    options:
      both: Both commands work
      only-get: Only `get pods` works
      neither: Neither command works
    explanations:
      both: Logs are not stored with the objects. The API server has to fetch them from the kubelet.
      only-get: Pod objects come from etcd, but logs are files on the node, which the API server fetches from the kubelet on port 10250.
      neither: Reading stored objects needs only the API server and etcd, so listing Pods still works.
  scale-apart:
    stem: The controllers and the scheduler cannot reach each other, but both can reach the API server. You scale a Deployment from 1 to 3. What happens?
    options:
      ready: Three Pods become ready as usual
      pending: The two new Pods stay Pending
      late: The Pods start late, after a fallback to the API server
    explanations:
      ready: These components do not connect to each other anyway. The controller creates Pods, and the scheduler sees them through its watch.
      pending: The scheduler is not notified by controllers. It watches the API server for Pods without a node.
      late: There is no fallback or delay, because the API server is the normal path.
  leases:
    stem: How many times does a kubelet renew its Lease in ten minutes, with default settings?
    explanations:
      right: It renews the Lease every 10 seconds, which is 60 times in 600 seconds. The Lease is small, so these heartbeats are cheap.
      wrong: The kubelet renews its Lease every 10 seconds. Divide ten minutes by that interval.
      components/status-every-time: The Lease is renewed every 10 seconds. It is separate from the full Node status, which is written far less often.
  watch-direction:
    stem: In which direction is the connection for a watch opened?
    options:
      to-api: From the component to the API server
      from-api: From the API server to the component
      to-etcd: From the component directly to etcd
    explanations:
      to-api: The component sends a long-running request, and the API server streams changes in the response.
      from-api: The API server opens connections for logs, exec and webhooks, but watches are opened by its clients.
      to-etcd: Only the API server connects to etcd. The other components watch the API server.
  cloud-balancer:
    stem: You create a Service of type LoadBalancer in a public cloud. Which component provisions the load balancer?
    options:
      kube-proxy: kube-proxy
      api-server: kube-apiserver
      cloud-controller-manager: cloud-controller-manager
    explanations:
      kube-proxy: kube-proxy writes Service rules on its own node. It does not call the cloud provider's API.
      api-server: The API server stores the Service and leaves acting on it to controllers.
      cloud-controller-manager: The cloud-controller-manager runs the controllers that call the provider's API, including the one for load balancers.
  component-statuses:
    stem: What happens when you run `kubectl get componentstatuses` on Kubernetes 1.36?
    options:
      fine: It prints the recommended health report
      deprecated: It prints a table and a deprecation warning
      gone: It reports that the resource type is unknown
    explanations:
      fine: It is not recommended, because it only tries fixed local addresses. Use /livez and /readyz.
      deprecated: The API has been deprecated since 1.19 but is still served, so each response carries a warning.
      gone: A deprecated API keeps working until it is removed, and this one has not been removed.
  jobs:
    stem: Match each component with its job.
    options:
      api-server: kube-apiserver
      etcd: etcd
      scheduler: kube-scheduler
      kubelet: kubelet
      kube-proxy: kube-proxy
      door: Checks and serves every API request
      memory: Stores the cluster's objects on disk
      place: Assigns each new Pod to a node
      run: Runs the Pods assigned to its node
      rules: Writes Service rules on its node
    explanations:
      right: The control plane serves, stores and assigns. On each node, the kubelet runs Pods and kube-proxy maintains Service rules.
      wrong: "Separate deciding from doing: the scheduler only records a node in the Pod, and the kubelet on that node runs it."
  by-hand:
    stem: Your own program, using your credentials, sends a POST with the same ConfigMap that `kubectl create` would send. What is stored?
    options:
      refused: Nothing, because only kubectl may create objects
      same: A ConfigMap with the same data as from kubectl
      other: A ConfigMap that only your program can read back
    explanations:
      refused: The API server checks your identity, your permissions and the object. It does not require a particular client.
      same: kubectl is an HTTP client like your program. Only bookkeeping, such as the UID and field manager, differs.
      other: An object does not belong to the client that created it. Any client with permission can read it, including kubectl.
  mirror-deleted:
    stem: The scheduler runs as a static Pod. You delete that Pod with kubectl. What happens to the scheduler?
    options:
      keeps-running: It goes on running where it is
      stops: It stops until you create it again
      moves: It starts again on another node
    explanations:
      keeps-running: You deleted only the mirror Pod. The kubelet follows the manifest on its node, and reports a new mirror.
      stops: kubectl reaches only the read-only mirror. To stop a static Pod, move its manifest out of the directory.
      moves: A static Pod belongs to the kubelet that has its manifest, so no controller starts it anywhere else.
  stuck-scale:
    stem: |-
      Half a minute ago, you scaled `cart` to four replicas. There are no new events. Which component has stopped?

      ```text
      NAME                   READY   UP-TO-DATE   AVAILABLE   AGE
      deployment.apps/cart   2/4     2            2           55s

      NAME                              DESIRED   CURRENT   READY   AGE
      replicaset.apps/cart-855d678d94   2         2         2       55s
      ```
    options:
      scheduler: The scheduler
      manager: The controller manager
      kubelet: The kubelet of one worker
    explanations:
      scheduler: Without the scheduler, the ReplicaSet would still have four Pods, two of them Pending.
      manager: The Deployment asks for four, but its ReplicaSet still asks for two. Passing that number on is the job of the Deployment controller.
      kubelet: A kubelet acts only on Pods that exist, and the two new ones were never created.
  assigned-but-pending:
    stem: |-
      This Pod does not start. Which component do you check first?

      ```text
      NAME     READY   STATUS    RESTARTS   AGE   IP       NODE       NOMINATED NODE   READINESS GATES
      report   0/1     Pending   0          20s   <none>   worker-1   <none>           <none>
      ```
    options:
      scheduler: The scheduler
      proxy: kube-proxy
      kubelet: The kubelet
    explanations:
      scheduler: Pending often points to the scheduler, but this Pod has a node, so that step is done.
      proxy: kube-proxy maintains the rules for Services. It neither starts Pods nor gives them addresses.
      kubelet: The Pod has a node, but that node has not even reported ContainerCreating. Its kubelet has not taken up the Pod.
  one-node-is-stale:
    stem: |-
      Since a rollout of `cart`, clients on `worker-1` cannot call its Service, although they reach the new Pod at its own address. Clients on `worker-2` have no trouble.

      ```text
      $ wget -qO- cart
      wget: can't connect to remote host (10.97.136.166): No route to host
      ```

      Which component has stopped?
    options:
      dns: CoreDNS in `kube-system`
      proxy: kube-proxy on `worker-1`
      kubelet: The kubelet on `worker-1`
    explanations:
      dns: The error has the Service's IP address, so the name was resolved. A rollout does not change that address either.
      proxy: Each node has its own forwarding rules. Those of `worker-1` no longer follow changes, so they still lead to the Pod that is gone.
      kubelet: The kubelet runs containers, and has no part in the forwarding rules of a Service. Those would follow the rollout without it.

  ask-the-runtime:
    stem: The API server is down. Show whether the container of the Pod `{pod}`, on `{node}`, still runs.
    explanations:
      right: "`crictl` asks the container runtime on the node directly. Containers keep running without the control plane, which only changes things."
      sandbox: That lists sandboxes, and a sandbox stays ready when its container crashes. List the containers instead.
      wrong: Only the container runtime on `{node}` can tell you now. Use `ssh` to ask it for its containers.
  bring-it-back:
    stem: Since a colleague moved a file on the node `control-plane`, no new Deployment starts. Bring the stopped component back.
    explanations:
      right: The kubelet runs every manifest in `/etc/kubernetes/manifests` as a static Pod. Once `{missing}` is back, it finds the waiting work by itself.
      wrong: The control plane runs as static Pods, which the kubelet starts from one directory below `/etc/kubernetes`.
  without-a-scheduler:
    stem: The scheduler is down, and you need the Pod `{pod}` now. Change its manifest so that it runs.
    explanations:
      right: The scheduler only fills in `nodeName`. A kubelet starts every Pod that names its node, whoever wrote that field.
      wrong: A kubelet watches only the Pods that are assigned to its node, and no component assigns any now. In which field of a Pod does the scheduler record its choice?

misconceptions:
  control-plane-keeps-pods-alive:
    belief: When the control plane is down, running Pods stop.
    truth: Running Pods keep serving, and the kubelet still restarts their containers. Only changes to the cluster have to wait.
  controllers-restart-containers:
    belief: A controller restarts a container that hangs.
    truth: The kubelet restarts it, provided that it has a liveness probe. Controllers create and delete whole Pods.
  controllers-place-pods:
    belief: No Pod can start without the controller manager.
    truth: A Pod that you create directly needs only the scheduler and a kubelet.
  controllers-talk-to-each-other:
    belief: Controllers call the scheduler when they create a Pod.
    truth: They do not connect to each other. Each watches the API server and writes to it.
  scheduler-calls-nodes:
    belief: The scheduler sends Pods to the nodes.
    truth: The scheduler records a node in the Pod. Each kubelet watches the API server for Pods assigned to its node.
  api-server-calls-nobody:
    belief: The API server never opens a connection.
    truth: It connects to kubelets for logs and exec, and to webhooks and extension API servers.
  api-server-pushes:
    belief: The API server connects to components when something changes.
    truth: Each component opens a watch, and the API server streams changes back over that connection.
  names-carry-traffic:
    belief: Without DNS no Service can be reached.
    truth: DNS only translates a name into an IP address. A client that has the address can still connect.
  etcd-finds-services:
    belief: Clients find Services through etcd.
    truth: etcd is the API server's database. Clients use DNS and the kernel rules that kube-proxy writes.
  proxy-polls-etcd:
    belief: kube-proxy and the kubelet read from etcd.
    truth: Only the API server connects to etcd. The other components watch the API server.
  proxy-carries-traffic:
    belief: Service traffic flows through kube-proxy.
    truth: kube-proxy writes rules, and the kernel forwards the packets, even while kube-proxy is stopped.
  proxy-is-the-network:
    belief: kube-proxy provides the Pod network.
    truth: The network plugin connects Pods. kube-proxy only implements Service addresses.
  status-every-time:
    belief: The kubelet sends the whole node status every few seconds.
    truth: The kubelet renews a small Lease every 10 seconds. It writes the full status when it changes, or every five minutes.
  docker-runs-containers:
    belief: Kubernetes needs Docker to run containers.
    truth: The kubelet uses a CRI runtime, usually containerd or CRI-O. Images built with Docker still work.
  heapster-counts:
    belief: Heapster provides the cluster's metrics.
    truth: Heapster was retired with 1.13. The optional metrics-server add-on serves the Metrics API.
  master-is-a-node:
    belief: Every cluster lists a master node.
    truth: A control plane machine appears as a Node only if it runs a kubelet that registers it.
  componentstatuses-is-health:
    belief: kubectl get componentstatuses is the way to check the control plane.
    truth: It has been deprecated since 1.19. Use the API server's /livez and /readyz endpoints.
  kubectl-is-special:
    belief: kubectl has special access to the cluster.
    truth: kubectl sends ordinary HTTP requests, which any client with the same permissions can send.
