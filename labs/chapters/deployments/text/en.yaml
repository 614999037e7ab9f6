title: "Deployments: replicas and rolling updates"

quiz:
  delete-all-pods:
    stem: A Deployment has three replicas, and you delete all three Pods. What is running a minute later?
    options:
      none: Nothing, until the next apply
      new: Three Pods with new names
      same: The same three Pods, restarted
    explanations:
      none: The Deployment still asks for three replicas, and its ReplicaSet acts on that without waiting for you.
      new: The ReplicaSet counts too few Pods and creates new ones from the template, each with a generated name.
      same: A deleted Pod never comes back. Its replacement is a different object with a name of its own.
  two-labels:
    stem: Which Pods does the selector `app=shop,tier=backend` match?
    options:
      both: Those with at least both labels
      either: Those with one label or the other
      exact: Those with these two and no others
    explanations:
      both: Every condition in a selector must hold, and any further labels on the Pod make no difference.
      either: The comma means AND, so adding a condition can only narrow the set of Pods that match.
      exact: A selector ignores the labels that it does not mention, so a Pod may have any number of others.
  selector-mismatch:
    stem: "A new Deployment selects `app: shop`, but its template has only the label `app: web`. What happens when you apply it?"
    options:
      endless: It creates Pods without end
      corrected: Its Pods get both labels
      rejected: It is rejected as invalid
    explanations:
      endless: That is what would follow if it could never find its own Pods, so Kubernetes rejects the manifest.
      corrected: Kubernetes does not copy the selector into the template. You have to make the two agree yourself.
      rejected: The selector must match the template's labels, because otherwise the Deployment could not find the Pods it creates.
  scale-then-apply:
    stem: "Your manifest says `replicas: 3`. You scale to 5 with `kubectl scale`, and later apply the unchanged manifest. How many replicas remain?"
    options:
      file: Three
      command: Five
      sum: Eight
    explanations:
      file: Apply sets every field that the file specifies, so it overwrites the number that you set by command.
      command: The scale command changed the object but not your file, and apply makes the object match the file again.
      sum: The field states the total number of Pods you want. It is not a number of Pods to add.
  starts-a-rollout:
    stem: Which change to a Deployment replaces its existing Pods?
    options:
      replicas: Raising the number of replicas
      variable: Adding an environment variable
      label: Labeling the Deployment itself
    explanations:
      replicas: Scaling up adds Pods from the same template and leaves the existing ones running as they are.
      variable: The variable is part of the Pod template, and any change to the template starts a rollout.
      label: The Deployment's own metadata is outside the Pod template, so its Pods are not affected at all.
  bad-image:
    stem: You update a Deployment of three replicas, with default settings, to a tag that does not exist. What is the state 15 minutes later?
    options:
      outage: No Pod is running any more
      automatic: Kubernetes has undone the update
      stalls: It is stuck, with the old Pods running
    explanations:
      outage: With three replicas, an old Pod is removed only after a new one is ready, which never happens here.
      automatic: Kubernetes reports that the rollout has made no progress, but it leaves the decision to roll back to you.
      stalls: The first new Pod never becomes ready, so the rollout cannot continue and all three old Pods remain.
  undo-twice:
    stem: You release nginx 1.26, then 1.27, then 1.28. Then you run `kubectl rollout undo` twice. Which version runs?
    options:
      oldest: "1.26"
      middle: "1.27"
      newest: "1.28"
    explanations:
      oldest: Undo does not keep walking backwards. To reach an older revision, name it with the option `--to-revision`.
      middle: That is the result of the first undo. The second one changes the template again, to the revision before.
      newest: The first undo makes 1.27 the newest revision, so the previous one is now 1.28, and the second returns there.
  empty-replica-set:
    stem: After an update, `kubectl get replicasets` shows an old ReplicaSet with zero Pods. Why is it there?
    options:
      rollback: It keeps the template for a rollback
      failure: The update failed to finish cleanly
      standby: It takes over if the new Pods crash
    explanations:
      rollback: Old ReplicaSets are the Deployment's revision history, and `rollout undo` copies a template from one of them.
      failure: This is the normal result of a successful update. By default, a Deployment keeps ten old ReplicaSets.
      standby: Nothing switches back automatically. The old ReplicaSet stays at zero until you roll back to its template.
  both-versions:
    stem: A rolling update from version 1 to version 2 is half done. Which Pods are running?
    options:
      old: Only those of version 1
      both: Some of each version
      neither: None, for a short time
    explanations:
      old: New Pods start running as soon as they are created. They do not wait for the rollout to finish.
      both: Pods are replaced a few at a time, so the two versions must be able to work side by side.
      neither: That describes the Recreate strategy. A rolling update keeps Pods available throughout the change of version.
  stop-for-now:
    stem: You want to stop an application for the weekend but keep its Deployment. What do you do?
    options:
      pods: Delete each of its Pods
      scale: Scale it to zero replicas
      undo: Undo its latest rollout
    explanations:
      pods: The desired number of replicas is unchanged, so the ReplicaSet immediately creates new Pods to replace them.
      scale: With a desired state of zero, all Pods are removed, while the template and the revision history remain.
      undo: That replaces the Pods with those of the previous revision, so the application keeps running as before.
  read-the-rollout:
    stem: |-
      Five minutes after a release, a colleague points to `3/3` and says that it has succeeded.

      ```text
      $ kubectl get deployment api
      NAME   READY   UP-TO-DATE   AVAILABLE   AGE
      api    3/3     1            3           15m
      ```

      What does the output really show?
    options:
      done: Three new Pods are ready, after one update
      stuck: Three old Pods are ready, and a new one is not
      back: Three old Pods are ready, after an automatic rollback
    explanations:
      done: "`UP-TO-DATE` counts Pods, not updates. It would be 3 after a finished rollout."
      stuck: "`READY` counts Pods of any version. Only one Pod has the new template, and had it become ready, the rollout would have gone on."
      back: Kubernetes does not roll back by itself. After a rollback, all three old Pods would count as up to date.
  limits-allow-outage:
    stem: |-
      A release with a mistyped image took this application down completely.

      ```yaml
      spec:
        replicas: 2
        strategy:
          type: RollingUpdate
          rollingUpdate:
            maxSurge: 1
            maxUnavailable: 2
      ```

      Which change would have kept it serving?
    options:
      surge: Raising `maxSurge` to 2
      recreate: Changing the strategy to `Recreate`
      unavailable: Lowering `maxUnavailable` to 0
    explanations:
      surge: That permits more new Pods, which fail too. Both old Pods could still be removed at once.
      recreate: That stops every old Pod before it starts a new one, so even a good release causes an outage.
      unavailable: The manifest allows both replicas to be missing. With 0, an old Pod leaves only after a new one is ready.
  empty-new-node:
    stem: Six replicas run on two busy nodes. You add `worker-3` and change nothing else. How many of them run there ten minutes later?
    options:
      none: None, because no Pod had to be created
      two: Two, because the scheduler evens them out
      three: Three, because each node gets its own set
    explanations:
      none: A Pod stays on its node for life. The new node gets Pods only when some are created, as in a rollout.
      two: The scheduler chooses a node once for each new Pod, and does not revisit that choice.
      three: "`replicas` is the total for the cluster. The ReplicaSet counts six Pods, so it has nothing to do."
  bug-is-back:
    stem: |-
      You created `web` from `web.yaml`, and later rolled out a fix with `kubectl set image`. Then a colleague raised `replicas` in the file and applied it. Now the bug is back.

      ```text
      $ kubectl get replicasets
      NAME             DESIRED   CURRENT   READY   AGE
      web-777f9fc55f   3         3         3       60s
      web-7d876db474   0         0         0       40s
      ```

      What went wrong?
    options:
      file: The manifest still has the first image
      scaling: Scaling always uses the oldest ReplicaSet
      rollback: Kubernetes rolled the fix back as failed
    explanations:
      file: "`set image` changed the cluster and not the file. The apply restored the first template, so the older ReplicaSet has all the Pods again."
      scaling: Scaling alone adds Pods of the current template. It would have grown the newer ReplicaSet, and here that one was emptied.
      rollback: Kubernetes does not roll back by itself. Even a failed rollout stays as it is until you change the template again.
  stop-the-pods:
    stem: Stop all Pods of `{app}` for the weekend, but keep its Deployment.
    explanations:
      right: With a desired state of zero, the ReplicaSet removes all Pods. The template and the revision history remain for Monday.
      wrong: The ReplicaSet keeps as many Pods as the Deployment asks for, so the desired state has to change.
  select-by-labels:
    stem: Every Pod here has the labels `app` and `env`. You are about to shut down the `{env}` environment of `{app}`. First list exactly the Pods that belong to it.
    explanations:
      right: In a selector, the comma means AND. Any further labels on a Pod make no difference.
      wrong: kubectl takes a selector in place of a name. Both conditions have to be in the same selector.
  return-to-a-revision:
    stem: Orders have failed ever since `{app}` got its new checkout. Get the newest version that worked running again.
    explanations:
      right: The Deployment has the template of revision {revision} again, which the history now lists as revision 5.
      wrong: Every later revision contains the new checkout too. Which came just before it, and how far does a plain rollback go?
  survive-a-bad-release:
    stem: A release with a mistyped image takes `{app}` down. Change the strategy so that {replicas} replicas stay ready through such a release.
    explanations:
      right: When no replica may be missing, the controller removes an old Pod only after a new one is ready. A broken release then stalls harmlessly.
      wrong: The new Pods never become ready. How many old Pods may the controller remove without waiting for them?

misconceptions:
  deleting-pods-stops-the-app:
    belief: Deleting a Deployment's Pods stops the application.
    truth: The ReplicaSet replaces them. Scale the Deployment to zero, or delete it.
  scaling-outlasts-apply:
    belief: A replica count set with kubectl scale survives the next apply.
    truth: If the manifest specifies replicas, apply restores that number.
  rollback-is-automatic:
    belief: Kubernetes rolls back a failed update by itself.
    truth: The rollout stalls and reports that it has made no progress. You have to roll it back.
  old-pods-stop-first:
    belief: An update stops all old Pods before it starts the new ones.
    truth: A rolling update replaces a few Pods at a time, and waits for the new ones to become ready.
  undo-walks-backwards:
    belief: Each rollout undo goes one step further back in history.
    truth: An undo is itself a new revision, so a second undo reverses the first. Use --to-revision.
