steps:
  map: |-
    The holidays start tomorrow, and this cluster's `map` needs three replicas, but `kubectl scale` never lasts. Find out where its count comes from, and change it there.

    `kubectl describe deployment map`
  tours: "`tours` needs three replicas too, but another tool manages it. Change its count through that tool."
  cloakroom: "`cloakroom` grows to four replicas for the morning rush. Find what scales it, and give it three for the rest of the day and night."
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
    happened: "`map` does not settle at three ready replicas."
    next: Read all labels of the Deployment. Which owner can you confirm, and has your change reached what it reads?
  map/source:
    expected: 3 replicas again after someone scales map down and its owner reconciles
    happened: When a test scaled `map` down, it did not return to three replicas.
    next: Read all labels of the Deployment. Where does its owner get the count?
  tours:
    expected: 3 ready replicas of tours
    happened: "`tours` does not settle at three ready replicas."
    next: "`kubectl describe deployment tours` names its owner in an annotation. Check which value this version of the chart reads."
  tours/source:
    expected: 3 replicas in the manifest that the release has recorded
    happened: "`tours` has three replicas, but its owner still records {found}."
    next: Find that owner in `kubectl describe deployment tours`, and make the change through it.
  cloakroom:
    expected: 3 ready replicas of cloakroom
    happened: "`cloakroom` does not settle at three ready replicas."
    next: The events of the Deployment and `kubectl get hpa` show what scales it. Does that object have an owner too?
  cloakroom/hpa:
    expected: 3 ready replicas of cloakroom that last
    happened: KEDA soon undoes your change to the HPA, so any replicas that it adds to `cloakroom` do not last.
    next: KEDA derives that HPA from another object, which its `ownerReferences` name.
  cloakroom/source:
    expected: a ScaledObject for cloakroom with a minimum of 3
    happened: "`cloakroom` has three replicas now, but its owner does not guarantee them."
    next: Follow the owners of whatever scales it. Which of their settings holds day and night?
  same/page:
    expected: the page "Tours start at ten"
    happened: The page of `tours` no longer says “Tours start at ten”.
    next: An upgrade that passes some values drops the others. `helm get values tours --revision 1` shows what the release had.
  same/chart:
    expected: one release, with the chart web-1.0.0
    happened: "`helm list` now shows {found} instead of `web-1.0.0`."
    next: Without `--version`, `helm upgrade` installs the newest chart, which reads `replicas` instead of `replicaCount`. `helm history tours` lists the earlier revisions.
  same/rush:
    expected: a fourth replica of cloakroom in the morning
    observed: the ScaledObject morning-rush no longer provides it
    happened: "`cloakroom` would no longer grow to four for the morning rush."
    next: Keep `morning-rush` active, with its trigger and its maximum, and change only its minimum.
  same/tickets:
    expected: 2 ready replicas of tickets
    happened: "`tickets` no longer has its two ready replicas."
    next: The task does not mention this application. `git show` displays what your last commit changed.
  elsewhere:
    expected: 1 replica of map in clusters/north
    happened: Your change also affects `map` in `clusters/north`, which another cluster follows.
    next: "`flux trace deployment map -n visits` says which directory this cluster follows."
facts:
  flux: Flux applies `map` from Git.
  helm: "`tours` belongs to a Helm release."
  scaler: An HPA scales `cloakroom`, and has an owner of its own.
hints:
  - For each application, read the labels and annotations in `kubectl describe deployment NAME`. Then run `helm list` and `kubectl get hpa`.
  - The label `managed-by` can be wrong, so confirm it with `helm list` or `flux trace deployment map -n visits`. An HPA has owner references too.
  - In the repository, change the count in `clusters/south/kustomization.yaml`, commit and push. Upgrade `tours` with `--version 1.0.0 --reuse-values --set replicaCount=3`. Set `minReplicaCount` with `kubectl edit scaledobject morning-rush`.
simplified:
  - A team would review your commit before it reaches `main`. It would also keep the release's values and the ScaledObject in Git.
