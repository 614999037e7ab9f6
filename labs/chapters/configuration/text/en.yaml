title: "Configuration: ConfigMaps and Secrets"

quiz:
  variable-after-change:
    stem: A container gets the variable `COLOR` from a ConfigMap. You change it there from blue to green. What is the variable five minutes later?
    options:
      new: Green, in the same container
      old: Blue, in the same container
      restart: Green, in a replacement Pod
    explanations:
      new: Kubernetes cannot change the environment of a running process. Only a newly started container gets the new value.
      old: The kubelet sets environment variables when it starts the container, and they keep those values for as long as it runs.
      restart: Editing a ConfigMap does not change the Pod template, so the Deployment has no reason to replace Pods.
  file-after-change:
    stem: A ConfigMap is mounted as the directory `/data`. You change its key `COLOR` from blue to green. What is in `/data/COLOR` five minutes later?
    options:
      new: The new value, green
      old: The old value, blue
      missing: Nothing, until a restart
    explanations:
      new: The node refreshes mounted ConfigMaps after a short delay. The application still has to read the file again.
      old: That is true of environment variables, but a mounted directory is kept up to date.
      missing: The node swaps the old contents for the new ones in one step, so the file remains available.
  missing-configmap:
    stem: A Deployment takes its variables from a ConfigMap that does not exist. What happens when you apply it?
    options:
      rejected: kubectl rejects the manifest
      empty: The container starts without them
      waits: The container does not start yet
    explanations:
      rejected: References are not checked when an object is stored, because the ConfigMap might be created a moment later.
      empty: "That happens only if the reference is marked `optional: true`. By default, the ConfigMap is required."
      waits: The Pod shows `CreateContainerConfigError`, and the node keeps trying until the ConfigMap has been created.
  read-a-secret:
    stem: A colleague has the output of `kubectl get secret db -o yaml`. What else do they need to read the password?
    options:
      key: The cluster's encryption key
      decode: Only a base64 decoder
      hash: Time to crack a hash
    explanations:
      key: The values in that output are encoded, not encrypted, so no key is involved in reading them.
      decode: Base64 is a reversible encoding with no key, so anyone who can read the Secret can read the password.
      hash: A Secret holds the actual value, not a hash, because applications need the original password to log in.
  empty-dir-restart:
    stem: A container writes a file to an `emptyDir` volume, exits and is restarted in the same Pod. What is in the volume?
    options:
      kept: The file is still there
      emptied: Nothing, as it starts empty
      image: Only files from the image
    explanations:
      kept: The volume belongs to the Pod, so it survives container restarts and is removed only with the Pod.
      emptied: It starts empty once, when the Pod is set up on its node. A container restart does not clear it.
      image: That describes the container's own file system after a restart. A volume is separate from the image.
  delete-the-claim:
    stem: A volume was provisioned with the reclaim policy `Delete`. You delete the Deployment that uses it, and then the claim. What happens to the data?
    options:
      kept: It stays in the PersistentVolume
      refused: It prevents the claim's deletion
      deleted: It is deleted with the volume
    explanations:
      kept: The volume outlasts Pods, but with this policy it does not outlast its claim. That would need `Retain`.
      refused: Kubernetes delays the deletion only while a Pod uses the claim. It does not look at the contents.
      deleted: With the policy `Delete`, removing the claim also removes the PersistentVolume and the storage behind it.
  pod-names-what:
    stem: Which object does a Pod's manifest name in order to use persistent storage?
    options:
      volume: A PersistentVolume
      claim: A PersistentVolumeClaim
      class: A StorageClass
    explanations:
      volume: Pods do not name volumes directly. The claim stands between them, so that manifests work in different clusters.
      claim: The Pod gives a `claimName`, and Kubernetes mounts whichever PersistentVolume is bound to that claim.
      class: The class is named by the claim, if at all. It determines how a new volume is created.
  pending-claim:
    stem: A new claim is `Pending`, and its StorageClass has the binding mode `WaitForFirstConsumer`. What should you do next?
    options:
      pod: Create a Pod that uses it
      volume: Write a PersistentVolume by hand
      size: Request a smaller size
    explanations:
      pod: The volume is created only after a node has been chosen for a Pod, so that it ends up within reach.
      volume: The class's provisioner will create the volume. It is only waiting to learn where the Pod will run.
      size: Nothing has tried to create the volume yet, so its size cannot be the reason for the wait.
  read-write-once:
    stem: What does the access mode `ReadWriteOnce` allow?
    options:
      write: Each file can be written one time
      pod: One Pod at a time can mount it
      node: One node at a time can mount it
    explanations:
      write: The mode limits where the volume can be mounted. It says nothing about how often files can change.
      pod: Several Pods can share the volume if they are on the same node. The stricter mode is `ReadWriteOncePod`.
      node: The volume can be mounted for reading and writing on a single node, like a disk attached to one machine.
  scratch-space:
    stem: Two containers in one Pod exchange temporary files that are worthless once the Pod is gone. Which volume suits them best?
    options:
      config: A ConfigMap
      empty: An emptyDir
      claim: A persistent claim
    explanations:
      config: A mounted ConfigMap is read-only, so neither of the containers could write its files there.
      empty: Both containers can mount it, and it is cleaned up automatically when the Pod is deleted.
      claim: It would work, but it would keep storage allocated for files that have no value after the Pod.
  hidden-directory:
    stem: You mount a ConfigMap whose only key is `robots.txt` at `/usr/share/nginx/html`, and the image's pages there disappear. Which change serves them and the new file?
    options:
      path: Append `/robots.txt` to the path, and nothing else
      file: Append `/robots.txt` to the path, and add `subPath`
      read: "Keep the path, and add `readOnly: true` to the mount"
    explanations:
      path: The website returns, but `robots.txt` is then a directory with the file inside it.
      file: "With `subPath: robots.txt`, only that file is mounted, so the image's other files stay visible."
      read: The pages were hidden and not overwritten, and a read-only mount hides them just the same.
  read-the-key:
    stem: |-
      The container of `mailer` does not start.

      ```text
      $ kubectl get pod mailer
      NAME     READY   STATUS                       RESTARTS   AGE
      mailer   0/1     CreateContainerConfigError   0          20s
      $ kubectl describe pod mailer | grep MAIL_PASSWORD
            MAIL_PASSWORD:  <set to the key 'password' in secret 'mail'>  Optional: false
      $ kubectl describe secret mail | tail -n 3
      Data
      ====
      PASSWORD:  6 bytes
      ```

      What is wrong?
    options:
      key: The Pod asks for a key that the Secret lacks
      name: The variable is not named after the key
      value: The application has rejected the password
    explanations:
      key: Keys are case-sensitive. The Pod asks for `password`, and the Secret has only `PASSWORD`.
      name: With `valueFrom`, you can give the variable any name. Only the reference has to match.
      value: This status means that no container was created, so the application has seen nothing yet.
  plain-data:
    stem: |-
      The API server rejects this Secret.

      ```yaml
      apiVersion: v1
      kind: Secret
      metadata:
        name: mail
      data:
        password: open-sesame
      ```

      Which change fixes it?
    options:
      quotes: Put the password in double quotes
      spec: Move `data` under a `spec`
      string: Rename `data` to `stringData`
    explanations:
      quotes: The value is a string already. Quotes do not turn it into the base64 that `data` requires.
      spec: Like a ConfigMap, a Secret has no `spec`, so that would add a second mistake.
      string: "`data` takes only base64. `stringData` takes plain text, which the API server encodes for you."
  undo-a-setting:
    stem: You put a wrong value into a ConfigMap and restart its Deployment. After that rollout has finished, you run `kubectl rollout undo`. Which value do the resulting Pods get?
    options:
      old: The earlier one, from the restored revision
      wrong: The wrong one, from the same ConfigMap
      none: Neither, until you apply the ConfigMap again
    explanations:
      old: A revision holds the Pod template, which has the ConfigMap's name and none of its values.
      wrong: Both revisions name the same object, and new Pods read it as it is now. A new name for each version avoids this.
      none: A rollback leaves the ConfigMap in place, so the new Pods find it and start.
  replicas-disagree:
    stem: Three replicas take `LIMIT` from one ConfigMap with `envFrom`. Two are a month old and have the value 10. The third was replaced last night and has 50. What explains this?
    options:
      edited: The ConfigMap was edited without a rollout
      slow: Two kubelets have yet to refresh the variable
      default: A replacement Pod does not read the ConfigMap
    explanations:
      edited: Each container keeps the values that it started with, so only the replacement has seen the edit.
      slow: A kubelet refreshes mounted files. It cannot change a variable of a running process, however long you wait.
      default: Every Pod comes from the same template, and reads the ConfigMap when its container starts.
  own-address:
    stem: Each replica of a Deployment needs its own IP address in the variable `ADVERTISE`. Where should the value come from?
    options:
      map: A `configMapKeyRef`, with a key for each replica
      literal: A `value`, copied from the list of Pods
      field: A `fieldRef`, with a path into the Pod's status
    explanations:
      map: All replicas share one template, so they would read the same key. Their addresses are not known in advance either.
      literal: Changing the template replaces the Pods, and the new ones have other addresses.
      field: The kubelet resolves `status.podIP` separately for each Pod, when it starts the container.
  stale-password:
    stem: |-
      An application reads its password file again for every connection. An hour after you changed the Secret, it still uses the old password.

      ```yaml
      volumeMounts:
        - name: credentials
          mountPath: /etc/app/password
          subPath: password
      ```

      Why?
    options:
      secret: Only volumes from ConfigMaps are refreshed
      single: A file that is mounted alone is not refreshed
      delay: The kubelet refreshes volumes only once a day
    explanations:
      secret: The kubelet refreshes volumes from Secrets in the same way as those from ConfigMaps.
      single: A `subPath` mount stays attached to the old file. The kubelet does refresh the same Secret where it is mounted as a directory, such as `/whole-volume`.
      delay: A mounted directory usually follows within a minute or two, so waiting will not help here.
  decode-a-password:
    stem: A colleague believes that you cannot read `{key}`, because this output shows only its size. With one command line, print the value that an application would get.
    explanations:
      right: The value is only encoded, and decoding it needs no key. Anyone who may read the Secret can do the same.
      wrong: The value is under `data` in the Secret. Print only that field, and pipe it into a decoder.
  pick-up-a-change:
    stem: The Deployment `{app}` takes `{variable}` from this ConfigMap, and must continue to. Make the new value take effect.
    explanations:
      right: A new container reads the ConfigMap as it is now. `kubectl rollout restart` replaces the Pods gradually, whereas deleting them interrupts the application.
      wrong: The ConfigMap and the Deployment are both correct already. When does a container read its variables?
  rejected-secret:
    stem: The API server rejects this Secret. Fix it, so that applications get the password `{password}`.
    explanations:
      right: "`data` takes only base64. `stringData` takes plain text, which the API server encodes for you."
      wrong: The API server expects encoded values under `data`. Which field of a Secret takes plain text?
      value: The Secret is accepted, but holds another value. `data` is decoded from base64, `stringData` is stored as written, and a final newline counts.
  container-not-created:
    stem: The container does not start. Fix the Pod, so that its variable `PASSWORD` gets the value in the Secret.
    explanations:
      right: "`key` must name a key that the Secret has, or the kubelet cannot create the container. The variable can have any name."
      wrong: Compare what the Pod asks the Secret for with what is listed under `Data`.

misconceptions:
  variables-follow-the-configmap:
    belief: Editing a ConfigMap updates the environment variables of running containers.
    truth: Variables are set when a container starts. Restart the Pods to pick up a change.
  secrets-are-encrypted:
    belief: The values that kubectl shows for a Secret are encrypted.
    truth: They are only base64-encoded. Anyone who may read the Secret can decode them.
  restart-empties-the-volume:
    belief: An emptyDir is emptied whenever a container restarts.
    truth: It lasts as long as the Pod does.
  persistent-means-permanent:
    belief: A PersistentVolume keeps its data even after its claim is deleted.
    truth: With the reclaim policy Delete, the default for provisioned volumes, the data is deleted with the claim.
