terms:
  - { term: sandbox, chinese: 沙箱 }
  - { term: pause container, chinese: 暂停容器 }
  - { term: emptyDir, chinese: 空目录卷 }
predictions:
  after:
    ask: What is the state of the Deployment's Pod 15 seconds later?
    options:
      process: The process in app is killed
      sandbox: The sandbox is stopped
      pod: The Pod is deleted
      uid: Pod UID
      address: Pod IP
      restarts: Containers with a restart count above 0
      files: File in the emptyDir
      same: unchanged
      new: new
      none: none
      one: one
      both: both
      kept: still there
      lost: gone
checks:
  uid:
    title: The Pod's UID
    proves: The Pod is an API object, which outlives its containers and its sandbox.
  address:
    title: The Pod's IP address
    proves: The address belongs to the sandbox and lasts as long as the sandbox does.
  restarts:
    title: The restart counts
    proves: A new sandbox restarts every container, and a new Pod starts counting from zero.
  files:
    title: The file in the volume
    proves: An emptyDir volume lasts as long as its Pod.
messages:
  uid:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The UID belongs to the API object, so it changes only when that object is replaced. Which of the failures removes the object?
  uid/sandbox-is-pod:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The sandbox exists only on the node. The Pod object remains, and the kubelet creates a new sandbox for it.
  address:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The sandbox holds the network namespace and its address. For each failure, decide whether the sandbox survives.
  address/crash:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: A container restarts inside the existing sandbox, which holds the address. Compare `kubectl get pods -o wide` before and after.
  address/object:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: A new sandbox has a new network namespace, and the network plugin gives it the next free address.
  restarts:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: Work out which containers have to start again. Restart counts belong to the Pod object, so a replacement Pod has its own.
  files:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The kubelet keeps the volume for as long as the Pod object exists. For each failure, decide whether that object survives.
  files/crash:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: A restarted container mounts the same volume. It loses only files that it wrote outside its volumes.
  files/sandbox:
    expected: all {total} correct
    observed: "{right} correct; you chose {answered} for {row}"
    next: The volume is a directory that the kubelet keeps on the node for the Pod, so it does not depend on the sandbox.
hints:
  - "There are three layers: the Pod object, its sandbox and its containers. A failure takes the layers inside it along."
  - The UID, the volume and the restart counts belong to the Pod object. The IP address belongs to the sandbox.
  - A killed process causes one restart and nothing else. A stopped sandbox restarts both containers and changes the IP. A replacement Pod starts with everything new.
