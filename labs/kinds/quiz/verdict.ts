import type { Item, ItemFinding } from "../../model/quiz.ts";

/** How an answer to a `command` or `fix` question was judged. `subject` is the object, field or feature that the reason is about. */
export type AnswerVerdict =
  | { readonly kind: "right" }
  | WrongAnswer
  /** It costs no attempt. */
  | {
      readonly kind: "unjudged";
      readonly reason: "not-simulated" | "interactive" | "incomplete" | "unchanged" | "too-long";
      readonly subject?: string;
    };

export interface WrongAnswer {
  readonly kind: "wrong";
  readonly reason:
    | "error"
    | "not-shown"
    | "too-much"
    | "own-output"
    | "out-of-scope"
    | "bypassed"
    | "unhealthy"
    | "unmet"
    | "wrong-path"
    | "by-chance"
    | "over-privileged"
    | "added"
    | "partly"
    | "too-far";
  readonly subject?: string;
  /** The id of the explanation that the question has for this mistake. */
  readonly explanation?: string;
}

export function findingOf({ id }: Item, verdict: AnswerVerdict): ItemFinding {
  if (verdict.kind === "right") return { item: id, isRight: true, earnedPercent: 100, explanations: ["right"] };
  const explanations = verdict.kind === "wrong" ? hintsFor(verdict) : [];
  return { item: id, isRight: false, earnedPercent: 0, explanations };
}

/** The general hint leads to the repair, which an answer that goes too far has already made. */
function hintsFor({ reason, explanation }: WrongAnswer): readonly string[] {
  if (explanation !== undefined) return [explanation];
  return reason === "too-far" ? [] : ["wrong"];
}
