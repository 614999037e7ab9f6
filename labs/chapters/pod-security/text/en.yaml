title: "Pod security: run with fewer privileges"

quiz:
  which-user:
    stem: An auditor suspects that `{pod}` runs as root. Show the number that settles the question.
    explanations:
      right: It is {user}, from `runAsUser`. Running `id` in the container also works when the image chooses the user.
      wrong: A container's Linux user has nothing to do with any identity in the API. Try asking inside the container.
  enforce-a-level:
    stem: Make the namespace `{namespace}`, and no other, reject privileged Pods but accept plain nginx. The label's key begins with `pod-security.kubernetes.io/`.
    explanations:
      right: At the level `baseline`, the API server refuses access to the node, but still accepts a container that runs as root.
      wrong: The Namespace needs a label. Its key says what happens to a violation, and its value is one of three levels.
  already-running:
    stem: While this Pod runs, you enforce `baseline` in its namespace. What happens?
    options:
      evicted: The Pod is evicted
      refused: The new label is rejected
      stays: The Pod keeps running
    explanations:
      evicted: Admission examines requests to the API server, and does not remove Pods that it has already accepted.
      refused: The API server warns about the Pod, but it stores the label all the same.
      stays: The API server only warns about existing Pods. The trouble comes later, when such a Pod has to be replaced.
  only-a-warning:
    stem: You create a plain nginx Pod in this namespace. What does the API server do?
    options:
      warned: Accepts it, but complains
      rejected: Rejects it
      silent: Accepts it without any comment
    explanations:
      warned: The Pod meets the enforced level, so it is created. The warning lists what it lacks for `restricted`.
      rejected: Only the level under `enforce` can reject a Pod, and plain nginx meets `baseline`.
      silent: The API server checks each label separately, and a Pod without a security context falls short of `restricted`.
  image-user:
    stem: This image's Dockerfile says `USER 1000`, and the namespace enforces `restricted`. What happens to the Pod?
    options:
      runs: It runs as user 1000
      rejected: It is never created
      stuck: It is created, but cannot start
    explanations:
      runs: The API server never looks inside an image, so it cannot know which user the Dockerfile names.
      rejected: "Admission sees only the manifest, so it demands `runAsNonRoot: true`. The kubelet then checks the image's user."
      stuck: Admission comes before the Pod is stored, so a Pod that violates the level never reaches a node.
  find-the-refusal:
    stem: Show the error that explains why `{app}` has no Pod.
    explanations:
      right: The ReplicaSet asked for the Pod, so it got the refusal and recorded it as an event.
      wrong: There is no Pod to examine. Which object tried to create one, and where does it report failures? `describe` omits events if you give only the start of a name.
  one-violation:
    stem: The namespace enforces `restricted`. Make this Pod run there.
    explanations:
      right: The API server rejects a Pod for a single violation, and its error names the field and the required value.
      wrong: The Pod has to meet every requirement, in this namespace. Read the part of the error that is in parentheses.
  somewhere-to-write:
    stem: This application must create files in `{directory}`. Let it, and keep the rest of its image read-only.
    explanations:
      right: The setting covers only the files of the image, so a volume gives the application one writable directory and no more.
      wrong: The root file system has to stay read-only, which stops even root. Where can this container write at present?
      writable: The container can now write to other parts of its image than `{directory}`, which must stay read-only.

misconceptions:
  level-evicts:
    belief: Enforcing a level removes the Pods that violate it.
    truth: They keep running, and only their replacements are rejected.
  strictest-label-wins:
    belief: The strictest level among a namespace's labels is enforced.
    truth: Only the label enforce rejects Pods.
  admission-reads-images:
    belief: An image that does not run as root needs no runAsNonRoot to meet the restricted level.
    truth: Admission sees only the manifest, which has to ask for that check.
