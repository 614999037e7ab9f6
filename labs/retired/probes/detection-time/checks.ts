import { type Fault, trace, type TraceLine, type World } from "@workbook/engine";
import { linesSince } from "../../../authoring/small-world.ts";
import { APPLY_STARTER, inPod, inSeconds, observe, show, SHOW_PODS, timeUntil } from "../../../authoring/steps.ts";
import { killsIn, probeResultChangesIn, startsIn } from "../../../checks/pod-lines.ts";
import { advance, advanceWhen, inject } from "../../../checks/unrecorded.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";

const POD_NAMES = ["hang", "unready", "delay", "slow-start", "delayed-ready", "budget"] as const;
type PodName = (typeof POD_NAMES)[number];

const firstKill: Reaction = (lines, pod) => killsIn(lines, pod)[0]?.line;

const REACTIONS_TO_FAULT: Readonly<Record<string, readonly [change: string, reaction: Reaction]>> = {
  hang: ["hang", firstKill],
  unready: ["break", (lines, pod) => probeResultChangesIn(lines, "readiness", pod)[0]],
  delay: ["hang", firstKill],
};

const REACTIONS_TO_START: Readonly<Record<string, Reaction>> = {
  "slow-start": firstSuccess("startup"),
  "delayed-ready": firstSuccess("readiness"),
  budget: firstKill,
};

const PERIOD_MILLIS_MAX = 10_000;

/** The step between the fault times that `worstPhase` tries. */
const PHASE_MILLIS = 500;

const RUNS: readonly Run[] = [
  ...Object.entries(REACTIONS_TO_FAULT).map(([pod, [change, reaction]]): Run => {
    const hasReacted = (lines: readonly TraceLine[]): boolean => reaction(lines, pod) !== undefined;
    return {
      start: waitUntilStarted,
      steps: [
        ({ world }) => [`sleep ${worstPhase(world, inPod(pod, change), hasReacted) / 1000}`],
        { remark: "worst-moment" },
        inPod(pod, change),
        ...timeUntil(pod, ({ recent }) => hasReacted(recent)),
        "sleep 1",
        show(`kubectl get pod ${pod}`),
      ],
    };
  }),
  {
    start: "opened",
    steps: [
      APPLY_STARTER,
      "sleep 70",
      SHOW_PODS,
      ...Object.entries(REACTIONS_TO_START).map(([pod, reaction]) =>
        observe(
          pod,
          ({ lines }) => inSeconds((reaction(lines, pod)?.at ?? Number.NaN) - (startsIn(lines, pod)[0]?.at ?? 0)),
          ({ lines }) => reaction(lines, pod),
        ),
      ),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => POD_NAMES.every((pod) => startsIn(trace(world), pod).length > 0),
  faults: () => [{ atMillis: 120_000, told: "faults", steps: [{ faults: FAULTS }] }],
  runs: RUNS,
};

const FAULTS: readonly Fault[] = [
  containerFault("hang", "hang"),
  containerFault("unready", "break"),
  containerFault("delay", "hang"),
];

function containerFault(pod: PodName, change: string): Fault {
  return { kind: "container", namespace: "default", pod, change };
}

/** The event that ends the wait for a Pod. */
type Reaction = (lines: readonly TraceLine[], pod: string) => TraceLine | undefined;

function firstSuccess(probe: string): Reaction {
  return (lines, pod) => probeResultChangesIn(lines, probe, pod).find((line) => line.facts?.["result"] === "success");
}

function waitUntilStarted(world: World): World {
  return advance(world, { for: 120_000 });
}

/** How long to wait so that the fault goes unnoticed for the longest time. */
function worstPhase(world: World, change: Fault, hasReacted: (lines: readonly TraceLine[]) => boolean): number {
  const phases = Array.from({ length: PERIOD_MILLIS_MAX / PHASE_MILLIS }, (_, index) => index * PHASE_MILLIS);
  const times = phases.map((phase) => {
    const start = advance(world, { for: phase });
    const reacted = advanceWhen(inject(start, change), (now) => hasReacted(linesSince(start, now)), 60_000).world;
    return reacted.simulation.now - start.simulation.now;
  });
  return phases[times.indexOf(Math.max(...times))] ?? 0;
}
