// A command line and each background job have their own copy of the laptop's files. While jobs run, every command
// therefore logs its writes and sends them to the others, which apply each write once, so all see one file system.
import { absolutePath } from "../../foundations/formats/path.ts";
import type { Effect, Millis, Outcome } from "../../foundations/kernel/process.ts";
import { get, set } from "../../foundations/kernel/sorted-map.ts";
import { type FileRequest, handleFileRequest } from "./command-files.ts";
import { commandAddress, type FileWrite, type JobState } from "./command-jobs.ts";

export type FileCopy = Pick<JobState, "files" | "fileTimes" | "appliedWrites">;

export interface SharedWrites {
  readonly kind: "shared-writes";
  readonly command: number;
  readonly writes: readonly FileWrite[];
  readonly hasEnded: boolean;
}

/** Logs a request that is about to change the command's files, if another command may need it. */
export function logWrite<State extends JobState>(state: State, request: FileRequest, at: Millis): State {
  const { settings, files, writes = [] } = state;
  if (settings.own === undefined || (state.peers ?? state.jobs) === undefined) return state;
  const { command } = settings.own;
  const path = absolutePath(settings.workingDirectory, request.path);
  const isAppended = request.kind === "write" && request.isAppended === true;
  const change = { ...request, path, ...(isAppended && { text: request.text.slice(get(files, path)?.length) }) };
  const number = writes.length + 1;
  return {
    ...state,
    writes: [...writes, { command, number, at, change }],
    appliedWrites: { ...state.appliedWrites, [command]: number },
  };
}

/** Applies the writes that the copy lacks, except to files that have changed since, as in the learner's editor. */
export function applyWrites<Copy extends FileCopy>(copy: Copy, writes: readonly FileWrite[]): Copy {
  const missing = writes.filter(({ command, number }) => number > (copy.appliedWrites?.[command] ?? 0));
  if (missing.length === 0) return copy;
  let { files, fileTimes } = copy;
  const appliedWrites = { ...copy.appliedWrites };
  for (const { command, number, at, change } of missing.toSorted((one, other) => one.at - other.at)) {
    appliedWrites[command] = number;
    if (at < (get(fileTimes, change.path) ?? 0)) continue;
    const isAppended = change.kind === "write" && change.isAppended === true;
    const request = isAppended ? { ...change, text: (get(files, change.path) ?? "") + change.text } : change;
    files = handleFileRequest(files, "/", request).files;
    fileTimes = set(fileTimes, change.path, at);
  }
  return { ...copy, files, fileTimes, appliedWrites };
}

/** A command that has ended keeps its files as they are. The next line reads the logs of all jobs when it starts. */
export function receiveWrites<State extends JobState>(state: State, message: SharedWrites): State {
  const others = (state.peers ?? []).filter((peer) => peer !== message.command);
  const peers = message.hasEnded ? others : [...others, message.command];
  return { ...(state.exitCode === undefined ? applyWrites(state, message.writes) : state), peers };
}

/** Sends a step's writes to the other commands. A new peer gets the whole log, and so learns of this command. */
export function sendWrites<State extends JobState>(before: State | undefined, outcome: Outcome<State>): Outcome<State> {
  const { settings, peers, writes = [], exitCode } = outcome.state;
  if (peers === undefined || settings.own === undefined) return outcome;
  const { machine, command } = settings.own;
  const sends = peers.flatMap((peer): readonly Effect[] => {
    const isKnown = before?.peers?.includes(peer) === true;
    const unsent = isKnown ? writes.slice(before.writes?.length) : writes;
    if (isKnown && unsent.length === 0 && before.exitCode === exitCode) return [];
    const message: SharedWrites = { kind: "shared-writes", command, writes: unsent, hasEnded: exitCode !== undefined };
    return [{ kind: "send", to: commandAddress(machine, peer), message }];
  });
  return { ...outcome, effects: [...sends, ...outcome.effects] };
}
