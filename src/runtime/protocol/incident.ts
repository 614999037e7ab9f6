import type { CauseSummary, IncidentTicket, Postmortem, Submission, Wanted } from "@workbook/labs";
import type { BenchCard } from "./card.ts";

/** What the page asks the worker about incidents. `date` is written as `2026-04-22`. */
export type IncidentRequest =
  /** `recent` has the ids of incidents to differ from, latest first. */
  | ({ readonly kind: "draw"; readonly recent?: readonly string[] } & Wanted)
  | { readonly kind: "daily"; readonly date: string; readonly level: number }
  | { readonly kind: "causes" }
  | { readonly kind: "card"; readonly lab: string }
  | { readonly kind: "postmortem"; readonly lab: string; readonly submission: Submission };

export type IncidentResponse =
  /** `lab` is undefined if no incident matches the request. */
  | { readonly kind: "draw"; readonly lab: string | undefined }
  | { readonly kind: "causes"; readonly causes: readonly CauseSummary[] }
  | {
      readonly kind: "card";
      readonly card: BenchCard;
      readonly level: number;
      readonly causes: readonly number[];
      /** Undefined for an assignment's entry, which stands for a different incident for each learner. */
      readonly ticket: IncidentTicket | undefined;
    }
  | { readonly kind: "postmortem"; readonly postmortem: Postmortem };
