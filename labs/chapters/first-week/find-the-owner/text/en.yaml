checks:
  map:
    title: map keeps three replicas
    proves: Flux's labels lead to the repository and the directory, whatever managed-by says.
  tours:
    title: tours keeps three replicas
    proves: A value that is recorded in the release is there for the next upgrade.
  cloakroom:
    title: cloakroom keeps three replicas, day and night
    proves: An operator derives its objects from a custom resource, so that is the object to change.
  same: { title: "Versions, pages and the other replica counts stay as they are" }
  elsewhere: { title: The museum's other cluster is not affected }
messages:
  map:
    expected: 3 ready replicas of map
    next: Read all labels of the Deployment. Which of them can you confirm? If you have edited a file, check that it is the one that counts, and that you have pushed it.
  map/source:
    expected: 3 replicas again after someone scales map down and its owner reconciles
    next: The count has to come from Git, and Flux has to apply it. `flux trace deployment map -n visits` names the directory.
  tours:
    expected: 3 ready replicas of tours
    next: "`kubectl describe deployment tours` names its owner in an annotation. Check which value this version of the chart reads."
  tours/source:
    expected: 3 replicas in the manifest that the release has recorded
    next: Helm does not know about your change, so a later upgrade can undo it or fail on it. Set the value with `helm upgrade`.
  cloakroom:
    expected: 3 ready replicas of cloakroom
    next: The events of the Deployment and `kubectl get hpa` show what scales it. Does that object have an owner too?
  cloakroom/source:
    expected: a ScaledObject for cloakroom with a minimum of 3
    next: A trigger applies only at certain times, and KEDA overwrites its HPA. Look at `minReplicaCount`.
  same/page:
    expected: the page "Tours start at ten"
    next: An upgrade that passes some values drops the others. `helm get values tours --revision 1` shows what the release had.
  same/chart:
    expected: one release, with the chart web-1.0.0
    next: Without `--version`, `helm upgrade` installs the newest chart. `helm history tours` lists the earlier revisions.
  same/rush:
    expected: a fourth replica of cloakroom in the morning
    observed: the ScaledObject morning-rush no longer provides it
    next: Keep that object active, with its trigger and its maximum, and change only its minimum.
  same/tickets:
    expected: 2 ready replicas of tickets
    next: The task does not mention this application. `git show` displays what your last commit changed.
  elsewhere:
    expected: 1 replica of map in clusters/north
    next: Another cluster follows that directory, and inherits from the base. `flux trace deployment map -n visits` says which directory this cluster follows.
hints:
  - For each application, read the labels and annotations in `kubectl describe deployment NAME`. Then run `helm list` and `kubectl get hpa`.
  - The label `managed-by` can be wrong, so confirm it with `helm list` or `flux trace deployment map -n visits`. An HPA has owner references too.
  - In the repository, change the count in `clusters/south/kustomization.yaml`, commit and push. Upgrade `tours` with `--version 1.0.0 --reuse-values --set replicaCount=3`. Set `minReplicaCount` with `kubectl edit scaledobject morning-rush`.
simplified:
  - A team would review your commit before it reaches `main`. It would also keep the release's values and the ScaledObject in Git.
