// Makes a picture's trials. Each gets its own copy of the world, so none affects another, or the learner's cluster.
import { exec, type World } from "@workbook/engine";
import type { PictureTrial, TrialOptions } from "@workbook/labs";
import type { PictureRun } from "../../contract.ts";
import { allOf } from "../../reading/clues.ts";
import { worldAfter } from "../../reading/commands.ts";
import type { Clue } from "../../reading/sight.ts";
import { otherClues } from "./covers.ts";
import type { TrialMark } from "./outcomes.ts";
import { kindOf, markOf } from "./trial.ts";

export interface Tried {
  readonly trial: PictureTrial;
  /** The copy of the cluster just before the trial. */
  readonly world: World;
  readonly mark: TrialMark;
}

/** The trials in the last world of a run. */
export function triedIn({ world, moment, hasSeen }: PictureRun, options: TrialOptions): readonly Tried[] {
  const { trials = [], after = [], hiddenUntil } = options;
  const forkAfter = sharedForksOf(world);
  const attempt = (trial: PictureTrial): Tried => {
    const fork = forkAfter([...after, ...(trial.after ?? [])]);
    return { trial, world: fork, mark: markOf(fork, trial) };
  };
  const listed = trials.filter(({ spare }) => spare !== true).map(attempt);
  if (hiddenUntil !== undefined && exec(worldAfter(world), hiddenUntil).exitCode !== 0) {
    const shown = listed.map((one) =>
      hasSeen([attemptLike(one), ...otherClues(one.trial)]) ? one : withoutOutcome(one),
    );
    if (shown.some(({ mark }) => mark.outcome === "hidden")) return shown;
  }
  // A spare trial is made once those before it go right. After a failed check, only those of its own kind count.
  for (const trial of trials.filter(({ spare }) => spare === true)) {
    const earlier = listed.filter((one) => trials.indexOf(one.trial) < trials.indexOf(trial));
    if (earlier.some(({ mark }) => !mark.isGood && (moment !== "failed" || mark.kind === kindOf(trial)))) continue;
    const spare = attempt(trial);
    if (!spare.mark.isGood) return [...earlier, spare, ...listed.slice(earlier.length)];
  }
  return listed;
}

/** The learner has made the trial themselves. */
function attemptLike({ trial, mark }: Tried): Clue {
  return {
    command: trial.request === undefined ? allOf(mark.from.name, /\b(?:curl|wget|nc)\b/) : allOf(trial.request),
  };
}

function withoutOutcome(tried: Tried): Tried {
  return { ...tried, mark: { ...tried.mark, outcome: "hidden", reply: undefined, isGood: true } };
}

/** Gives the world after a list of commands. Lists that begin alike run their common commands only once. */
function sharedForksOf(world: World): (commands: readonly string[]) => World {
  const forks = new Map<string, World>();
  const forkAfter = (commands: readonly string[]): World => {
    const last = commands.at(-1);
    if (last === undefined) return worldAfter(world);
    const key = JSON.stringify(commands);
    const fork = forks.get(key) ?? exec(forkAfter(commands.slice(0, -1)), last).world;
    forks.set(key, fork);
    return fork;
  };
  return forkAfter;
}
