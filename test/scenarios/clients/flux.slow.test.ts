// The surprises that teams meet with Flux, and the rules behind them. Source: the specification of Kustomization in
// fluxcd/kustomize-controller 1.8.
import { readFileSync } from "node:fs";
import { boot, digest, exec, record, replay, workers, type World, writeFile } from "@workbook/engine";
import { expect, test } from "vitest";

const URL = "https://git.workbook.example/shop.git";

function deployment(image: string, replicas = "replicas: 2, "): string {
  const container = `{name: web, image: "${image}", resources: {requests: {cpu: 100m}}}`;
  const template = `{metadata: {labels: {app: web}}, spec: {containers: [${container}]}}`;
  return `apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {${replicas}selector: {matchLabels: {app: web}}, template: ${template}}\n`;
}

const configMap = (name: string, metadata = ""): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}${metadata}}\n`;

function kustomization(name: string, spec = "path: ./web, prune: true"): string {
  const common = "interval: 1m, targetNamespace: default, sourceRef: {kind: GitRepository, name: shop}";
  return `apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: ${name}, namespace: flux-system}\nspec: {${common}, ${spec}}\n`;
}

function run(world: World, script: string): World {
  const done = exec(world, `set -e; ${script}\nset +e`);
  if (done.exitCode !== 0) throw new Error(done.terminal);
  return done.world;
}

/** Commits the files, deletes those that are null, and lets Flux deliver the commit. */
function ship(world: World, files: Readonly<Record<string, string | null>>): World {
  const changed = Object.entries(files).reduce((next, [path, text]) => writeFile(next, `/home/learner/shop/${path}`, text), world);
  return run(changed, "git add -A; git commit -qm Change; git push -q; flux reconcile source git shop; sleep 10");
}

const printed = (world: World, line: string): string => exec(world, line).terminal;
const web = (world: World, path: string): string => printed(world, `kubectl get deployment web -o jsonpath='{${path}}'`);
const imageOf = (world: World): string => web(world, "..image");
const readyOf = (world: World, name = "web"): string =>
  printed(world, `kubectl get ks ${name} -n flux-system -o jsonpath='{range .status.conditions[?(@.type=="Ready")]}{.reason}: {.message}{end}'`);

const files = { "web/web.yaml": deployment("nginx:1.27"), "cluster/web.yaml": kustomization("web") };
const start = run(
  Object.entries(files).reduce(
    (world, [path, text]) => writeFile(world, `/home/learner/shop/${path}`, text),
    boot({ ...workers(2), addOns: ["flux", "metrics-server"] }, { seed: 1 }),
  ),
  `git config --global user.name Ana; git config --global user.email ana@example.com
  cd shop; git init -q -b main; git add .; git commit -qm First; git remote add origin ${URL}; git push -qu origin main
  flux create source git shop --url=${URL} --branch=main
  flux create kustomization cluster --source=shop --path=./cluster --prune --interval=10m
  sleep 15`,
);

test("a push is delivered within the source's interval, and a recording repeats it", () => {
  const world = run(start, "sed -i s/1.27/1.28/ web/web.yaml; git commit -qam Update; git push -q; sleep 60");
  expect([imageOf(start), imageOf(world)]).toEqual(["nginx:1.27", "nginx:1.28"]);
  expect(readyOf(world)).toBe(`ReconciliationSucceeded: Applied revision: main@sha1:${printed(world, "git rev-parse HEAD").trim()}`);
  expect(digest(replay(record(world)))).toBe(digest(world));
});

test("kubectl's edits are undone, another manager's survive, and suspending keeps all", () => {
  const edits = `kubectl scale deployment web --replicas=4; kubectl label deployment web by=kubectl
    kubectl label deployment web kept=yes --field-manager=flux-client-side-apply; sleep 65`;
  const stateOf = (world: World): readonly string[] => [".spec.replicas", ".metadata.labels.by", ".metadata.labels.kept"].map((path) => web(world, path));
  expect(stateOf(run(start, edits))).toEqual(["2", "", "yes"]);
  const suspended = run(start, `flux suspend kustomization web; ${edits}`);
  expect(stateOf(suspended)).toEqual(["4", "kubectl", "yes"]);
  expect(stateOf(run(suspended, "flux resume kustomization web"))).toEqual(["2", "", "yes"]);
});

test("an HPA fights with replicas, and dropping the field while Flux owns it leaves one Pod for a moment", () => {
  const scaled = run(start, "kubectl autoscale deployment web --min=4 --max=6; sleep 20");
  const reverted = run(scaled, "flux reconcile kustomization web --timeout=1s || true");
  expect([web(scaled, ".spec.replicas"), printed(reverted, "kubectl events --for deployment/web")]).toEqual([
    "4",
    expect.stringContaining("from 4 to 2"),
  ]);
  const omitted = { "web/web.yaml": deployment("nginx:1.27", "") };
  expect(web(ship(start, omitted), ".spec.replicas")).toBe("1");
  const settled = run(ship(scaled, omitted), "sleep 30; flux reconcile kustomization web");
  expect(web(settled, ".spec.replicas")).toBe("4");
});

test("flux diff shows a field that leaves the file, and kubectl diff does not", () => {
  const edited = writeFile(start, "/home/learner/shop/web/web.yaml", deployment("nginx:1.27", ""));
  expect(exec(edited, "kubectl diff -f web")).toMatchObject({ terminal: "", exitCode: 0 });
  expect(printed(edited, "flux diff kustomization web --path=web")).toContain("spec.replicas\n± value change\n- 2\n+ 1\n");
});

test("flux diff misses a field that kubectl has added", () => {
  const edited = run(start, "kubectl set env deployment/web A=b");
  expect(exec(edited, "flux diff kustomization web --path=web")).toMatchObject({ terminal: "", exitCode: 0 });
});

test("renaming a Kustomization deletes its objects, except the protected ones", () => {
  const protection = ", annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}";
  const before = ship(start, { "web/data.yaml": configMap("data", protection), "web/cache.yaml": configMap("cache") });
  const uids = (world: World): readonly string[] => printed(world, "kubectl get cm data cache -o jsonpath='{..uid}'").split(" ");
  const waiting = "path: ./web, prune: true, dependsOn: [{name: cluster}]";
  const after = run(ship(before, { "cluster/web.yaml": kustomization("site", waiting) }), "sleep 30");
  expect(uids(after).map((uid, index) => uid === uids(before)[index])).toEqual([true, false]);
  expect(web(after, ".metadata.uid")).not.toBe(web(before, ".metadata.uid"));
});

test.each([
  ["path: ./web, prune: true", "", "NotFound"],
  ["path: ./web, prune: false", "", "web"],
  ["path: ./web, prune: true, deletionPolicy: Orphan", "", "web"],
  ["path: ./web, prune: true", "flux suspend kustomization web", "web"],
])("deleting a Kustomization with %s after '%s' leaves %s", (spec, line, left) => {
  const world = run(ship(start, { "cluster/web.yaml": `# Changed\n${kustomization("web", spec)}` }), line);
  expect(printed(run(world, "kubectl delete ks web -n flux-system"), "kubectl get deploy web -o name 2>&1 | grep -o 'NotFound\\|web$'")).toBe(`${left}\n`);
});

test("a custom resource without its definition stops the batch, and dependsOn orders the two", () => {
  const widget = "apiVersion: example.com/v1\nkind: Widget\nmetadata: {name: one}\n";
  const blocked = ship(start, { "web/widget.yaml": widget, "web/web.yaml": deployment("nginx:1.28") });
  expect([readyOf(blocked), imageOf(blocked)]).toEqual([
    'ReconciliationFailed: Widget/default/one dry-run failed: no matches for kind "Widget" in version "example.com/v1"\n',
    "nginx:1.27",
  ]);
  const ordered = ship(blocked, { "cluster/web.yaml": kustomization("web", "path: ./web, prune: true, dependsOn: [{name: kinds}]") });
  expect(readyOf(ordered)).toMatch(/^DependencyNotReady: dependency 'flux-system\/kinds' not found/);
  const version = "{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}";
  const definition = `apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: widgets.example.com}
spec: {group: example.com, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: [${version}]}\n`;
  const fixed = run(ship(ordered, { "kinds/widget.yaml": definition, "cluster/kinds.yaml": kustomization("kinds", "path: ./kinds, prune: true") }), "sleep 30");
  expect([printed(fixed, "kubectl get widgets -o name"), imageOf(fixed)]).toEqual(["widget.example.com/one\n", "nginx:1.28"]);
});

test("a bad release returns after a rollback, and stays away after a revert", () => {
  const rolledBack = run(ship(start, { "web/web.yaml": deployment("nginx:1.28") }), "kubectl rollout undo deployment web");
  const later = run(rolledBack, "sleep 65");
  const reverted = run(later, "git revert --no-edit HEAD; git push; sleep 125");
  expect([rolledBack, later, reverted].map(imageOf)).toEqual(["nginx:1.27", "nginx:1.28", "nginx:1.27"]);
});

test("an edited Job stops all delivery, and forcing it runs it again", () => {
  const job = (word: string, metadata = ""): string => `apiVersion: batch/v1\nkind: Job\nmetadata: {name: migrate${metadata}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: [echo, ${word}]}]}}}\n`;
  const blocked = ship(ship(start, { "web/job.yaml": job("one") }), { "web/job.yaml": job("two"), "web/web.yaml": deployment("nginx:1.28") });
  expect([readyOf(blocked), imageOf(blocked)]).toEqual([
    expect.stringMatching(/^ReconciliationFailed: Job\/default\/migrate dry-run failed \(Invalid\): .*field is immutable/),
    "nginx:1.27",
  ]);
  const forced = ship(blocked, { "web/job.yaml": job("two", ", annotations: {kustomize.toolkit.fluxcd.io/force: enabled}") });
  expect([printed(forced, "kubectl logs job/migrate"), imageOf(forced)]).toEqual(["two\n", "nginx:1.28"]);
});

test("a new image under the same tag changes nothing, and a new tag does", () => {
  const image = "registry.workbook.example/public/site";
  const publish = (world: World, text: string, tag: string): World =>
    run(world, `mkdir -p ../app; printf 'FROM nginx:1.27\\nRUN echo ${text} > /version\\n' > ../app/Dockerfile
    docker login registry.workbook.example -u learner -p secret; docker build -q -t ${image}:${tag} ../app; docker push ${image}:${tag}`);
  const versionOf = (world: World): string => printed(run(world, "sleep 40"), "kubectl exec deploy/web -- cat /version");
  const first = ship(publish(start, "one", "v1"), { "web/web.yaml": deployment(`${image}:v1`) });
  const same = run(publish(first, "two", "v1"), "flux reconcile kustomization web --with-source");
  const next = ship(publish(same, "two", "v2"), { "web/web.yaml": deployment(`${image}:v2`) });
  expect([versionOf(same), versionOf(next)]).toEqual(["one\n", "two\n"]);
});

test("the fix waits until the broken release's health check times out", () => {
  const waiting = ship(start, { "cluster/web.yaml": kustomization("web", "path: ./web, prune: true, wait: true, timeout: 2m") });
  const fixed = run(ship(ship(waiting, { "web/web.yaml": deployment("nginx:typo") }), { "web/web.yaml": deployment("nginx:1.28") }), "sleep 60");
  expect([readyOf(fixed), imageOf(fixed)]).toEqual(["Progressing: Reconciliation in progress", "nginx:typo"]);
  const later = run(fixed, "sleep 70");
  expect([readyOf(later), imageOf(later)]).toEqual([expect.stringMatching(/^ReconciliationSucceeded/), "nginx:1.28"]);
  expect(printed(later, "flux events --for Kustomization/web --types Warning")).toMatch(
    /HealthCheckFailed.*health check failed after 2m0\S*s: timeout waiting for: \[Deployment\/default\/web status: 'InProgress'\]/,
  );
});

test.each([
  [{ "web/web.yaml": null }, /^ArtifactFailed: kustomization path not found: stat \S+\/web: no such file/],
  [{ "web/values.yaml": "replicas: 3\n" }, /^BuildFailed: failed to decode Kubernetes YAML from \S+values.yaml: missing Resource metadata/],
  [{ "web/kustomization.yaml": "resources: [gone.yaml]\n" }, /^BuildFailed: kustomize build failed: accumulating resources/],
  [{ "cluster/web.yaml": kustomization("web", "prune: true, postBuild: {substitute: {a: b}}") }, /not simulated: spec.postBuild$/],
  [{ "cluster/web.yaml": kustomization("web", "path: ./web, prune: true, serviceAccountName: robot") }, /serviceaccount:flux-system:robot" cannot/],
])("a failure keeps what runs: %j", (changes, message) => {
  const world = ship(start, changes);
  expect([readyOf(world), imageOf(world)]).toEqual([expect.stringMatching(message), "nginx:1.27"]);
});

test("a Kustomization's own fields change the build, and an empty directory prunes everything", () => {
  const spec = "path: ./web, prune: true, images: [{name: nginx, newTag: alpine}], commonMetadata: {labels: {team: a}}";
  const world = ship(start, { "cluster/web.yaml": kustomization("web", spec) });
  expect([imageOf(world), web(world, ".metadata.labels.team")]).toEqual(["nginx:alpine", "a"]);
  expect(imageOf(ship(start, { "web/web.yaml": null, "web/README.md": "Empty\n" }))).toContain("NotFound");
});

test("nothing is reconciled while the controller has no Pod", () => {
  const scale = "kubectl scale -n flux-system deployment kustomize-controller --replicas";
  const stopped = run(start, `${scale}=0; sleep 2; kubectl scale deployment web --replicas=3; sleep 90`);
  expect([stopped, run(stopped, `${scale}=1; sleep 20`)].map((world) => web(world, ".spec.replicas"))).toEqual(["3", "2"]);
});

test.each(["apiVersion: 1\nkind: A\nmetadata: {name: a}", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: 7}"])(
  "an object whose identity is not text fails the build: %j",
  (text) => {
    expect(readyOf(ship(start, { "web/odd.yaml": text }))).toMatch(/^BuildFailed: failed to decode Kubernetes apiVersion/);
  },
);

test("the real definitions allow a Kustomization without a spec, which is left alone", () => {
  const optional = `[{"op": "remove", "path": "/spec/versions/0/schema/openAPIV3Schema/required"}]`;
  const world = run(
    start,
    `kubectl patch crd kustomizations.kustomize.toolkit.fluxcd.io --type=json -p '${optional}'; sleep 2
    kubectl create -f - <<< '${kustomization("bare").replace(/spec:.*/, "")}'`,
  );
  const shipped = ship(world, { "web/web.yaml": deployment("nginx:1.28") });
  expect([imageOf(shipped), printed(shipped, "flux get ks bare; flux reconcile ks bare")]).toEqual([
    "nginx:1.28",
    expect.stringMatching(/waiting to be reconciled[^]*has no spec/),
  ]);
});

test("the manual's example installs Flux in a cluster without it, and a Pod can be traced to its repository", () => {
  const page = readFileSync(`${import.meta.dirname}/../../../docs/guide/git-and-flux.md`, "utf8");
  const world = run(boot(workers(1), { seed: 1 }), /```text\n([^`]*)```/.exec(page)?.[1] ?? "false");
  expect(printed(world, "flux trace -n default $(kubectl get pods -o name)")).toMatch(
    /^\nObject: +Pod\/web-[^]*Kustomization: +shop\n[^]*URL: +https:\/\/git.workbook.example\/shop.git\n/,
  );
});

test.each([
  "lifecycle: {postStart: {exec: {command: [ls]}}}",
  "readinessProbe: {httpGet: {port: 80}}",
])("`%s` is removed as a whole, with its defaults, when it leaves Git", (field) => {
  const original = deployment("nginx:1.27");
  const added = ship(start, { "web/web.yaml": original.replace("resources:", `${field}, resources:`) });
  const name = field.split(":")[0];
  expect(web(added, `..${name}`)).not.toBe("");
  expect(web(ship(added, { "web/web.yaml": original }), `..${name}`)).toBe("");
});

test("a Kustomization whose account is gone is deleted without pruning", () => {
  const tenant = run(
    ship(start, { "team/a.yaml": configMap("a") }),
    `kubectl create namespace team; kubectl create serviceaccount robot -n team
    kubectl create rolebinding robot -n team --clusterrole=admin --serviceaccount=team:robot
    flux create kustomization team -n team --source=GitRepository/shop.flux-system --path=./team --prune --target-namespace=team --service-account=robot`,
  );
  expect(printed(tenant, "kubectl delete namespace team --wait=false; sleep 60; kubectl get namespace team")).toContain("NotFound");
  const world = run(tenant, "kubectl delete -n team rolebinding/robot serviceaccount/robot; flux delete ks team -n team -s; sleep 10");
  expect(printed(world, "kubectl get ks -n team; kubectl get cm a -n team -o name")).toMatch(/^No resources.*\nconfigmap\/a/);
  expect(printed(world, "flux events -n team")).toMatch(/unable to prune objects:\s+ConfigMap\/team\/a/);
});

test("a Job that its TTL has deleted counts as healthy", () => {
  const pod = "{restartPolicy: Never, containers: [{name: a, image: busybox, command: [echo]}]}";
  const world = ship(start, {
    "job/job.yaml": `apiVersion: batch/v1\nkind: Job\nmetadata: {name: a}\nspec: {ttlSecondsAfterFinished: 0, template: {spec: ${pod}}}\n`,
    "cluster/job.yaml": kustomization("job", "path: ./job, prune: true, wait: true"),
  });
  expect(readyOf(run(world, "sleep 25"), "job")).toMatch(/^ReconciliationSucceeded/);
});

test("another kind of Flux is a limit of the simulation, and a misspelled one is a mistake", () => {
  const world = ship(start, { "web/a.yaml": "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: a}\n" });
  for (const text of [readyOf(world), printed(world, "kubectl apply -f web/a.yaml")])
    expect(text).toContain("not simulated: Flux's kind HelmRelease");
  expect(printed(world, "sed s/HelmRelease/Release/ web/a.yaml | kubectl apply -f -")).toContain("ensure CRDs");
});

test("flux check reads the cluster, tree descends, and get --watch prints changes", () => {
  expect(printed(start, "flux check --pre")).toMatch(/Kubernetes 1\.36\.\d+ >=1\.33\.0-0\n✔ prerequisites checks passed/);
  expect(printed(start, "flux check")).toMatch(/source-controller: deployment ready[^]*fluxcd\.io\/v1\n✔ all checks passed/);
  expect(printed(start, "flux check -n default")).toMatch(/no controllers found[^]*✗ check failed/);
  expect(printed(start, "flux tree ks cluster")).toContain("└── Kustomization/flux-system/web\n    └── Deployment/default/web");
  expect(printed(start, "(sleep 2; flux suspend ks web) & timeout 5 flux get ks web -w")).toMatch(/False *\tTrue[^]*True\tTrue/);
});
