import { words } from "../words/notices.ts";
import type { FromWorker, ToWorker } from "../worker/protocol.ts";
import { createChecker } from "./checker.ts";
import type { TaskWork } from "./exam.ts";
import { PART_NOT_LOADED, workerFailure } from "./load-failure.ts";
import type { Moment } from "./moment.ts";
import { explanationOf } from "./narration.ts";
import { newWorker } from "./new-worker.ts";
import { isPlayground } from "./playground.ts";
import type { Completion, Editing, Explanation, Looked, Session } from "./session.ts";
import { createStore } from "./store.ts";

/** How long a text must rest before the cluster's machine gets it: a file is written once, not once for each key. */
const WRITE_AFTER_MILLIS = 300;

/** The longest wait for a paint, which never comes in a hidden tab. */
const PAINT_MILLIS_MAX = 50;

interface Begun {
  readonly lab: string;
  readonly files: Readonly<Record<string, string>>;
  /** Where to go on, instead of the beginning. */
  readonly moment?: Moment | undefined;
  /** The editor that was open at that moment. */
  readonly editing?: Editing | undefined;
  /** Commands to run first, when they were saved without a moment. */
  readonly commands?: readonly string[] | undefined;
  /** Whether the first output is what the terminal showed for the moment's commands. */
  readonly isEchoed?: boolean;
  /** Whether to prepare for a check in the background. */
  readonly isGraded?: boolean;
  /** If `lab` is the id of a paper: where to go on in each of its tasks. */
  readonly work?: readonly (TaskWork | null)[];
}

export interface RemoteSession extends Session {
  /** In a mock exam: what was done in each task. */
  work(): Promise<readonly (TaskWork | null)[]>;
}

/** A session in a Web Worker. A check gets a worker of its own, so that the cluster goes on and a check can be stopped. */
export function startRemote({ isGraded, ...begun }: Begun): RemoteSession {
  const store = createStore(afterPaint);
  const worker = newWorker();
  const waiting = new Map<number, (message: FromWorker) => void>();
  let asked = 0;
  let expected: readonly string[] = [];

  const writes = createWrites((path, text) => worker.postMessage({ kind: "write", path, text } satisfies ToWorker));
  const send = (message: ToWorker): void => {
    writes.flush();
    worker.postMessage(message);
  };
  const ask = (message: (id: number) => ToWorker): Promise<FromWorker> =>
    new Promise((resolve) => {
      asked += 1;
      waiting.set(asked, resolve);
      send(message(asked));
    });
  worker.addEventListener("message", ({ data }: MessageEvent<FromWorker>) => {
    if (data.kind === "frame" || data.kind === "failed") store.take(data);
    else settle(waiting, data);
  });
  worker.addEventListener("error", (event) => store.take({ kind: "failed", message: workerFailure(event) }));
  send({ kind: "start", ...begun, loadNotices: { notRun: words.notRun(), paused: words.pausedForLoad() } });

  const checker = createChecker(begun.lab, isGraded ?? !isPlayground(begun.lab));
  return {
    state: store.state,
    subscribe: store.subscribe,
    listen: store.listen,
    command: (line, edited, terminal) => send({ kind: "command", line, edited, terminal }),
    interrupt: (terminal) => send({ kind: "interrupt", terminal }),
    follow: (steps, block) => send({ kind: "follow", steps, block }),
    met: () => ask((id) => ({ kind: "met", id })).then((message) => (message.kind === "met" ? message.checks : [])),
    expect: (lines) => (expected = lines),
    typed: () => {
      // What is expected now may be sent before the answer comes, and would then be in neither.
      const ahead = expected;
      return ask((id) => ({ kind: "typed", id })).then((message) => [...linesIn(message), ...ahead]);
    },
    complete: (text, cursor) => ask((id) => ({ kind: "complete", id, text, cursor })).then(completionIn),
    write: writes.add,
    setPace: (pace) => send({ kind: "pace", pace }),
    skip: (how) => send({ kind: "skip", how }),
    seek: (at, how) => send({ kind: "seek", at, ...how }),
    catchUp: (at) => send({ kind: "catch-up", at }),
    act: (fault) => send({ kind: "act", fault }),
    playStory: (drawn) => send({ kind: "play-story", drawn }),
    demonstrate: (how) => send({ kind: "demonstrate", how }),
    check: checker.check,
    cancelCheck: checker.cancel,
    reset: () => send({ kind: "reset" }),
    recording: () => ask((id) => ({ kind: "record", id })).then(recordingIn),
    look: (request) => ask((id) => ({ kind: "look", id, request })).then(lookedIn),
    explain: (about) => ask((id) => ({ kind: "explain", id, about })).then(explanationIn),
    moment: ({ isShared } = { isShared: false }) =>
      ask((id) => ({ kind: "keep", id, isShared })).then((message) =>
        message.kind === "kept" ? message.moment : undefined,
      ),
    work: () => ask((id) => ({ kind: "exam", id, ask: { kind: "work" } })).then(workIn),
    close: () => {
      writes.drop();
      checker.close();
      worker.terminate();
    },
  };
}

function afterPaint(notify: () => void): void {
  requestAnimationFrame(() => setTimeout(notify));
  setTimeout(notify, PAINT_MILLIS_MAX);
}

function settle(
  waiting: Map<number, (message: FromWorker) => void>,
  message: Exclude<FromWorker, { kind: "frame" | "failed" }>,
): void {
  waiting.get(message.id)?.(message);
  waiting.delete(message.id);
}

function lookedIn(message: FromWorker): Looked {
  if (message.kind === "looked") return message.looked;
  return { kind: "failed", message: message.kind === "not-loaded" ? PART_NOT_LOADED : words.noAnswer() };
}

function completionIn(message: FromWorker): Completion {
  return message.kind === "completed" ? message.completion : { insert: "", options: [] };
}

function linesIn(message: FromWorker): readonly string[] {
  return message.kind === "typed" ? message.lines : [];
}

function recordingIn(message: FromWorker): string {
  return message.kind === "recorded" ? message.recording : "";
}

function workIn(message: FromWorker): readonly (TaskWork | null)[] {
  return message.kind === "examined" && message.answer.kind === "work" ? message.answer.work : [];
}

function explanationIn(message: FromWorker): Explanation {
  return explanationOf(message.kind === "explained" ? message.explanation : { events: [] });
}

interface Writes {
  readonly add: (path: string, text: string) => void;
  /** Writes what still waits: before anything else is asked of the cluster. */
  readonly flush: () => void;
  readonly drop: () => void;
}

function createWrites(write: (path: string, text: string) => void): Writes {
  const texts = new Map<string, string>();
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
      timer = setTimeout(flush, WRITE_AFTER_MILLIS);
    },
    flush,
    drop: () => clearTimeout(timer),
  };
}
