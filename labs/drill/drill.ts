// The drill's public functions. Their bodies follow in the next commits.
import type { Drawn, Lab } from "../model/lab.ts";
import type { Recording } from "../scenario/recording.ts";
import type { Translation } from "../text/translation.ts";
import type { LabWords } from "../text/words.ts";
import type {
  DrillId,
  DrillInput,
  DrillOverview,
  DrillPatch,
  DrillProblem,
  DrillReplay,
  DrillReport,
  DrillResult,
} from "./report.ts";
import type { DrillSentence } from "./text/catalog.ts";
import { sentence } from "./text/catalog.ts";

/** The input, read and understood. Keep it in the worker, and post only `overview`. */
export interface DrillPlan {
  readonly kind: "plan";
  readonly overview: DrillOverview;
}

export interface DrillRefusal {
  readonly kind: "refused";
  readonly problems: readonly DrillProblem[];
}

/** Reads and renders the input, and finds the workloads. It runs no drill. A plan may have no workload. */
export function planDrills(_input: DrillInput): DrillPlan | DrillRefusal {
  return { kind: "refused", problems: [{ message: sentence("nothingToTry") }] };
}

/** Runs one drill of the workload with this id, and searches for a patch if it fails. Take one workload's drills in a row, which share work. */
export function runDrill(_plan: DrillPlan, workload: string, id: DrillId): DrillResult {
  throw new Error(`${workload} has no drill ${id}`);
}

export function drillReportOf({ overview }: DrillPlan, drills: readonly DrillResult[]): DrillReport {
  return { ...overview, passed: false, drills };
}

/** The input with one more patch. Its files stay as they are, so this works for charts too. Plan and run it again. */
export function withPatch(input: DrillInput, { text }: Pick<DrillPatch, "text">): DrillInput {
  return { ...input, patches: [...(input.patches ?? []), text] };
}

/** A test run, in the form that a lab's replay takes. `lab` has the `replayPictures`. */
export interface ReplayedDrill {
  readonly lab: Lab;
  readonly recording: Recording;
  /** The id of the lab's only check, which is that of the drill. */
  readonly subjects: readonly string[];
  readonly drawn: Drawn;
  /** What happened in this run. */
  readonly observed: DrillSentence;
  readonly passed: boolean;
}

export function replayDrill(_plan: DrillPlan, replay: DrillReplay): ReplayedDrill {
  throw new Error(`${replay.workload} has no drill ${replay.drill}`);
}

/** The texts of a drill's lab, for its replay: the title, the check and the story. */
export function drillWordsOf(id: DrillId, _translation?: Pick<Translation, "catalogs">): LabWords {
  throw new Error(`there is no drill ${id}`);
}

/** The sentences to show beside a workload's results. */
export function assumptionsOf({ targets }: DrillOverview["workloads"][number]): readonly DrillSentence[] {
  return targets.map(({ onSigterm, container, startSeconds, requestMillis }) =>
    sentence(`assumed ${onSigterm}`, { container, startSeconds, requestMillis }),
  );
}
