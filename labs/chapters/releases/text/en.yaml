title: "Releases: blue/green and canary"

quiz:
  ready-but-broken:
    stem: A new version passes its readiness probe but returns status 500 to every customer. What does a rolling update do with it?
    options:
      finishes: It replaces all of the Pods
      stalls: It stalls at the first new Pod
      undoes: It rolls itself back
    explanations:
      finishes: The Deployment looks only at readiness, and it knows nothing about the responses that customers get.
      stalls: A rollout stalls only if new Pods do not become ready, and these pass their probe.
      undoes: Kubernetes does not undo a rollout by itself, not even one that has stalled for a long time.
  empty-green:
    stem: Blue is healthy. You switch the Service's selector to green, but no green Pod exists yet. Where do new connections go?
    options:
      blue: To blue, for the time being
      queued: Into a queue
      nowhere: They fail
    explanations:
      blue: A Service has no fallback. Its endpoints are exactly the Pods that its current selector matches.
      queued: A Service is a set of forwarding rules, with no process that could hold connections for later.
      nowhere: The Service now has no endpoints, and it does not remember the Pods that it selected before.
  share:
    stem: A Service selects three stable Pods and one canary Pod, which belong to two Deployments. What share of the connections does the canary get?
    options:
      half: About 50%
      quarter: About 25%
      third: About 33%
    explanations:
      half: A Service does not select Deployments, so it cannot divide the connections equally between the two.
      quarter: The Service has four equal endpoints, and it neither knows nor cares which Deployment owns each one.
      third: One to three is the ratio between the versions, which makes one connection out of every four.
  removed-version:
    stem: "You apply a CronJob with `apiVersion: batch/v1beta1` to a cluster of version 1.36. What happens?"
    options:
      error: The command fails
      converted: It is converted to `batch/v1`
      warning: It works, with a warning
    explanations:
      error: The version was removed in 1.25, so kubectl finds no such API to send the manifest to.
      converted: The API server converts only between versions that it still serves, and this one has been removed.
      warning: That was true from 1.21 to 1.24, while the version was deprecated but had not yet been removed.
  existing-objects:
    stem: An Ingress was created through a beta version, and a cluster upgrade removes that version. What becomes of the Ingress?
    options:
      deleted: The upgrade deletes it
      frozen: It works, but nobody can edit it
      remains: It can be read through `v1`
    explanations:
      deleted: The upgrade removes an API endpoint and no objects. It is your old manifests that stop working.
      frozen: You can edit it as usual, as long as you use a version that the cluster still serves.
      remains: A version is only a way to access an object, so existing objects remain available through the newer one.
  weights:
    stem: An HTTPRoute gives `stable` the weight 4 and `canary` the weight 1. Each Service has two Pods. What share of the requests reaches the canary?
    options:
      percent: "1%"
      fifth: "20%"
      half: "50%"
    explanations:
      percent: Weights are proportions and not percentages, so they do not have to add up to one hundred.
      fifth: A backend's share is its weight divided by the sum of all weights, whatever the number of Pods.
      half: The replica counts would decide within one Service, but the route chooses between the Services first.
  tiny-share:
    stem: Your application has four replicas, and you want to try a new version on 1% of the requests. What do you use?
    options:
      route: A route with weights
      replicas: One more Pod behind the Service
      surge: "`maxSurge: 1%`"
    explanations:
      route: A layer 7 proxy decides for each request, so the share is independent of the number of Pods.
      replicas: One Pod among five would get about a fifth of the connections, which is twenty times too many.
      surge: That sets the pace of a rolling update, which still goes on to replace every Pod.
  never-mixed:
    stem: You want to test a full-size new version in the cluster before any customer reaches it, and to be able to go back at once. Which strategy fits?
    options:
      canary: Canary
      rolling: Rolling update
      blue-green: Blue/green
    explanations:
      canary: A canary is small, and its whole purpose is to be tested by a share of the real customers.
      rolling: Each new Pod gets traffic as soon as it is ready, and going back takes another rollout.
      blue-green: The new Pods get no customer traffic until the switch, and the old ones keep running after it.
  stable-promise:
    stem: kubectl warns that a stable `v1` API is deprecated. What does the deprecation policy promise?
    options:
      three: It lasts three more minor releases
      stays: It is served throughout 1.x
      none: Nothing at all
    explanations:
      three: That is the rule for a beta version, which is removed after three releases or nine months, whichever is longer.
      stays: A stable version may be marked as deprecated, but must not be removed within a major version.
      none: Only alpha versions come with no promise, and may be removed in any release without notice.
  shared-data:
    stem: Green renames a column in the database that it shares with blue. You find a bug and switch the Service back. What is the result?
    options:
      broken: Blue fails, as the column is gone
      restored: Everything is as it was before
      refused: The change to the selector is rejected
    explanations:
      broken: A selector only moves traffic. The data stays as green left it, so both versions must tolerate it.
      restored: The Pods are the same as before, but Kubernetes has no way to undo a change in a database.
      refused: The API server accepts any valid selector, and knows nothing about the application behind it.
  early-green:
    stem: |-
      You have started green for testing, and have not touched the Service. Customers already see the new version. Why?

      ```text
      $ kubectl describe service shop | grep Selector
      Selector:                 app=shop
      ```
    options:
      newest: A Service prefers the newest Pods
      both: Both versions have that label
      rollout: Green has replaced blue
    explanations:
      newest: A Service treats all ready Pods that match its selector alike, whatever their age.
      both: "The selector needed `color: blue` before green started. Without it, you have made an unplanned canary release."
      rollout: The two Deployments are independent, so starting one removes no Pods of the other.
  reapplied:
    stem: "You switch a Service from blue to green with `kubectl patch`. The next day, a pipeline runs `kubectl apply` on the unchanged manifest, which says `color: blue`. What happens?"
    options:
      nothing: Nothing, as the file is unchanged
      conflict: It reports a conflict
      blue: The release is undone
    explanations:
      nothing: kubectl compares the file with the live object, and sets every field in it that differs.
      conflict: A plain `kubectl apply` overwrites the field without asking who changed it last.
      blue: The selector returns to blue. If you have deleted blue by then, the site is down.
  missing-weight:
    stem: |-
      This HTTPRoute rule should give the canary 10% of the requests. What is wrong with it?

      ```yaml
      - backendRefs:
          - name: stable
            port: 80
          - name: canary
            port: 80
            weight: 10
      ```
    options:
      most: The canary gets about 91%
      invalid: Weights must add up to 100
      first: The first backend gets them all
    explanations:
      most: "`stable` has the default weight of 1, so the canary gets ten requests in eleven. Give `stable` the weight 90."
      invalid: Weights are proportions and can have any sum, so the route is accepted as it is.
      first: The order of backends does not matter. Each gets a share in proportion to its weight.
  testers-miss-the-canary:
    stem: |-
      Testers send `X-Beta: on` with every request. They reach the canary at `/`, but always get the stable version at `/api`.

      ```yaml
      - matches:
          - path: { value: /api }
        backendRefs:
          - { name: stable, port: 80 }
      - matches:
          - headers:
              - { name: X-Beta, value: "on" }
        backendRefs:
          - { name: canary, port: 80 }
      ```

      What is wrong with these HTTPRoute rules?
    options:
      order: The header rule has to be listed first
      path: The longer prefix outranks the header
      weight: The canary's backend lacks a weight
    explanations:
      order: The order only decides between equally specific rules. If you swap these two, `/api` still goes to the stable version.
      path: The header rule counts as the prefix `/`, and paths are compared before headers. Add a match that has both `/api` and the header.
      weight: Weights divide requests among the backends of one rule. A rule's only backend gets them all, as the requests for `/` show.
  switch-back:
    stem: Customers of `shop` have hit a bug since you released {bad}. Send them all to this application's previous version, without changing a Pod or recreating anything.
    explanations:
      right: The {good} Pod never stopped, so new connections reach it as soon as kube-proxy has updated its rules.
      wrong: The Service finds its Pods by two labels. Which of them tells the versions apart, and where is it selected?
      too-wide: Without `app=shop`, the Service would also select the {good} Pods of any other application in this namespace.
  widen-the-canary:
    stem: One Service selects the Pods of both Deployments. Give the canary {percent}% of the connections, without changing `stable`.
    explanations:
      right: Each ready Pod gets an equal share, so {pods} canary Pods beside 3 stable ones get {percent}% on average.
      wrong: A version's share is the number of its Pods divided by the number of all Pods, including its own.
  canary-gets-most:
    stem: The canary's share should be exactly {percent}%, but it gets most of the requests. Fix the route.
    explanations:
      right: Without a weight, `stable` counted as 1. Weights are proportions, so it needs {ratio} times the weight of the canary.
      wrong: A backend's share is its weight divided by the sum of both weights. What is that sum here?

misconceptions:
  rollout-sees-errors:
    belief: A rolling update stops when the new version returns errors.
    truth: It stops only for Pods that do not become ready. Any bug that the probe misses is rolled out in full.
  service-waits-for-green:
    belief: A Service keeps its old Pods until the newly selected ones are ready.
    truth: Its endpoints follow the selector at once, even if that leaves none.
  service-splits-by-deployment:
    belief: A Service divides traffic equally between Deployments.
    truth: It divides connections among Pods, so the replica counts set each version's share.
  removed-versions-are-converted:
    belief: The cluster converts a manifest with a removed API version.
    truth: It converts only between the versions that it serves. You have to migrate the manifest.
  unchanged-file-changes-nothing:
    belief: Applying an unchanged manifest changes nothing.
    truth: It resets every field that the manifest sets, and so undoes a switch that you made with a patch.
