// The data of the vitals drawing: a timeline of one container during a test run. reader.ts produces it, and drawing.tsx
// paints it. Times are in milliseconds since the run began.
import type { PictureOptions } from "@workbook/labs";
import type { LaneBar } from "../../general/lanes/model.ts";
import type { Span } from "../../sketch/model.ts";
import type { LifelinePhase } from "../lifelines/read-phases.ts";
import type { ProbeRow } from "../lifelines/read-probes.ts";

export type VitalsOptions = PictureOptions["vitals"];

export interface VitalsPicture {
  /** Where the picture begins, if it leaves out the start of the run. */
  readonly from?: number;
  /** Where it ends, which is usually how long the run lasted. */
  readonly length: number;
  /** The name of the Pod, or of its workload. */
  readonly name: string;
  /** The container's states over time, such as starting, serving and hung. */
  readonly phases: readonly LifelinePhase[];
  /** When the kubelet sent the container SIGTERM. */
  readonly kills: readonly number[];
  /** Each of the container's probes, with its results. */
  readonly probes: readonly ProbeRow[];
  readonly customers: readonly Customer[];
  /** When the container had started but was not ready. */
  readonly unready: readonly Span[];
  readonly goals: readonly VitalsGoal[];
  /** Whether the grader has passed the run. Undefined if it has not judged it. */
  readonly isSolved?: boolean | undefined;
  /** When the test first made the application hang. */
  readonly hangAt?: number | undefined;
  /** When the test made the application hang during a start, if `phases` show only a start that never finished. */
  readonly hangDuringStartAt?: number | undefined;
  /** When a server outside the cluster, such as a database, was down. */
  readonly outage?: (Span & { readonly name: string }) | undefined;
  /** Whether the application fails by closing its port, and not with errors. */
  readonly isPortClosed?: boolean;
  /** Another Pod that gets requests too, with its bars. A bare span is a period in which it was ready. */
  readonly spare?: { readonly name: string | undefined; readonly bars: readonly (Span | LaneBar)[] } | undefined;
  /** The liveness probe's mechanism, such as `tcpSocket`. Undefined for the usual `httpGet`. */
  readonly mechanism?: string | undefined;
  /** What is left out until the learner has looked it up: the status CrashLoopBackOff, and the probes. */
  readonly hidden?: { readonly status: boolean; readonly probes: boolean };
}

/** A face in the drawing. It stands for the requests that one Pod got in a short time. */
export interface Customer {
  readonly at: number;
  /** Whether all of those requests succeeded. */
  readonly isServed: boolean;
  /** `own` is the Pod that is drawn. Undefined if the requests reached no Pod. */
  readonly pod: "own" | "other" | undefined;
}

/** A period in which the task wants something to happen. */
export interface VitalsGoal extends Span {
  /** `serve`: no request fails. `kill`: the first kill happens. `pass`: the probe passes. `survive`: nothing is killed. */
  readonly kind: NonNullable<VitalsOptions["goals"]>[number]["kind"];
  /** The id of the check that decides whether it happened. Without one, all checks must pass. */
  readonly check?: string | undefined;
}
