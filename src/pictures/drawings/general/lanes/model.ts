// The data of the lanes drawing. A lane is a row on a time axis, and its bars say what one thing does over time. The
// whole picture is a `LanesPicture`, which is at the end of this file. Times are in milliseconds, a `Span` is a period,
// a `Phrase` is a label, and an `Outcome` is a time with a success or a failure.
import type { Phrase } from "../../../text/time-lanes.ts";
import type { PictureResult } from "../../contract.ts";
import type { Outcome } from "../../reading/pod-life.ts";
import type { Span } from "../../sketch/model.ts";

/** The meaning of a bar's or an arrow's color. `leave` is for something that terminates, and `act` for activity. */
export type LaneTone = "good" | "bad" | "wait" | "leave" | "act" | "plain";
export type LaneIcon = "pod" | "node" | "service" | "clock" | "file" | "process" | "object";

/** A period in one lane, with its label. */
export interface LaneBar extends Span {
  readonly tone: LaneTone;
  readonly text?: Phrase | undefined;
  /** A second line of the label. */
  readonly note?: Phrase | undefined;
  /** Lines after the bar that say why it ended. */
  readonly ending?: readonly Phrase[];
  /** Draws a Pod's icon in the bar. */
  readonly hasPod?: boolean;
  /** An outline, for time in which something is absent or only waits. */
  readonly isHollow?: boolean;
  /** True ends the bar with a check mark, and false with a cross. */
  readonly endsWell?: boolean | undefined;
}

export interface Lane {
  /** If the picture has the option `rows`, the label of this lane's row is drawn instead. */
  readonly title: Phrase;
  readonly icon: LaneIcon;
  readonly bars: readonly LaneBar[];
}

/** A vertical arrow from one lane to another, which shows a cause and its effect. */
export interface LaneArrow {
  readonly at: number;
  /** The indexes of the two lanes. */
  readonly from: number;
  readonly to: number;
  readonly tone: LaneTone;
  readonly text?: Phrase;
  /** Why the target refuses it. The arrow then ends in a cross. */
  readonly refusal?: string;
}

/** An event, drawn as a vertical line with a label at the top. */
export interface LaneMark {
  readonly at: number;
  readonly text: Phrase;
  readonly tone?: LaneTone;
  /** The index of the lane at which the line ends. By default, it crosses all lanes. */
  readonly lane?: number;
  /** Puts the label directly above that lane, and not above the first. */
  readonly isLocal?: boolean;
}

/** A period that is shaded red, such as a gap in which requests are lost. */
export interface HarmSpan extends Span {
  /** The indexes of the lanes to shade. By default, the whole height is shaded, and with `[]` only a bracket is drawn. */
  readonly lanes?: readonly number[];
}

/** How long a request is drawn on its way from the Service to a Pod. */
export const FLIGHT_MILLIS = 1100;

/** An animated scene above the lanes: a Service with its Pods, of which the last one is deleted. */
export interface ServicePicture {
  /** Their names. */
  readonly pods: readonly string[];
  /** `pod` is an index into `pods`. */
  readonly requests: readonly (Outcome & { readonly pod: number })[];
  readonly deletedAt: number;
  readonly sigtermAt: number;
  /** When the deleted Pod stops listening. */
  readonly closedAt: number;
  /** When kube-proxy's rules stop leading to it. */
  readonly reroutedAt: number;
  /** When keep-alive connections stop bringing it requests. Without any, this equals `reroutedAt`. */
  readonly keptUntil: number;
}

export type StoryPodState =
  | "starting"
  /** Its container does not run. */
  | "failing"
  | "serving"
  /** It has been deleted, and its preStop hook runs. */
  | "hook"
  /** It listens, but kube-proxy's rules do not lead to it yet. */
  | "noTraffic"
  /** SIGTERM was sent, but has not reached the application. */
  | "notSignaled"
  | "shutdown"
  /** It has exited on SIGTERM. */
  | "signaled"
  | "exited"
  /** SIGKILL has ended it, and its exit code 137 is shown. */
  | "killedWithCode";

/** An animated scene above a lab's lanes: what happens to one Pod that leaves or joins a Service. */
export interface PodStory {
  /** Whether the Pod joins the Service. */
  readonly isNew?: boolean;
  /** Each state with the time at which it begins. */
  readonly states: readonly { readonly at: number; readonly state: StoryPodState }[];
  /** When kube-proxy's rules begin to lead to it. Undefined if they never do. */
  readonly routedAt: number | undefined;
  /** The program, such as `sh`, that gets SIGTERM and does not pass it on to the application. */
  readonly wrapper?: string | undefined;
  /** How many requests all Pods together have lost. */
  readonly lost: number;
  readonly sigtermAt?: number;
  /** This Pod's requests since its deletion or creation, each drawn as a customer's face. */
  readonly customers?: readonly Outcome[] | undefined;
  /** The customers' keep-alive connections, if they outlast kube-proxy's rules. */
  readonly connections?: KeptConnections | undefined;
  /** The shutdown's work in equal parts, each drawn as an order that is saved or lost at its time. */
  readonly orders?: readonly Outcome[] | undefined;
}

export interface KeptConnections {
  /** Undefined if they are still open when the run ends. */
  readonly until: number | undefined;
  /** Whether the application's exit ends them while requests are in progress. */
  readonly areCut: boolean;
}

/** The states of a rollout's Pods, stacked in this order from the bottom. `newPod` and `oldPod` are ready. */
export const ROLLOUT_POD_STATES = ["newPod", "oldPod", "notReady", "deleted"] as const;
export type RolloutPodState = (typeof ROLLOUT_POD_STATES)[number];

/** The Pods of a rollout at one moment, drawn as a stack. */
export interface RolloutColumn {
  readonly at: number;
  /** How many Pods are ready. */
  readonly ready: number;
  /** How many Pods exist. As for `maxSurge`, deleted Pods do not count. */
  readonly total: number;
  /** The share of the requests since the previous column that failed. Undefined if none was sent. */
  readonly lostShare: number | undefined;
  readonly pods: readonly RolloutPod[];
}

interface RolloutPod {
  readonly state: RolloutPodState;
  /** Whether it has failed a request since the previous column. */
  readonly isLosing: boolean;
  /** Whether SIGKILL has ended it since the previous column. */
  readonly isKilled: boolean;
}

/** A rollout, with the limits that its task sets. */
export interface RolloutPicture {
  readonly columns: readonly RolloutColumn[];
  /** The time between two columns. */
  readonly step: number;
  readonly replicas: number;
  /** How many requests failed. */
  readonly lost: number;
  /** When the rollout was complete. Undefined if it never was. */
  readonly doneAt: number | undefined;
  /** The fewest ready Pods that the task allows. */
  readonly endpoints: number;
  /** The most Pods that the task allows. */
  readonly podsMax: number | undefined;
  /** The task's deadline for the rollout. */
  readonly withinSeconds: number | undefined;
}

/** The outline on a lane that marks when a lab wants something to happen. */
export interface LaneGoal extends Span {
  readonly lane: number;
  readonly text: Phrase;
  readonly isMet: boolean;
  /** Whether the task asks for damage, such as a SIGKILL, which is then drawn green. */
  readonly isHarm?: boolean;
}

/** The outline around a state that the learner must look up with kubectl. `check` is the id of the check for that. */
export interface LookupGoal extends Omit<LaneGoal, "isMet"> {
  readonly check: string;
}

/** A deleted Pod's last seconds, for a figure with a handle. Times count from the deletion. */
export interface ExitPicture {
  readonly sigtermAt: number;
  readonly exitAt: number;
  readonly isKilled: boolean;
  /** When kube-proxy's rules stop leading to the Pod. */
  readonly reroutedAt: number;
  readonly requests: readonly Outcome[];
  /** The shutdown's work in equal parts, each at the time that it is half done, or would be. */
  readonly orders: readonly Outcome[];
}

export type LanesResult = PictureResult<LanesPicture>;

/** The data of the whole picture. */
export interface LanesPicture {
  /** At most one of these two animations is drawn above the lanes. */
  readonly service?: ServicePicture | undefined;
  readonly story?: PodStory;
  /** Drawn instead of the lanes. */
  readonly rollout?: RolloutPicture;
  /** Drawn instead of the lanes. */
  readonly exit?: ExitPicture;
  /** The part of the run that is shown. */
  readonly window: Span;
  readonly lanes: readonly Lane[];
  readonly marks?: readonly LaneMark[];
  /** The harmful gaps or overlaps, and their label. */
  readonly harm?: { readonly spans: readonly HarmSpan[]; readonly text: Phrase };
  readonly arrows?: readonly LaneArrow[];
  /** Drawn as dots that fall from the first lane onto the second, or through it if they are lost. */
  readonly requests?: readonly Outcome[];
  /** The deleted Pod's grace period. */
  readonly grace?: Span | undefined;
  /** When SIGKILL is sent, or would be. */
  readonly kill?: { readonly at: number; readonly isSent: boolean } | undefined;
  readonly goal?: LaneGoal | undefined;
  readonly lookups?: readonly LookupGoal[];
  /** Whether the grader has passed the run. Undefined if it has not judged it, as in a chapter's figure. */
  readonly isMet?: boolean | undefined;
  /** A period whose end can be dragged. That sets a slider, which the option `drag` names, to its length in seconds. */
  readonly handle?: (Span & { readonly lane: number; readonly text?: Phrase }) | undefined;
}
