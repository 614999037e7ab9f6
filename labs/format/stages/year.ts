// A project's year plays all of its bad days in one cluster, one after another. Unlike a grade, which forks the cluster
// for each day, it lets damage carry over. So it is measured, and never judged.
import type { Stage } from "../../model/project.ts";

/** The year of the bad days up to a stage. Undefined if none has customers or traffic. */
export function yearOf(stage: Pick<Stage, "year"> | undefined): YearPlan | undefined {
  return stage?.year as YearPlan | undefined;
}

/** What a project's year consists of. */
export interface YearPlan {
  /** In the order of the stages that added them. */
  readonly days: readonly YearDay[];
  readonly measures: readonly YearMeasure[];
  /** Those of the clients. The first one's Pods are drawn. */
  readonly namespaces: readonly string[];
  /** What runs after the set-up of any stage, so that all files meet the same cluster. */
  readonly setUp: readonly string[];
  /** How long a receipt may wait, and how old the last report may be. */
  readonly receiptSeconds: number;
  readonly reportSeconds: number;
}

export interface YearDay {
  readonly id: string;
  /** The number of the stage that added it. */
  readonly stage: number;
  /** The id of its first check. */
  readonly check: string;
  /** The faults that have a sentence, each with the share of the day that has passed by then. */
  readonly events: readonly {
    readonly told: string;
    readonly share: number;
  }[];
  /** What the person on call runs once an alert pages. */
  readonly whenPaged: readonly string[];
  readonly cleanUp: readonly string[];
}

/** `visits` are the requests of `traffic`, and the others are the tea shop's measures of health. */
export const YEAR_MEASURES = ["visits", "orders", "stored", "receipts", "report"] as const;

export type YearMeasure = (typeof YEAR_MEASURES)[number];
