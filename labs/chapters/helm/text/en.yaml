title: "Helm: install and upgrade charts"

quiz:
  one-value:
    stem: A chart defaults to one replica. You install it with `--set replicaCount=3`, and later upgrade it with only `--set page=Sale`. How many replicas does it have now?
    options:
      one: One
      three: Three
      zero: None
    explanations:
      one: Once you pass any value, Helm starts from the chart's defaults and forgets the values of the previous revision.
      three: That would need `--reuse-values`, or passing the replica count again, ideally from a values file under version control.
      zero: A value that you do not pass is not empty. It gets the default from the chart's own values file.
  missing-image:
    stem: You run `helm install` without `--wait`, with an image tag that does not exist. Which status does the release have a minute later?
    options:
      failed: "`failed`"
      pending: "`pending-install`"
      deployed: "`deployed`"
    explanations:
      failed: Helm has long since exited, and nothing updates a release's status in the background when its Pods fail.
      pending: That status lasts only while the install command is at work, and this one has already finished.
      deployed: The API server accepted the objects, and without `--wait` Helm does not look at the Pods at all.
  deleted-object:
    stem: Someone deletes a release's Deployment with kubectl. What happens during the next minute?
    options:
      restored: Helm creates the object again
      nothing: The application stays down
      removed: The release is uninstalled
    explanations:
      restored: No part of Helm runs in the cluster, so nothing compares the release's record with the actual objects.
      nothing: Helm is a client that acts only when you run it, so the object is missing until the next upgrade.
      removed: The record is a separate Secret, so Helm still lists the release, and its other objects remain.
  typo:
    stem: A chart reads the value `replicaCount`, which defaults to 1, and has no schema. You install it with `--set replicacount=3`. What happens?
    options:
      ignored: It runs one replica
      refused: Helm refuses the name
      works: It runs three replicas
    explanations:
      ignored: Names are case-sensitive, and Helm does not complain about a value that no template ever reads.
      refused: Without a schema, Helm accepts any name, because it cannot know which values the templates will read.
      works: Names are case-sensitive, so this is a second, unused value beside the one that the template reads.
  rollback-number:
    stem: A release is at revision 3, and you run `helm rollback site 1`. Which revision is deployed afterwards?
    options:
      one: Revision 1
      two: Revision 2
      four: Revision 4
    explanations:
      one: The contents are those of revision 1, but Helm records the rollback under a new revision number.
      two: That is the revision whose contents you would get if you left out the number in the command.
      four: A rollback copies the chart and the values of the old revision into a new one, so the history keeps growing.
  precedence:
    stem: You run `helm install site ./chart --set page=A -f one.yaml -f two.yaml`. Both files set `page` too. Which source wins?
    options:
      first: "`one.yaml`"
      flag: The `--set` flag
      last: "`two.yaml`, which comes last"
    explanations:
      first: Among files, a later one overrides an earlier one, and `--set` overrides all of the files.
      flag: Values from `--set` override those from files, wherever the flag appears on the command line.
      last: The order decides only among files. A value from `--set` overrides every file, even a later one.
  rollback-data:
    stem: An upgrade changed a ConfigMap and an image, and the new version then rewrote rows in its database. What does `helm rollback` restore?
    options:
      objects: Both Kubernetes objects
      template: Only the image in the Pod template
      everything: The objects and the rows
    explanations:
      objects: Helm applies the manifests of the earlier revision again, but it knows nothing about the application's data.
      template: That describes `kubectl rollout undo`. A Helm revision includes every object that the chart has rendered.
      everything: Helm stores manifests and values, not the contents of volumes or databases. Those need a backup.
  hash:
    stem: You change a literal under `configMapGenerator` and run `kubectl apply -k`. Why does the Deployment that uses it roll out?
    options:
      watch: The kubelet notices the new contents
      always: Every apply restarts the Pods
      name: Its Pod template refers to a new name
    explanations:
      watch: The kubelet does not restart containers when a ConfigMap changes. Only a new Pod template starts a rollout.
      always: Applying an unchanged manifest changes nothing, whether it comes from a file or from a kustomization.
      name: The generated name ends in a hash of the contents, and Kustomize rewrites the references to match it.
  dropped:
    stem: You remove a Service from a kustomization and run `kubectl apply -k` again. What happens to the Service in the cluster?
    options:
      deleted: It is deleted at once
      stays: It keeps working as before
      emptied: It loses all of its endpoints
    explanations:
      deleted: That is what a Helm upgrade does, because Helm can compare the new manifests with its record.
      stays: Kustomize keeps no record of earlier runs, so kubectl does not know that the Service was ever included.
      emptied: Nothing touches the Service, so it goes on selecting whichever Pods have the labels in its selector.
  choose:
    stem: Strangers will install your application, and they should be able to switch optional parts on without reading any manifest. What suits that best?
    options:
      chart: A versioned Helm chart
      base: A Kustomize base to patch
      copies: One directory per variant
    explanations:
      chart: Values give users a small interface, and templates can include or omit whole objects according to them.
      base: To write a patch, users have to know the names and the structure of the objects in your manifests.
      copies: Every combination of options would need its own copy, and the copies would soon drift apart.
  renamed-value:
    stem: |-
      After an upgrade to a new major version of its chart, a release has one replica instead of five. What is the likely cause?

      ```text
      $ helm get values site
      USER-SUPPLIED VALUES:
      replicaCount: 5
      ```
    options:
      lost: The upgrade dropped your values
      default: Defaults override yours
      renamed: No template reads that name
    explanations:
      lost: The output shows the values of the current revision, and the count is still among them.
      default: A value that you supply always takes precedence over the default of the same name.
      renamed: Helm records a value whether or not the chart uses it. Look for the new name in `helm show values`.
  unquoted:
    stem: |-
      A chart installs with `--set debug=verbose`, but the API server rejects its Deployment with `--set debug=true`. `helm template` prints these lines. What does the template lack?

      ```yaml
      env:
        - name: DEBUG
          value: true
      ```
    options:
      indent: "`nindent`"
      quote: "`quote`"
      yaml: "`toYaml`"
    explanations:
      indent: The lines are indented correctly, and their indentation does not depend on this value.
      quote: YAML reads a bare `true` as a boolean, but an environment variable's value must be a string.
      yaml: That would print the same bare `true`, which is still a boolean and not a string.
  overlay-image:
    stem: |-
      The base has a Deployment `cache`, whose container `server` runs `redis:7.2`. This overlay applies without an error, but the tag stays the same. What must `name` be?

      ```yaml
      resources:
        - ../../base
      images:
        - name: server
          newTag: "7.4"
      ```
    options:
      image: "`redis`"
      deployment: "`cache`"
      both: "`cache/server`"
    explanations:
      image: An entry under `images` matches the name of an image, and one that matches nothing is ignored.
      deployment: That is how `replicas` finds its Deployment. An entry under `images` applies wherever that image is used.
      both: Kustomize would look for an image of that name, find none, and change nothing.
  dotted-key:
    stem: |-
      You used to pass `--set service.port=8080`. Since you moved that setting into a file for `-f`, the Service is back on the chart's default port.

      ```text
      $ helm get values site
      USER-SUPPLIED VALUES:
      replicaCount: 2
      service.port: 8080
      ```

      What is wrong?
    options:
      key: The value is not nested under `service`
      defaults: The chart's defaults take priority over a file
      reuse: The upgrade forgot the file's values
    explanations:
      key: "Only `--set` reads a dot as nesting. In YAML, `service.port` is a single key, which no template reads. Write `service: { port: 8080 }`."
      defaults: "It is the other way round: `--set` beats a file, and a file beats the defaults, provided that it names the same value."
      reuse: "`helm get values` shows what the current revision was given, and the setting is there. Helm has it, but no template uses it."
  earlier-values:
    stem: A customer saw a wrong page on `{release}` at 12:08. Show the values that were in effect then, without changing anything.
    explanations:
      right: Helm keeps the values of each revision in a Secret, so you can read them before you decide on a rollback.
      wrong: A revision is in effect until the next one replaces it. Helm keeps the values of each, but shows the newest by default.
  back-to-good:
    stem: The page of `{release}` should say `Open`, but the last two upgrades were both mistakes. Repair the release, without giving Helm a chart or any values.
    explanations:
      right: Helm applied the manifests of revision {good} again. Without a number, it would have gone back only one revision.
      wrong: Helm can restore any revision that it has recorded, but goes back only one unless you say which.
  nest-the-value:
    stem: This release should have two replicas behind port {port}, but Helm ignores the port. Fix the values file.
    explanations:
      right: Only `--set` reads a dot as nesting. In YAML, `service.port` is a single key, which no template reads.
      wrong: Helm ignores a value that no template reads. Compare your file's structure with the chart's defaults, and keep both replicas.

misconceptions:
  upgrade-keeps-values:
    belief: A Helm upgrade keeps the values that you do not mention.
    truth: If you pass any value, the others return to the chart's defaults. Pass your whole values file every time.
  deployed-means-running:
    belief: A release with the status deployed has running Pods.
    truth: Without --wait, the status says only that the API server accepted the objects.
  helm-is-a-controller:
    belief: Helm keeps a release's objects in their desired state.
    truth: Helm acts only while you run a command. Nothing watches the release in between.
  unknown-values-fail:
    belief: Helm reports a misspelled value.
    truth: Unless the chart has a schema that forbids it, a value that no template reads is ignored.
