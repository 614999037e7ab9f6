right:
  compares:
    says: compares, and changes what differs
    edits:
      operator.ts: |
        -  const deployment = api.apply(path, deploymentFor(site), { fieldManager: "websites", force: true });
        +  let deployment = api.list(deployments).find((one) => one.metadata.name === site.metadata.name);
        +  if (deployment === undefined) deployment = api.create(deployments, deploymentFor(site));
        +  if (deployment.spec.replicas !== site.spec.replicas) {
        +    deployment = api.patch(path, { spec: { replicas: site.spec.replicas } }, "merge");
        +  }
  tries:
    says: tries to create it, and patches it in any case
    edits:
      operator.ts: |
        -  const deployment = api.apply(path, deploymentFor(site), { fieldManager: "websites", force: true });
        +  try {
        +    api.create(deployments, deploymentFor(site));
        +  } catch (error) {
        +    if (error.reason !== "AlreadyExists") throw error;
        +  }
        +  const deployment = api.patch(path, { spec: { replicas: site.spec.replicas } }, "merge");
  watches:
    says: waits for changes in place of sleeping
    edits:
      operator.ts: |
        +const changes = api.watch(websites);
         while (true) {
        @@
        -  sleep(3000);
        +  api.next(changes, 3000);
  other-name:
    says: adds a suffix to the Deployment's name
    edits:
      operator.ts: |
        -      name: site.metadata.name,
        +      name: site.metadata.name + "-web",
               ownerReferences: [
        @@
        -  const path = deployments + "/" + site.metadata.name;
        +  const path = deployments + "/" + site.metadata.name + "-web";

wrong:
  owner-without-uid:
    says: hides the error for an owner reference without a uid, so there is never a Deployment to delete
    edits:
      operator.ts: |
        -        { apiVersion: "shop.example.com/v1", kind: "Website", name: site.metadata.name, uid: site.metadata.uid, controller: true },
        +        { apiVersion: "shop.example.com/v1", kind: "Website", name: site.metadata.name, controller: true },
        @@
        -  for (const site of api.list(websites)) reconcile(site);
        +  for (const site of api.list(websites)) try { reconcile(site); } catch (error) { console.log(String(error)); }
    fails: creates
    message: creates/none
  deploys:
    says: the definition makes a Deployment
    answers: { alone: deployment }
    fails: alone
    message: alone/deployment
  runs:
    says: the cluster starts Pods for it
    answers: { alone: pods }
    fails: alone
    message: alone/pods
  creates-always: { says: creates on every call, from: start, fails: follows, message: command-failed }
  once:
    says: looks once
    edits:
      operator.ts: |
        -while (true) {
        +{
    fails: follows
    message: follows/ended
  creates-once:
    says: creates what is missing, and leaves what is there
    edits:
      operator.ts: |
        -  const deployment = api.apply(path, deploymentFor(site), { fieldManager: "websites", force: true });
        +  if (!api.list(deployments).some((one) => one.metadata.name === site.metadata.name)) {
        +    api.create(deployments, deploymentFor(site));
        +  }
        +  const deployment = api.get(path);
    fails: follows
  no-owner:
    says: no owner reference
    edits:
      operator.ts: |
        -    metadata: {
        -      name: site.metadata.name,
        -      ownerReferences: [
        -        { apiVersion: "shop.example.com/v1", kind: "Website", name: site.metadata.name, uid: site.metadata.uid, controller: true },
        -      ],
        -    },
        +    metadata: { name: site.metadata.name },
    fails: cleans-up
  remembers:
    says: acts when the website has changed, and on nothing else
    edits:
      operator.ts: |
        +const known = {};
         const websites = "/apis/shop.example.com/v1/namespaces/default/websites";
        @@
        -  const deployment = api.apply(path, deploymentFor(site), { fieldManager: "websites", force: true });
        +  if (!api.list(deployments).some((one) => one.metadata.name === site.metadata.name)) {
        +    api.create(deployments, deploymentFor(site));
        +  }
        +  if (known[site.metadata.name] !== site.spec.replicas) {
        +    api.patch(path, { spec: { replicas: site.spec.replicas } }, "merge");
        +    known[site.metadata.name] = site.spec.replicas;
        +  }
        +  const deployment = api.get(path);
    fails: repairs
  silent:
    says: reports nothing
    edits:
      operator.ts: |
        -  const ready = deployment.status?.readyReplicas ?? 0;
        -  if (site.status?.ready !== ready) {
        -    api.patch(websites + "/" + site.metadata.name + "/status", { status: { ready } }, "merge");
        -  }
    fails: reports
  wrong-door:
    says: writes the status with the object
    edits:
      operator.ts: |
        -    api.patch(websites + "/" + site.metadata.name + "/status", { status: { ready } }, "merge");
        +    api.patch(websites + "/" + site.metadata.name, { status: { ready } }, "merge");
    fails: reports
  what-was-wished:
    says: reports what was wished
    edits:
      operator.ts: |
        -  const ready = deployment.status?.readyReplicas ?? 0;
        +  const ready = 99;
    fails: reports
  omits-zero:
    says: expects readyReplicas even when no Pod is ready
    edits:
      operator.ts: |
        -  const ready = deployment.status?.readyReplicas ?? 0;
        +  const ready = deployment.status?.readyReplicas;
    fails: reports
    message: reports/none-ready
  busy:
    says: looks five times a second
    edits:
      operator.ts: |
        -  sleep(3000);
        +  sleep(200);
    fails: no-busy-loop
  ends-when-empty:
    says: ends when there is no website
    edits:
      operator.ts: |
        @@
           for (const site of api.list(websites)) reconcile(site);
        +  if (api.list(websites).length === 0) break;
    fails: runs-on
  never-zero:
    says: treats zero replicas as one
    edits:
      operator.ts: |
        -      replicas: site.spec.replicas,
        +      replicas: site.spec.replicas || 1,
    fails: follows
    message: follows/others

harmless:
  comment:
    says: a comment
    edits:
      operator.ts: |
        +// mine
         const websites = "/apis/shop.example.com/v1/namespaces/default/websites";
  print:
    says: prints a line when it begins
    edits:
      operator.ts: |
        +console.log("begin");
         while (true) {
  slower:
    says: looks every four seconds
    edits:
      operator.ts: |
        -  sleep(3000);
        +  sleep(4000);

blind:
  right:
    - says: Applies an owned Deployment and patches the status
      from: start
      edits:
        operator.ts: |
          -// Called for each Website on every pass. Rewrite this function.
           function reconcile(site) {
          -  api.create(deployments, deploymentFor(site));
          +  const name = site.metadata.name;
          +  const desired = deploymentFor(site);
          +  desired.metadata.ownerReferences = [
          +    { apiVersion: "shop.example.com/v1", kind: "Website", name, uid: site.metadata.uid, controller: true },
          +  ];
          +  const actual = api.apply(deployments + "/" + name, desired, { fieldManager: "website-operator", force: true });
          +  const ready = actual.status?.readyReplicas ?? 0;
          +  if (site.status?.ready !== ready) {
          +    api.patch(websites + "/" + name + "/status", { status: { ready } }, "merge");
          +  }
    - says: Creates or patches an owned Deployment and retries on the next pass after a race
      from: start
      edits:
        operator.ts: |
          -// Called for each Website on every pass. Rewrite this function.
           function reconcile(site) {
          -  api.create(deployments, deploymentFor(site));
          +  const name = site.metadata.name;
          +  const desired = deploymentFor(site);
          +  desired.metadata.ownerReferences = [
          +    { apiVersion: "shop.example.com/v1", kind: "Website", name, uid: site.metadata.uid, controller: true },
          +  ];
          +  try {
          +    let actual = api.list(deployments).find((one) => one.metadata.name === name);
          +    if (!actual) actual = api.create(deployments, desired);
          +    if (actual.spec.replicas !== site.spec.replicas) {
          +      api.patch(deployments + "/" + name, { spec: { replicas: site.spec.replicas } }, "merge");
          +    }
          +    const ready = actual.status?.readyReplicas ?? 0;
          +    if (site.status?.ready !== ready) {
          +      api.patch(websites + "/" + name + "/status", { status: { ready } }, "merge");
          +    }
          +  } catch (error) {
          +    console.log("will retry " + name);
          +  }
    - says: Applies an owned Deployment and writes its ready count to the status
      from: start
      edits:
        operator.ts: |
          -    metadata: { name: site.metadata.name },
          +    metadata: {
          +      name: site.metadata.name,
          +      ownerReferences: [{ apiVersion: "shop.example.com/v1", kind: "Website", name: site.metadata.name, uid: site.metadata.uid, controller: true }],
          +    },
          @@
          -// Called for each Website on every pass. Rewrite this function.
          +// Called for each Website on every pass.
           function reconcile(site) {
          -  api.create(deployments, deploymentFor(site));
          +  const name = site.metadata.name;
          +  try {
          +    api.apply(deployments + "/" + name, deploymentFor(site), { fieldManager: "websites", force: true });
          +    const ready = api.get(deployments + "/" + name).status?.readyReplicas ?? 0;
          +    if (site.status?.ready !== ready) api.patch(websites + "/" + name + "/status", { status: { ready } }, "merge");
          +  } catch (error) {
          +    if (error.code !== 404 && error.code !== 409) throw error;
          +  }
    - says: Creates or patches the Deployment, tolerates races and counts the ready Pods itself
      from: start
      edits:
        operator.ts: |
          -    metadata: { name: site.metadata.name },
          +    metadata: {
          +      name: site.metadata.name,
          +      ownerReferences: [{ apiVersion: "shop.example.com/v1", kind: "Website", name: site.metadata.name, uid: site.metadata.uid }],
          +    },
          @@
          -// Called for each Website on every pass. Rewrite this function.
          +// Called for each Website on every pass.
           function reconcile(site) {
          -  api.create(deployments, deploymentFor(site));
          +  const name = site.metadata.name;
          +  try {
          +    const found = api.list(deployments).find((deployment) => deployment.metadata.name === name);
          +    if (!found) {
          +      api.create(deployments, deploymentFor(site));
          +    } else if (found.spec.replicas !== site.spec.replicas) {
          +      api.patch(deployments + "/" + name, { spec: { replicas: site.spec.replicas } }, "merge");
          +    }
          +    const ready = api
          +      .list("/api/v1/namespaces/default/pods")
          +      .filter((pod) => pod.metadata.labels?.website === name && !pod.metadata.deletionTimestamp)
          +      .filter((pod) => (pod.status?.conditions ?? []).some((c) => c.type === "Ready" && c.status === "True")).length;
          +    api.patch(websites + "/" + name + "/status", { status: { ready } }, "merge");
          +  } catch (error) {
          +    if (error.code !== 404 && error.code !== 409) throw error;
          +  }
          @@
          -  sleep(3000);
          +  sleep(4000);
  wrong:
    - says: Copies spec.replicas to status.ready instead of the number of ready Pods
      from: start
      edits:
        operator.ts: |
          -// Called for each Website on every pass. Rewrite this function.
           function reconcile(site) {
          -  api.create(deployments, deploymentFor(site));
          +  const name = site.metadata.name;
          +  const desired = deploymentFor(site);
          +  desired.metadata.ownerReferences = [
          +    { apiVersion: "shop.example.com/v1", kind: "Website", name, uid: site.metadata.uid, controller: true },
          +  ];
          +  const actual = api.apply(deployments + "/" + name, desired, { fieldManager: "website-operator", force: true });
          +  const ready = site.spec.replicas;
          +  if (site.status?.ready !== ready) {
          +    api.patch(websites + "/" + name + "/status", { status: { ready } }, "merge");
          +  }
    - says: Applies only when the Website changes, so a change to the replicas of the Deployment is not reverted
      from: start
      edits:
        operator.ts: |
          -// Called for each Website on every pass. Rewrite this function.
          +const seen = {};
          +
           function reconcile(site) {
          -  api.create(deployments, deploymentFor(site));
          +  const name = site.metadata.name;
          +  const desired = deploymentFor(site);
          +  desired.metadata.ownerReferences = [
          +    { apiVersion: "shop.example.com/v1", kind: "Website", name, uid: site.metadata.uid, controller: true },
          +  ];
          +  const version = site.metadata.uid + "/" + site.spec.replicas;
          +  if (seen[name] !== version) {
          +    api.apply(deployments + "/" + name, desired, { fieldManager: "website-operator", force: true });
          +    seen[name] = version;
          +  }
          +  const actual = api.get(deployments + "/" + name);
          +  const ready = actual.status?.readyReplicas ?? 0;
          +  if (site.status?.ready !== ready) {
          +    api.patch(websites + "/" + name + "/status", { status: { ready } }, "merge");
          +  }
    - says: Omits the status update when no Pod is ready, so status.ready is stale after scaling to zero
      from: start
      edits:
        operator.ts: |
          -// Called for each Website on every pass. Rewrite this function.
           function reconcile(site) {
          -  api.create(deployments, deploymentFor(site));
          +  const name = site.metadata.name;
          +  const desired = deploymentFor(site);
          +  desired.metadata.ownerReferences = [
          +    { apiVersion: "shop.example.com/v1", kind: "Website", name, uid: site.metadata.uid, controller: true },
          +  ];
          +  const actual = api.apply(deployments + "/" + name, desired, { fieldManager: "website-operator", force: true });
          +  const ready = actual.status?.readyReplicas;
          +  if (ready) api.patch(websites + "/" + name + "/status", { status: { ready } }, "merge");
    - says: Reports the number of existing Pods instead of the ready ones
      from: start
      edits:
        operator.ts: |
          -    metadata: { name: site.metadata.name },
          +    metadata: {
          +      name: site.metadata.name,
          +      ownerReferences: [{ apiVersion: "shop.example.com/v1", kind: "Website", name: site.metadata.name, uid: site.metadata.uid, controller: true }],
          +    },
          @@
          -// Called for each Website on every pass. Rewrite this function.
          +// Called for each Website on every pass.
           function reconcile(site) {
          -  api.create(deployments, deploymentFor(site));
          +  const name = site.metadata.name;
          +  try {
          +    api.apply(deployments + "/" + name, deploymentFor(site), { fieldManager: "websites", force: true });
          +    const ready = api.get(deployments + "/" + name).status?.replicas ?? 0;
          +    if (site.status?.ready !== ready) api.patch(websites + "/" + name + "/status", { status: { ready } }, "merge");
          +  } catch (error) {
          +    if (error.code !== 404 && error.code !== 409) throw error;
          +  }
    - says: Treats zero replicas as one, although the Deployment must follow spec.replicas
      from: start
      edits:
        operator.ts: |
          -    metadata: { name: site.metadata.name },
          +    metadata: {
          +      name: site.metadata.name,
          +      ownerReferences: [{ apiVersion: "shop.example.com/v1", kind: "Website", name: site.metadata.name, uid: site.metadata.uid, controller: true }],
          +    },
               spec: {
          -      replicas: site.spec.replicas,
          +      replicas: site.spec.replicas || 1,
          @@
          -// Called for each Website on every pass. Rewrite this function.
          +// Called for each Website on every pass.
           function reconcile(site) {
          -  api.create(deployments, deploymentFor(site));
          +  const name = site.metadata.name;
          +  try {
          +    api.apply(deployments + "/" + name, deploymentFor(site), { fieldManager: "websites", force: true });
          +    const ready = api.get(deployments + "/" + name).status?.readyReplicas ?? 0;
          +    if (site.status?.ready !== ready) api.patch(websites + "/" + name + "/status", { status: { ready } }, "merge");
          +  } catch (error) {
          +    if (error.code !== 404 && error.code !== 409) throw error;
          +  }
    - says: Treats a missing status as zero, so that status.ready is never written for a Website that starts with no ready Pods
      from: start
      edits:
        operator.ts: |
          -    metadata: { name: site.metadata.name },
          +    metadata: {
          +      name: site.metadata.name,
          +      ownerReferences: [{ apiVersion: "shop.example.com/v1", kind: "Website", name: site.metadata.name, uid: site.metadata.uid, controller: true }],
          +    },
          @@
          -// Called for each Website on every pass. Rewrite this function.
          +// Called for each Website on every pass.
           function reconcile(site) {
          -  api.create(deployments, deploymentFor(site));
          +  const name = site.metadata.name;
          +  try {
          +    api.apply(deployments + "/" + name, deploymentFor(site), { fieldManager: "websites", force: true });
          +    const ready = api.get(deployments + "/" + name).status?.readyReplicas ?? 0;
          +    if ((site.status?.ready ?? 0) !== ready) api.patch(websites + "/" + name + "/status", { status: { ready } }, "merge");
          +  } catch (error) {
          +    if (error.code !== 404 && error.code !== 409) throw error;
          +  }

redundant:
  creates: says that the program has not even begun
evidence:
  alone: { recording: test/parity/data/keys/api.txt }
