import type { FailureTarget } from "@workbook/labs";
import { noticesText } from "../../text/notices.ts";
import type { ClusterEvent, ClusterInput } from "../protocol/protocol.ts";
import { createChecker } from "./checker.ts";
import type { TaskWork } from "../protocol/exam.ts";
import { PART_NOT_LOADED } from "../protocol/load-failure.ts";
import type { Moment } from "../protocol/moment.ts";
import { explanationOf } from "./narration.ts";
import { newWorker } from "./new-worker.ts";
import { isPlayground } from "../protocol/playground.ts";
import type { Completion, OpenEditor, Explanation, ViewResult, Session } from "../protocol/session.ts";
import { createStore } from "./store.ts";

/** Debounces edits, so that a file is not written on every keystroke. */
const WRITE_DEBOUNCE_MILLIS = 300;

/** The longest wait for a paint, which never comes in a hidden tab. */
const PAINT_MILLIS_MAX = 50;

interface RemoteOptions {
  readonly lab: string;
  readonly files: Readonly<Record<string, string>>;
  /** The moment to resume from. */
  readonly moment?: Moment | undefined;
  /** The files of a complete moment that later moments leave out again. */
  readonly unsavedFiles?: Readonly<Record<string, string>> | undefined;
  /** The editor that was open at that moment. */
  readonly editing?: OpenEditor | undefined;
  /** Commands to run first, when they were saved without a moment. */
  readonly commands?: readonly string[] | undefined;
  /** Whether the first output is what the terminal showed for the moment's commands. */
  readonly isEchoed?: boolean;
  /** Starts in the test run of this check, at its failure. */
  readonly failure?: FailureTarget;
  /** Whether to prepare for a check in the background. */
  readonly isGraded?: boolean;
  /** If `lab` is the id of a paper, the work to resume in each task. */
  readonly work?: readonly (TaskWork | null)[];
}

export interface RemoteSession extends Session {
  /** In a mock exam: what was done in each task. */
  work(): Promise<readonly (TaskWork | null)[]>;
}

/** A session in a Web Worker. A check gets a worker of its own, so that the cluster goes on and a check can be stopped. */
export function startRemote({ isGraded, ...options }: RemoteOptions): RemoteSession {
  const store = createStore(afterPaint);
  const worker = newWorker();
  const pending = new Map<number, (message: ClusterEvent) => void>();
  let lastRequestId = 0;
  let expected: readonly string[] = [];

  const post = worker.connect({
    onEvent: (event) =>
      event.kind === "frame" || event.kind === "failed" ? store.dispatch(event) : settle(pending, event),
    onEnd: (reason) => reason.kind === "failed" && store.dispatch(reason),
  });
  const writes = createWriteBuffer((path, text) => post({ kind: "write", path, text }));
  const send = (message: ClusterInput): void => {
    writes.flush();
    post(message);
  };
  const call = (message: (id: number) => ClusterInput): Promise<ClusterEvent> =>
    new Promise((resolve) => {
      lastRequestId += 1;
      pending.set(lastRequestId, resolve);
      send(message(lastRequestId));
    });
  send({
    kind: "start",
    ...options,
    loadNotices: { notRun: noticesText.notRun(), paused: noticesText.pausedForLoad() },
  });

  const checker = createChecker(options.lab, isGraded ?? !isPlayground(options.lab));
  return {
    state: store.state,
    subscribe: store.subscribe,
    listen: store.listen,
    command: (line, edited, terminal) => send({ kind: "command", line, edited, terminal }),
    interrupt: (terminal) => send({ kind: "interrupt", terminal }),
    follow: (steps, block) => send({ kind: "follow", steps, block }),
    settle: (checks) => send({ kind: "settle", checks }),
    undo: (request) => send({ kind: "undo", request }),
    rewind: (line, note) => send({ kind: "rewind", line, note }),
    seen: () => call((id) => ({ kind: "seen", id })).then((message) => (message.kind === "seen" ? message.seen : [])),
    expect: (lines) => (expected = lines),
    typed: () => {
      // Read before the request, because a buffered line that is sent before the response would be in neither list.
      const ahead = expected;
      return call((id) => ({ kind: "typed", id })).then((message) => [...linesIn(message), ...ahead]);
    },
    complete: (text, cursor) => call((id) => ({ kind: "complete", id, text, cursor })).then(completionIn),
    write: writes.add,
    addFiles: (files, { isSaved }) => send({ kind: "add-files", files, isSaved }),
    setPace: (pace) => send({ kind: "pace", pace }),
    skip: (how) => send({ kind: "skip", how }),
    seek: (at, how) => send({ kind: "seek", at, ...how }),
    catchUp: (at) => send({ kind: "catch-up", at }),
    act: (fault) => send({ kind: "act", fault }),
    demonstrate: (how) => send({ kind: "demonstrate", how }),
    evaluate: checker.evaluate,
    redraw: checker.redraw,
    cancelEvaluation: checker.cancel,
    lendChecker: checker.lend,
    reset: () => send({ kind: "reset" }),
    recording: () => call((id) => ({ kind: "record", id })).then(recordingIn),
    look: (request) => call((id) => ({ kind: "look", id, request })).then(viewResultIn),
    picture: (hints) => call((id) => ({ kind: "picture", id, hints })).then(viewResultIn),
    explain: (about) => call((id) => ({ kind: "explain", id, about })).then(explanationIn),
    moment: (how) =>
      call((id) => ({ kind: "keep", id, ...how })).then((message) =>
        message.kind === "kept" ? message.moment : undefined,
      ),
    work: () => call((id) => ({ kind: "exam", id, ask: { kind: "work" } })).then(workIn),
    close: () => {
      writes.drop();
      checker.close();
      worker.close();
    },
  };
}

function afterPaint(notify: () => void): void {
  requestAnimationFrame(() => setTimeout(notify));
  setTimeout(notify, PAINT_MILLIS_MAX);
}

function settle(
  pending: Map<number, (message: ClusterEvent) => void>,
  message: Exclude<ClusterEvent, { kind: "frame" | "failed" }>,
): void {
  if (!("id" in message)) return;
  pending.get(message.id)?.(message);
  pending.delete(message.id);
}

function viewResultIn(message: ClusterEvent): ViewResult {
  if (message.kind === "looked") return message.looked;
  return { kind: "failed", message: message.kind === "not-loaded" ? PART_NOT_LOADED : noticesText.noAnswer() };
}

function completionIn(message: ClusterEvent): Completion {
  return message.kind === "completed" ? message.completion : { insert: "", options: [] };
}

function linesIn(message: ClusterEvent): readonly string[] {
  return message.kind === "typed" ? message.lines : [];
}

function recordingIn(message: ClusterEvent): string {
  return message.kind === "recorded" ? message.recording : "";
}

function workIn(message: ClusterEvent): readonly (TaskWork | null)[] {
  return message.kind === "examined" && message.answer.kind === "work" ? message.answer.work : [];
}

function explanationIn(message: ClusterEvent): Explanation {
  return explanationOf(message.kind === "explained" ? message.explanation : { events: [] });
}

interface WriteBuffer {
  readonly add: (path: string, text: string | null) => void;
  /** Sends the pending writes. Must precede any other message to the worker. */
  readonly flush: () => void;
  readonly drop: () => void;
}

function createWriteBuffer(write: (path: string, text: string | null) => void): WriteBuffer {
  const texts = new Map<string, string | null>();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const flush = (): void => {
    clearTimeout(timer);
    for (const [path, text] of texts) write(path, text);
    texts.clear();
  };
  return {
    add: (path, text) => {
      texts.set(path, text);
      clearTimeout(timer);
      timer = setTimeout(flush, WRITE_DEBOUNCE_MILLIS);
    },
    flush,
    drop: () => clearTimeout(timer),
  };
}
