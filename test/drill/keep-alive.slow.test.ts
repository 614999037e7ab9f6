import { type Assumptions, type DrillId, type DrillResult, runDrill } from "@workbook/labs";
import { expect, test } from "vitest";
import { HARDENED } from "./applications.ts";
import { annotated, inPod, joined, planFor, sibling, withoutLine } from "./variants.ts";

function drill(text: string, assumptions: Partial<Assumptions>, id: DrillId = "rollout"): DrillResult {
  return runDrill(planFor(text, { assumptions: { startSeconds: 3, ...assumptions } }), "deployment/web", id);
}

const MEASURED = withoutLine(HARDENED, "(?:livenessProbe|startupProbe|topologySpread|GracePeriod)");

// The requests that three real rollouts lost with new connections and with kept ones.
// Measured on two nodes of Kubernetes 1.34.3 with iptables, with a Node.js 24 server and 40 requests a second from each client.
test.each([
  ["no readiness probe", withoutLine(MEASURED, "readinessProbe"), "drain", [101, 98, 87], [4, 4, 5]],
  ["no pause", withoutLine(MEASURED, "preStop"), "drain", [29, 23, 34], [5, 5, 8]],
  ["an exit at once", MEASURED, "exit", [0, 0, 0], [5, 9, 5]],
  ["server.close()", MEASURED, "drain", [0, 0, 0], [4, 3, 4]],
  ["Connection: close", annotated('shutdown-delay-seconds: "6"', MEASURED), "close", [0, 0, 0], [0, 0, 0]],
] as const)("with %s, a rollout loses requests if a real one did", (_, text, onSigterm, ...lost) => {
  const simulated = [false, true].map((keepAlive) => drill(text, { onSigterm, keepAlive }).observed.id);
  expect(simulated).toEqual(lost.map((runs) => (Math.max(...runs) > 0 ? "lostRequests" : "noneLost")));
});

const ONLY_PROGRAM = "kept-connections,noPatchProgram";
const NO_PAUSE = withoutLine(HARDENED, "preStop");

test.for<[string, string, Partial<Assumptions>, DrillId, string]>([
  ["every protection", HARDENED, {}, "drain", ONLY_PROGRAM],
  ["every protection", HARDENED, {}, "node-loss", "passed"],
  [
    "an old Pod that stops first",
    HARDENED.replace("maxUnavailable: 0", "maxUnavailable: 1"),
    {},
    "bad-release",
    "passed",
  ],
  ["very short requests", HARDENED, { onSigterm: "exit", requestMillis: 0 }, "rollout", ONLY_PROGRAM],
  ["a long grace period", inPod("terminationGracePeriodSeconds: 600", MEASURED), {}, "rollout", ONLY_PROGRAM],
  ["no pause", NO_PAUSE, {}, "rollout", "no-pre-stop,kept-connections,noPatchBeforeProgram"],
  ["no pause, but closing", NO_PAUSE, { onSigterm: "close" }, "rollout", "no-pre-stop"],
  [
    "requests that outlast the grace period",
    HARDENED,
    { onSigterm: "close", requestMillis: 26_000 },
    "rollout",
    "short-grace-period",
  ],
  ["a peer", joined(HARDENED, sibling("canary")), { onSigterm: "close" }, "drain", "passed"],
])("kept connections with %s (%#)", ([, text, assumptions, id, verdict]) => {
  const { status, causes, noPatch } = drill(text, { ...assumptions, keepAlive: true }, id);
  expect([...causes, ...(noPatch ? [noPatch] : [])].map((it) => it.id).join() || status).toBe(verdict);
});
