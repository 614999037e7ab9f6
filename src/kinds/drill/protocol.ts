// What the drill's page asks of a worker, and what it gets back.
import type {
  DrillInput,
  DrillOverview,
  DrillProblem,
  DrillReplay,
  DrillResult,
  DrillSentence,
  ExportedPatch,
} from "@workbook/labs";
import type { Series } from "../../runtime/protocol/series.ts";
import type { ReplayDrawing } from "../../runtime/protocol/session.ts";

/** One drill of one workload. */
export type DrillCell = Pick<DrillResult, "workload" | "id">;

export interface RunRequest {
  readonly input: DrillInput;
  /** The results whose patches are in the input. */
  readonly patched: readonly DrillResult[];
  /** The drill that the reader is looking at. */
  readonly first: DrillCell | undefined;
}

export interface ReplayRequest {
  readonly input: DrillInput;
  /** Equal for equal inputs, so that the worker need not read them again. */
  readonly inputKey: number;
  readonly replay: DrillReplay;
}

/** A run reports `planned`, and then each `result`. */
export type RunProgress =
  | { readonly kind: "planned"; readonly overview: DrillOverview; readonly appliedPatch: string }
  | { readonly kind: "result"; readonly result: DrillResult };

/** The results of `done` lack the patches that do harm together. */
export type RunOutcome =
  | { readonly kind: "refused"; readonly problems: readonly DrillProblem[] }
  | {
      readonly kind: "done";
      readonly combinedPatch: string;
      readonly results: readonly DrillResult[];
    };

export interface Exported extends ExportedPatch {
  readonly kind: "exported";
}

/** The directory in the downloaded zip file, which belongs beside the kustomization or where Helm is run. */
export const EXPORT_DIRECTORY = "drill-patch";

export interface Replayed {
  readonly kind: "replayed";
  readonly passed: boolean;
  readonly observed: DrillSentence;
  readonly story: DrillStory;
  /** The Pod that fares worst, in the drawing that the labs use. */
  readonly closeUp: ReplayDrawing | undefined;
}

/** A test run as its picture needs it. Times count from its start. */
export interface DrillStory {
  readonly length: number;
  readonly service: string;
  readonly nodes: readonly StoryNode[];
  /** Oldest first. */
  readonly pods: readonly StoryPod[];
  /** The exact totals so far. */
  readonly requests: Series<readonly [sent: number, lost: number]>;
  readonly events: readonly { readonly at: number; readonly told: DrillSentence }[];
}

export type NodeState = "ready" | "draining" | "down";

export interface StoryNode {
  readonly name: string;
  readonly states: Series<NodeState>;
}

/** `starting` lasts until it both listens and is ready. */
export type PodState = "absent" | "waiting" | "starting" | "serving" | "stopping" | "down";

export interface StoryPod {
  readonly name: string;
  /** Undefined if it never gets one. */
  readonly node: string | undefined;
  /** Whether it runs another version than the first Pod. */
  readonly isNew: boolean;
  readonly states: Series<PodState>;
  readonly isEndpoint: Series<boolean>;
  /** Whether the requests that are sent to it fail. It comes from a sample of them. */
  readonly isLosing: Series<boolean>;
  readonly restarts: readonly number[];
}

export function isSameCell(a: DrillCell | undefined, b: DrillCell): boolean {
  return a?.workload === b.workload && a.id === b.id;
}
