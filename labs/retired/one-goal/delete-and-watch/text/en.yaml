terms:
  - { term: Deployment, chinese: 部署 }
  - { term: ReplicaSet, chinese: 副本集 }
  - { term: desired state, chinese: 期望状态 }
predictions:
  what:
    ask: You delete all three Pods of a Deployment. What exists half a minute later?
    options:
      gone: No Pods
      same-pods: The same three Pods
      new-pods: Three different Pods
  who:
    ask: Which component creates a Deployment's Pod objects?
    options:
      kubelet: The kubelet
      scheduler: The scheduler
      deployment-controller: The Deployment controller
      replica-set-controller: The ReplicaSet controller
  kubelet:
    ask: What does the kubelet do with a Pod that has been deleted?
    options:
      nothing: It stops the containers
      restarts: It restarts the containers
checks:
  predict-what:
    title: You predicted what exists afterward
    proves: The desired state is a number of replicas, not three particular Pods.
  predict-who:
    title: You predicted which component creates Pods
    proves: The ReplicaSet controller counts Pods and creates the missing ones.
  predict-kubelet:
    title: You predicted what the kubelet does
    proves: The kubelet stops the containers of a deleted Pod and does not replace it.
  replaced:
    title: You deleted Pods, and the cluster reacted
    proves: A control loop noticed the difference and corrected it.
  three-ready:
    title: The Deployment web ends in its desired state
    proves: The actual state matches the desired state again.
  not-by-hand:
    title: You create no Pod yourself
    proves: The cluster did the repair without further instructions.
messages:
  replaced:
    expected: a replacement Pod after a deletion
    observed: no replacement was created
    next: Create the Deployment `web`, then run `kubectl delete pods -l app=web`.
  predict-what/gone:
    expected: three different Pods
    observed: you predicted no Pods
    next: The Deployment still asks for three replicas, so the missing Pods are replaced. Run `kubectl get pods` after deleting them.
  predict-what/same-pods:
    expected: three different Pods
    observed: you predicted the same Pods
    next: A deleted Pod does not come back. Compare the names in `kubectl get pods` before and after.
  predict-who/kubelet:
    expected: the ReplicaSet controller
    observed: you predicted the kubelet
    next: The kubelet runs Pods that already exist. Look for SuccessfulCreate in `kubectl get events` to see which object created them.
  predict-who/scheduler:
    expected: the ReplicaSet controller
    observed: you predicted the scheduler
    next: The scheduler only chooses a node for an existing Pod. Look for SuccessfulCreate in `kubectl get events`.
  predict-who/deployment-controller:
    expected: the ReplicaSet controller
    observed: you predicted the Deployment controller
    next: The Deployment controller creates ReplicaSets, not Pods. Look for SuccessfulCreate in `kubectl get events`.
  predict-kubelet/restarts:
    expected: it stops the containers
    observed: you predicted a restart
    next: The kubelet restarts a container that exits while its Pod still exists. When the Pod is deleted, it only stops the containers.
  replaced/some:
    expected: all three Pods of web are deleted and replaced
    observed: you deleted only some of them
    next: Delete all three with `kubectl delete pods -l app=web`.
  nothing-deleted:
    expected: a replacement Pod after a deletion
    observed: no Pod was deleted
    next: The Deployment exists. Now run `kubectl delete pods -l app=web`.
  bare-pods:
    expected: Pods managed by a Deployment
    observed: Pods without a controller
    next: Nothing replaces a Pod that you create directly. Start over and create the Deployment `web` instead.
  three-ready:
    expected: 3 ready Pods of the Deployment web
    observed: "{ready}"
    next: Run `kubectl get deployment web` and check that it exists and asks for three replicas.
  not-by-hand:
    expected: only Pods created by the controller
    observed: "{pod} was created directly"
    next: Start over. After deleting the Pods, wait for the cluster to replace them.
story:
  ObjectCreated: "{user} creates {object}"
  ObjectDeleted: "{user} deletes {object}"
hints:
  - The chapter “Cluster components” says which component creates Pods and which one runs containers.
  - The Deployment still asks for three replicas after you delete its Pods. The ReplicaSet controller creates new Pods to reach that count.
  - Run `kubectl create deployment web --image=nginx --replicas=3`, then `kubectl delete pods -l app=web`, and wait a few seconds.
simplified:
  - Images download within seconds, and all nodes are healthy.
