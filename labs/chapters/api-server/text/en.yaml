title: The API server

quiz:
  authorization:
    stem: What does the authorization stage do?
    options:
      identifies: It determines which user sent the request
      decides: It decides whether the user may make the request
      rewrites: It changes the request so that it is allowed
    explanations:
      identifies: That is authentication, the previous stage, which checks a certificate or a token.
      decides: The user is already known. RBAC or another authorizer decides whether this verb is allowed on this resource.
      rewrites: Changing an object is the job of mutating admission. Authorization only allows or denies.
  invalid-and-over-quota:
    stem: "As an administrator, you create a Pod with `restartPolicy: Sometimes` in a namespace whose quota allows no Pods. Which error do you get?"
    options:
      validation: The object is invalid
      quota: The quota is exceeded
      permission: You lack permission
    explanations:
      validation: Validation comes before validating admission, where quotas are checked, and the first rejection ends the request.
      quota: Quotas are checked during validating admission, which this invalid object does not reach.
      permission: An administrator passes authorization. Both of this Pod's problems belong to later stages.
  reads-and-hooks:
    stem: "A webhook with `failurePolicy: Fail` is registered for all operations on Pods, and its server is down. What still works?"
    options:
      neither: Neither reading nor creating Pods
      both: Both reading and creating Pods
      only-reads: Reading Pods, but not creating them
    explanations:
      neither: Reads do not go through admission, so a webhook cannot block them.
      both: With Fail, a write is rejected when the webhook cannot be reached. Ignore would let it through.
      only-reads: Reads need only authentication and authorization. Creating a Pod requires a response from the webhook.
  hook-after-restart:
    stem: An unreachable webhook blocks every new Pod. You restart the API server. What happens?
    options:
      free: New Pods are accepted again
      still-refused: New Pods are still rejected
      for-a-while: New Pods are accepted until the webhook reconnects
    explanations:
      free: The configuration is not just in the API server's memory. It is loaded again from etcd.
      still-refused: The webhook configuration is an object in etcd, so it applies again as soon as the API server starts.
      for-a-while: Webhooks do not connect to register themselves. A stored object tells the API server to call them.
  conflict:
    stem: Your PUT gets 409 Conflict. What should you do?
    options:
      again: Wait briefly and send the same request again
      correct: Fix the invalid field and send the object again
      reread: Read the object again and redo your change on it
    explanations:
      again: The request still contains the stale version, so it would be rejected every time.
      correct: An invalid object gets 422. This object is valid, but based on an old version.
      reread: Another client has written since you read. Starting from the current version preserves both changes.
  unversioned:
    stem: You read a ConfigMap, and another client then changes a different field. You PUT your edited copy without a resourceVersion. What is stored?
    options:
      overwritten: Your copy, without their change
      conflict: Their change, because you get a 409
      merged: Both changes, merged into one object
    explanations:
      overwritten: PUT replaces the whole object, and without a version there is no conflict check, so their change is silently lost.
      conflict: A conflict requires a version to compare. Without one, the API server replaces whatever is stored.
      merged: A patch would leave their field alone, but a PUT replaces every field.
  versions:
    stem: ConfigMap A is written, then B, then A again. How has A's resourceVersion changed between its two writes?
    options:
      one: It has grown by exactly one
      more-than-one: It has grown by more than one
      none: It has changed to a random string
    explanations:
      one: It does not count A's writes. It is the revision of the whole store at A's latest write.
      more-than-one: The write to B also used a revision, so the gap between two versions does not count an object's updates.
      none: It comes from etcd's revision, which increases with every write to the store.
  watch-old:
    stem: A client watches from a version that is older than the API server's history. What does it receive?
    options:
      replayed: Every change since that version
      expired: An error with the status 410
      silent: Only the changes from now on
    explanations:
      replayed: The history is limited. Both the API server and etcd discard old changes after a few minutes.
      expired: The API server cannot fill the gap and says so. The client then lists again and compares.
      silent: Skipping changes silently would leave the client with a wrong copy, so the API server returns an error.
  alone:
    stem: All controllers are stopped, and you create a Deployment and a Service. What does the API server do?
    options:
      runs-it: It stores them and creates the Pods
      finds-endpoints: It stores them and maintains the endpoints
      only-stores: It stores them and does nothing more
    explanations:
      runs-it: Creating the ReplicaSet and its Pods is the work of controllers, which are stopped.
      finds-endpoints: Endpoints are maintained by the EndpointSlice controller. The API server only stores them.
      only-stores: The API server checks objects, stores them and notifies watchers. Acting on them is left to controllers.
  apply-twice:
    stem: You apply the same Deployment manifest twice. What does the second apply do?
    options:
      nothing: It changes nothing
      changes: It restarts the Pods
      refused: It fails with a conflict
    explanations:
      nothing: The manifest describes a state that is already stored, so kubectl reports it as unchanged.
      changes: Pods are replaced when their template changes, and this template is the same as the stored one.
      refused: "`kubectl create` fails if the object exists, but `kubectl apply` creates or updates as needed."
  kubelet-hears:
    stem: How does a kubelet learn about a new Pod for its node?
    options:
      called: The API server connects to the kubelet
      watches: Its open watch delivers the Pod
      polls: It lists its Pods every few seconds
    explanations:
      called: The API server connects to kubelets for logs and exec, but not to assign Pods.
      watches: The kubelet keeps a watch open for Pods whose spec.nodeName is its own node.
      polls: The kubelet lists its Pods at startup, and then receives each change through a watch.
  codes:
    stem: Match each status code with its usual meaning.
    options:
      unauthorized: 401 Unauthorized
      forbidden: 403 Forbidden
      invalid: 422 Invalid
      conflict: 409 Conflict
      gone: 410 Expired
      identity: The credentials were not accepted
      may-not: A permission is missing or a quota is exceeded
      object: A field has a value that is not allowed
      version: The object changed after you read it
      too-late: The watch's version is too old
    explanations:
      right: The code narrows down the cause. Admission rules can use several codes, so read the message as well.
      wrong: 401 concerns credentials, 403 permissions or quotas, 422 the object's fields, 409 its version, and 410 the watch history.
  defaults:
    stem: You create a Pod without a `restartPolicy`. What does the API server store?
    options:
      as-sent: The Pod exactly as you sent it
      filled-in: "The Pod with restartPolicy: Always"
      refused: Nothing, because a field is missing
    explanations:
      as-sent: Defaults are filled in before the object is stored, so that every reader sees the same value.
      filled-in: The API server fills in defaults, which is why you read back more fields than you sent.
      refused: This field is optional. It has a default value, which the API server fills in.

  missing-field:
    stem: "An admission policy with `failurePolicy: Fail` requires `object.metadata.labels.team != 'red'`, and its binding says `Deny`. You create a matching object without any labels. What happens?"
    options:
      rejected: It is rejected with an error
      accepted: It is accepted, as it is not red
      warned: It is stored with a warning
    explanations:
      rejected: Reading a missing field is an error in CEL, and `Fail` rejects the request. Test for the field with `has(…)` first.
      accepted: The comparison is never made, because reading the missing field already ends the expression with an error.
      warned: Warnings come from a binding whose action is `Warn`. With `Deny` and `Fail`, an error rejects the request.
  policy-and-deployment:
    stem: A bound admission policy matches `pods`, and denies images that end in `:latest`. You apply a Deployment with such an image. Where does the refusal appear?
    options:
      kubectl: In the output of `kubectl apply`
      events: In the events of the ReplicaSet
      pods: In the status of the pending Pods
    explanations:
      kubectl: Your request is for a Deployment, which the policy does not match, so it succeeds.
      events: The ReplicaSet controller sends the requests for Pods, so it gets the refusal and records it as an event.
      pods: A rejected Pod is never stored, so there is no Pod that could be pending.
  two-policies:
    stem: A validating policy requires the label `team` on Pods. A mutating policy, installed later, adds that label to new Pods. Both are bound. You create a Pod without labels. What happens?
    options:
      rejected: It is rejected for lack of the label
      labeled: It is stored with the label
      later: It is stored, and labeled afterwards
    explanations:
      rejected: The order of installation does not matter. Validating admission sees the Pod after all mutations.
      labeled: Mutation comes first, so the validating policy judges a Pod that already has the label.
      later: That is how a controller would work. Admission changes the object before it is stored.
  patch-takes-over:
    stem: A pipeline applies a ConfigMap server-side. You patch its key `color`. The pipeline then applies its file again, with the original `color` and a new key, `size`. What does that apply change?
    options:
      both: Both of the keys
      size: The new key alone
      neither: Neither key
    explanations:
      both: That would take `--force-conflicts`, because your patch made you the manager of `color`.
      size: An apply is a single write. The API server does not store the part that has no conflict.
      neither: Your patch took over `color`, and one conflict rejects the whole apply.

misconceptions:
  authorization-authenticates:
    belief: Authorization determines who the client is.
    truth: Authentication identifies the client. Authorization then decides whether that user may make the request.
  forbidden-is-always-rbac:
    belief: 403 means that a permission is missing.
    truth: Admission rules such as quotas also return 403. The message says which one applies.
  validating-comes-first:
    belief: An object is validated first and modified afterward.
    truth: Defaults and mutating admission come first, followed by validation and then validating admission.
  admission-for-reads:
    belief: Every request goes through admission.
    truth: Admission applies to writes and to connections such as exec. Reads need only authentication and authorization.
  policy-works-by-itself:
    belief: A ValidatingAdmissionPolicy is enforced as soon as it exists.
    truth: It needs a binding, which says where it applies and what happens on a violation.
  restart-forgets:
    belief: Restarting the API server clears a blocking webhook.
    truth: The webhook's configuration is stored in etcd and loaded again at startup.
  conflict-is-a-bad-object:
    belief: 409 means that my object is invalid.
    truth: 409 means that the object has changed since you read it, or that its name is already taken.
  retry-unchanged:
    belief: After a 409, I can resend the same request.
    truth: Its version is still stale. Read the object again, redo your change and send the result.
  version-is-required:
    belief: A PUT without a resourceVersion is rejected.
    truth: For most built-in kinds, it overwrites whatever is stored.
  put-merges:
    belief: PUT merges my fields with the stored ones.
    truth: PUT replaces the whole object. PATCH and apply merge.
  version-per-object:
    belief: resourceVersion counts the changes of one object.
    truth: It comes from the revision of the whole store, so the gap between two versions means nothing.
  watch-forgets-at-once:
    belief: Changes made while a watch is disconnected are lost.
    truth: A new watch from the last version replays them, as long as they are still in the API server's history.
  history-is-kept:
    belief: The API server keeps every change.
    truth: It keeps only recent changes. A watch from an older version gets 410 Expired.
  gaps-are-silent:
    belief: A client that reconnects late misses changes without knowing it.
    truth: The 410 response reports the gap, so the client can list again and compare.
  starts-controllers:
    belief: The API server starts controllers and creates a Deployment's Pods.
    truth: It only stores objects and notifies watchers. Controllers run separately.
  manages-endpoints:
    belief: The API server maintains the endpoints of Services.
    truth: The EndpointSlice controller maintains them.
  apply-twice-restarts:
    belief: Applying the same file again restarts the Pods.
    truth: The desired state is unchanged, so nothing happens.
  stores-what-it-gets:
    belief: The API server stores an object exactly as it was sent.
    truth: It fills in defaults, and mutating admission may change the object.
