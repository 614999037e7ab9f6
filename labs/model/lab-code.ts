import type { World } from "@workbook/engine";
import type { ApiRule, Drawn, Evaluator, Lab, Play, Move } from "./lab.ts";

/** What a lab's `checks.ts` exports as `code`: the parts of the lab that `lab.yaml` cannot express. */
export interface LabCode extends Partial<
  Pick<Lab, "runs" | "calculated" | "diagnoses" | "dangers" | "prepare" | "testDays">
> {
  /** The checks that have `code: true`, by id. */
  readonly checks?: Readonly<Record<string, Evaluator>>;
  /** The limits that the checks apply, under the names that the lab's drawing has for them. */
  readonly limits?: Readonly<Record<string, number | object>>;
  /** The parts of checks that can run against a real cluster, by id. */
  readonly onApi?: Readonly<Record<string, ApiRule | undefined>>;
  /** Ends the wait after the answer before `settleSeconds` are over. */
  readonly isSettled?: Play["isWarm"];
  /** The faults of one schedule, in addition to those of `lab.yaml`. */
  readonly faults?: (drawn: Drawn, world: World) => readonly Move[];
  /** The length of a schedule, if it depends on the parameters. */
  readonly durationMillis?: Play["lengthMillis"];
}

/** The files in a lab's `start/`, by name. `code` may be a function that takes these and returns the `LabCode`. */
export type StartFiles = (name: string) => string;
