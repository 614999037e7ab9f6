import type { World } from "@workbook/engine";
import { type Check, type Lab, simplestOf } from "@workbook/labs";
import { homeFilesOf } from "../console/files.ts";
import type { LabState } from "./lab-state.ts";
import { hasLoadFailed } from "./parts.ts";

/**
 * The checks that hold in the learner's cluster as it is now. Only checks of a state are judged, because the others need the lab's faults.
 * Guards and other checks that hold at the start are left out, because only a grade sees everything that an answer did.
 */
export function metChecks({ lab, head, start }: LabState): readonly string[] {
  const met = passingChecksIn(lab, head, lab.checks);
  const unclassified = met.filter((check) => !holdsAtStart.has(check));
  const vacuous = passingChecksIn(lab, start, unclassified);
  for (const check of unclassified) holdsAtStart.set(check, vacuous.includes(check));
  return met.filter((check) => holdsAtStart.get(check) === false).map(({ id }) => id);
}

const holdsAtStart = new WeakMap<Check, boolean>();

function passingChecksIn(lab: Lab, world: World, checks: readonly Check[]): readonly Check[] {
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
  const isCheap = ({ kind, isInvariant }: Check): boolean =>
    isInvariant !== true && (kind === "yaml" || (kind === "at the end" && hasNoFaults));
  return checks.filter((check) => isCheap(check) && orFalse(() => check.judge(evidence).kind === "passed"));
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
