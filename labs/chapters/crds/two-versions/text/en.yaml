terms:
  - { term: storage version, chinese: 存储版本 }
  - { term: schema, chinese: 模式 }
steps:
  renamed: Three Tanks are stored as `v1alpha1`, and there is no conversion webhook.
  storage, new-field: Your team wants Tanks with `volume`, as in `east.yaml`, while old clients still read `litres` through `v1alpha1`. Add `v1` to `crd.yaml` as the storage version, so that both keep their data, and press **Apply**.
  stored: "`v1` replaces `v1alpha1` as the storage version, and no Tank is written afterward."
predictions:
  renamed:
    ask: Suppose that the storage version `v1` lists only `volume`, and `v1alpha1` lists only `litres`. What does a `v1alpha1` client read from the Tank north, which has not been written since?
    options:
      litres: "litres: 10, as before"
      volume: "volume: 10, under the new name"
      nothing: Neither field
  stored:
    ask: After that change, which versions appear in the CRD's `status.storedVersions`?
    options:
      v1: v1
      v1alpha1: v1alpha1
checks:
  renamed:
    title: The effect of renaming the field
    proves: A read converts from the version in which the object is stored, so a renamed field survives until the next write.
  stored:
    title: The stored versions
    proves: Existing objects stay in their old version until they are written again.
  storage:
    title: v1 is the storage version
    proves: Exactly one version is used for writing to etcd.
  new-field:
    title: The Tank east keeps its volume
    proves: The schema of v1 lists the new field.
  old-clients:
    title: Clients of v1alpha1 can read litres from the three Tanks, even after a Tank or its litres is updated through v1
    proves: Keeping the old field in the storage version prevents it from being pruned.
messages:
  old-clients/update:
    expected: an update of litres through v1 is visible to old clients
    observed: for {tank}, it was rejected or lost
    happened: An update of `litres` in `{tank}` through `v1` never reached the old clients.
    next: Patch litres through v1, and read the reply. Compare the field's schema in the two versions.
  renamed/nothing:
    expected: "litres: 10, as before"
    observed: "you answered: neither field"
    next: north is still stored as v1alpha1, so it is read without conversion. Its next write stores it as v1, and only then is litres pruned.
  renamed/volume:
    expected: "litres: 10, as before"
    observed: "you answered: under the new name"
    next: The API server cannot know that volume replaces litres. Only a conversion webhook could translate between them.
  stored:
    expected: both
    observed: "{right} of {total} right"
    next: The list includes the current storage version, and any earlier one in which objects may still be stored.
  stored/v1alpha1:
    expected: both
    observed: "you answered: only v1"
    next: Changing the CRD does not rewrite the three existing Tanks, so v1alpha1 stays on the list until you migrate them.
  storage:
    expected: v1 as the storage version
    observed: "{stored}"
    happened: New Tanks are not stored as `v1`.
    next: Check `storage` under each version.
  storage/two:
    expected: v1 as the storage version
    observed: "the CRD was rejected: two versions have storage: true"
    happened: The API server rejected the CRD, which needs exactly one storage version.
    next: Run `kubectl apply -f crd.yaml` and read the error. In how many forms can an object be stored?
  storage/dropped:
    expected: v1 as the storage version
    observed: "the CRD was rejected: v1alpha1 is missing"
    happened: The API server rejected the CRD without `v1alpha1`.
    next: Three Tanks are still stored as v1alpha1, so that version must remain in the CRD. Add it back.
  new-field:
    expected: east, with volume 40
    observed: no such object, or no volume
    happened: "The Tank `east` could not be read back with `volume: 40`."
    next: Check that the schema of v1 lists volume under spec.
  old-clients:
    expected: three Tanks with litres
    observed: litres is missing from {tank}
    happened: An old client no longer finds the original `litres` in `{tank}`.
    next: Label a Tank, then read it through v1alpha1. Which version's schema decides what a write keeps?
  old-clients/not-served:
    expected: three Tanks with litres
    observed: v1alpha1 is not served, so old clients get 404
    happened: Clients of `v1alpha1` can no longer list Tanks.
    next: Compare `served` in the two versions.
story:
  defined: kubectl apply -f crd.yaml
  created: a client creates the Tank east through v1
  labelled: a client labels the Tank north through v1
  CommandEnded: "{line}: exit code {exitCode}"
hints:
  - Every write converts the object to the storage version. Which fields must that version's schema list for nothing to be lost?
  - "Copy the v1alpha1 entry to create v1, and add the new field without removing the old one. Only one version can have storage: true."
  - "Serve both versions. Give v1alpha1 storage: false and the field litres. Give v1 storage: true and both litres and volume."
simplified:
  - Nothing here keeps litres and volume equal. In production, a controller or a conversion webhook would do that.
phrases:
  no-storage: no version is stored
