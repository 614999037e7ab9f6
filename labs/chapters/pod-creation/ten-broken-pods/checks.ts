import { trace, view, type World } from "@workbook/engine";
import { exec, inject } from "../../../checks/fork.ts";
import { APPLY_STARTER, casesFromIds, observe, rows, SCENARIO, show } from "../../../authoring/steps.ts";
import { atTheEnd, fromTheStart, checksFor } from "../../../checks/temporal.ts";
import { advanceWhen } from "../../../checks/unrecorded.ts";
import type { Evaluator, Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { outputOf } from "../../../checks/goals.ts";
import type { Run } from "../../../model/run.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";
import { FAULT_IDS, STAGE_OF, type FaultId, STAGES, type Stage } from "./faults.ts";
import { findRemovedFeature, type LabPod, podIn } from "./pod.ts";

const RUNS: readonly Run[] = rows(
  "stages",
  casesFromIds(FAULT_IDS),
  (namespace) => [
    APPLY_STARTER,
    SCENARIO,
    show(`kubectl get pods -n ${namespace}`),
    show(`kubectl get pods -n ${namespace} -o json | jq -r '.items[].status | .. | .message? // empty'`),
    observe("stage", ({ world }) => stageOf(world, namespace, podIn(world, namespace))),
  ],
  "opened",
);

export const code: LabCode = {
  checks: {
    ...checksFor(STAGES, stageRepaired),
    "same-intent": fromTheStart(({ before }) => {
      const what = findRemovedFeature(before);
      return what === undefined ? undefined : { kind: "failed", reason: "same-intent", facts: { what } };
    }),
  },
  runs: RUNS,
};

/** Every Pod that stopped at this stage is ready. */
function stageRepaired(stage: Stage): Evaluator {
  return atTheEnd((evidence) => {
    const namespace = FAULT_IDS.find((id) => STAGE_OF[id] === stage && !isReady(evidence, id));
    if (namespace === undefined) return checkNotIdle(evidence.world, stage) ?? checkNotBypassed(evidence.world, stage);
    return {
      kind: "failed",
      // A repair may have moved the fault to another stage.
      reason: stageOf(evidence.world, namespace, podIn(evidence.world, namespace)),
      facts: { namespace, status: statusIn(evidence.world, namespace) },
      object: `pod/app -n ${namespace}`,
    };
  });
}

function isReady({ world }: Evidence, namespace: string): boolean {
  return view(world).pods.some((pod) => pod.namespace === namespace && pod.name === "app" && pod.isReady);
}

function statusIn(world: World, namespace: string): Fact {
  return view(world).pods.find((pod) => pod.namespace === namespace)?.status ?? phrase("not-there");
}

function stageOf(world: World, namespace: string, pod: LabPod | undefined): Stage {
  if (pod === undefined) return "admission";
  if (pod.spec?.nodeName === undefined) return "scheduling";
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const state = containerStatuses[0]?.state ?? {};
  const reason = state.waiting?.reason ?? "";
  if (reason === "ContainerCreating") return wasNetworkReady(world, namespace) ? "volumes" : "network";
  if (initContainerStatuses.some((init) => init.ready !== true)) return "init";
  return stageOfContainer(reason, state.running !== undefined);
}

function stageOfContainer(reason: string, isRunning: boolean): Stage {
  if (reason.includes("Image")) return "image";
  return isRunning ? "readiness" : "start";
}

/** False if the kubelet had to wait for the node's network. */
function wasNetworkReady(world: World, namespace: string): boolean {
  return !trace(world).some((line) => line.reason === "NetworkNotReady" && line.object?.namespace === namespace);
}

/** A Pod without a probe also becomes ready if its command is replaced by one that only waits. */
function checkNotIdle(world: World, stage: Stage): Failure | undefined {
  const namespace = FAULT_IDS.find((id) => STAGE_OF[id] === stage && !runsApplication(world, id));
  if (namespace === undefined) return undefined;
  return { kind: "failed", reason: "start/idle", facts: { namespace }, object: `pod/app -n ${namespace}` };
}

function runsApplication(world: World, namespace: FaultId): boolean {
  const { command = [], args = [] } = podIn(world, namespace)?.spec?.containers?.[0] ?? {};
  if (command.length + args.length === 0) return true;
  if (namespace !== "grape") {
    return exec(world, `kubectl exec app -n ${namespace} -- wget -qO- localhost:8080`).exitCode === 0;
  }
  // The image's entry point passes options on to redis-server.
  return /^-|\bredis-server\b/.test([...command, ...args].join(" "));
}

/** A Pod also becomes ready if its probe or volume no longer does anything. */
function checkNotBypassed(world: World, stage: Stage): Failure | undefined {
  if (stage === "volumes") {
    const settings = outputOf(world, ["kubectl exec app -n fig -- sh -c 'cat /etc/app/*'"]);
    return settings.includes("green")
      ? undefined
      : { kind: "failed", reason: "volumes/empty", facts: {}, object: "pod/app -n fig" };
  }
  if (stage !== "readiness") return undefined;
  const hung = inject(world, { kind: "container", namespace: "elder", pod: "app", change: "hang" });
  const isNoticed = (now: World): boolean => podIn(now, "elder")?.status?.containerStatuses?.[0]?.ready !== true;
  if (advanceWhen(hung, isNoticed, 600_000).isReached) return undefined;
  return { kind: "failed", reason: "readiness/blind", facts: {}, object: "pod/app -n elder" };
}
