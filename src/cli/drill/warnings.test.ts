// What the drill assumes although the input suggests a mistake.
import { planDrills, runDrill } from "@workbook/labs";
import { expect, test } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { HARDENED } from "../../../test/drill/applications.ts";
import { directoryWith } from "../../../test/drill/directory.ts";

const inContainer = (fields: string, text = HARDENED) => text.replace(/^( +)image: .*\n/m, `$&$1${fields}\n`);
const inPod = (fields: string) => HARDENED.replace("      containers:", `      ${fields}\n$&`);
const object = (kind: string, name: string, more = "") =>
  `---\n{ apiVersion: v1, kind: ${kind}, metadata: { name: ${name}${more} } }\n`;
const reading = (...names: readonly string[]) =>
  inContainer(`envFrom: [${names.map((name) => `{ configMapRef: { name: ${name} } }`).join(", ")}]`);
const livenessOn = (port: number) =>
  HARDENED.replace(/.*startupProbe.*\n/, "").replace("/live, port: http", `/live, port: ${port}`);

const REPEATED_PORT = HARDENED.replace("targetPort: http", "targetPort: 80").replace(
  "/ready, port: http",
  "/ready, port: 80",
);
const MISTYPED = reading("billing-confg") + object("ConfigMap", "billing-config");

function planOf(text: string) {
  const plan = planDrills({ files: { "app.yaml": text } });
  if (plan.kind === "refused") throw new Error(JSON.stringify(plan.problems));
  return plan;
}

const warningsIn = (text: string) => planOf(text).overview.warnings.map(({ message }) => message.facts);

test.each([
  ["a Service and a probe", REPEATED_PORT, { port: 80, users: "`service/web`, `readinessProbe`" }],
  ["a probe", livenessOn(8081), { port: 8081, users: "`livenessProbe`" }],
])("an undeclared port in %s is named with the declared one", (_, text, facts) => {
  expect(warningsIn(text)).toEqual([{ ...facts, ports: "8080" }]);
});

test.each([
  ["a missing letter", MISTYPED, "configmap/billing-config"],
  ["swapped letters", reading("shpo") + object("ConfigMap", "shop"), "configmap/shop"],
  ["a slip beside a right use", reading("shop", "shp") + object("ConfigMap", "shop"), "configmap/shop"],
  ["an old version", reading("shop-v1") + object("ConfigMap", "shop-v2"), "configmap/shop-v2"],
  ["another kind", reading("shop") + object("Secret", "shop"), "secret/shop"],
  ["another namespace", reading("shop") + object("ConfigMap", "shop", ", namespace: b"), "b/configmap/shop"],
  ["an account", inPod("serviceAccountName: runer") + object("ServiceAccount", "runner"), "serviceaccount/runner"],
  [
    "a claim",
    inPod("volumes: [{ name: v, persistentVolumeClaim: { claimName: dta } }]") +
      object("PersistentVolumeClaim", "data"),
    "persistentvolumeclaim/data",
  ],
  [
    "an Ingress's backend",
    `${HARDENED}---\n{ apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: { name: in }, spec: { defaultBackend: { service: { name: webb } } } }`,
    "service/web",
  ],
  ["a workload without a Service", MISTYPED.replace("kind: Service\n", "kind: Other\n"), "configmap/billing-config"],
])("%s is a near miss", (_, text, supplied) => {
  expect(warningsIn(text)).toMatchObject([{ supplied }]);
});

test.each([
  ["a port for health checks", livenessOn(10254)],
  ["a probe's port in an argument", inContainer("args: [--health=:8081]", livenessOn(8081))],
  [
    "a port that gets no requests",
    HARDENED.replace("{ port: 80,", "{ name: metrics, port: 9100 }, { name: http, port: 80,"),
  ],
  ["a port that is a contradiction", HARDENED.replace("targetPort: http", "targetPort: 9090")],
  ["another name", reading("billing") + object("ConfigMap", "shipping")],
  [
    "a sibling",
    reading("zone-a", "zone-b", "shard-1", "shard-2") + object("ConfigMap", "zone-a") + object("ConfigMap", "shard-1"),
  ],
  [
    "a Secret that is named like its ConfigMap",
    inContainer("envFrom: [{ configMapRef: { name: shop } }, { secretRef: { name: shop } }]") +
      object("ConfigMap", "shop"),
  ],
])("%s gets no warning", (_, text) => {
  expect(warningsIn(text)).toEqual([]);
});

test("no startup probe is suggested on a port that is probably wrong", () => {
  const resultFor = (port: number) => runDrill(planOf(livenessOn(port)), "deployment/web", "slow-start");
  expect(resultFor(80).noPatch).toMatchObject({ id: "noPatchProbePort", facts: { port: 80 } });
  expect(resultFor(10254).patch?.caveats).toMatchObject([{ id: "caveat port", facts: { port: 10254 } }]);
});

test("each reporter has the warnings beside its verdict, and they fail nothing", async () => {
  const text = inContainer("envFrom: [{ configMapRef: { name: billing-confg } }]", REPEATED_PORT);
  const home = directoryWith({ "app.yaml": text + object("ConfigMap", "billing-config") });
  const both = String.raw`port 80, .*only 8080[^]*billing-confg.*billing-config`;
  for (const [reporter, expected] of Object.entries({
    pretty: `${both}.*\\n\\nAssumed to exist.*\\n1 passed, 0 failed, 0 not tried\\n$`,
    markdown: `^## .*\\n\\nAssumed to exist.*\\n\\n### Warnings\\n\\n.*${both}`,
    json: `"warnings": [^]*${both}[^]*"assumed"`,
    junit: `failures="0"[^]*<system-out>warning: .*${both}`,
    sarif: `"level": "note"[^]*${both}`,
    github: `::notice .*1 passed.*${both}`,
  })) {
    const { code, out } = await runWorkbook(home, [
      "drill",
      "app.yaml",
      "--drill=bad-release",
      `--reporter=${reporter}`,
    ]);
    expect([code, out], reporter).toEqual([0, expect.stringMatching(expected)]);
  }
});
