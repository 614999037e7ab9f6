terms:
  - { term: rollback, chinese: 回滚 }
  - { term: ReplicaSet, chinese: 副本集 }
steps:
  restored: |-
    A release of `checkout` got stuck, and so did a colleague's fix. Return the Deployment to the **most recent version that worked**.

    `kubectl get pods`
checks:
  restored:
    title: checkout runs the last working version
    proves: A rollback restores the template of an earlier revision.
  replicas:
    title: checkout keeps its three replicas and all of its ReplicaSets
    proves: A rollback does not change the number of replicas.
messages:
  restored/image:
    expected: the image of the most recent revision that worked
    happened: "`checkout` now asks for {found}, which is not the image of the last working revision."
    next: "`kubectl get replicasets -o wide` shows which image has ready Pods. A plain `rollout undo` goes back only one revision."
  restored/older:
    expected: the image of the most recent revision that worked
    happened: Version 1.0 works, but a later version worked too.
    next: "`kubectl rollout history deployment/checkout --revision=N` shows a revision's image. Which was the last that ran?"
  gone:
    expected: the Deployment checkout
    observed: it does not exist
    happened: The Deployment `checkout` no longer exists.
    next: Undo the command that deleted it, or start over.
  restored/server:
    expected: hello-app responds in the Pods of checkout
    happened: The version is right, but the application did not respond.
    next: Check `kubectl get pods`, then `describe` a Pod to see its state and what its container runs.
  restored/ready:
    expected: a finished rollout
    happened: The version is right, but its rollout did not finish.
    next: Run `kubectl rollout status deployment/checkout`, and resume the rollout if you paused it.
  replicas:
    expected: 3 replicas
    happened: "`checkout` no longer asks for three replicas."
    next: Undo that command. A rollback changes only the Pod template.
  replicas/history:
    expected: every ReplicaSet of checkout still exists
    observed: "{found} was deleted"
    happened: A ReplicaSet of `checkout` was deleted, and its revision with it.
    next: Undo that command, or start over, and neither delete ReplicaSets nor lower `revisionHistoryLimit`.
facts:
  working: Revision 2 has the image `hello-app:2.0`.
hints:
  - Run `kubectl get replicasets -o wide`. Which ReplicaSet has ready Pods, and which image does it use?
  - "`kubectl rollout history deployment/checkout` lists the revisions. Add `--revision=N` to see the image of one of them."
  - The last working image is `hello-app:2.0`, in revision 2. Run `kubectl rollout undo deployment/checkout --to-revision=2`.
