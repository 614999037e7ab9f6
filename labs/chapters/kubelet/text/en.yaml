title: The kubelet

quiz:
  crash:
    stem: A node's kubelet is stopped, but its container runtime is running. A container on the node crashes. What happens to it in the next two minutes?
    options:
      restarted: The runtime restarts it
      stays-down: It stays down on that node
      replaced: The API server restarts it
    explanations:
      restarted: The runtime does not restart a Pod's containers by itself. It waits for a request from the kubelet.
      stays-down: The kubelet is the component that notices an exit and requests a restart, and it is not running.
      replaced: The API server stores objects. It does not start containers or instruct the runtime to do so.
  program:
    stem: You stop a node's kubelet. What happens to the node's containers in the next minute?
    options:
      runs: They keep running as before
      ends: They stop with the kubelet
      fifty: They stop after 50 seconds
    explanations:
      runs: The runtime runs the containers, so the kubelet can be restarted without interrupting any application.
      ends: Containers are not child processes of the kubelet. They run under the container runtime, which is unaffected.
      fifty: After 50 seconds the node is marked NotReady, but that change in the API stops no container.
  quiet-writes:
    stem: A Pod is healthy and nothing about it changes for {minutes} minutes. How many times does the kubelet write its status in that time?
    explanations:
      right: The kubelet checks its containers constantly, but it writes a Pod's status only when something has changed.
      wrong: The status in the API is still accurate, so the kubelet has no reason to write it again.
      kubelet/reports-all-the-time: That is how often the kubelet renews the node's Lease, a separate object that says nothing about Pods.
  lonely-start:
    stem: A node runs one Pod that was created with kubectl and one from a file in `/etc/kubernetes/manifests`. The node reboots while the API server is down. Which Pods are running a minute later?
    options:
      both: Both of the Pods
      none: Neither of the Pods
      static: The Pod from the file
    explanations:
      both: The kubelet does not store ordinary Pod specs on disk, so it needs the API server to start that Pod.
      none: The manifest of the static Pod is on the node's disk, so the kubelet can start it alone.
      static: The kubelet reads the static Pod from disk. The other Pod has to wait until the API server returns.
  mirror:
    stem: You delete a static Pod with kubectl. What do you find a minute later?
    options:
      restarted: It is listed, with a new container
      back: It is listed, with the old container
      hidden: It is not listed, but its container runs
    explanations:
      restarted: kubectl deleted only the mirror Pod. The file did not change, so the container was not restarted.
      back: The kubelet creates the mirror Pod again, and the container keeps running because its file still exists.
      hidden: The kubelet keeps a mirror for every static Pod, so it recreates the one that you deleted.
  deleted:
    stem: A node's kubelet is stopped. You run `kubectl delete pod app --wait=false` for a Pod on that node. What does `kubectl get pods` show a minute later?
    options:
      marked: The Pod, as Terminating
      gone: No Pod of that name
      refused: The Pod, as Running
    explanations:
      marked: The deletion marks the Pod. The kubelet normally removes the object afterward, but it is not running.
      gone: A Pod on a node stays in the API until its kubelet confirms that the containers have stopped.
      refused: The API server sets deletionTimestamp without contacting the node, and kubectl displays that as Terminating.
  started-behind-wall:
    stem: A firewall blocks connections from the control plane to a node, but allows connections from the node. The scheduler assigns a new Pod to that node. What happens?
    options:
      waits: It stays Pending there
      runs: It starts running there
      elsewhere: It moves to another node
    explanations:
      waits: The control plane does not need to call the node. The kubelet sees the Pod through its own watch.
      runs: The kubelet fetches Pods over its own connection. Only features such as logs, exec and metrics fail.
      elsewhere: A Pod keeps the node that it was assigned, and this node's kubelet can start it normally.
  logs-from-afar:
    stem: Your machine can reach the API server but none of the nodes. What does `kubectl logs app` return?
    options:
      refused: A connection error
      empty: Only cached log lines
      shown: The container's logs
    explanations:
      refused: kubectl does not connect to nodes. It asks the API server, which can reach the kubelet.
      empty: The API server does not cache logs. It fetches them from the kubelet for each request.
      shown: The API server connects to the kubelet on your behalf and passes the logs on to you.
  node-deleted:
    stem: You run `kubectl delete node worker-2` while the machine and its kubelet are healthy. When is the node listed again?
    options:
      by-itself: At the next heartbeat
      after-restart: When its kubelet restarts
      never: When the machine is reinstalled
    explanations:
      by-itself: Heartbeats do not create a Node object. The kubelet registers the node only when it starts.
      after-restart: The kubelet registers its node at startup, so restarting that one process is enough.
      never: Nothing on the machine has changed. The kubelet still has its credentials and registers when it restarts.
  network-caller:
    stem: A network plugin gives each Pod its IP address. Which component calls the plugin?
    options:
      runtime: The container runtime
      kubelet: The node's kubelet
      kube-proxy: The node's kube-proxy
    explanations:
      runtime: The kubelet requests a sandbox, and the runtime calls the plugin as part of creating it.
      kubelet: The kubelet only requests a sandbox. The runtime calls the plugin and reports the address back.
      kube-proxy: kube-proxy writes forwarding rules for Services. It plays no part in assigning addresses to Pods.
  calls:
    stem: A Pod with one container starts on a node that does not have its image. In which order does the kubelet make these requests to the runtime?
    options:
      create: Create the container
      start: Start the container
      sandbox: Create the sandbox
      pull: Pull the image
    explanations:
      right: The sandbox and its network come first. Then the image is pulled, and the container is created from it and started.
      wrong: The kubelet prepares the sandbox first. A container is created from an image, so the pull comes before that.
  healthy:
    stem: On a node, `curl localhost:10248/healthz` returns `ok`. What does that show to be healthy?
    options:
      cluster: The whole cluster
      pods: All Pods on the node
      itself: The kubelet process
    explanations:
      cluster: The endpoint covers only the kubelet, which can report ok even when it cannot reach the control plane.
      pods: Pods have their own status. A healthy kubelet may be busy restarting containers that keep failing.
      itself: The endpoint shows that the kubelet is running and that its main loop is making progress.
  whose-job:
    stem: Match each task to the component that performs it.
    options:
      service-rules: Writing forwarding rules for a Service
      probes: Running a liveness probe
      images: Downloading an image
      new-pods: Replacing a deleted Pod
      runtime: the container runtime
      controller: a controller
      kubelet: the kubelet
      kube-proxy: kube-proxy
    explanations:
      right: The kubelet supervises containers, the runtime handles images, kube-proxy handles Service traffic, and controllers replace Pods.
      wrong: The kubelet supervises its own Pods but delegates work on images. Services and replacement Pods belong to other components.

misconceptions:
  runs-containers:
    belief: The kubelet runs the containers.
    truth: It calls the container runtime, which pulls images and starts containers.
  containers-need-it:
    belief: When the kubelet stops, its containers stop.
    truth: The runtime keeps them running, although nothing probes or restarts them.
  runtime-restarts:
    belief: The runtime restarts a crashed container by itself.
    truth: The kubelet requests restarts. While it is stopped, a crashed container stays down.
  makes-the-network:
    belief: The kubelet sets up the network of a Pod.
    truth: It asks the runtime for a sandbox. The runtime calls the network plugin.
  does-everything:
    belief: The kubelet is responsible for everything on a node.
    truth: It manages Pods. The runtime runs containers, and kube-proxy handles Service traffic.
  reports-all-the-time:
    belief: The kubelet keeps sending the state of its containers.
    truth: It reports a Pod's status only when it changes. A small Lease serves as the heartbeat.
  deletion-is-at-once:
    belief: kubectl delete removes the Pod object immediately.
    truth: It marks the Pod, and the kubelet removes the object after the containers have stopped.
  remembers-its-pods:
    belief: A node remembers its Pods across a reboot.
    truth: The kubelet fetches them from the API server again. Without it, only static Pods start.
  needs-the-api-server:
    belief: Without an API server a kubelet can start nothing.
    truth: It starts static Pods from manifests on its own disk.
  mirror-is-the-pod:
    belief: A static Pod can be deleted with kubectl.
    truth: That deletes only the mirror Pod. The file on the node controls the static Pod.
  server-calls-the-node:
    belief: The API server calls the kubelet to start and stop Pods.
    truth: The kubelet watches the API server over a connection that it opens itself.
  logs-are-in-the-api:
    belief: The API server stores container logs.
    truth: Logs stay on the node, and the API server fetches them from the kubelet's port 10250.
  kubectl-calls-the-node:
    belief: kubectl logs connects to the node.
    truth: kubectl connects only to the API server, which connects to the node.
  node-is-its-object:
    belief: Deleting a Node object shuts down the machine, or is undone by the next heartbeat.
    truth: The machine keeps running, and the node is missing until its kubelet restarts and registers again.
