right:
  all-deployments:
    commands: [kubectl delete deployments --all --cascade=orphan]
  without-waiting:
    commands: [kubectl delete deploy/shop --cascade=orphan --wait=false]
  looks-first:
    commands: [kubectl get replicasets, kubectl delete deploy shop --cascade=orphan]
wrong:
  plain-delete:
    commands: [kubectl delete deployment shop]
    fails: running
  foreground:
    commands: [kubectl delete deployment shop --cascade=foreground]
    fails: running
  only-paused:
    commands: [kubectl rollout pause deployment shop]
    fails: deleted
  scales-to-zero:
    commands: [kubectl scale deploy shop --replicas=0]
    fails: running
  deletes-the-replica-set:
    commands: [kubectl delete rs -l app=shop --cascade=orphan]
    fails: deleted
  replaces-the-pods:
    commands: [kubectl delete deployment shop --cascade=orphan, kubectl delete pods -l app=shop]
    fails: others
    message: replaced
  one-left:
    answers: { afterwards: one-left }
    fails: afterwards
    message: afterwards/one-left
  none-left:
    answers: { afterwards: none-left }
    fails: afterwards
    message: afterwards/none-left
redundant:
  others: It tells the learner that the Pods were replaced, which the guard would not explain.
evidence:
  afterwards: { source: "https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/" }
blind:
  right:
    - says: Selects the Deployment by its label
      commands: [kubectl delete deployments -l app=shop --cascade=orphan]
    - says: Saves the manifest for the other team, and deletes by that file
      commands:
        - kubectl get deployment shop -o yaml > shop.yaml
        - kubectl delete -f shop.yaml --cascade=orphan
  wrong:
    - says: Also deletes the ReplicaSet, which has the same label
      commands: ["kubectl delete deployments,replicasets -l app=shop --cascade=orphan"]
    - says: Removes the ReplicaSet's owner reference, which the Deployment restores before it is deleted
      commands:
        - kubectl patch $(kubectl get replicasets -o name) --type=merge -p '{"metadata":{"ownerReferences":null}}'
        - sleep 5
        - kubectl delete deployment shop
    - says: Orphans the ReplicaSet, then removes the Pods' label, so that two more are created
      commands:
        - kubectl delete deployment shop --cascade=orphan
        - kubectl label pods -l app=shop app-
