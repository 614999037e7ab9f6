import type { Cover } from "../../reading/sight.ts";
import type { TrialMark } from "./outcomes.ts";

export interface TrialsContent {
  readonly gate: string | undefined;
  readonly trials: readonly Road[];
  /** The index of the trial that is explained. */
  readonly culprit?: number | undefined;
}

export interface Road extends TrialMark {
  /** What let it through or stopped it, in a word or two. */
  readonly decider: string;
  /** For the culprit: the rules that decided. */
  readonly sign?: Sign | undefined;
  readonly cover?: Cover | undefined;
}

export interface Decision extends Pick<Road, "decider"> {
  readonly sign: Sign;
}

/** `open` says that no rule applies, `unselected` that no policy selects the destination, `unconfined` that none selects the source, `closed` that no rule allows anything, and `unbound` that no binding names the caller. */
export interface Sign {
  readonly title: string;
  readonly rules: readonly (readonly Term[])[];
  readonly text?: string | undefined;
  readonly remark?: "open" | "closed" | "unbound" | "unselected" | "unconfined" | undefined;
}

/** One condition of a rule. Without a text, it allows anything of its kind. */
export interface Term {
  readonly kind: "namespace" | "pods" | "ports" | "subject" | "verbs" | "resources";
  readonly text: string;
  readonly isAtFault: boolean;
}
