import type { Wanted } from "@workbook/labs";

/** Which incident to draw. `recent` has the ids of those to differ from, latest first, and `date` is written as `2026-04-22`. */
export type IncidentRequest =
  | ({ readonly kind: "draw"; readonly recent?: readonly string[] } & Wanted)
  | {
      readonly kind: "daily";
      readonly date: string;
      readonly level: number;
    };
