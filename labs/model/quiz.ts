import type { Values } from "./phrase.ts";
import type { Unit } from "./prediction.ts";

/**
 * A chapter's quiz: its questions and their keys. The stems, options and explanations are in `ItemWords`.
 * Every item also accepts "not sure". A wrong option names the misconception that leads to it.
 */
export interface Quiz {
  readonly chapter: string;
  readonly items: readonly Item[];
  /** By question. `runOf` in `format/question-run.ts` reads them. */
  readonly runs?: Readonly<Record<string, object>>;
  /** In a teacher's quiz: the runs with the author's own spellings, which are what a lock file hashes. */
  readonly writtenRuns?: Readonly<Record<string, object>>;
  /** By question, the heading that has its answer. */
  readonly sections?: Readonly<Record<string, string>>;
}

export type Item = ItemFrame & Question;

interface ItemFrame {
  /** Unique in the chapter; progress is stored under it. */
  readonly id: string;
  /** The claims of the notes that it asks about. */
  readonly claims: readonly string[];
  /** The skill that the item tests. Recall is the least demanding. */
  readonly asks: "recall" | "reason" | "run";
  /** Where the key comes from: the engine, which runs the experiments of its chapter, or a pinned source. */
  readonly key:
    | { readonly from: "engine"; readonly experiment: string }
    | { readonly from: "source"; readonly url: string };
  /** The values of the placeholders in the item's texts. They are also passed to the experiment. */
  readonly facts?: Values;
  /** The same question with other facts, and therefore another key. Each retry gets the next variant. */
  readonly variants?: readonly Variant[];
}

export interface Variant {
  readonly facts: Values;
  readonly question: Question;
}

export type Question =
  /** The learner types a command, or repairs a file. The question's run judges the result. */
  | { readonly kind: "command" }
  | { readonly kind: "fix" }
  | {
      /** One option. `predict-output` shows commands and asks what they print; `predict-run` runs the world after the answer. */
      readonly kind: "single" | "predict-output" | "predict-run";
      readonly options: readonly Option[];
    }
  | { readonly kind: "multiple"; readonly options: readonly Option[] }
  | {
      readonly kind: "number";
      readonly unit: Unit;
      readonly right: number;
      readonly tolerance: number;
      /** Numbers that a wrong model yields. */
      readonly beliefs: readonly NumberBelief[];
    }
  | {
      readonly kind: "text";
      /** Compared without case and outer spaces. */
      readonly accepted: readonly string[];
      readonly beliefs: readonly TextBelief[];
    }
  | {
      readonly kind: "order";
      readonly steps: readonly string[];
      /** Pairs of steps that must be in this order. Any order that satisfies them all is right. */
      readonly before: readonly (readonly [string, string])[];
      readonly misconception: string;
    }
  | {
      readonly kind: "match";
      readonly left: readonly string[];
      readonly right: readonly string[];
      readonly pairs: Readonly<Record<string, string>>;
      readonly misconception: string;
    };

export interface Option {
  readonly id: string;
  readonly isRight: boolean;
  readonly misconception?: string;
}

/**
 * A belief is the wrong answer that follows from a known misconception. It lets the quiz tell a learner who gives this
 * answer what they probably assumed.
 */
export interface NumberBelief {
  readonly value: number;
  readonly misconception: string;
}

export interface TextBelief {
  readonly value: string;
  readonly misconception: string;
}

/** The texts of one item. */
export interface ItemWords {
  /** Markdown. */
  readonly stem: string;
  /** By option, step, left or right id. */
  readonly options: Readonly<Record<string, string>>;
  /** By option id; for other kinds `right`, `wrong` and a text for each misconception. Each names the mechanism. */
  readonly explanations: Readonly<Record<string, string>>;
  /** Where the statement is written down. */
  readonly source?: string;
  /** In a translation: the words for the facts that are English phrases. The item keeps those, because they are part of its hash. */
  readonly phrases?: Readonly<Record<string, string>>;
}

/** What a learner answered: an option's id, several ids, a number or text as typed, an order, pairs. */
export type ItemAnswer = string | readonly string[] | Readonly<Record<string, string>>;

/** How an answer was judged. `explanations` names the texts to show. */
export interface ItemFinding {
  readonly item: string;
  readonly isRight: boolean;
  /** Partial credit, from 0 to 100. */
  readonly earnedPercent: number;
  readonly explanations: readonly string[];
  readonly misconception?: string;
}
