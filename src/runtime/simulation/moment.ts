// Saves a running lab as a moment, and restores a lab from a moment or from its commands.
import {
  accessesOf,
  digest,
  ENGINE_VERSION,
  exec,
  type Input,
  interrupt,
  open,
  outcomeOf,
  record,
  resume,
  type World,
} from "@workbook/engine";
import { HISTORY_MILLIS_MAX, type LabMoment, MOMENT_SCHEMA } from "../protocol/moment.ts";
import type { MomentOptions } from "../protocol/session.ts";
import type { LabState } from "./lab-state.ts";
import { asJob } from "./run.ts";
import { replayDigest } from "./recording.ts";
import { saveStory, restoreStory } from "../protocol/story.ts";
import { withMark, worldAt } from "./timeline.ts";
import { isUnsavedWrite } from "./unsaved-files.ts";
import { type TypedCommand, withEnd, withInterrupt } from "../protocol/command-log.ts";

export function momentOf(state: LabState, { isShared = false, isComplete = false }: MomentOptions = {}): LabMoment {
  const { lab, setUp, head, typed, story, replaced } = state;
  const { engineVersion, inputs, steps, now } = record(head);
  return {
    schema: MOMENT_SCHEMA,
    lab: lab.id,
    version: lab.version,
    ...(lab.stage === undefined ? {} : { project: lab.stage.project }),
    engineVersion,
    inputs: withoutOverwrittenEdits(inputs.slice(setUp).filter((input) => isComplete || !isUnsavedWrite(input, state))),
    steps,
    now,
    typed,
    ...(story === undefined ? {} : { story: saveStory(story) }),
    ...(isShared ? { digest: replayDigest(state) } : {}),
    ...(isShared || replaced.length === 0 ? {} : { replaced: replaced.map(({ from, moment }) => ({ from, moment })) }),
  };
}

/** Beyond this, keeping each keystroke would fill the storage, and reach the limit of a history that can be restored. */
const EXACT_INPUTS_MAX = 200;

/**
 * Drops each file write that the next input overwrites before the simulation takes a step. A long history also drops those
 * with steps in between, which only a command that was still running could have read.
 */
function withoutOverwrittenEdits(inputs: readonly Input[]): readonly Input[] {
  const isLong = inputs.length > EXACT_INPUTS_MAX;
  return inputs.filter((input, index) => {
    const next = inputs[index + 1];
    const isOverwritten = input.kind === "file" && next?.kind === "file" && next.path === input.path;
    return !(isOverwritten && (isLong || next.step === input.step));
  });
}

/** A fresh lab, advanced to a moment. The moment may come from another engine or another version of the lab. */
export function restoreFromMoment(fresh: LabState, saved: LabMoment): LabState {
  const moment = withoutLongWait(saved, fresh.origin);
  const { engineVersion, story } = moment;
  const commandByInput = typedByInput(moment);
  const hadEnded = (command: Input, next: Input | undefined): boolean =>
    (commandByInput.get(command)?.to ?? Infinity) <= (next?.at ?? moment.now);
  const worlds = [...resume(fresh.start, moment, hadEnded)];
  const head = worlds.at(-1) ?? fresh.start;
  const isSame =
    moment.digest === undefined
      ? engineVersion === ENGINE_VERSION && head.simulation.steps === moment.steps
      : moment.digest === digest(head);
  const timeline = worlds.reduce(withMark, fresh.timeline);
  const typed = alignWithReplay(moment, commandByInput, worlds);
  const state = withoutRunningCommand({ ...fresh, head, timeline, typed, isReplayDifferent: !isSame });
  // Another version of the lab may have other faults, so they can only be started again.
  if (story === undefined || moment.version !== fresh.lab.version) return state;
  return { ...state, story: restoreStory(fresh.lab, worldAt(timeline, story.startedAt), story) };
}

/** Only the lab knows when its set-up ends. A history that begins days later starts there instead, so that its replay stays short. */
function withoutLongWait(moment: LabMoment, origin: number): LabMoment {
  const { inputs, now, typed, story } = moment;
  const wait = (inputs[0]?.at ?? now) - origin;
  if (wait <= HISTORY_MILLIS_MAX) return moment;
  return {
    ...moment,
    now: now - wait,
    inputs: inputs.map((input) => ({ ...input, at: input.at - wait })),
    typed: typed.map(({ from, to, ...command }) => ({
      ...command,
      from: from - wait,
      ...(to === undefined ? {} : { to: to - wait }),
    })),
    ...(story === undefined ? {} : { story: { ...story, startedAt: Math.max(origin, story.startedAt - wait) } }),
  };
}

/** Pairs the inputs with the commands that the learner typed. Commands that the lab's faults ran have no partner. */
function typedByInput({ inputs, typed }: LabMoment): ReadonlyMap<Input, TypedCommand> {
  const commands = typed.filter(({ command }) => command > 0);
  const pairs = new Map<Input, TypedCommand>();
  for (const input of inputs) {
    const next = commands[pairs.size];
    if (input.kind === "command" && next?.from === input.at) pairs.set(input, next);
  }
  return pairs;
}

/** The typed commands with the numbers and start times that they had in the replay. */
function alignWithReplay(
  moment: LabMoment,
  commandByInput: ReadonlyMap<Input, TypedCommand>,
  worlds: readonly World[],
): LabState["typed"] {
  const replayed = new Map(moment.inputs.map((input, index) => [commandByInput.get(input), worlds[2 * index + 1]]));
  let delay = 0;
  // Backwards, because a line that writes a file belongs to the command after it.
  const backwards = moment.typed.toReversed().map((entry) => {
    const world = replayed.get(entry);
    if (world?.inputs) delay = world.inputs.input.at - entry.from;
    const end = entry.to === undefined ? {} : { to: entry.to + delay };
    return { ...entry, command: world === undefined ? 0 : numberOf(entry, world), from: entry.from + delay, ...end };
  });
  return backwards.toReversed();
}

/** The line of a further terminal is the job before the command that has just started it. */
function numberOf({ line }: TypedCommand, opened: World): number {
  const { visitors, inputs } = opened;
  const isWrapped = inputs?.input.kind === "command" && inputs.input.line === asJob(line);
  return isWrapped && accessesOf(opened, visitors - 1).isJob ? visitors - 1 : visitors;
}

/** Stops a command that was still running, since no terminal is attached to it any more. */
function withoutRunningCommand(state: LabState): LabState {
  let { head, typed } = state;
  for (const { command, to, isInterrupted } of state.typed) {
    if (to !== undefined || isInterrupted === true) continue;
    head = interrupt(head, command);
    typed = withEnd(withInterrupt(typed, command), command, head.simulation.now);
  }
  return { ...state, head, typed, timeline: withMark(state.timeline, head) };
}

/** What the terminal showed for the typed commands. */
export function transcriptOf({ head, typed }: LabState): string {
  const entries = typed.filter(({ command }) => command > 0);
  return entries
    .map(({ command, line }) => `$ ${line}\n${outcomeOf(head, command).terminal.replace(/([^\n])$/, "$1\n")}`)
    .join("");
}

/** A fresh lab after the lines of a `commands.sh`. */
export function restoreFromCommands(fresh: LabState, commands: readonly string[]): LabState {
  return commands.reduce((state, line) => {
    const head = exec(state.head, line).world;
    const typed = { command: head.visitors, line, from: state.head.simulation.now, to: head.simulation.now };
    const timeline = [open(state.head, line).world, head].reduce(withMark, state.timeline);
    return { ...state, head, timeline, typed: [...state.typed, typed] };
  }, fresh);
}
