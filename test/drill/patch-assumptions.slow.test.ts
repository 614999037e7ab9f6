import { type DrillId, runDrill } from "@workbook/labs";
import { expect, test } from "vitest";
import { readinessRemedy } from "../../labs/kinds/drill/probes.ts";
import { savedPatch } from "../../labs/kinds/drill/patches/saved-patch.ts";
import { drillTextIn } from "../../labs/kinds/drill/text/catalog.ts";
import { HARDENED } from "./applications.ts";
import {
  inContainer,
  inPod,
  joined,
  planFor,
  resultOf,
  SERVICE,
  verdictOf,
  withHook,
  withoutLine,
  withReplicas,
  WORKLOAD,
} from "./variants.ts";

const UNPROBED = withoutLine(HARDENED, "Probe").replace("targetPort: http", "targetPort: 8080");
const PORTLESS = withoutLine(UNPROBED, "containerPort");
const WORKER = PORTLESS.replace("  ports: [{ port", "  clusterIP: None\n$&");
const READY = inContainer("readinessProbe: { httpGet: { port: 8080 } }", PORTLESS);
const live = (text: string, handler = "exec: { command: [/alive] }"): string =>
  inContainer(`livenessProbe: { ${handler}, periodSeconds: 7 }`, text);

function savedFor(text: string, drill: DrillId): string {
  const { patch, noPatch } = resultOf(text, drill);
  if (patch === undefined) throw new Error(`no patch: ${noPatch?.id}`);
  return savedPatch(patch.text, [patch], drillTextIn(undefined));
}

test.each([
  ["a worker whose Service only gives it a name", WORKER],
  ["a Pod that declares another port", UNPROBED.replace("containerPort: 8080", "containerPort: 9090")],
  ["a Pod that declares the port for UDP", UNPROBED.replace("containerPort: 8080", "$&, protocol: UDP")],
])("%s gets no probe of the Service's port", (_, text) => {
  expect(verdictOf(text, "bad-release")).toBe("no-readiness-probe,noPatchProbePort");
  expect(verdictOf(live(text), "slow-start")).toBe("no-startup-probe,noPatchProbePort");
});

test("a program from a volume gets no startup probe of its port", () => {
  const mounted = inContainer("volumeMounts: [{ name: v, mountPath: /v }]", inPod("volumes: [{ name: v }]", UNPROBED));
  expect(verdictOf(live(inContainer("command: [/v/run]", mounted)), "slow-start")).toBe(
    "no-startup-probe,noPatchWrapper",
  );
});

test.each([
  ["declares", UNPROBED],
  ["already probes", live(WORKER, "httpGet: { port: 8080 }")],
])("a probe of a port that the Pod %s needs no warning", (_, text) => {
  expect(savedFor(text, "bad-release")).not.toContain("Warning");
});

test.each<[string, string, DrillId, RegExp]>([
  ["the port of a readiness probe", PORTLESS, "bad-release", /Warning: .*`web` listens on port 8080/],
  ["the port of a startup probe", live(PORTLESS), "slow-start", /Warning: .*`web` listens on port 8080/],
  ["the start-up", live(UNPROBED), "slow-start", /start-up of 10 s[^]*liveness probe succeeds as soon as port 8080/],
  [
    "the container that serves",
    withoutLine(READY, "preStop").replace("      containers:\n", "$&        - { name: logs, image: logs }\n"),
    "rollout",
    /Warning: .*port 8080 belongs to `logs`/,
  ],
  ["the lag and the version", withoutLine(HARDENED, "preStop"), "rollout", /within 3 s.*100 ms[^]*Kubernetes 1\.30/],
  ["the image's programs", withHook("exec: { command: [sleep, '1'] }"), "rollout", /images of web are assumed/],
  [
    "the length of a request",
    withoutLine(HARDENED, "preStop").replace("Seconds: 30", "Seconds: 1"),
    "rollout",
    /grace period.*100 ms/,
  ],
  [
    "the Service's clients",
    HARDENED.replace("  ports: [{ port", "  publishNotReadyAddresses: true\n$&"),
    "bad-release",
    /assumes that no client needs/,
  ],
  ["a surge", HARDENED.replace("maxUnavailable: 0", "maxUnavailable: 2"), "bad-release", /both versions.*room/],
  ["a second replica", withReplicas(1), "node-loss", /two replicas.*room.*autoscaler/],
  ["other budgets", joined(WORKLOAD, SERVICE), "drain", /no budget outside the input/],
  [
    "a volume",
    inPod("volumes: [{ name: files, persistentVolumeClaim: { claimName: a } }]", withoutLine(HARDENED, "topology")),
    "node-loss",
    /Warning: .*same data in `files`/,
  ],
])("a saved patch says what it assumes about %s", (...[, text, drill, note]) => {
  expect(savedFor(text, drill)).toMatch(note);
});

test("a probe that would replace a command warns of that", () => {
  const { subjects } = planFor(inContainer("readinessProbe: { exec: { command: [ls, /tmp/ready] } }", UNPROBED));
  const remedies = subjects.map((subject) => readinessRemedy(subject, subject.targets[0]));
  expect(remedies).toMatchObject([{ caveats: [{ id: "caveat replaced command" }] }]);
});

test("a patch's own probe does not confirm its port", () => {
  const plan = planFor(live(PORTLESS), { patches: [savedFor(PORTLESS, "bad-release")] });
  expect(plan.overview.workloads[0]?.assumedPorts.map(({ id }) => id)).toEqual(["assumedListener"]);
  const { patch } = runDrill(plan, "deployment/web", "slow-start");
  expect(patch?.caveats?.map(({ id }) => id)).toContain("caveat port");
});
