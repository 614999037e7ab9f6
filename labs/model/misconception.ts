import type { AsIf } from "./as-if.ts";

/**
 * A belief that leads to wrong answers, with the evidence about it: the claims of the notes that it comes from, a
 * pinned source and an experiment that refute it, and a formula if it predicts numbers. Its text is stored separately.
 */
export interface Misconception {
  /** `<chapter>/<name>`, from the chapter's `misconceptions.yaml`. */
  readonly id: string;
  readonly claims: readonly string[];
  readonly source: string;
  /** The experiment, or the run of a question, that contradicts it. */
  readonly counterexample: string;
  /** Simulates the belief, if manifests can express it. */
  readonly asIf?: AsIf;
  /** The seconds from a fault to a probe's reaction, according to the belief. */
  readonly model?: (setting: ProbeSetting) => number;
}

/** The timing fields of a probe, in seconds. */
export interface ProbeSetting {
  readonly initialDelaySeconds: number;
  readonly periodSeconds: number;
  readonly timeoutSeconds: number;
  readonly failureThreshold: number;
}
