/** The result of one test of a grader or a quiz. */
export interface Trial {
  /** The lab's id, or `quiz/<chapter>`. */
  readonly of: string;
  readonly kind:
    | "reference"
    | "starter"
    | "mistake"
    | "alternative"
    | "harmless"
    | "typing"
    | "mutant"
    | "engine"
    | "determinism"
    | "message"
    | "count"
    | "key"
    | "cue";
  readonly name: string;
  readonly isRight: boolean;
  /** What went wrong; empty when nothing did. */
  readonly complaint: string;
}
