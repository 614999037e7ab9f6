// A measure of health says when an application does its job: its requests succeed, say, or its receipts are sent on
// time. Each shape names one. The grade asks it the three questions below, and knows nothing else about the application.
import type { Millis, World } from "@workbook/engine";
import type { Fact } from "../../../model/phrase.ts";
import type { Application } from "../application.ts";
import type { CauseSpec } from "../catalog.ts";
import type { Gauge } from "../gauge.ts";

export interface Measure {
  /** Lets the learner's repair take effect in a fork, and tries the application there. */
  readonly examine: (subject: Subject, repaired: World) => Examination;
  /**
   * The history of the measure, for the graph above the terminal and for the postmortem. Its times count from `origin`.
   * Absent for requests, which are drawn one by one.
   */
  readonly gaugeOf?: (application: Application, world: World, origin: Millis) => Gauge;
  /** The harm in a world that `findLoss` does not hold against the learner, for the postmortem. */
  readonly excusedIn?: (subject: Subject, world: World) => readonly ExcusedHarm[];
}

export interface ExcusedHarm {
  readonly kind: "lostBefore" | "lostAfter" | "repeated";
  readonly references: string;
}

export interface Subject {
  readonly application: Application;
  readonly causes: readonly CauseSpec[];
  /** The cluster when the ticket arrived. */
  readonly start: World;
  /** When the learner asked for the grade. By default, the time of the world that is examined. */
  readonly askedAt?: Millis;
}

export interface Examination {
  /** The fork, afterwards. */
  readonly world: World;
  /** For the check `restored`. Undefined if the application is healthy and every workload is complete. */
  readonly problem: Fact | undefined;
  /** With a `problem`: the data without which it cannot be repaired any more. */
  readonly erased?: Fact | undefined;
  /** For the check `lasting`. It runs the commands, replaces every Pod, and tries the application again. */
  readonly findProblemAfterRestart: (commands: readonly string[]) => Fact | undefined;
  /** For the check `data`. */
  readonly findLoss: () => Fact | undefined;
}
