import { combinedPatch, type DrillId, type DrillResult, runDrill, settlePatches } from "@workbook/labs";
import { describe, expect, test } from "vitest";
import { reasonForOnePod } from "../../labs/kinds/drill/state.ts";
import { HARDENED } from "./applications.ts";
import {
  annotated,
  BUDGET,
  inContainer,
  inPod,
  joined,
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

const ONE = withReplicas(1);
const STATEFUL = withoutLine(ONE, "strategy").replace("Deployment", "StatefulSet");
const env = (...pairs: readonly string[]): string =>
  inContainer(`env: [${pairs.map((pair) => pair.replace(/(\w+)=(.*)/, "{ name: $1, value: '$2' }")).join()}]`, ONE);
const mounted = (path: string, source = "emptyDir: {}"): string =>
  inPod(`volumes: [{ name: v, ${source} }]`, inContainer(`volumeMounts: [{ name: v, mountPath: ${path} }]`, ONE));
const autoscaled = (most: number): string =>
  joined(
    ONE,
    `{ apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: { name: web }, spec: { scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }, maxReplicas: ${most} } }`,
  );
const scaled = (least: number): string =>
  joined(
    ONE,
    `{ apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: { name: web }, spec: { scaleTargetRef: { name: web }, minReplicaCount: ${least} } }`,
  );
const TCP_PROBED = inContainer("readinessProbe: { tcpSocket: { port: http } }", withoutLine(ONE, "Probe"));
const idleProbe = (field: string): string =>
  inContainer(`${field}: { exec: { command: [echo, ok] } }`, withoutLine(ONE, "Probe"));
const CALLER = inContainer("env: [{ name: API, value: 'http://web:80' }]", WORKLOAD.replaceAll(": web", ": front"));

test.each([
  ["nothing special", ONE, undefined],
  ["a declaration", annotated("replication: single", ONE), "noPatchSingle"],
  ["a declaration against a sign", annotated("replication: safe", mounted("/data")), undefined],
  ["a declaration against a disk", annotated("replication: safe", withClaim("ReadWriteOnce", ONE)), "noPatchVolume"],
  ["a shared claim", withClaim("ReadWriteMany", ONE), "noPatchStorage"],
  ["a directory of the node", mounted("/srv", "hostPath: { path: /srv }"), "noPatchStorage"],
  ["a data volume", mounted("/var/lib/app"), "noPatchStorage"],
  ["a scratch volume", mounted("/var/cache/app"), undefined],
  ["an identity", STATEFUL, "noPatchIdentity"],
  ["a database's port", ONE.replace("8080", "5432"), "noPatchPort"],
  ["a server's password", env("POSTGRES_PASSWORD=a"), "noPatchSetting"],
  ["a client's password", env("POSTGRES_PASSWORD=a", "POSTGRES_HOST=db"), undefined],
  ["an embedded database", env("DATABASE_URL=sqlite:///a"), "noPatchSetting"],
  ["sessions in memory", env("SESSION_STORE=memory"), "noPatchSetting"],
  ["a data directory", inContainer("args: [--data-dir, /a]", ONE), "noPatchSetting"],
  ["Recreate", ONE.replace(/strategy: .*/, "strategy: { type: Recreate }"), "noPatchStrategy"],
  ["sticky sessions", ONE.replace("  ports: [{ port", "  sessionAffinity: ClientIP\n$&"), "noPatchSessions"],
  ["a schedule", env("REPORT_CRON=@daily"), "noPatchWork"],
  ["a controller", inContainer("command: [/controller]", ONE), "noPatchWork"],
  ["a collector", ONE.replace("web:1", "stats-collector:1"), "noPatchWork"],
  ["an elected controller", inContainer("command: [/controller, --leader-elect]", ONE), undefined],
  ["no election", inContainer("args: [--leader-elect=false]", ONE), "noPatchWork"],
  ["no store or probe", withoutLine(ONE, "Probe"), "noPatchMemory"],
  ["a store, but no probe", withoutLine(env("DATABASE_HOST=db"), "Probe"), undefined],
  ["a readiness probe that always succeeds", idleProbe("readinessProbe"), "noPatchMemory"],
  ["a liveness probe that always succeeds", idleProbe("livenessProbe"), "noPatchMemory"],
  ["only a TCP probe", TCP_PROBED, undefined],
  [
    "the probe of a patch, merged into the source",
    TCP_PROBED.replace("port: http } }", "port: 8080 }, periodSeconds: 2 }"),
    "noPatchMemory",
  ],
  ["only a TCP probe, and callers", joined(TCP_PROBED, CALLER), "noPatchMemory"],
  [
    "an unseen configuration",
    inContainer("args: [--config=/conf/a.yaml]", mounted("/conf", "configMap: { name: a }")),
    "noPatchConfiguration",
  ],
])("a workload with %s may get a second Pod only if that is safe", (_, text, expected) => {
  expect(planFor(text).subjects.map((subject) => reasonForOnePod(subject)?.id)).toEqual([expected]);
});

test.each<[string, string, DrillId, string]>([
  ["a private database", STATEFUL.replace("8080", "5432"), "node-loss", "single-replica,noPatchPort"],
  ["a host port", ONE.replace("8080", "8080, hostPort: 80"), "node-loss", "single-replica,noPatchHostPort"],
  ["an autoscaler for one", autoscaled(1), "node-loss", "single-replica,noPatchMaximum"],
  ["KEDA at zero", scaled(0), "node-loss", "single-replica,noPatchScaler"],
  ["KEDA at three", scaled(3), "node-loss", "passed"],
  ["a hook", withHook("exec: { command: [/flush] }"), "rollout", "unknown-pre-stop,noPatchHook"],
  [
    "a single writer",
    annotated("replication: single", withoutLine(ONE, "preStop")),
    "rollout",
    "no-pre-stop,noPatchOverlap",
  ],
  [
    "a broker that calls itself",
    withoutLine(env("QUORUM=1@web:80"), "Probe"),
    "bad-release",
    "no-readiness-probe,noPatchBootstrap",
  ],
  [
    "a store that a rollout erases",
    withoutLine(mounted("/data"), "preStop"),
    "rollout",
    "no-pre-stop,noPatchEphemeral",
  ],
  [
    "a program from a volume",
    withoutLine(inContainer("command: [/shared/run]", mounted("/shared")), "Probe"),
    "bad-release",
    "no-readiness-probe,noPatchWrapper",
  ],
  [
    "a budget that guards data",
    STATEFUL.replace("replicas: 1", "replicas: 2").replace("  maxUnavailable: 1", "  maxUnavailable: 0"),
    "drain",
    "blocking-budget,noPatchBudget",
  ],
])("%s gets no harmful patch", (...[, text, drill, expected]) => {
  expect(verdictOf(text, drill)).toBe(expected);
});

test("the patch for a store without a persistent volume warns that it erases the data", () => {
  const { patch } = resultOf(withoutLine(mounted("/data"), "Probe"), "bad-release");
  expect(patch?.changes.map(({ id }) => id)).toEqual(["change readiness", "change erases data"]);
});

test("the probe of an earlier patch does not make a second Pod look safe", () => {
  const text = withoutLine(ONE, "Probe");
  const { subjects } = planFor(text, { patches: [resultOf(text, "bad-release").patch?.text ?? ""] });
  expect(subjects.map((it) => [it.pod.containers[0]?.readinessProbe?.periodSeconds, reasonForOnePod(it)?.id])).toEqual([
    [2, "noPatchMemory"],
  ]);
});

test("a patch leaves the number of replicas to an autoscaler", () => {
  const { text = "" } = resultOf(autoscaled(5), "node-loss").patch ?? {};
  expect([text.includes("minReplicas: 2"), text.includes("Deployment")]).toEqual([true, false]);
});

test("a pause leaves the application the time that it had to stop", () => {
  const { patch } = resultOf(withoutLine(HARDENED, "preStop").replace("Seconds: 30", "Seconds: 10"), "rollout");
  expect(patch?.text).toContain("terminationGracePeriodSeconds: 15");
});

describe("a new budget", () => {
  test("is shared by a Deployment and its canary, so that every drain ends", () => {
    const text = joined(withReplicas(1, WORKLOAD), withReplicas(1, sibling("canary")), SERVICE);
    const plan = planFor(text);
    const patch = combinedPatch(
      settlePatches(
        plan,
        plan.subjects.map(({ id }) => runDrill(plan, id, "drain")),
      ),
    );
    expect(patch.match(/PodDisruptionBudget/g)).toHaveLength(1);
    expect(runDrill(planFor(text, { patches: [patch] }), "deployment/canary", "drain").status).toBe("passed");
  });

  test("leaves out the Pods of a Job, and takes no name that is in use", () => {
    const job =
      "{ apiVersion: batch/v1, kind: Job, metadata: { name: a }, spec: { template: { metadata: { labels: { app: web, task: a } } } } }";
    const { patch } = resultOf(joined(WORKLOAD, SERVICE, job, BUDGET.replace("app: web", "app: other")), "drain");
    expect(patch?.text).toMatch(/name: web-deployment\n[^]*key: task\s+operator: NotIn/);
  });
});

test("a patch that blocks the drain of another workload is withheld, even if that drill did not run", () => {
  const other = HARDENED.replaceAll(": web", ": other");
  const plan = planFor(
    joined(withoutLine(HARDENED, "preStop"), other, withoutLine(HARDENED, "preStop").replaceAll(": web", ": third")),
  );
  const [first, third] = ["deployment/web", "deployment/third"].map((id) => runDrill(plan, id, "rollout"));
  const overlapping = BUDGET.replace("name: web", "name: second").replace("app: web", "app: other");
  const harmful = { ...first, patch: { ...first?.patch, text: overlapping } } as DrillResult;
  expect(settlePatches(plan, [harmful, third as DrillResult]).map(({ patch, noPatch }) => noPatch ?? patch)).toEqual([
    { id: "noPatchTogether", facts: { workload: "deployment/other", drill: "drain" } },
    third?.patch,
  ]);
});

test.each([
  ["httpGet: { path: /live, port: http, scheme: HTTPS }", "scheme: HTTPS"],
  ["grpc: { port: 8080, service: live }", "service: live"],
  ["tcpSocket: { port: 10254 }", "port: 10254"],
  ["httpGet: { port: 10254, httpHeaders: [{ name: Key, value: hidden }] }", "port: 10254"],
])("a new startup probe keeps the settings of the liveness probe with %s", (handler, kept) => {
  const probe = `livenessProbe: { ${handler}, timeoutSeconds: 6, terminationGracePeriodSeconds: 7 }`;
  const { patch } = resultOf(inContainer(probe, withoutLine(HARDENED, "/live")), "slow-start");
  for (const line of [kept, "timeoutSeconds: 6", "terminationGracePeriodSeconds: 7"])
    expect(patch?.text).toContain(line);
  expect(patch?.text).not.toContain("hidden");
});

test("a patch keeps the surge that the manifest has chosen", () => {
  const surging = HARDENED.replace("maxUnavailable: 0, maxSurge: 1", "maxUnavailable: 2, maxSurge: 2");
  expect(resultOf(surging, "bad-release").patch?.text).toMatch(/rollingUpdate:\s+maxUnavailable: 0\n(?! +maxSurge)/);
});
