import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type DrillOverview, planDrills } from "@workbook/labs";
import { expect, test } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { HARDENED } from "../../../test/drill/applications.ts";
import { directoryWith } from "../../../test/drill/directory.ts";

const object = (version: string, kind: string, fields: string, metadata = "") =>
  `---\n{ apiVersion: ${version}, kind: ${kind}, metadata: { name: web${metadata} }, ${fields} }\n`;
const inContainer = (fields: string) => HARDENED.replace(/^( +)image: .*\n/m, `$&$1${fields}\n`);
const variable = (source: string) => inContainer(`env: [{ name: HOST, valueFrom: { ${source} } }]`);
const volume = (source: string, mounts = "[{ name: v, mountPath: /v }]") =>
  inContainer(`volumeMounts: ${mounts}`).replace("      containers:", `      volumes: [{ name: v, ${source} }]\n$&`);
const ingress = (service: string) =>
  object(
    "networking.k8s.io/v1",
    "Ingress",
    `spec: { rules: [{ http: { paths: [{ backend: { service: ${service} } }] } }] }`,
  );
const route = (backend: string) =>
  object("gateway.networking.k8s.io/v1", "HTTPRoute", `spec: { rules: [{ backendRefs: [${backend}] }] }`);
const autoscaler = (metrics: string) =>
  object(
    "autoscaling/v2",
    "HorizontalPodAutoscaler",
    `spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }, minReplicas: 2, maxReplicas: 4, metrics: [${metrics}] }`,
  );
const limitRange = (metadata = "") =>
  object("v1", "LimitRange", "spec: { limits: [{ type: Container, default: { cpu: 1 } }] }", metadata);
const targeting = (port: string, text = HARDENED) => text.replace("targetPort: http", `targetPort: ${port}`);

const SETTINGS = object("v1", "ConfigMap", "data: { DB_HOST: db }, binaryData: { logo: AA== }");
const SECRET = object("v1", "Secret", "stringData: { password: x }");
const TYPO = variable("configMapKeyRef: { name: web, key: DB_HOSTT }") + SETTINGS;
const ON_CPU = autoscaler(
  "{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 70 } } }",
);

function overviewOf(text: string): DrillOverview {
  const plan = planDrills({ files: { "app.yaml": text } });
  if (plan.kind === "refused") throw new Error(JSON.stringify(plan.problems));
  return plan.overview;
}

test.each([
  ["a variable's key", TYPO, "deployment/web missingKey"],
  [
    "a variable from binary data",
    variable("configMapKeyRef: { name: web, key: logo }") + SETTINGS,
    "deployment/web missingKey",
  ],
  ["a Secret's key", variable("secretKeyRef: { name: web, key: pass }") + SECRET, "deployment/web missingKey"],
  [
    "a volume's item",
    volume("secret: { secretName: web, items: [{ key: a, path: a }] }") + SECRET,
    "deployment/web missingKey",
  ],
  [
    "a key of a workload without a Service",
    TYPO.replace(/kind: Service\n/, "kind: ServiceAccount\n"),
    "deployment/web missingKey",
  ],
  ["a probe's port", HARDENED.replace("/ready, port: http", "/ready, port: htp"), "deployment/web missingProbePort"],
  ["a named target", targeting("htp"), "service/web missingPortName"],
  ["a numbered target", targeting("9090"), "service/web missingPortNumber"],
  ["an Ingress's port", HARDENED + ingress("{ name: web, port: { number: 8080 } }"), "ingress/web missingServicePort"],
  [
    "an Ingress's named port",
    HARDENED + ingress("{ name: web, port: { name: http } }"),
    "ingress/web missingServicePort",
  ],
  ["a route's port", HARDENED + route("{ name: web, port: 81 }"), "httproute/web missingServicePort"],
  ["utilization", HARDENED + ON_CPU, "horizontalpodautoscaler/web missingRequest"],
  ["the default metric", HARDENED + autoscaler(""), "horizontalpodautoscaler/web missingRequest"],
  [
    "a LimitRange elsewhere",
    HARDENED + ON_CPU + limitRange(", namespace: b"),
    "horizontalpodautoscaler/web missingRequest",
  ],
])("%s contradicts", (_, text, expected) => {
  expect(overviewOf(text).contradictions.map(({ subject, message }) => `${subject} ${message.id}`)).toEqual([expected]);
});

test.each([
  ["an optional key", variable("configMapKeyRef: { name: web, key: NONE, optional: true }") + SETTINGS],
  ["envFrom", inContainer("envFrom: [{ configMapRef: { name: web } }, { secretRef: { name: other } }]") + SETTINGS],
  ["a binary item", volume("configMap: { name: web, items: [{ key: logo, path: a }] }") + SETTINGS],
  ["a volume that is not mounted", volume("configMap: { name: web, items: [{ key: a, path: a }] }", "[]") + SETTINGS],
  [
    "a token",
    variable("secretKeyRef: { name: web, key: token }") +
      object("v1", "Secret", "type: kubernetes.io/service-account-token"),
  ],
  ["a port in an argument", targeting("9090", inContainer("args: [--listen=:9090]"))],
  ["matching backends", HARDENED + ingress("{ name: web, port: { number: 80 } }") + route("{ name: web, port: 80 }")],
  ["a backend in another namespace", HARDENED + route("{ name: web, namespace: b, port: 81 }")],
  ["a limit, which is also the request", inContainer("resources: { limits: { cpu: 1 } }") + ON_CPU],
  ["a LimitRange", HARDENED + ON_CPU + limitRange()],
  ["an average value", HARDENED + ON_CPU.replace("Utilization, averageUtilization", "AverageValue, averageValue")],
])("%s is no contradiction", (_, text) => {
  expect(overviewOf(text).contradictions).toEqual([]);
});

test("the command fails, lists what it assumes beside the verdict, and takes a baseline", async () => {
  const home = directoryWith({ "app.yaml": TYPO + ingress("{ name: gone, port: { number: 80 } }") + ON_CPU });
  const drill = (options: string) => runWorkbook(home, `drill app.yaml --drill bad-release ${options}`.split(" "));
  const { code, out } = await drill(
    "--workload web --save-baseline known.yaml --reason old --reporter pretty --reporter junit=out.xml",
  );
  expect(code).toBe(1);
  expect(out).toMatch(/✗ deployment\/web \(app.yaml:1\).*`DB_HOSTT`[^]*! deployment\/web.*`replicas: 2`/);
  expect(out).toMatch(/Assumed to exist.*service\/gone\.\n1 passed, 2 failed, 0 not tried\n$/);
  expect(readFileSync(join(home, "out.xml"), "utf8")).toMatch(/<failure message="It needs the key/);
  expect(await drill("--baseline known.yaml")).toMatchObject({ code: 0, out: expect.stringContaining("2 accepted") });
});
