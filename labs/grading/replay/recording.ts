import type { World } from "@workbook/engine";
import type { Lab } from "../../model/lab.ts";
import type { Run } from "../../model/run.ts";
import { DEFAULT_ENVIRONMENT, type Environment } from "../../scenario/environment.ts";
import { type Execution, startExecution, withSteps } from "../../scenario/execution.ts";
import type { Recording } from "../../scenario/recording.ts";
import { runToEnd } from "../../scenario/runner.ts";
import type { Step } from "../../scenario/step.ts";
import { simplestOf } from "../draw.ts";
import { stage, starterOf } from "../stage.ts";

/** Runs form a tree, so that those with the same first steps take them once. */
interface Branch {
  readonly execution: Execution;
  readonly next: Map<Step, Branch>;
}

/** Records runs of a lab. `opened` is the cluster of a grade, after the lab's set-up. */
export function recordRuns(lab: Lab, runs: readonly Run[], opened: World): readonly Recording[] {
  const environment: Environment = {
    ...DEFAULT_ENVIRONMENT,
    sequences: {
      apply: () => applySteps(lab),
      scenario: ({ world }) => simplestScheduleSteps(lab, world),
    },
  };
  const roots = new Map<Run["start"], Branch>();
  const worldAt = (start: Run["start"]): World => {
    if (start === undefined) return stage(lab, starterOf(lab), opened).world;
    return start === "opened" ? opened : start(rootAt(undefined).execution.world);
  };
  const rootAt = (start: Run["start"]): Branch => branchAt(roots, start, () => startExecution(worldAt(start)));
  const follow = ({ execution, next }: Branch, step: Step): Branch =>
    branchAt(next, step, () => runToEnd(withSteps(execution, [step]), environment));
  return runs.map(({ start, steps }) => steps.reduce(follow, rootAt(start)).execution);
}

function branchAt<Key>(branches: Map<Key, Branch>, key: Key, execute: () => Execution): Branch {
  const branch = branches.get(key) ?? { execution: execute(), next: new Map() };
  branches.set(key, branch);
  return branch;
}

function applySteps({ handIn, play }: Lab): readonly Step[] {
  return [...handIn, { until: ({ world }) => play.isWarm(world), limitMillis: play.warmUpMillis }];
}

function simplestScheduleSteps(lab: Lab, world: World): readonly Step[] {
  const drawn = simplestOf(lab);
  const length = lab.play.lengthMillis(drawn);
  const moves = lab.play.moves(drawn, world).filter(({ atMillis }) => atMillis <= length);
  const steps = moves.flatMap((move, index) => [
    { waitMillis: move.atMillis - (moves[index - 1]?.atMillis ?? 0) },
    ...move.steps,
  ]);
  return [...steps, { waitMillis: length - (moves.at(-1)?.atMillis ?? 0) }];
}
