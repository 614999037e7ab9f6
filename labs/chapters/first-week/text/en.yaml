title: Your first week

quiz:
  cluster-scope:
    stem: |-
      Your team has the role `edit` in its namespace, and still this command fails. What is wrong?

      ```text
      $ kubectl get pods -A
      Error from server (Forbidden): pods is
      forbidden: User "sam" cannot list
      resource "pods" in API group "" at the
      cluster scope
      ```
    options:
      login: Your credentials have expired
      scope: The request reaches beyond your RoleBinding
      verb: The role allows `get` on Pods, but not `list`
    explanations:
      login: The API server knows that you are `sam`, so authentication has succeeded. Expired credentials produce `Unauthorized`.
      scope: "`-A` lists the Pods of all namespaces in one request, and a RoleBinding grants permissions only in its own."
      verb: "`edit` includes `list`. The end of the message names what you lack, which is the scope and not the verb."
  flux-finds-nothing:
    stem: |-
      You may read all namespaces. That of your context is `visits`, where the Deployment `map` has Flux's labels. Why does Flux list nothing?

      ```text
      $ flux get kustomizations
      ✗ no Kustomization objects found in
      "flux-system" namespace
      ```
    options:
      deleted: The Kustomization was deleted, and left its labels behind
      suspended: The Kustomization is suspended
      namespace: "`flux` has a default that ignores your context"
    explanations:
      deleted: That can happen, but this output does not show it, because the command has searched only one namespace.
      suspended: A suspended Kustomization is listed like any other, with `True` in the column `SUSPENDED`.
      namespace: It looks in `flux-system` unless you pass `-n`. The label `kustomize.toolkit.fluxcd.io/namespace` says where the Kustomization is.
  helm-label:
    stem: |-
      You want to upgrade this Deployment, which has no annotations from Helm. `helm list` shows no release in its namespace. What is going on?

      ```yaml
      labels:
        app.kubernetes.io/managed-by: Helm
        kustomize.toolkit.fluxcd.io/name: web
      ```
    options:
      upgrade: Helm manages it, so `helm upgrade` will work
      git: Flux applies a manifest that a chart once produced
      secret: Helm stops listing a release that Flux has changed
    explanations:
      upgrade: Anyone can write that label, and charts put it in their templates. Without a release, Helm has nothing to upgrade.
      git: The output of `helm template` keeps the chart's labels. Run `flux trace` to confirm, and make the change in Git.
      secret: Helm lists the records in its own Secrets, and never checks whether something else has changed the objects.
  owned-hpa:
    stem: |-
      This HPA and its owner both have a maximum of 4. You patch the HPA to 10, and kubectl prints `patched`. What is the maximum a minute later?

      ```yaml
      name: keda-hpa-queue
      ownerReferences:
        - apiVersion: keda.sh/v1alpha1
          kind: ScaledObject
          name: queue
          controller: true
      ```
    options:
      stays: 10 in the HPA, and 4 in the ScaledObject
      reset: 4 in both objects
      copied: 10 in both objects
    explanations:
      stays: The API server only checks that you may make the change. It does not stop the owner from undoing it.
      reset: KEDA derives the HPA from the ScaledObject, and overwrites whatever differs. Change `maxReplicaCount` in the owner.
      copied: Desired state flows from the owner to its dependents. KEDA does not copy your edit back up.
  pod-of-an-operator:
    stem: |-
      The Pod `ledger-1` needs more memory, but you find no Deployment or StatefulSet for it. Why not?

      ```yaml
      name: ledger-1
      ownerReferences:
        - apiVersion: postgresql.cnpg.io/v1
          kind: Cluster
          name: ledger
          controller: true
      ```
    options:
      bare: Someone created the Pod by hand
      custom: An operator creates the Pod directly
      hidden: Its StatefulSet is in the operator's own namespace
    explanations:
      bare: A Pod that was created by hand normally has no owner reference, and this one names a controller.
      custom: The owner is a custom resource, so the setting belongs there, or in the repository that it comes from.
      hidden: A StatefulSet creates Pods only in its own namespace, and it would be named in the owner reference.
  unexpected-line:
    stem: |-
      In a fresh clone, you change only the image. Why does `kubectl diff` also print this?

      ```diff
       spec:
      -  replicas: 6
      +  replicas: 2
      ```
    options:
      colleague: The last commit says 6, so you changed that line by accident
      cluster: The cluster has 6, and your file would lower it
      default: The file says 6, but a quota allows just 2
    explanations:
      colleague: "`git diff` would show such an edit. `kubectl diff` compares with the live object, and knows nothing about commits."
      cluster: The line with the minus sign is live. Find out who set it, and why, before your release undoes it.
      default: A quota refuses Pods, and never rewrites a Deployment. The line with the plus sign comes from your file.
  diff-fails-the-job:
    stem: |-
      You add a preview to a pipeline, and the job now fails for every release. What is wrong?

      ```text
      $ kubectl diff -f production/
      …
      -      - image: web-app:1.0
      +      - image: web-app:2.0
      Job failed: exit code 1
      ```
    options:
      invalid: The dry run has rejected the new image
      permission: The pipeline's account may read, but not patch
      differences: The job treats a difference as an error
    explanations:
      invalid: A rejected manifest produces an error message and an exit code above 1. A dry run does not pull images either.
      permission: The dry run does need that permission, but without it you would see `Forbidden` in place of a diff.
      differences: "`kubectl diff` exits with 1 when it finds differences, so only a higher code should fail the job."
  removed-file:
    stem: The directory `production` matches the cluster, and Flux prunes what leaves it. You remove one of its two files, which defines a ConfigMap, and run `kubectl diff -f production/`. What does it print?
    options:
      deletion: The ConfigMap, with a minus sign on each line
      nothing: No output at all
      error: An error about a missing manifest
    explanations:
      deletion: kubectl looks up only the objects that your files name, and no file names this one any more.
      nothing: The remaining file matches the cluster. `flux diff kustomization` knows what Flux has applied, and would report the deletion.
      error: kubectl reads whichever files the directory has now, and does not know that there was another.
  old-revision:
    stem: |-
      While Flux is suspended, you push the commit `9d41c07`, which records an emergency fix. You resume at once, and the fix disappears for a minute. What went wrong?

      ```text
      $ flux resume kustomization web
      …
      ✔ applied revision main@sha1:52be6a1…
      ```
    options:
      fetched: The GitRepository had not fetched your commit yet
      push: The Git server had rejected your push
      resume: Resuming replays each commit that was missed, in order
    explanations:
      fetched: A Kustomization applies what its source last fetched. Run `flux reconcile source git` before you resume it.
      push: Then the fix would not have come back a minute later, and `git push` would have reported an error.
      resume: Flux applies only the latest revision that it has. It does not go through the commits before that one.
  old-template:
    stem: A ReplicationController has two Pods with `nginx:1.27`. Someone sets its template to `nginx:1.28`. Months later, one of the Pods is deleted. What runs then?
    options:
      new: Two Pods with 1.28
      old: Two Pods with 1.27
      mixed: One Pod of each version
    explanations:
      new: That takes a rollout, which a Deployment would perform. A ReplicationController just counts its Pods.
      old: The controller keeps no earlier template, so it creates the replacement from the one that it has now.
      mixed: The template applies only to new Pods, so a forgotten edit takes effect whenever a Pod happens to be replaced.
  inherited-reason:
    stem: |-
      Revision 3 of this Deployment has a new image, which `--revision=3` confirms. Why does the history say something else?

      ```text
      REVISION  CHANGE-CAUSE
      1         <none>
      2         Ana: raise the memory limit
      3         Ana: raise the memory limit
      ```
    options:
      inherited: Its author left the annotation as it was
      same: Ana made this change too, and Kubernetes recorded her name
      rollback: It is a rollback to revision 2
    explanations:
      inherited: The reason is copied from the Deployment's annotation, which stays until someone changes it. Anyone may have made revision 3.
      same: Kubernetes records no author here. The name is part of a text that someone once wrote into an annotation.
      rollback: A rollback would have the image of revision 2, and that revision's old number would leave the list.
  read-the-values:
    stem: You must upgrade `{release}`, but the colleague who installed it has left, and their files are gone. Recover the settings that they installed it with.
    explanations:
      right: Helm stores the values with each revision of a release, so you can read them without your colleague's files.
      wrong: The chart knows only its defaults. Ask for what Helm has recorded about the release that the annotation names.
  find-the-reason:
    stem: You are asked to give `map` more replicas. First show the reason that Ana recorded for this number.
    explanations:
      right: The reason is in the message of the commit that `git blame` names. Ask whether the {limit} still has that limit.
      wrong: You need the whole message of the commit that changed this line, which is not the latest commit.
  capped-by-the-owner:
    stem: "`{app}` has become busier, and now needs {count} replicas from 9:00 to 17:00, but still one at night. It is noon, and your edits to its HPA do not last. Make the change in this file."
    explanations:
      right: The trigger asks for replicas, but KEDA copies `maxReplicaCount` into the HPA, which never scales beyond it. Both had to change.
      wrong: KEDA builds the HPA from this file. What asks for replicas during the day, and what limits them? Compare the HPA's columns.
      night: Noon is only one moment. Every day, `{app}` needs {count} replicas from 9:00 to 17:00 UTC, and otherwise exactly one.

misconceptions:
  label-proves-owner:
    belief: The label app.kubernetes.io/managed-by proves which tool manages an object.
    truth: It is a convention that anyone can write. Confirm it with the tool's own record, such as helm list.
  accepted-means-lasting:
    belief: A change that the API server accepts will last.
    truth: If a controller derives the object from another one, it overwrites your change. Change the owner.
  diff-is-my-edit:
    belief: kubectl diff shows what you have edited.
    truth: It compares your files with the live objects, so it also shows changes by others that you would undo or release.
  empty-diff-is-safe:
    belief: kubectl diff shows everything that a commit will do.
    truth: Under Flux, it misses the objects and the fields that you delete from your files. `flux diff` shows them.
  every-controller-rolls-out:
    belief: Changing a ReplicationController's template updates its Pods.
    truth: The template applies only to Pods that are created later. Rolling updates are a feature of Deployments.
