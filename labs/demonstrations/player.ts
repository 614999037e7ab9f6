import { advance, type Input, type Millis, open, outcomeOf, record, type World } from "@workbook/engine";
import type { Lab } from "../model/lab.ts";
import { HOME } from "../scenario/environment.ts";
import type { ScenarioFrame, Mark, Recording } from "../scenario/recording.ts";
import type { Translation } from "../text/translation.ts";
import { describeFaults, remarkOf, type ReplayText, replayTextIn } from "./remarks.ts";

export type TranscriptLine =
  | { readonly kind: "command" | "output" | "remark"; readonly text: string }
  /** `atMillis` counts from the start of the run. */
  | { readonly kind: "mark"; readonly mark: Mark; readonly atMillis: Millis };

/** The playback state of a recording. The player only shows the recorded worlds and the moments between them. */
export interface Playing {
  readonly start: World;
  readonly world: World;
  /** The worlds of the last step, with one directly after each input. */
  readonly passed: readonly World[];
  readonly transcript: readonly TranscriptLine[];
  readonly remaining: readonly Cue[];
  /** How much of each command's output is in the transcript. */
  readonly printed: readonly number[];
  /** Whether the next step can follow at once, because this one has nothing to stop for. */
  readonly isWaiting: boolean;
}

/** A frame of the recording, or a moment on the way to the next one. */
type Cue =
  | ScenarioFrame
  | { readonly kind: "slice"; readonly until: Millis }
  | { readonly kind: "sleep"; readonly millis: Millis };

export function playingOf(recording: Recording): Playing {
  const { start } = recording;
  return {
    start,
    world: start,
    passed: [],
    transcript: [],
    remaining: cuesOf(recording),
    printed: [],
    isWaiting: true,
  };
}

export function hasPlayed({ remaining }: Playing): boolean {
  return remaining.length === 0;
}

/** Shows the next frame, or the next slice of a wait. */
export function playStep(_lab: Lab, playing: Playing, translation?: Translation): Playing {
  const [cue, ...remaining] = playing.remaining;
  if (cue === undefined) return { ...playing, passed: [] };
  const passed = worldsOf(cue, playing.world);
  const lines = linesOf(cue, playing, replayTextIn(translation));
  const transcript = [...playing.transcript, ...lines];
  const isWaiting = cue.kind === "slice" || cue.kind === "sleep" || isPreparation(cue, lines, playing);
  return withOutput({ ...playing, world: passed.at(-1) ?? playing.world, passed, transcript, remaining, isWaiting });
}

/** Whether a cue only prepares the run. A change in how an application behaves shows nothing until time passes. */
function isPreparation(cue: ScenarioFrame, lines: readonly TranscriptLine[], { start, world }: Playing): boolean {
  if (cue.world.simulation.now > start.simulation.now) return false;
  const inputs = record(cue.world).inputs.slice(record(world).inputs.length);
  const changesApplication = (input: Input): boolean => input.kind === "fault" && input.fault.kind === "container";
  return lines.length === 0 || (inputs.length > 0 && inputs.every(changesApplication));
}

function worldsOf(cue: Cue, world: World): readonly World[] {
  if (cue.kind === "slice") return [advance(world, { until: cue.until })];
  if (cue.kind === "command") return [open(world, cue.line).world, cue.world];
  return cue.kind === "input" || cue.kind === "wait" ? [cue.world] : [];
}

function linesOf(cue: Cue, { start, world }: Playing, text: ReplayText): readonly TranscriptLine[] {
  switch (cue.kind) {
    case "command":
      return [{ kind: "command", text: cue.line }];
    case "sleep":
      return [{ kind: "command", text: `sleep ${cue.millis / 1000}` }];
    case "remark":
      return [{ kind: "remark", text: remarkOf(cue.id, text) }];
    case "mark":
      return [{ kind: "mark", mark: cue.mark, atMillis: cue.at - start.simulation.now }];
    case "input":
      return describeInputs(record(cue.world).inputs.slice(record(world).inputs.length), text);
    default:
      return [];
  }
}

function describeInputs(inputs: readonly Input[], sentences: ReplayText): readonly TranscriptLine[] {
  const faults = describeFaults(
    inputs.flatMap((input) => (input.kind === "fault" ? [input.fault] : [])),
    sentences,
  );
  const others = inputs.flatMap((input): readonly TranscriptLine[] => {
    if (input.kind === "command") return [{ kind: "command", text: `${input.line} &` }];
    if (input.kind !== "file") return [];
    return [
      { kind: "command", text: `cat ${input.path.replace(HOME, "")}` },
      { kind: "output", text: input.text ?? "" },
    ];
  });
  return [...faults.map((text) => ({ kind: "remark", text }) as const), ...others];
}

/** Adds what the commands of the run have printed since the last step. */
function withOutput(playing: Playing): Playing {
  const { start, world, printed } = playing;
  const count = world.visitors - start.visitors;
  const outputs = Array.from({ length: count }, (_, index) => outcomeOf(world, start.visitors + index + 1).terminal);
  const added = outputs.map((text, index) => text.slice(printed[index])).filter((text) => text !== "");
  const transcript = [...playing.transcript, ...added.map((text) => ({ kind: "output", text }) as const)];
  return { ...playing, transcript, printed: outputs.map(({ length }, index) => Math.max(length, printed[index] ?? 0)) };
}

/** A wait is shown in slices of a second, or in this many longer ones. */
const SLICES_MAX = 24;

/** The frames, with waits cut into slices, and with each mark moved back to the moment that decides it. */
function cuesOf({ start, frames }: Recording): readonly Cue[] {
  const nowOf = ({ world }: ScenarioFrame): Millis => world.simulation.now;
  const isBackdatedMark = (frame: ScenarioFrame): boolean => frame.kind === "mark" && frame.at < nowOf(frame);
  let pendingMarks = frames.flatMap((frame) => (frame.kind === "mark" && isBackdatedMark(frame) ? [frame] : []));
  const takeMarksUntil = (until: Millis): readonly Cue[] => {
    const due = pendingMarks.filter(({ at }) => at <= until).toSorted((one, other) => one.at - other.at);
    pendingMarks = pendingMarks.filter(({ at }) => at > until);
    return due;
  };
  const shown = withWaitsJoined(
    start,
    frames.filter((frame) => !isBackdatedMark(frame)),
  );
  return shown.flatMap((frame, index): readonly Cue[] => {
    const from = (shown[index - 1]?.world ?? start).simulation.now;
    const millis = nowOf(frame) - from;
    if (frame.kind !== "wait" || millis === 0) return [frame, ...takeMarksUntil(nowOf(frame))];
    const count = Math.min(SLICES_MAX, Math.ceil(millis / 1000));
    const evenStops = Array.from(
      { length: count - 1 },
      (_, slice) => from + Math.floor((millis * (slice + 1)) / count),
    );
    const stops = new Set([
      ...evenStops,
      ...pendingMarks.map(({ at }) => at).filter((at) => at >= from && at < nowOf(frame)),
    ]);
    const slices = [...stops]
      .toSorted((one, other) => one - other)
      .flatMap((until): readonly Cue[] => [{ kind: "slice", until }, ...takeMarksUntil(until)]);
    return [{ kind: "sleep", millis }, ...slices, frame, ...takeMarksUntil(nowOf(frame))];
  });
}

/** Merges consecutive waits, including those that a schedule interrupts only to evaluate its checks. */
function withWaitsJoined(start: World, frames: readonly ScenarioFrame[]): readonly ScenarioFrame[] {
  const eventful = frames.filter(
    ({ kind, world }, index) => kind !== "input" || world.inputs !== (frames[index - 1]?.world ?? start).inputs,
  );
  return eventful.filter(({ kind }, index) => kind !== "wait" || eventful[index + 1]?.kind !== "wait");
}
