import type { World } from "@workbook/engine";
import { type Check, type Lab, simplestOf } from "@workbook/labs";
import { homeFilesOf } from "../console/files.ts";
import type { LabState } from "./lab-state.ts";
import { hasLoadFailed } from "./parts.ts";
import { step } from "./run.ts";

/** Each wait is longer, so that a check that never holds here costs few looks. */
const WAITS_MILLIS = [2000, 3000, 5000, 10_000, 15_000, 25_000];

/** A picture repeats its own requests this long after a change. */
const PICTURE_MILLIS = 2000;

/** A grade looks ahead, so a step can be done while its Pods are still starting. This lets the picture catch up with it. */
export function settle(state: LabState, ids: readonly string[]): void {
  if (state.running !== undefined || state.past !== undefined) return;
  const checks = state.lab.checks.filter(({ id }) => ids.includes(id));
  for (const millis of WAITS_MILLIS) {
    if (holdIn(state.lab, state.head, checks)) break;
    step(state, state.head.simulation.now + millis);
  }
  step(state, state.head.simulation.now + PICTURE_MILLIS);
}

/** Only checks of a state are judged, because the others need the lab's faults. */
function holdIn(lab: Lab, world: World, checks: readonly Check[]): boolean {
  const drawn = simplestOf(lab);
  const submission = { files: homeFilesOf(world), answers: {}, commands: [] };
  const evidence = {
    lab,
    submission,
    drawn,
    world,
    before: world,
    lines: [],
    ran: [],
    truth: {},
    forkedAt: world.simulation.now,
    isOver: true,
  };
  const hasNoFaults = orFalse(() => lab.play.moves(drawn, world).length === 0);
  return checks
    .filter(({ kind }) => kind === "yaml" || (kind === "at the end" && hasNoFaults))
    .every((check) => orFalse(() => check.judge(evidence).kind === "passed"));
}

/** Checks and moves expect an answer that was handed in, and may not find its objects yet. */
function orFalse(judge: () => boolean): boolean {
  try {
    return judge();
  } catch (error) {
    if (hasLoadFailed()) throw error;
    return false;
  }
}
