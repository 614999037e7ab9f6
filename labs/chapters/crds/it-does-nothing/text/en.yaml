terms:
  - { term: controller, chinese: 控制器 }
  - { term: reconcile, chinese: 调谐 }
  - { term: owner reference, chinese: 属主引用 }
steps:
  alone: "The cluster has a CRD for `Website`, and one Website, `blog`, with `replicas: 2`."
  creates, follows, runs-on, repairs: Finish `operator.ts` so that each Website has a Deployment of the same name that follows its `spec.replicas`, even after someone scales it by hand, and press **Apply**. The operator must keep running, even beside a second instance.
  reports: Users want to see the result on the Website itself. Keep its `status.ready` at the number of ready Pods, even when that is 0.
  cleans-up: A deleted Website should leave nothing behind. Make its Deployment go with it.
predictions:
  alone:
    ask: Before any operator runs, what has the cluster created from `blog`?
    options:
      deployment: A Deployment with two replicas
      pods: Two Pods, without a Deployment
      nothing: Nothing besides the Website itself
checks:
  alone:
    title: What happens without an operator
    proves: A CRD defines the data, and a controller supplies the behavior.
  creates:
    title: Each Website gets a Deployment of the same name
    proves: The operator found the Website and acted on it.
  follows:
    title: The Deployment follows a change to the Website
    proves: The operator reconciles on every pass.
  repairs:
    title: A manual change to the Deployment is reverted
    proves: The operator restores the desired state after drift.
  reports:
    title: status.ready reports the ready Pods
    proves: Users can see the result on the Website itself.
  cleans-up:
    title: Deleting the Website deletes its Deployment
    proves: The garbage collector follows the owner reference.
  runs-on:
    title: The operator keeps running
    proves: An idempotent reconcile function is safe to repeat.
  no-busy-loop:
    title: The operator pauses between passes, and does not flood the API server
    proves: It pauses between passes.
messages:
  creates/none:
    expected: a Deployment for the Website blog
    observed: there is no Deployment
    happened: "`blog` got no Deployment."
    next: Run `timeout 60 node operator.ts`, and read any error.
  cleans-up/none:
    expected: a Deployment that is deleted with its Website
    observed: no Deployment was ever created
    happened: "`blog` never had a Deployment to delete."
    next: Run `timeout 60 node operator.ts`, and read any error.
  reports/zero:
    expected: "status.ready: 0 for a new Website without Pods"
    observed: it was not written
    happened: "A new Website without Pods did not get `status.ready: 0`."
    next: A missing status is not the same as 0. Compare the count with `site.status?.ready` itself, for every Website.
  reports/none-ready:
    expected: "status.ready: 0"
    observed: "{said}"
    happened: No Pod was ready, but `status.ready` said {said}.
    next: Use the Deployment's `status.readyReplicas`. What does that field hold when no Pod is ready?
  alone/deployment:
    expected: nothing
    observed: you predicted a Deployment
    next: The CRD declares a number called replicas, but gives it no meaning. Confirm this with `kubectl get deployments`.
  alone/pods:
    expected: nothing
    observed: you predicted two Pods
    next: No built-in controller knows the kind Website, so none creates Pods for it. Confirm this with `kubectl get pods`.
  creates:
    expected: a Deployment blog with {wish} replicas
    observed: "{replicas} replicas"
    happened: "`blog` got no Deployment with {wish} replicas."
    next: Run `timeout 60 node operator.ts`, and read any error.
  follows:
    expected: "{wish} replicas, matching the Website"
    observed: "{replicas}"
    happened: The Website asked for {wish} replicas, but had {replicas}.
    next: What does `reconcile` do about a Deployment that already exists?
  follows/ended:
    expected: an operator that keeps running
    observed: it exited
    happened: The operator exited before its work was done.
    next: It printed no error. What ends its loop?
  repairs:
    expected: "{wish} replicas, matching the Website"
    observed: "{replicas} after a manual change"
    happened: After a manual change, the replica count was {replicas} instead of {wish}.
    next: While the operator runs, scale the Deployment by hand. Look for an error, and at who owns `replicas` afterward.
  reports:
    expected: "status.ready: {ready}"
    observed: "{said}"
    happened: The number of ready Pods was {ready}, but `status.ready` did not say so.
    next: Run the operator, then `kubectl get website blog -o yaml`. If the status is missing, check which path you send it to.
  cleans-up:
    expected: no Deployment blog after the Website is deleted
    observed: it still exists
    happened: The Website `blog` was deleted, but its Deployment stayed.
    next: Run the operator, then look at the metadata in `kubectl get deployment blog -o yaml`. How would the garbage collector know whose it is?
  runs-on:
    expected: two instances that keep running
    observed: one exited after {seconds} s
    happened: An instance of the operator exited {seconds} s into the test.
    next: It printed no error. What ends its loop?
  no-busy-loop:
    expected: at most {most} messages in a minute
    observed: "{messages}"
    happened: The cluster handled {messages} messages, where {most} are allowed.
    next: The operator sends too many requests. Keep a pause of a few seconds between passes.
  follows/others:
    expected: a new Website named news, with 0 replicas, gets a Deployment with 0 replicas
    observed: it did not
    happened: A new Website, `news`, asked for 0 replicas and got no matching Deployment.
    next: Take the name and the replica count from the Website that `reconcile` receives. Zero is a valid count.
story:
  begins: node operator.ts starts
  wished: the Website is changed to {wish} replicas
  drifted: the Deployment is manually scaled to 1
  second: a second instance of the operator starts
  deleted: the Website is deleted
  CommandEnded: "{line}: exit code {exitCode}"
hints:
  - reconcile runs many times for the same Website, so it must work whether the Deployment is missing, correct or wrong.
  - Replace api.create with api.apply, add an owner reference in deploymentFor, and patch the Website's /status path.
  - 'Call api.apply(deployments + "/" + site.metadata.name, deploymentFor(site), { fieldManager: "websites", force: true }). Read status?.readyReplicas ?? 0 from the result, and patch it into the Website as { status: { ready } }. Add ownerReferences too.'
simplified:
  - The program runs in your terminal with your permissions. A real operator runs in a Pod with its own ServiceAccount.
  - The simulated garbage collector checks owners of custom kinds every 5 seconds, whereas a real one watches them.
phrases:
  not-reported: the status has no field `ready`
