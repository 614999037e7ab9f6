import type { Submission } from "../model/lab.ts";

/** A common wrong answer, and how the grader must reject it. */
export interface Mistake {
  readonly id: string;
  /** A description, as a sentence without a full stop. */
  readonly says: string;
  readonly submission: Submission;
  /** The check that must fail, and the message that it must give. */
  readonly refusedBy: string;
  readonly reason: string;
  /** Whether a grade on a real cluster misses it, because no field of an object shows it. */
  readonly needsRun: boolean;
  /** How the page must reply if this answer follows the untouched lab. */
  readonly move?: "half-repair" | "harmful";
}

/** Another right answer, or a change that alters nothing that was asked for. */
export interface Variant {
  readonly id: string;
  readonly says: string;
  readonly submission: Submission;
}

/** The answers with which a lab's grader is tested. */
export interface Cases {
  readonly mistakes: readonly Mistake[];
  readonly alternatives: readonly Variant[];
  readonly harmless: readonly Variant[];
  /** Answers whose author saw only the task. */
  readonly blind: readonly (Variant & { readonly isRight: boolean })[];
  /** The generated mutants that pass, by name, each with the reason why that is right. `*` is a wildcard. */
  readonly survivors?: Readonly<Record<string, string>>;
  /** Checks that no wrong answer needs, and why they stay. */
  readonly redundant?: Readonly<Record<string, string>>;
  /** What confirms the answer to each prediction outside the simulation, by its id. */
  readonly evidence?: Readonly<Record<string, Readonly<Record<string, string | readonly string[]>>>>;
}
