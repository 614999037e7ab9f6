right:
  slow-poll:
    says: "no watch: it looks every five seconds"
    edits:
      controller.ts: |
        -const changes = api.watch(pods);
        @@
        -  api.next(changes, 10000);
        +  sleep(5000);
  short-resync:
    says: a watch, and a resync every three seconds
    edits:
      controller.ts: |
        -  api.next(changes, 10000);
        +  api.next(changes, 3000);
  two-watches:
    says: watches Pods and ConfigMaps in turn
    edits:
      controller.ts: |
        -const changes = api.watch(pods);
        +const some = api.watch(pods);
        +const others = api.watch("/api/v1/namespaces/default/configmaps");
        @@
        -  api.next(changes, 10000);
        +  api.next(some, 2000);
        +  api.next(others, 2000);
  interval:
    says: a timer in place of a loop
    from: start
    edits:
      controller.ts: |
        +setInterval(reconcile, 5000);

wrong:
  seconds-for-milliseconds:
    edits:
      controller.ts: |
        -  api.next(changes, 10000);
        +  sleep(5);
    fails: replaces
    message: program-stopped
  repairs:
    says: the note's loop goes on to repair
    answers: { after-return: repairs }
    fails: after-return
    message: after-return/repairs
  late:
    says: it repairs at the next period
    answers: { after-return: late }
    fails: after-return
    message: after-return/late
  as-in-the-note: { says: leaves the loop as it is, from: start, fails: replaces, message: replaces/ended }
  twice:
    says: calls reconcile twice
    from: start
    edits:
      controller.ts: |
        +reconcile();
    fails: replaces
    message: replaces/ended
  every-tenth:
    says: looks ten times a second
    edits:
      controller.ts: |
        -const changes = api.watch(pods);
        @@
        -  api.next(changes, 10000);
        +  sleep(100);
    fails: no-busy-loop
  new-watch-each-time:
    says: begins a new watch in each round, which tells of all Pods at once
    edits:
      controller.ts: |
        -const changes = api.watch(pods);
        @@
        -  api.next(changes, 10000);
        +  api.next(api.watch(pods), 10000);
    fails: no-busy-loop
  every-ten-minutes:
    says: looks every ten minutes
    edits:
      controller.ts: |
        -const changes = api.watch(pods);
        @@
        -  api.next(changes, 10000);
        +  sleep(600000);
    fails: replaces
  every-half-minute:
    says: watches Pods alone, and looks at the ConfigMap every half minute
    edits:
      controller.ts: |
        -  api.next(changes, 10000);
        +  api.next(changes, 30000);
    fails: grows
  events-only:
    says: replaces each Pod whose deletion it sees, and looks at nothing else
    from: start
    edits:
      controller.ts: |
        +const changes = api.watch(pods);
        +while (true) {
        +  const event = api.next(changes, 10000);
        +  if (event !== null && event.type === "DELETED") create(api.list(pods).map((pod) => pod.metadata.name));
        +}
    fails: grows
  additions-only:
    says: looks when a Pod is added or the ConfigMap changes, not when one is gone
    edits:
      controller.ts: |
        +let known = 0;
         while (true) {
        -  reconcile();
        -  api.next(changes, 10000);
        +  const event = api.next(changes, 5000);
        +  const desired = Number(api.get(configMap).data.replicas);
        +  if (event?.type === "ADDED" || desired !== known) reconcile();
        +  known = desired;
    fails: replaces
  never-fewer:
    says: only ever adds Pods
    edits:
      controller.ts: |
        -      api.delete(pods + "/" + actual[0].metadata.name);
        +      return;
    fails: shrinks
  knows-the-name:
    says: deletes one Pod that it knows by name
    edits:
      controller.ts: |
        -      api.delete(pods + "/" + actual[0].metadata.name);
        +      api.delete(pods + "/" + "stray-4");
    fails: shrinks
    message: command-failed
  remembers:
    says: reads the ConfigMap once
    edits:
      controller.ts: |
        +const desired = Number(api.get(configMap).data.replicas);
         function reconcile() {
        @@
        -    const desired = Number(api.get(configMap).data.replicas);
    fails: grows
  just-too-slow:
    says: sleeps for 21 seconds between rounds
    edits:
      controller.ts: |
        -  api.next(changes, 10000);
        +  sleep(21000);
    fails: replaces
    message: too-slow

harmless:
  print:
    says: prints a line when it begins
    edits:
      controller.ts: |
        +console.log("begin");
         const changes = api.watch(pods);
  comment:
    says: a comment
    edits:
      controller.ts: |
        +// mine
         // A draft controller. The ConfigMap herd holds the desired number of Pods.
  label:
    says: one more label on its Pods
    edits:
      controller.ts: |
        -    metadata: { name: "herd-" + number, labels: { app: "herd" } },
        +    metadata: { name: "herd-" + number, labels: { app: "herd", by: "me" } },

blind:
  right:
    - says: Reconciles in an endless loop with a pause of two seconds
      edits:
        controller.ts: |
          -const configMap = "/api/v1/namespaces/default/configmaps/herd";
          +const wish = "/api/v1/namespaces/default/configmaps/herd";
          @@
          -    const desired = Number(api.get(configMap).data.replicas);
          +    const desired = Number(api.get(wish).data.replicas);
          @@
          -const changes = api.watch(pods);
          @@
          -  api.next(changes, 10000);
          +  sleep(2000);
    - says: Waits on a watch of the Pods and resynchronizes every ten seconds
      edits:
        controller.ts: |
          -const configMap = "/api/v1/namespaces/default/configmaps/herd";
          +const wish = "/api/v1/namespaces/default/configmaps/herd";
          @@
          -    const desired = Number(api.get(configMap).data.replicas);
          +    const desired = Number(api.get(wish).data.replicas);
          @@
          -  reconcile();
          +  try {
          +    reconcile();
          +  } catch (error) {
          +    console.log("will retry: " + error);
          +  }
    - says: Reconciles every five seconds
      edits:
        controller.ts: |
          -const changes = api.watch(pods);
          @@
          -  api.next(changes, 10000);
          +  sleep(5000);
    - says: Wakes on a watch, resyncs every ten seconds and creates Pods with generated names
      files:
        controller.ts: |
          const pods = "/api/v1/namespaces/default/pods";
          const changes = api.watch(pods);

          while (true) {
            const desired = Number(api.get("/api/v1/namespaces/default/configmaps/herd").data.replicas);
            const actual = api.list(pods + "?labelSelector=app%3Dherd").filter((pod) => !pod.metadata.deletionTimestamp);
            for (const pod of actual.slice(desired)) api.delete(pods + "/" + pod.metadata.name);
            for (let count = actual.length; count < desired; count++) {
              api.create(pods, {
                apiVersion: "v1",
                kind: "Pod",
                metadata: { generateName: "cow-", labels: { app: "herd" } },
                spec: { containers: [{ name: "app", image: "workbook.example/web-app:1.0" }] },
              });
            }
            api.next(changes, 10000);
          }
  wrong:
    - says: Pauses for 25 seconds, so a correction can take longer than 20 seconds
      edits:
        controller.ts: |
          -const configMap = "/api/v1/namespaces/default/configmaps/herd";
          +const wish = "/api/v1/namespaces/default/configmaps/herd";
          @@
          -    const desired = Number(api.get(configMap).data.replicas);
          +    const desired = Number(api.get(wish).data.replicas);
          @@
          -const changes = api.watch(pods);
          @@
          -  api.next(changes, 10000);
          +  sleep(25000);
    - says: Wakes only for Pod events or after a minute, so a change to the ConfigMap is not corrected within 20 seconds
      edits:
        controller.ts: |
          -const configMap = "/api/v1/namespaces/default/configmaps/herd";
          +const wish = "/api/v1/namespaces/default/configmaps/herd";
          @@
          -    const desired = Number(api.get(configMap).data.replicas);
          +    const desired = Number(api.get(wish).data.replicas);
          @@
          -  api.next(changes, 10000);
          +  api.next(changes, 60000);
    - says: Pauses for only 10 milliseconds, so it queries the API server constantly
      edits:
        controller.ts: |
          -const configMap = "/api/v1/namespaces/default/configmaps/herd";
          +const wish = "/api/v1/namespaces/default/configmaps/herd";
          @@
          -    const desired = Number(api.get(configMap).data.replicas);
          +    const desired = Number(api.get(wish).data.replicas);
          @@
          -const changes = api.watch(pods);
          @@
          -  api.next(changes, 10000);
          +  sleep(10);
    - says: Waits 23 seconds between rounds, although corrections must come within 20
      edits:
        controller.ts: |
          -const changes = api.watch(pods);
          @@
          -  api.next(changes, 10000);
          +  sleep(23000);
    - says: Treats a desired count of zero as three, so that not every change of the ConfigMap is followed
      edits:
        controller.ts: |
          -    const desired = Number(api.get(configMap).data.replicas);
          +    const desired = Number(api.get(configMap).data.replicas) || 3;
          @@
          -const changes = api.watch(pods);
          @@
          -  api.next(changes, 10000);
          +  sleep(5000);
    - says: Corrects one Pod every six seconds, so that a larger change of the number takes more than 20 seconds
      edits:
        controller.ts: |
          @@
                 create(api.list(pods).map((pod) => pod.metadata.name));
          +      return;
          @@
                 api.delete(pods + "/" + actual[0].metadata.name);
          +      return;
          @@
          -const changes = api.watch(pods);
          @@
          -  api.next(changes, 10000);
          +  sleep(6000);

redundant:
  shrinks: a loop that never deletes also fails when the number falls; this check shows the extra Pod
evidence:
  after-return: { nothing: "The answer is a fact about this lab's own cluster or files." }
