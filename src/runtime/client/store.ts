import type { ClusterEvent } from "../protocol/protocol.ts";
import { logLineOf } from "./narration.ts";
import type { SessionFrame, LogLine, Session, SessionState } from "../protocol/session.ts";

/** How many lines of the log the page keeps. */
export const LOG_LINES_MAX = 5_000;

/** A session's state and its subscribers. Both the remote and the local session use it. */
export interface Store {
  readonly state: () => SessionState;
  readonly subscribe: (listener: () => void) => () => void;
  readonly listen: Session["listen"];
  readonly dispatch: (message: ClusterEvent) => void;
}

/**
 * After output, the subscribers wait for `whenPainted`, so that the terminal shows it before the rest of the page is redrawn.
 * They are called earlier if another frame arrives, because they must see every frame.
 */
export function createStore(whenPainted = (notify: () => void): void => notify()): Store {
  let state: SessionState = { status: "starting", error: undefined, frame: undefined, log: [] };
  let isPending = false;
  const listeners = new Set<() => void>();
  const outputListeners = new Set<(output: string, terminal?: number) => void>();
  const notify = (): void => {
    if (!isPending) return;
    isPending = false;
    for (const listener of listeners) listener();
  };
  return {
    state: () => state,
    subscribe: (listener) => subscribe(listeners, listener),
    listen: (listener) => subscribe(outputListeners, listener),
    dispatch: (message) => {
      notify();
      const wasReady = state.status === "ready";
      const hasOutput = message.kind === "frame" && message.output !== "";
      state = reduce(state, message);
      if (hasOutput) for (const listener of outputListeners) listener(message.output);
      for (const [terminal, output] of Object.entries(message.kind === "frame" ? message.sideOutput : {}))
        if (output !== "") for (const listener of outputListeners) listener(output, Number(terminal));
      isPending = true;
      if (hasOutput && wasReady) whenPainted(notify);
      else notify();
    },
  };
}

function subscribe<Item>(set: Set<Item>, item: Item): () => void {
  set.add(item);
  return () => set.delete(item);
}

function reduce(state: SessionState, message: ClusterEvent): SessionState {
  if (message.kind === "failed") return { ...state, status: "failed", error: message.message };
  const { logKept, logAdded } = message;
  const frame = reuseUnchanged(state.frame, message.frame);
  return { status: "ready", error: undefined, frame, log: logAfter(state.log, logKept, logAdded.map(logLineOf)) };
}

/** Reuses the previous frame's files, commands and replaced histories if they are equal, so that React does not render them again. */
function reuseUnchanged(before: SessionFrame | undefined, frame: SessionFrame): SessionFrame {
  if (before === undefined) return frame;
  const isSame = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
  return {
    ...frame,
    files: isSame(before.files, frame.files) ? before.files : frame.files,
    unsavedFiles: frame.unsavedFiles ?? before.unsavedFiles,
    typed: isSame(before.typed, frame.typed) ? before.typed : frame.typed,
    commands: isSame(before.commands, frame.commands) ? before.commands : frame.commands,
    replaced: isSame(before.replaced, frame.replaced) ? before.replaced : frame.replaced,
  };
}

function logAfter(log: readonly LogLine[], lastKeptId: number, added: readonly LogLine[]): readonly LogLine[] {
  const last = log.at(-1)?.id ?? 0;
  if (added.length === 0 && last <= lastKeptId) return log;
  const past = last <= lastKeptId ? log : log.filter((line) => line.id <= lastKeptId);
  return [...past, ...added].slice(-LOG_LINES_MAX);
}
