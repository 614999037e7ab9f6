title: Ship through Git

quiz:
  not-pushed:
    stem: |-
      You committed a release ten minutes ago. Flux is ready, with intervals of one minute, but shows the previous revision.

      ```text
      $ git status -sb
      ## main...origin/main [ahead 1]
      ```

      What is wrong?
    options:
      local: The server lacks the commit
      interval: Flux needs `flux reconcile` to see it
      refused: The API server has refused it
    explanations:
      local: "`ahead 1` means that your branch has a commit that you have not pushed, and Flux reads only the server."
      interval: That command only saves the wait. Flux has looked at the server ten times since you committed.
      refused: A refused manifest would make the Kustomization report a failure, and this one is ready.
  same-tag:
    stem: |-
      The pipeline succeeds and Flux applies the commit, but users still get yesterday's code. This is the whole pipeline:

      ```bash
      image=registry.example.com/app:prod
      docker build --push -t $image .
      flux reconcile kustomization app \
        --with-source
      ```

      Why?
    options:
      unchanged: The Pod template is the same as before
      registry: Flux has not yet polled the registry
      stale: Flux has applied the previous revision
    explanations:
      unchanged: Only a change to the template starts a rollout. The pipeline must commit a new tag or a digest.
      registry: A Kustomization compares manifests with the cluster. It does not ask what a tag points to.
      stale: "`--with-source` fetches the latest commit first, but that commit changes no manifest."
  ready-but-broken:
    stem: |-
      After a release, a Kustomization with default settings says `READY True` for the new revision. But:

      ```text
      NAME        READY  STATUS
      web-5d-k2x  1/1    Running
      web-7f-9qd  0/1    ImagePullBackOff
      ```

      Why does Flux report no problem?
    options:
      accepted: It does not wait for the rollout
      rolled-back: It has already rolled the release back
      outdated: It will notice at its next run
    explanations:
      accepted: "The API server accepted the manifest, which is all that Flux checks unless you ask for more with `wait: true`."
      rolled-back: A Kustomization never rolls back. The old Pod remains because the rolling update is stuck.
      outdated: The next run finds the Deployment just as Git describes it, and succeeds again.
  suspended:
    stem: |-
      You pushed the commit `9f3c21aa` an hour ago, and nothing has changed. `flux get all` shows, in part:

      ```text
      NAME               REVISION  SUSPENDED
      gitrepository/app  9f3c21aa  False
      kustomization/app  41be07d2  True
      ```

      What is wrong?
    options:
      paused: The commit was fetched, but applying is paused
      fetch: The commit was pushed to a different branch
      invalid: The commit was applied, and then rolled back
    explanations:
      paused: Ask who suspended the Kustomization and why, because resuming it also undoes their manual changes.
      fetch: The GitRepository shows your commit, so it is on the branch that Flux follows.
      invalid: Flux does not roll a Kustomization back. Its revision is the last one that it applied.
  swinging:
    stem: |-
      Under steady load, a Deployment with an HPA does this all day. Its Kustomization has an interval of 10 minutes.

      ```text
      21m  Scaled down from 9 to 3
      20m  Scaled up from 3 to 6
      20m  Scaled up from 6 to 9
      11m  Scaled down from 9 to 3
      10m  Scaled up from 3 to 6
      ```

      What is wrong?
    options:
      git: The manifest sets `replicas`
      window: The stabilization window is too short
      load: The HPA's `minReplicas` is too low
    explanations:
      git: The drops keep Flux's rhythm and always end at 3, the number in Git. Hand the field over to the HPA.
      window: The window delays the HPA's own decisions, and under steady load it has no reason to scale down.
      load: A minimum matters when the load is low. This load needs nine Pods, so another writer is removing them.
  renamed-claim:
    stem: |-
      A Kustomization has `prune: true`, and its volumes have the reclaim policy `Delete`. You review this change, which also updates the Deployment's `claimName`:

      ```diff
       kind: PersistentVolumeClaim
       metadata:
      -  name: pg
      +  name: orders-db
      ```

      What is wrong with it?
    options:
      pruned: The database restarts on an empty disk
      moved: The database is down while its files are copied
      refused: The API server refuses to change the name
    explanations:
      pruned: Flux creates a new claim and prunes the old one, whose disk is deleted once its Pod has ended.
      moved: Nothing copies the files. The two claims are unrelated objects, each with its own volume.
      refused: It never sees a rename, only a valid creation and a valid deletion.
  rollback-returns:
    stem: You end an outage with `kubectl rollout undo`. Five minutes later, the broken version is back. What makes the rollback last?
    options:
      revert: Reverting the release's commit
      history: Deleting the broken ReplicaSet
      restart: Undoing it with `--to-revision`
    explanations:
      revert: Flux applies what Git says, so Git has to name the working image again.
      history: Flux would restore the broken template, and the Deployment would create that ReplicaSet again.
      restart: That chooses which template to restore, but any template that differs from Git is drift.
  extra-object:
    stem: "A Kustomization with `prune: true` applies to the namespace `default`. You create a new ConfigMap there with kubectl. What does Flux's next run do with it?"
    options:
      stays: It leaves it alone
      pruned: It deletes it
      committed: It adds it to Git
    explanations:
      stays: Flux prunes only objects that it has applied. Nothing will restore this one if the cluster is rebuilt.
      pruned: Pruning compares Git with the list of objects that Flux applied earlier, and this one is not on it.
      committed: A Kustomization carries changes in one direction, from Git to the cluster.
  leaked-password:
    stem: |-
      `secret.yaml` held the database's password in base64. Both of these commits are on the server:

      ```text
      c41d9e0 Remove secret.yaml
      7ab2f55 Add secret.yaml
      ```

      What remains to be done?
    options:
      replace: Change the password
      nothing: Check that Flux has pruned the Secret
      encrypt: Commit the file again, encrypted
    explanations:
      replace: Every clone has the older commit, and base64 hides nothing, so you must assume that the password is known.
      nothing: That removes it from the cluster, but anyone with a clone can still read it with `git show 7ab2f55`.
      encrypt: That is right for the next password. This one stays readable in the history.
  out-of-sync:
    stem: |-
      Argo CD applies every commit to this Application. But since a colleague ran `kubectl scale` yesterday, it has shown `OutOfSync` and done nothing.

      ```yaml
      syncPolicy:
        automated:
          prune: true
      ```

      Why?
    options:
      heal: "`selfHeal` is not turned on"
      prune: "`prune` protects manual changes"
      interval: Argo CD has not noticed the change
    explanations:
      heal: Unlike Flux, Argo CD by default only reports drift. The change would last until the next sync.
      prune: That setting deletes objects that have left Git, and has no effect on a changed field.
      interval: "`OutOfSync` means that it has compared the cluster with Git, and found a difference."
  why-not-applied:
    stem: Your latest commit is on the server, but Flux has not applied it. Show the error that stops it.
    explanations:
      right: The API server refused Flux's dry run, so the Deployment never changed. Flux reports that on the Kustomization.
      wrong: The commit was fetched, and never reached the Deployment. Ask the object whose job is to apply it.
  hold-the-fix:
    stem: You have scaled `web` by hand in an emergency. Git still says one replica, and you cannot push. Make your change last until further notice, without deleting anything or changing any Deployment.
    explanations:
      right: A suspended Kustomization applies nothing, so all {count} replicas stay. Commit the new number before you resume it.
      wrong: Flux applies the last fetched commit again every minute. Pause the object that does the applying, and change nothing else.
  wrong-directory:
    stem: Flux applies nothing from this repository. Make it deliver the files for {wanted} only, with pruning still on.
    explanations:
      right: "`path` starts at the root of the repository, and Flux applies the manifests in that directory and below it."
      wrong: Compare the manifest with the list of files. The ConfigMap `{wanted}-prices` must appear, and `{other}-prices` must not.

misconceptions:
  reconcile-ships-local-commits:
    belief: "`flux reconcile` delivers what you have committed."
    truth: Flux reads only the Git server. The command makes it look sooner.
  flux-rolls-back:
    belief: A Kustomization rolls back a release that fails.
    truth: It keeps applying what Git says. By default, it does not even wait for the rollout.
  undo-lasts:
    belief: "`kubectl rollout undo` takes a release back for good."
    truth: Under GitOps, it lasts until the next reconciliation. Revert the commit.
  prune-deletes-everything-else:
    belief: Pruning deletes every object that is not in Git.
    truth: It deletes only objects that the Kustomization has applied before.
