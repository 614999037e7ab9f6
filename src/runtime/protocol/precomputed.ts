// The simulation is deterministic, so a lab begins alike for every learner. The build plays that beginning with the
// worker's own code, and the page replies from it while the engine is still on its way.
import type { Evaluated, EvaluationRequest } from "./evaluation.ts";
import type { LabDrawing } from "./lab-picture.ts";
import type { SessionFrame } from "./session.ts";

export interface Precomputed {
  /** The cluster after the lab's set-up. */
  readonly start: PrecomputedCluster;
  /** By command line, the cluster after it has run as the first. */
  readonly commands: Readonly<Record<string, PrecomputedCluster>>;
  /** That of the untouched level, and then those of the moves that its picture offers first. An ordinary lab has none. */
  readonly evaluations: readonly PrecomputedEvaluation[];
}

export interface PrecomputedEvaluation {
  readonly request: EvaluationRequest;
  readonly outcome: Evaluated;
}

export interface PrecomputedCluster {
  readonly frame: SessionFrame;
  /** What the terminal has printed since the frame before. */
  readonly output: string;
  /** Null in a level that draws test runs instead, and in a lab without a drawing. */
  readonly picture: LabDrawing | null;
}
