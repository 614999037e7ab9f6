terms:
  - { term: StatefulSet, chinese: 有状态集 }
  - { term: emptyDir, chinese: 空目录卷 }
  - { term: PersistentVolumeClaim, chinese: 持久卷声明 }
steps:
  remembers, own-book: "`orders` loses `/data` with its Pod, and will soon have two replicas. Change `orders.yaml`, but not the workload's name, so that each replacement gets its predecessor's name and data, and press **Apply**."
  survives: A claim is one of three places where `orders` could have kept a file.
  systems: nginx has identical replicas, ZooKeeper has named members with their own data, and the log reader belongs on every node. MySQL stays outside at `192.0.2.10`, and Zabbix at `monitor.example.com`.
predictions:
  systems:
    ask: How should each system be run or reached?
    options:
      how: method
      nginx: nginx
      zookeeper: ZooKeeper
      log-reader: log reader
      mysql: MySQL
      zabbix: Zabbix
      deployment: "inside: Deployment"
      stateful-set: "inside: StatefulSet"
      daemon-set: "inside: DaemonSet"
      slice: "outside: Service and EndpointSlice"
      alias: "outside: ExternalName"
  survives:
    ask: A process writes a file. Does the file still exist after each event?
    options:
      restart: The container restarts
      deletion: The Pod is deleted and recreated
      container-disk: In the container's filesystem
      empty-dir: In an emptyDir volume
      claim: In a PersistentVolumeClaim's volume
checks:
  systems:
    title: How to run each system
    proves: Stateful applications can run in the cluster, but licensing or independence can be reasons to stay outside.
  survives:
    title: Which storage survives
    proves: "Storage lasts as long as its owner: the container, the Pod or the claim."
  remembers:
    title: The data survives Pod deletion
    proves: A claim exists independently of the Pods that mount it.
  own-book:
    title: Each replica has its own data
    proves: A StatefulSet creates one claim for each Pod name.
  runs:
    title: "The workload keeps the name orders, the label app: orders and the mount at /data, and can run two ready replicas"
    proves: Both replacement Pods started successfully.
messages:
  systems:
    expected: all {total} right
    observed: "{right} right; {row}: {answered}"
    next: "Decide what this system needs: identical replicas, stable identities, one Pod per node, an external address or an external name."
  systems/all-out:
    expected: all {total} right
    observed: "{right} right; {row}: {answered}"
    next: Nothing ties ZooKeeper to a machine outside. Look for the workload kind that gives each member a stable name and its own data.
  systems/no-names:
    expected: all {total} right
    observed: "{right} right; {row}: {answered}"
    next: A Deployment's Pods get random names, but these members find each other by name. Choose a workload with stable names.
  systems/alias:
    expected: all {total} right
    observed: "{right} right; {row}: {answered}"
    next: ExternalName is a DNS alias and needs a name. For MySQL you have only an IP address.
  survives:
    expected: all {total} right
    observed: "{right} right; {row}: {answered}"
    next: Decide whether this storage belongs to the container, to the Pod or to neither. It is lost when its owner is replaced.
  survives/scratch:
    expected: all {total} right
    observed: "{right} right; {row}: {answered}"
    next: An emptyDir is deleted with its Pod, and the replacement gets an empty one.
  survives/own-disk:
    expected: all {total} right
    observed: "{right} right; {row}: {answered}"
    next: A restart creates a new container from the image, so files outside volumes are lost.
  survives/claim:
    expected: all {total} right
    observed: "{right} right; {row}: {answered}"
    next: A claim is a separate object that outlasts the Pod. The next Pod that mounts it finds the data.
  remembers:
    expected: "{copies} replicas that keep their data"
    observed: "{forgetful} lost it"
    happened: A test replaced the Pods, and {forgetful} of them lost their data.
    next: Write a file to `/data`, delete the Pod, and look again. What does that volume belong to?
  own-book:
    expected: "{pod} finds only the data that {pod} wrote"
    observed: "{orders}"
    next: Scale to two, and run `kubectl get pods,pvc`. How many claims are there, and do the Pods' names last?
  own-book/fields:
    expected: each replica has its own claim, mounted at /data
    observed: there is no StatefulSet orders with such a claim
    next: Which kind of workload gives each replica a lasting name, and a claim of its own?
  runs/changed:
    expected: "{what}"
    observed: the workload no longer has it
    next: Keep the name, the label and the mount path from the original file.
  runs:
    expected: two ready replicas
    observed: fewer are ready
    next: Run `kubectl describe pod -l app=orders` and read the events to see what the Pods are waiting for.
phrases:
  no-data: no data
  name: the name orders
  volume: a volume mounted at /data
story:
  scaled: orders is scaled to two replicas
  written: each replica writes a file
  deleted: both Pods are deleted
hints:
  - The replicas need stable names and one volume each. Which workload kind provides both?
  - Use a StatefulSet with `volumeClaimTemplates`, and remove the emptyDir from `volumes`. If you already applied the Deployment, delete it.
  - "Set `kind: StatefulSet` and `serviceName: orders`, and add a claim template named `data`. nginx, ZooKeeper and the log reader run inside. MySQL needs an EndpointSlice, and Zabbix an ExternalName."
simplified:
  - A real decision also depends on the team's experience, the cost of data loss and support contracts.
