import { drillReportOf, runDrill } from "@workbook/labs";
import { describe, expect, test } from "vitest";
import { HARDENED } from "./applications.ts";
import {
  annotated,
  BUDGET,
  inContainer,
  inPod,
  joined,
  listed,
  planFor,
  resultOf,
  SERVICE,
  sibling,
  verdictOf,
  withClaim,
  withHook,
  withoutLine,
  withReplicas,
  WORKLOAD,
} from "./variants.ts";

const service = (name: string, fields: string, app = "web"): string =>
  `{ apiVersion: v1, kind: Service, metadata: { name: ${name} }, spec: { selector: { app: ${app} }, ${fields} } }`;

test.each([
  ["a sleep without its operand", withHook("exec: { command: [sh, -c, sleep, '10'] }"), "broken-pre-stop,noPatchHook"],
  [
    "a readiness command that always succeeds",
    inContainer("readinessProbe: { exec: { command: [sh, -c, '/check || true'] } }", withoutLine(HARDENED, "Probe")),
    "idle-readiness-probe",
  ],
  ["a sleep of 2.1 s", withHook("exec: { command: [sleep, '2.1'] }"), "short-pre-stop"],
  ["a declared delay", annotated("shutdown-delay-seconds: '5'", withHook("exec: { command: [/wait] }")), "passed"],
  ["replicas that share a disk", withClaim("ReadWriteOnce"), "single-node-volume,noPatchVolume"],
  ["a surge beside a disk", withClaim("ReadWriteOnce", withReplicas(1)), "single-node-volume,noPatchRecreate"],
  ["a shared file system", withClaim("ReadWriteMany"), "passed"],
  ["a disk on a fixed node", withClaim("ReadWriteOnce", inPod("nodeName: big")), "passed"],
  ["a disk for one Pod", withClaim("ReadWriteOncePod", inPod("nodeName: big")), "single-node-volume,noPatchVolume"],
  [
    "a second Service that is faulty",
    joined(HARDENED, service("readers", "publishNotReadyAddresses: true, ports: [{ port: 80, targetPort: 8080 }]")),
    "publishes-unready",
  ],
  ["40 replicas, of which 15 may go", withReplicas(40).replace("maxUnavailable: 0", "maxUnavailable: 15"), "passed"],
])("a rollout with %s gets the right verdict", (_, text, expected) => {
  expect(verdictOf(text, "rollout")).toBe(expected);
});

test("a failure says for how long requests were lost", () => {
  const { lostSeconds, isStillLosing } = resultOf(joined(withReplicas(1, WORKLOAD), SERVICE), "drain");
  expect([(lostSeconds ?? 0) > 5 && (lostSeconds ?? 0) < 20, isStillLosing]).toEqual([true, undefined]);
  expect(resultOf(withReplicas(1, withoutLine(HARDENED, "preStop")), "rollout").isStillLosing).toBeUndefined();
  expect(resultOf(withReplicas(1), "node-loss").isStillLosing).toBe(true);
});

describe("workloads behind one Service", () => {
  const one = withReplicas(1, withoutLine(WORKLOAD, "topologySpread"));
  const inPool = (pool: string): string => sibling(pool, inPod(`nodeSelector: { pool: ${pool} }`, one));

  test("survive the loss of a node if they run in different pools", () => {
    const text = joined(inPool("east"), inPool("west"), SERVICE, BUDGET);
    expect(planFor(text).overview.workloads.map(({ peers }) => peers)).toEqual([
      ["deployment/west"],
      ["deployment/east"],
    ]);
    expect([verdictOf(text, "node-loss"), verdictOf(text, "drain")]).toEqual(["passed", "passed"]);
  });

  test("are otherwise spread and budgeted together, without more replicas", () => {
    const text = joined(sibling("a", one), sibling("b", one), SERVICE);
    expect([verdictOf(text, "node-loss"), verdictOf(text, "drain")]).toEqual(["no-spread", "no-budget"]);
  });

  test("are each blamed only for their own faults", () => {
    const plan = planFor(joined(sibling("a", one), sibling("b", withoutLine(one, "preStop")), SERVICE, BUDGET));
    expect(plan.subjects.map(({ id }) => runDrill(plan, id, "drain").status)).toEqual(["passed", "failed"]);
  });

  test("cannot share a disk between their pools", () => {
    const [east = "", claim = ""] = withClaim("ReadWriteOnce", inPool("east")).split("---\n");
    const text = joined(east, east.replaceAll("east", "west"), claim, SERVICE);
    expect(verdictOf(text, "node-loss")).toBe("single-node-volume,noPatchVolume");
  });

  test("do not help a Service that selects only one of them", () => {
    const own = service("east", "ports: [{ port: 80, targetPort: http }]").replace("app: web", "track: east");
    expect(resultOf(joined(inPool("east"), inPool("west"), SERVICE, own), "node-loss").observed.id).toBe("noSurvivor");
  });

  test("do not include one that has the labels but not the port", () => {
    const worker = sibling("jobs", withoutLine(withoutLine(one, "Probe"), "containerPort"));
    const text = joined(one, worker, SERVICE.replace("targetPort: http", "targetPort: 8080"));
    expect(planFor(text).overview.workloads[0]?.peers).toEqual([]);
  });
});

test.each([
  ["metrics", "ports: [{ name: http-metrics, port: 9090 }]", "skippedMetrics", undefined],
  ["web-metrics", "ports: [{ name: https, port: 8443 }]", "skippedMetrics", undefined],
  ["promo", "ports: [{ name: promo, port: 8080 }]", undefined, undefined],
  ["more", "ports: [{ name: a, port: 8080 }, { name: b, port: 53, protocol: UDP }]", "skippedPorts", undefined],
  ["dns", "ports: [{ port: 53, protocol: UDP }]", undefined, "noServicePort"],
  ["typo", "ports: [{ name: a, port: 8080 }, { name: b, port: 81, targetPort: htp }]", undefined, "deadPorts"],
])("whatever the second Service %s does not get is listed", (...[name, fields, skipped, untried]) => {
  const { overview } = planFor(joined(HARDENED, service(name, fields)));
  const notes = [skipped, untried].map((id) => (id === undefined ? [] : [`service/${name} ${id}`]));
  expect([listed(overview.skipped), listed(overview.untried)]).toEqual(notes);
});

test("Services for metrics alone fail nothing, even if they select nothing", () => {
  const ports = "ports: [{ name: metrics, port: 8080 }]";
  const plan = planFor(joined(WORKLOAD, service("web", ports), service("etcd", ports, "etcd")));
  expect(drillReportOf(plan, [])).toMatchObject({ passed: true, workloads: [], untried: [] });
  expect(listed(plan.overview.skipped)).toContain("deployment/web skippedOnlyMetrics");
});

test("a described image that no container has is not tried", () => {
  const images = ["*", "registry.example.com/web", "registry.example.com/wbe", "registry.example.com/web:2"];
  const { overview } = planFor(HARDENED, { assumptions: { images: images.map((image) => ({ image })) } });
  expect(listed(overview.untried)).toEqual(images.slice(2).map((image) => `${image} unmatchedImage`));
});

test("a mistyped annotation is not ignored", () => {
  expect(listed(planFor(annotated("replication: singel", HARDENED)).overview.untried)).toEqual([
    "deployment/web badReplication",
  ]);
});

test("an optional reference needs no stand-in", () => {
  const variable = "env: [{ name: A, valueFrom: { configMapKeyRef: { name: a, key: a, optional: true } } }]";
  const text = inPod("volumes: [{ name: b, secret: { secretName: b, optional: true } }]", inContainer(variable));
  expect(planFor(text).overview.standIns).toEqual([]);
});
