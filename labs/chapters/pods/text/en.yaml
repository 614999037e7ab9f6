title: "Pods: what containers share"

quiz:
  special-container:
    stem: What keeps a Pod's shared namespaces alive?
    options:
      volume: A volume that they all mount
      sandbox: The sandbox's pause container
      first: Whichever container starts first
    explanations:
      volume: A volume is storage and runs no process. A Pod without volumes shares its namespaces just the same.
      sandbox: The runtime creates the sandbox first. Its pause process holds the namespaces while your containers exit and restart.
      first: If it did, a crash of that container would take down the Pod's network. The sandbox holds the namespaces instead.
  processes:
    stem: A Pod with default settings has the containers `app` and `side`. What does `ps` list in `side`?
    options:
      all: The processes of both containers
      node: The processes of the whole node
      own: The processes of side alone
    explanations:
      all: "That requires `shareProcessNamespace: true`. By default, each container has its own PID namespace."
      node: "That requires `hostPID: true`, which puts the containers in the node's PID namespace."
      own: Each container has its own PID namespace by default, with its main process as PID 1.
  pid-one:
    stem: "A Pod with the containers `app` and `side` sets `shareProcessNamespace: true`. Which process does `ps` list as PID 1?"
    options:
      pause: The sandbox's pause process
      app: The main process of app
      own: The main process of side
    explanations:
      pause: The sandbox starts before the containers, so its pause process is the first in the shared namespace.
      app: app starts after the sandbox, so its process gets a higher PID.
      own: A container's main process is PID 1 only in a private namespace. Here the pause process came first.
  volume:
    stem: A Pod defines an emptyDir volume. `app` mounts it at `/data`, and `side` mounts nothing. `app` writes `/data/note`. Can `side` see the file?
    options:
      yes: Yes, at the same path
      no: No, not at any path
      read-only: Yes, but only for reading
    explanations:
      yes: Defining a volume does not mount it. Each container must list it under `volumeMounts`.
      no: A volume appears only in containers that list it under `volumeMounts`, and side does not.
      read-only: Read-only access is an option of a mount, and side has no mount at all.
  bare-deleted:
    stem: You create a Pod directly from a Pod manifest, then delete it by mistake. Which component recreates it?
    options:
      nobody: None of the components
      somebody: The controller manager
      kubelet: The kubelet on its node
    explanations:
      nobody: Controllers replace only the Pods that they own, and a bare Pod has no owner.
      somebody: Its controllers replace Pods that belong to an object such as a ReplicaSet. This Pod belongs to none.
      kubelet: The kubelet restarts the containers of existing Pods. It does not recreate a Pod that you deleted.
  exit-zero:
    stem: A Pod with the default `restartPolicy` runs a process that exits with code 0 after two seconds. What do you find a minute later?
    options:
      succeeded: The Pod has finished in the phase Succeeded
      removed: The Pod has finished and has been removed
      restarted: The container has been restarted repeatedly
    explanations:
      succeeded: The default policy, Always, restarts a container even after a successful exit. Succeeded requires OnFailure or Never.
      removed: An exit does not delete the Pod, and under the default policy the container is restarted.
      restarted: Always restarts a container whatever its exit code, with growing delays. Use OnFailure or Never for work that finishes.
  exit-zero-never:
    stem: "The Pod `app` has `restartPolicy: Never`, and its only container has exited with code 0. What does `kubectl get pod app -o jsonpath='{.status.phase}'` print?"
    options:
      running: Running
      succeeded: Succeeded
      completed: Completed
    explanations:
      running: No container is running any longer, and with the policy Never the kubelet will not restart one.
      succeeded: Every container has exited with code 0 and none will be restarted, which defines the phase Succeeded.
      completed: kubectl shows Completed in the STATUS column, but that is the container's reason and not a phase.
  scaled:
    stem: A Deployment's Pod template has the containers `web` and `side`. You scale it from 1 to {replicas} replicas. How many `side` containers run?
    explanations:
      right: Kubernetes scales whole Pods, and each of the {replicas} Pods contains one side container.
      wrong: "Count the Pods first: there are {replicas}, and each of them contains one side container."
      pods/containers-scale-alone: A single container cannot be scaled. To scale one separately, give it its own Deployment.
  dead-node:
    stem: The node that runs a Deployment's only Pod fails for good. What runs on the other node ten minutes later?
    options:
      moved: The same Pod with the same UID
      new-pod: A new Pod with another UID
      nothing: Nothing from this Deployment
    explanations:
      moved: A Pod is bound to one node for life. What looks like a move is a replacement.
      new-pod: The old Pod is evicted after about six minutes, and the ReplicaSet creates a replacement with a new name, UID and address.
      nothing: That would be true of a bare Pod. A ReplicaSet replaces a Pod that it has lost.
  crash-ip:
    stem: A Pod's only container crashes and is restarted. What happens to the Pod's IP address?
    options:
      same: It stays the same as before
      new: It changes to a new one
      none: It is released until the Pod is ready
    explanations:
      same: The address belongs to the sandbox, which a container crash does not affect.
      new: The container restarts in the same sandbox. Only a new sandbox gets a new address.
      none: Readiness controls Service traffic. The sandbox keeps its address whether or not the Pod is ready.
  port-taken:
    stem: A Pod has two nginx containers that both listen on port 80. What happens?
    options:
      both: Both run, each on its port 80
      none: Neither runs, as the API server rejects the Pod
      one: One runs, and the other keeps exiting
    explanations:
      both: The containers share one network namespace, so the Pod has only one port 80.
      none: The API server cannot know which ports a process will open, so it accepts the Pod.
      one: The second nginx finds the port in use and exits, and the kubelet keeps restarting it.
  whose-name:
    stem: A Pod is named `app`, and there is no Service. Which containers can resolve the name `app`?
    options:
      all: Those in the same Kubernetes namespace
      itself: Those in the same Pod only
      nobody: No containers at all
    explanations:
      all: Cluster DNS does not publish Pod names. That takes a headless Service, `hostname` and `subdomain`.
      itself: The name is the Pod's hostname, which appears only in the Pod's own /etc/hosts.
      nobody: The kubelet writes the name into the Pod's /etc/hosts, so its own containers can resolve it.
  ready-needs-all:
    stem: A Pod behind a Service has a healthy web server and a second container in CrashLoopBackOff. How much of the Service's traffic does this Pod receive?
    options:
      refused: None, while the second container is down
      served: Its full share, as the web server is healthy
      half: Half of its share, as half of it is ready
    explanations:
      refused: A Pod is ready only when all of its containers are, and a Service uses only ready Pods.
      served: Readiness applies to the whole Pod, so one unready container takes it out of the Service.
      half: A Service distributes connections between Pods, not between the containers of a Pod.
  who-shares:
    stem: Match each Linux namespace to the containers that share it by default.
    options:
      net: "network: IP and ports"
      pid: "PID: processes"
      uts: "UTS: hostname"
      mnt: "mount: files"
      pod: all containers of the Pod
      container: only the container itself
    explanations:
      right: The network and the hostname belong to the Pod. Processes and files belong to each container.
      wrong: Think of one host with one name and one address, whose applications have separate files and process lists.
      pods/pid-is-shared: Processes are private unless the Pod sets `shareProcessNamespace`. The network and the hostname are shared, and files are not.
  shared-memory:
    stem: A container creates a segment of shared memory. With default settings, which containers can attach to it?
    options:
      pod: Those in the same Pod
      node: Those on the same node
      creator: Only the one that created it
    explanations:
      pod: The segment belongs to the IPC namespace, which all containers of one Pod share and no other Pod joins.
      node: Each Pod has an IPC namespace of its own. Only `hostIPC` would put the segment into that of the node.
      creator: Processes and files are private to a container, but the IPC namespace belongs to the whole Pod.

  two-volumes:
    stem: |-
      `app` writes `/logs/app.log`, but `shipper` finds `/logs` empty.

      ```yaml
      volumes:
        - { name: output, emptyDir: {} }
        - { name: input, emptyDir: {} }
      containers:
        - name: app
          image: shop:2
          volumeMounts: [{ name: output, mountPath: /logs }]
        - name: shipper
          image: shipper:1
          volumeMounts: [{ name: input, mountPath: /logs }]
      ```

      What is wrong?
    options:
      path: Two mounts cannot have the same path
      names: The mounts name different volumes
      processes: The Pod lacks `shareProcessNamespace`
    explanations:
      path: Each container has its own file system, so their paths do not conflict. Nor do equal paths share anything.
      names: The volume's name decides which directory a container gets. Both must mount `output`, at any path.
      processes: That field shares the list of processes. Each container would still have its own directory at `/logs`.
  lost-uploads:
    stem: |-
      A Deployment's application stores uploads in `/data/uploads`. They vanish whenever it crashes.

      ```yaml
      volumes:
        - { name: uploads, emptyDir: {} }
      containers:
        - name: app
          image: gallery:3
          volumeMounts: [{ name: uploads, mountPath: /uploads }]
      ```

      Why?
    options:
      emptied: A restart clears an `emptyDir`
      replaced: The Deployment replaces a Pod that crashes
      outside: The files are outside the volume
    explanations:
      emptied: An `emptyDir` lasts as long as its Pod. It would lose the uploads in a rollout, but not in a crash.
      replaced: The kubelet restarts the container within the same Pod, so the Deployment has nothing to replace.
      outside: The volume is at `/uploads`. `/data/uploads` is in the container's own file system, which a restart discards.
  stuck-at-init:
    stem: |-
      A Pod has the init containers `settings` and `download`, in that order, and the container `server`. It serves nothing:

      ```text
      NAME     READY   STATUS     RESTARTS   AGE
      prices   0/1     Init:1/2   0          27m
      ```

      What is wrong?
    options:
      settings: "`settings` has not finished"
      download: "`download` has not finished"
      server: "`server` crashes when it starts"
    explanations:
      settings: The number counts the init containers that are done. While the first one runs, the status is `Init:0/2`.
      download: One of the two has succeeded, and the kubelet is waiting for the second. Read its log with `-c download`.
      server: A crash would raise `RESTARTS`. The kubelet does not start `server` until both init containers have succeeded.
  share-the-log:
    stem: "`app` writes `/out/log`, and `shipper` should read that file as `/in/log`. Fix the manifest."
    explanations:
      right: Containers share files when they mount the same volume. Each may choose its own path for it.
      wrong: Each container has its own filesystem, so equal paths share nothing. Look at what is mounted at each path.
  what-init-waits-for:
    stem: The Pod `{pod}` has the init containers `settings` and `{second}`, in that order. Show the error that keeps it from starting.
    explanations:
      right: "`Init:1/2` means that one init container has finished, so `{second}` is running. Its log shows that it cannot resolve `{host}`."
      wrong: The status counts the init containers that have finished. Each container has a log of its own.
  call-the-neighbor:
    stem: From the container `side`, print the page that `server` serves. `wget -qO- ADDRESS` prints a page.
    explanations:
      right: The containers of a Pod share one network, so they reach each other at `localhost`, and differ only by port.
      wrong: Choose the container with `-c`. A container's name is not a host name, because the whole Pod is one host.

misconceptions:
  pid-is-shared:
    belief: Containers of a Pod see each other's processes.
    truth: "Each container has its own PID namespace unless the Pod sets shareProcessNamespace: true."
  volumes-are-everywhere:
    belief: A Pod's volume is mounted in every container.
    truth: A volume appears only in the containers that list it under volumeMounts.
  containers-have-their-own-ip:
    belief: Each container has its own address and ports.
    truth: The containers of a Pod share one network namespace, and so one address and one set of ports.
  a-volume-runs:
    belief: A volume is what holds a Pod's containers together.
    truth: The sandbox and its pause container do that. Volumes are optional and run no process.
  pod-name-resolves:
    belief: Other Pods can use the Pod's name as a hostname.
    truth: The name resolves only inside the Pod. A DNS record needs a headless Service, hostname and subdomain.
  service-name-is-the-pod:
    belief: A Service's name resolves to the address of its Pod.
    truth: It resolves to a virtual address. Only a headless Service resolves to Pod addresses.
  containers-scale-alone:
    belief: One container of a Pod can be scaled without the others.
    truth: Kubernetes scales whole Pods, so every replica has all of the containers.
  containers-fail-alone:
    belief: A failing sidecar does not affect the application.
    truth: One unready container makes the Pod unready, which takes it out of its Services.
  somebody-restores-it:
    belief: Kubernetes brings every lost Pod back.
    truth: A controller replaces only the Pods that it owns, and a bare Pod has no owner.
  pod-moves:
    belief: When its node fails, a Pod moves to another node.
    truth: A Pod stays on one node for life. Its controller creates a replacement with a new UID.
  exit-ends-the-pod:
    belief: A Pod has succeeded as soon as its process exits with code 0.
    truth: With restartPolicy Always, the container is restarted. The Pod succeeds under OnFailure or Never.
  crash-changes-the-ip:
    belief: A Pod gets a new IP address when its container crashes.
    truth: The sandbox keeps the address across container restarts.
