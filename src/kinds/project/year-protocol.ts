// A project's year, as the page and the worker exchange it. `labs/kinds/year` plays it.
import type { FileTexts, YearSample, YearStep } from "@workbook/labs";

/** The first stage at which the book's shop has all its programs. Later files are compared with that stage's. */
export const COMPLETE_STAGE = 3;

export const YEAR_SOURCES = ["own", "reference", "starter"] as const;

/** Whose files one side of the comparison has. */
export interface YearOrigin {
  readonly source: (typeof YEAR_SOURCES)[number];
  readonly stage: number;
  /** Set if the files were written for that stage, but have not solved it. */
  readonly isUnsolved?: boolean | undefined;
}

export interface YearSide extends YearOrigin {
  readonly samples: readonly YearSample[];
}

export interface YearRequest {
  /** The ids of the project's stages, in their order. */
  readonly stages: readonly string[];
  /** `lab` is the stage that the files were written for. */
  readonly sides: readonly (YearOrigin & {
    readonly lab: string;
    readonly files: FileTexts;
  })[];
  /** How many days are played, from the first. */
  readonly days: number;
  /** The indexes of the sides that are recorded, and so are not played. */
  readonly known?: readonly number[];
}

export type YearProgress = YearStep & { readonly side: number };
