import type { FromWorker } from "../worker/protocol.ts";
import { logLineOf } from "./narration.ts";
import type { Frame, LogLine, Session, SessionState } from "./session.ts";

/** How many lines of the log the page keeps. */
export const LOG_LINES_MAX = 5_000;

/** What a session shows, and who wants to hear of changes. Shared by the session in the worker and the one in the thread. */
export interface Store {
  readonly state: () => SessionState;
  readonly subscribe: (listener: () => void) => () => void;
  readonly listen: Session["listen"];
  readonly take: (message: Extract<FromWorker, { kind: "frame" | "failed" }>) => void;
}

/**
 * After output, the subscribers wait for `whenPainted`, so that the terminal shows it before the rest of the page is redrawn.
 * They are called earlier if another frame arrives, because they must see every frame.
 */
export function createStore(whenPainted = (notify: () => void): void => notify()): Store {
  let state: SessionState = { status: "starting", trouble: undefined, frame: undefined, log: [] };
  let isPending = false;
  const listeners = new Set<() => void>();
  const ears = new Set<(output: string, terminal?: number) => void>();
  const notify = (): void => {
    if (!isPending) return;
    isPending = false;
    for (const listener of listeners) listener();
  };
  return {
    state: () => state,
    subscribe: (listener) => added(listeners, listener),
    listen: (listener) => added(ears, listener),
    take: (message) => {
      notify();
      const wasReady = state.status === "ready";
      const hasOutput = message.kind === "frame" && message.output !== "";
      state = reduced(state, message);
      if (hasOutput) for (const ear of ears) ear(message.output);
      for (const [terminal, output] of Object.entries(message.kind === "frame" ? message.sideOutput : {}))
        if (output !== "") for (const ear of ears) ear(output, Number(terminal));
      isPending = true;
      if (hasOutput && wasReady) whenPainted(notify);
      else notify();
    },
  };
}

function added<Item>(set: Set<Item>, item: Item): () => void {
  set.add(item);
  return () => set.delete(item);
}

function reduced(state: SessionState, message: Extract<FromWorker, { kind: "frame" | "failed" }>): SessionState {
  if (message.kind === "failed") return { ...state, status: "failed", trouble: message.message };
  const { logKept, logAdded } = message;
  const frame = sharing(state.frame, message.frame);
  return { status: "ready", trouble: undefined, frame, log: logAfter(state.log, logKept, logAdded.map(logLineOf)) };
}

/** The frame with the files and lines of the one before where they are the same, so that what shows them is not drawn anew. */
function sharing(before: Frame | undefined, frame: Frame): Frame {
  if (before === undefined) return frame;
  const isSame = (one: object, other: object): boolean => JSON.stringify(one) === JSON.stringify(other);
  return {
    ...frame,
    files: isSame(before.files, frame.files) ? before.files : frame.files,
    typed: isSame(before.typed, frame.typed) ? before.typed : frame.typed,
  };
}

function logAfter(log: readonly LogLine[], kept: number, added: readonly LogLine[]): readonly LogLine[] {
  const last = log.at(-1)?.id ?? 0;
  if (added.length === 0 && last <= kept) return log;
  const past = last <= kept ? log : log.filter((line) => line.id <= kept);
  return [...past, ...added].slice(-LOG_LINES_MAX);
}
