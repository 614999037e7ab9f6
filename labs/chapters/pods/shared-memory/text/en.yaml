terms:
  - { term: IPC namespace, chinese: IPC 命名空间 }
steps:
  segments: In the Pod `camera`, the container `recorder` puts video frames into a segment of shared memory.
  queue, memory: "`encoder` gets no frames, because it cannot find the shared memory and message queue of `recorder`. Change the file so that it sees both, and press **Apply**."
predictions:
  segments:
    ask: "`recorder` creates one segment each time it starts. Its container exits once and is restarted. How many segments does `ipcs -m` list in it then?"
checks:
  segments:
    title: "Prediction: the segments after a restart"
    proves: The IPC namespace belongs to the Pod, so its contents outlast a container.
  queue:
    title: encoder finds the recorder's queue
    proves: The containers of one Pod share /dev/mqueue without any volume.
  memory:
    title: encoder sees the recorder's shared memory
    proves: They are in the same IPC namespace.
  private:
    title: The memory stays invisible to the rest of the node
    proves: The Pod has an IPC namespace of its own, which hostIPC would give up.
  programs:
    title: Both containers keep their names and commands
    proves: The programs needed no change.
messages:
  queue/init:
    expected: recorder and encoder run at the same time
    observed: "{found} is an init container"
    happened: "`{found}` is an init container, so the other containers wait for it to exit."
    next: Read the STATUS column of `kubectl get pods`. Which list holds containers that run together?
  segments:
    expected: "{expected}"
    observed: you answered {answered}
    next: Run `kubectl exec camera -c recorder -- kill 1`, wait for the restart, and list the segments. What does a segment belong to?
  queue:
    expected: "`found the queue` in the log of the container encoder, in the Pod camera"
    happened: "`encoder` did not find the queue in the Pod `camera`."
    next: Run `kubectl get pods`. Are both containers running, and do they share an IPC namespace?
  memory:
    expected: encoder lists a new segment that recorder creates
    happened: "`encoder` did not see a new segment from `recorder`."
    next: Run `ipcmk -M 4096` in recorder and `ipcs -m` in encoder, and check with `kubectl get pod camera` that both are running.
  private:
    expected: no segment in the node's own IPC namespace
    observed: the node lists the recorder's memory
    happened: Other programs on the node can see the shared memory.
    next: Run `ssh worker-1 ipcs -m`. Which field of your Pod lets other programs on the node see that segment?
  programs:
    expected: the containers recorder and encoder with their original commands
    happened: "`recorder` or `encoder` is missing, or has another command."
    next: Restore both containers' names and commands.
  programs/twice:
    expected: one recorder and one encoder
    observed: a second Pod runs one of them too
    happened: A second Pod still runs one of the two programs on its own.
    next: Run `kubectl get pods`, and remove that Pod from the file.
phrases:
  changed: one is missing or has another command
hints:
  - Run `kubectl exec camera -- ipcs -m` and `kubectl exec encoder -- ipcs -m`. Being on one node is evidently not enough.
  - Each Pod has its own IPC namespace, and all of its containers are in it. You need no new field and no volume.
  - Move the container `encoder` into the `containers` list of `camera`, and delete the rest of the second Pod. A restart leaves the old segment, so there are two.
simplified:
  - The two scripts create and find the memory and the queue, but exchange no frames.
