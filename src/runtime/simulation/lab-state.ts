import type { Manuals, World } from "@workbook/engine";
import type { Lab, LabHistory, Playing, RunSummary } from "@workbook/labs";
import type { ReplacedMoment } from "../protocol/moment.ts";
import type { OpenEditor, Pace, ReplayDrawing } from "../protocol/session.ts";
import type { Sighting } from "../protocol/lab-picture.ts";
import type { Story } from "../protocol/story.ts";
import { type Timeline, timelineFrom } from "./timeline.ts";
import type { CommandLog } from "../protocol/command-log.ts";

export interface RunningCommand {
  /** How many of the command's `laterJobs` are already tracked. */
  readonly jobs?: number;
  readonly command: number;
  /** How much of its output has been sent to the page. */
  readonly printed: number;
  /** Whether it is a line of a chapter's block. */
  readonly isScripted?: boolean;
  /** The files that were saved in the editor while it ran. */
  readonly saved?: Readonly<Record<string, string | null>>;
}

/** A further terminal. */
interface SideTerminal {
  readonly running?: RunningCommand;
  readonly ended: number;
  readonly output: string;
}

export interface ReplacedHistory extends ReplacedMoment {
  /** Only the latest has them, until a reload. The others are replayed from their moments. */
  readonly worlds?: Readonly<Pick<LabState, "head" | "timeline" | "typed" | "story">>;
}

/** The worker's mutable state of a running lab: its newest world, its history, and the terminals. */
export interface LabState {
  readonly lab: Lab;
  /** How many inputs the lab's own set-up took. */
  readonly setUp: number;
  /** The virtual time at which the set-up ended, which the page shows as zero. */
  readonly origin: number;
  readonly start: World;
  /** The long texts that its commands were given. */
  manuals: Manuals | undefined;
  // The newest world.
  head: World;
  timeline: Timeline;
  /** The time that is shown after a rewind. Undefined while the newest world is shown. */
  past: number | undefined;
  /** The copy of the lab in which commands run at that time (`visit.ts`), and how many commands it began with. */
  visit?: { readonly lab: LabState; readonly firstCommand: number } | undefined;
  /** Latest first. */
  replaced: readonly ReplacedHistory[];
  pace: Pace;
  /** Whether the pace has been set. Until then, a command starts the clock. */
  isPaceSet: boolean;
  running: RunningCommand | undefined;
  /** Background jobs. */
  jobs: readonly RunningCommand[];
  // Lines that wait for the running command to end.
  waiting: string[];
  /** The remaining lines of a chapter's block. */
  script: readonly string[];
  /** How much of the reader's time passes before the script starts. */
  scriptDelay: number;
  /** By the number of the terminal. */
  sides: Readonly<Record<number, SideTerminal>>;
  editing: OpenEditor | undefined;
  // How many command lines have finished.
  ended: number;
  story: Story | undefined;
  /** The run that is being watched, the part of it that has been shown, and the cluster that a grade starts from. */
  demonstration?: {
    readonly watched: number;
    readonly playing: Playing;
    readonly drawing: ReplayDrawing | undefined;
    readonly timeline: Timeline;
    readonly opened: World;
    /** The learner's own cluster at the start of the lab. */
    readonly learnerStart: World;
    readonly inputs: readonly string[];
  };
  /** Set if the learner has stepped into a test run. */
  readonly testRun?: RunSummary;
  typed: CommandLog;
  /** What was seen before the latest Undo, which takes back commands but not what they have shown. */
  seenBeforeUndo?: readonly Sighting[];
  /** Each set of added files that moments leave out, and those of the files that the page knows. */
  unsavedFiles: readonly Readonly<Record<string, string | null>>[];
  publishedUnsavedFiles?: Readonly<Record<string, string>>;
  /** Set when the lab was restored from a moment and did not reach the recorded state. */
  readonly isReplayDifferent?: boolean;
  /** The id of the last log line sent to the page. */
  lastSentLogId: number;
  // The id up to which the page's log is still valid. Rewriting history lowers it.
  logKept: number;
  output: string;
  isMidLine: boolean;
  isChanged: boolean;
  /** How many commands had ended in all terminals at the last frame. */
  publishedEnds?: number;
}

export function createLabState(lab: Lab, setUp: number, world: World): LabState {
  const origin = world.simulation.now;
  return {
    lab,
    setUp,
    origin,
    start: world,
    manuals: undefined,
    head: world,
    timeline: timelineFrom(world),
    past: undefined,
    replaced: [],
    pace: 0,
    isPaceSet: false,
    running: undefined,
    jobs: [],
    waiting: [],
    script: [],
    scriptDelay: 0,
    sides: {},
    editing: undefined,
    ended: 0,
    story: undefined,
    typed: [],
    unsavedFiles: [],
    lastSentLogId: lastTraceId(world),
    logKept: lastTraceId(world),
    output: "",
    isMidLine: false,
    isChanged: true,
  };
}

export function mapSides<Value>(
  { sides }: LabState,
  change: (side: SideTerminal) => Value,
): Readonly<Record<number, Value>> {
  return Object.fromEntries(Object.entries(sides).map(([terminal, side]) => [terminal, change(side)]));
}

/** The id of the newest line of the trace. */
export function lastTraceId(world: World): number {
  return world.simulation.trace?.line.id ?? 0;
}

export function hasEtcdMembers({ topology: { etcd } }: Pick<World, "topology">): boolean {
  const { members = 1, spares = [] } = etcd ?? {};
  return (typeof members === "number" ? members : members.length) + spares.length > 1;
}

/** What a lab's own code may see of its state. */
export function historyOf({ start, origin, timeline, typed }: LabState, shown: World): LabHistory {
  return { start, origin, shown, marks: timeline.marks, typed };
}
