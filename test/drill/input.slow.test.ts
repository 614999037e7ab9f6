import {
  assumptionsOf,
  type DrillInput,
  type DrillNote,
  type DrillPlan,
  planDrills,
  replayDrill,
  runDrill,
} from "@workbook/labs";
import { record } from "@workbook/engine";
import { expect, test } from "vitest";
import { HARDENED } from "./applications.ts";

function planOf(files: DrillInput["files"], rest: Partial<DrillInput> = {}): DrillPlan {
  const plan = planDrills({ files, ...rest });
  if (plan.kind === "refused") throw new Error(JSON.stringify(plan.problems));
  return plan;
}

const listed = (notes: readonly DrillNote[]): string[] =>
  notes.map(({ subject, message }) => `${subject} ${message.id}`);
const idsOf = ({ overview }: DrillPlan): string[] => overview.workloads.map(({ id }) => id);

const PASSWORD = "hunter2-hunter2";

const DATABASE = `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db, namespace: shop }
spec:
  serviceName: db
  selector: { matchLabels: { app: db } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], storageClassName: gp3, resources: { requests: { storage: 1Ti } } }
  template:
    metadata: { labels: { app: db } }
    spec:
      serviceAccountName: db
      priorityClassName: critical
      runtimeClassName: gvisor
      imagePullSecrets: [{ name: registry }]
      nodeSelector: { disk: ssd }
      securityContext: { runAsNonRoot: true }
      readinessGates: [{ conditionType: example.com/registered }]
      volumes: [{ name: settings, configMap: { name: settings } }]
      initContainers:
        - { name: migrate, image: "\${IMAGE}", command: [migrate] }
        - { name: proxy, image: proxy, restartPolicy: Always, readinessProbe: { exec: { command: [check] } } }
      containers:
        - { name: exporter, image: exporter, ports: [{ name: metrics, containerPort: 9187 }] }
        - name: db
          image: postgres:18
          resources: { requests: { cpu: 64, memory: 512Gi }, limits: { nvidia.com/gpu: 1 } }
          env:
            - { name: COPY, value: ${PASSWORD} }
            - { name: USER, valueFrom: { secretKeyRef: { name: db, key: user } } }
          ports: [{ name: sql, containerPort: 5432 }]
          readinessProbe: { exec: { command: [pg_isready, ${PASSWORD}] } }
          lifecycle: { preStop: { exec: { command: [sh, -c, "sleep 5; stop ${PASSWORD}"] } } }
          volumeMounts: [{ name: data, mountPath: /data }]
---
apiVersion: v1
kind: List
items:
  - { apiVersion: v1, kind: Secret, metadata: { name: db, namespace: shop }, stringData: { password: ${PASSWORD} } }
  - apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: { name: db, namespace: shop }
    spec: { scaleTargetRef: { apiVersion: apps/v1, kind: StatefulSet, name: db }, minReplicas: 2, maxReplicas: 9 }
  - { apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: deny, namespace: shop }, spec: { podSelector: {} } }
  - { apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: db }, spec: { ingressClassName: alb } }
  - { apiVersion: monitoring.coreos.com/v1, kind: ServiceMonitor, metadata: { name: db } }
  - { apiVersion: v1, kind: Pod, metadata: { name: test, namespace: shop, labels: { app: db }, annotations: { helm.sh/hook: test } } }
`;

const HEADLESS = JSON.stringify({
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: "db", namespace: "shop", creationTimestamp: null },
  spec: {
    clusterIP: "None",
    publishNotReadyAddresses: true,
    selector: { app: "db" },
    ports: [
      { name: "metrics", port: 9187 },
      { name: "sql", port: 5432, targetPort: "sql" },
    ],
  },
});

test("an application that needs much from its cluster runs unedited, and each stand-in and skip is listed", () => {
  const plan = planOf({
    "db.yaml": `\uFEFF${DATABASE.replaceAll("\n", "\r\n")}`,
    "service.json": HEADLESS,
    "README.md": "# kind: of a shop",
    "compose.yaml": "services: {}",
    "template.yml": "a: {% if b %}",
  });
  const { workloads, standIns, skipped, untried } = plan.overview;
  expect(workloads).toMatchObject([
    { id: "shop/statefulset/db", replicas: 2, targets: [{ container: "db", containerPort: 5432 }] },
  ]);
  expect(untried).toEqual([]);
  expect(listed(standIns)).toEqual([
    "shop/configmap/settings standInMissing",
    "shop/secret/registry standInMissing",
    "shop/serviceaccount/db standInMissing",
    "priorityclass/critical standInMissing",
    "runtimeclass/gvisor standInMissing",
    "storageclass/gp3 standInMissing",
    "disk standInLabel",
    "shop/persistentvolumeclaim/data-db-* standInVolume",
    "shop/service/db standInHeadless",
    "shop/horizontalpodautoscaler/db standInAutoscaler",
    "shop/statefulset/db standInProbe",
    "shop/statefulset/db standInHook",
    "shop/statefulset/db standInSleep",
    "shop/statefulset/db standInInit",
    "shop/statefulset/db standInFields",
    "shop/statefulset/db standInRoom",
    "ingressclass/alb standInIngress",
  ]);
  expect(listed(skipped)).toEqual([
    "shop/service/db skippedPorts",
    "shop/secret/db skippedObject",
    "shop/networkpolicy/deny skippedRestriction",
    "ingress/db skippedObject",
    "servicemonitor/db skippedCustom",
    "shop/pod/test skippedHook",
    "README.md skippedFile",
    "compose.yaml skippedFile",
    "template.yml badYaml",
  ]);
  const result = runDrill(plan, "shop/statefulset/db", "rollout");
  expect(result.status).toBe("passed");
  const world = result.replay && replayDrill(plan, result.replay).recording.frames.at(-1)?.world;
  expect(JSON.stringify([plan.overview, result, world && record(world)])).not.toContain(PASSWORD);
});

test.each([
  ["a misspelled field", HARDENED.replace("readinessProbe", "readyProbe"), "deployment/web refused"],
  [
    "a field of the wrong type",
    HARDENED.replace("  maxUnavailable: 1", "  maxUnavailable: [1]"),
    "deployment/web refused",
  ],
  ["a removed version", HARDENED.replace("apps/v1", "extensions/v1beta1"), "deployment/web removedVersion"],
  ["no replicas", HARDENED.replace("replicas: 2", "replicas: 0"), "deployment/web noReplicas"],
  ["an unknown port", HARDENED.replace("targetPort: http", "targetPort: web"), "deployment/web noPort"],
  [
    "a mistyped selector",
    HARDENED.replace("selector: { app: web }", "selector: { app: wbe }"),
    "service/web selectsNothing",
  ],
  [
    "another kind",
    HARDENED.replace("apps/v1\nkind: Deployment", "argoproj.io/v1alpha1\nkind: Rollout"),
    "rollout/web unsupportedKind",
  ],
])("a workload with %s is reported as not tried", (_, text, expected) => {
  const plan = planOf({ "web.yaml": text });
  expect([idsOf(plan), listed(plan.overview.untried)]).toEqual([[], [expected]]);
});

test("the Pods in an export do not count as workloads", () => {
  const pod =
    "apiVersion: v1\nkind: Pod\nmetadata: { name: a, labels: { app: web }, ownerReferences: [{ name: web }] }";
  expect(planOf({ "all.yaml": `${HARDENED}---\n${pod}` }).overview.untried).toEqual([]);
});

test("a version that another file replaces is reported as not tried", () => {
  const plan = planOf({ "dev.yaml": HARDENED.replace("replicas: 2", "replicas: 1"), "prod.yaml": HARDENED });
  expect(plan.overview.untried).toMatchObject([{ subject: "deployment/web", origin: { file: "dev.yaml" } }]);
});

const CHART = {
  "web/Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0\n",
  "web/values.yaml": "replicas: 1\n",
  "web/templates/all.yaml": HARDENED.replace("replicas: 2", "replicas: {{ .Values.replicas }}"),
};

test("a chart is rendered with its values, and a kustomization without its base", () => {
  const files = { ...CHART, "mine.yaml": "replicas: 3" };
  expect(planOf(files, { values: ["mine.yaml"] }).overview.workloads).toMatchObject([
    { replicas: 3, origin: { file: "web/templates/all.yaml" } },
  ]);
  expect(planOf(CHART, { set: ["replicas=4"] }).overview.workloads).toMatchObject([{ replicas: 4 }]);
  const overlay = planOf({
    "base/kustomization.yaml": "resources: [web.yaml]",
    "base/web.yaml": HARDENED,
    "base/old.yaml": HARDENED,
    "prod/kustomization.yaml": "resources: [../base]\nnamespace: prod",
  });
  expect([idsOf(overlay), overlay.overview.untried]).toEqual([["prod/deployment/web"], []]);
  expect(listed(overlay.overview.skipped)).toEqual(["base/old.yaml skippedUnused"]);
});

test("bad YAML gets its file, line and cause", () => {
  expect(planDrills({ files: { "a.yaml": HARDENED, "b.yaml": "kind: A\n---\nkind: B\n\tname: c\n" } })).toMatchObject({
    problems: [
      { file: "b.yaml", line: expect.toBeOneOf([3, 4]), message: { facts: { cause: expect.stringContaining("tab") } } },
    ],
  });
});

const secretWith = (value: string): DrillInput["files"] => ({
  "secret.yaml": `apiVersion: v1\nkind: Secret\nmetadata: { name: a }\nstringData:\n  password: ${value}\n`,
});

const generating = (fields: string): DrillInput["files"] => ({
  "kustomization.yaml": `secretGenerator:\n  - { name: a, ${fields} }`,
});
const withSchema = (rule: object): DrillInput["files"] => ({
  ...CHART,
  "web/values.yaml": `dsn: ${PASSWORD}`,
  "web/values.schema.json": JSON.stringify({
    $schema: "http://json-schema.org/draft-07/schema#",
    properties: { dsn: rule },
  }),
});

test.each<[string, DrillInput]>([
  ["a literal without a key", { files: generating(`literals: [${PASSWORD}]`) }],
  ["the literal beside it", { files: generating(`literals: [a=${PASSWORD}, b]`) }],
  ["an env file", { files: { ...generating("envs: [a.txt]"), "a.txt": `${PASSWORD}\n${PASSWORD}` } }],
  ["a literal among the files", { files: generating(`files: [a=${PASSWORD}]`) }],
  ["a schema's pattern", { files: withSchema({ pattern: "^a" }) }],
  ["a schema's format", { files: withSchema({ format: "ipv4" }) }],
  ["a setting with a comma", { files: CHART, set: [`a=b,c.${PASSWORD}`] }],
  ["a setting with a bracket", { files: CHART, set: [`a=b,c[${PASSWORD}]`] }],
  [
    "a values file",
    {
      files: { ...CHART, "web/templates/a.yaml": "{{ fail .Values.dsn }}", "mine.yaml": `dsn: a ${PASSWORD}` },
      values: ["mine.yaml"],
    },
  ],
  ["an alias", { files: secretWith(`*${PASSWORD}`) }],
  ["a tag", { files: secretWith(`!!int ${PASSWORD}`) }],
  ["a template", { files: secretWith(`{{ ${PASSWORD} }}`) }],
  ["a kustomization", { files: { ...secretWith(`*${PASSWORD}`), "kustomization.yaml": "resources: [secret.yaml]" } }],
  ["a setting", { files: { ...CHART, "web/templates/a.yaml": "{{ fail .Values.a }}" }, set: [`a=${PASSWORD}`] }],
  [
    "a value",
    {
      files: {
        ...CHART,
        "web/templates/a.yaml": "{{ fail .Values.password }}",
        "web/values.yaml": `password: ${PASSWORD}`,
      },
    },
  ],
  [
    "a refusal",
    { files: { ...secretWith(PASSWORD), "web.yaml": HARDENED.replace("name: web\n", `name: ${PASSWORD}_\n`) } },
  ],
])("the error about %s does not quote a Secret", (_, input) => {
  const plan = planDrills(input);
  const problems = plan.kind === "refused" ? plan.problems : plan.overview.untried;
  expect(problems).toHaveLength(1);
  expect(JSON.stringify(problems)).not.toContain(PASSWORD);
});

test.each([
  ["a Service's target", HARDENED.replace("targetPort: http", "targetPort: 9090"), ["assumedTargetPort"]],
  ["a probe's port", HARDENED.replace("/ready, port: http", "/ready, port: 9090"), ["assumedProbePort"]],
  [
    "a target beside probes alone",
    HARDENED.replace(/.*containerPort.*\n/, "")
      .replaceAll("port: http", "port: 8080")
      .replace("Port: http", "Port: 9090"),
    ["assumedTargetPort"],
  ],
  ["nothing", HARDENED, []],
])("the assumptions name %s as undeclared", (_, text, expected) => {
  const [, ...ports] = planOf({ "web.yaml": text }).overview.workloads.flatMap(assumptionsOf);
  expect(ports).toMatchObject(expected.map((id) => ({ id, facts: { port: 9090, ports: "8080" } })));
});

test("a removed API version is named with its replacement, and an autoscaler or budget in one still counts", () => {
  const { workloads, standIns, skipped } = planOf({
    "web.yaml": `${HARDENED.replace("policy/v1", "policy/v1beta1")}---
apiVersion: autoscaling/v2beta1
kind: HorizontalPodAutoscaler
metadata: { name: web }
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }
  minReplicas: 3
  maxReplicas: 4
  metrics: [{ type: Resource, resource: { name: cpu, targetAverageUtilization: 50 } }]
---
{ apiVersion: policy/v1beta1, kind: PodDisruptionBudget, metadata: { name: none }, spec: { selector: {} } }
---
{ apiVersion: extensions/v1beta1, kind: Ingress, metadata: { name: web } }
---
{ apiVersion: policy/v1beta1, kind: PodSecurityPolicy, metadata: { name: web } }`,
  }).overview;
  expect(workloads).toMatchObject([{ replicas: 3 }]);
  expect([...standIns, ...skipped].map(({ message: { id, facts } }) => [id, facts?.["current"]])).toEqual([
    ["standInVersion", "policy/v1"],
    ["standInVersion", "autoscaling/v2"],
    ["standInAutoscaler", undefined],
    ["removedVersion", "policy/v1"],
    ["removedVersion", "networking.k8s.io/v1"],
    ["removedKind", undefined],
  ]);
});

test("an example in a comment of values.yaml hides no word of an error", () => {
  const files = {
    ...CHART,
    "web/values.yaml": `labels: {}\n#   key1: value\n# password: ${PASSWORD}`,
    "web/templates/a.yaml": `{{ fail "set a value other than ${PASSWORD}" }}`,
  };
  expect(JSON.stringify(planDrills({ files }))).toContain("set a value other than ***");
});
