// A cluster in a worker. If the worker gets stuck, another one goes on from a checkpoint, without the input that may be the cause.
import { noticesText } from "../../text/notices.ts";
import { isLook } from "../protocol/command-summary.ts";
import type { LabMoment } from "../protocol/moment.ts";
import type { ClusterInput, ClusterStart } from "../protocol/protocol.ts";
import type { SessionFrame } from "../protocol/session.ts";
import { failureIn } from "./call-once.ts";
import type { Cluster } from "./cluster-session.ts";
import type { EngineWorker, Unanswered } from "./engine-worker.ts";
import { makeWorker, newWorker } from "./new-worker.ts";
import type { Store } from "./store.ts";

/** The longest that a cluster with a checkpoint may be silent. Its frames, ten in a second, count as progress. */
const SILENT_SECONDS_MAX = 30;

/** These replay a whole history in one step, so they get the default limit. */
const LONG_INPUTS: ReadonlySet<ClusterInput["kind"]> = new Set([
  "start",
  "follow",
  "undo",
  "restore-replaced",
  "reset",
]);

/** The request for a checkpoint also notices a worker that is stuck while its clock runs. */
const CHECKPOINT_MILLIS = 5000;

/** Each restart can cost a command, so only this many follow each other without a new one. */
const RESTARTS_MAX = 2;

export interface RemoteCluster extends Cluster {
  /** Sets up another lab's cluster in the same worker. */
  readonly boot: (lab: string) => void;
  /** Returns the worker, which gets no further message from this cluster. */
  readonly detach: () => EngineWorker;
}

export function startCluster(start: ClusterStart, store: Store): RemoteCluster {
  let isDetached = false;
  let worker: EngineWorker;
  let post: (input: ClusterInput) => void;
  let checkpoint: LabMoment | undefined;
  /** What was sent after the request for the checkpoint. */
  let later: readonly ClusterInput[] = [];
  let restartsLeft = RESTARTS_MAX;
  /** A moment has neither a demonstration nor a test run. */
  let isRestorable = start.failure === undefined;

  const ask: Cluster["ask"] = async (name, args) => {
    // A session that the page has closed answers nothing, so that no caller acts on an empty answer.
    if (isDetached) return new Promise(() => {});
    const asked = worker;
    const isQuick = checkpoint !== undefined && isRestorable && !later.some(({ kind }) => LONG_INPUTS.has(kind));
    const reply = await asked.call(name, args as never, isQuick ? { secondsMax: SILENT_SECONDS_MAX } : {});
    if (reply.kind === "done") return reply as never;
    return asked !== worker || reply.kind === "cancelled" ? ask(name, args) : failureIn(reply);
  };
  const takeCheckpoint = async (): Promise<void> => {
    const included = new Set(later);
    const reply = await ask("moment", undefined);
    if (reply.kind === "done") checkpoint = reply.value;
    if (reply.kind === "done" || checkpoint === undefined) later = later.filter((input) => !included.has(input));
  };
  const send = (input: ClusterInput): void => {
    if (input.kind === "command" && checkpoint !== undefined) void takeCheckpoint();
    if (input.kind === "command") restartsLeft = RESTARTS_MAX;
    if (input.kind === "demonstrate") isRestorable = false;
    later = [...later, input];
    if (!isDetached) post(input);
  };
  const onEnd = (reason: Unanswered): void => {
    const { frame } = store.state();
    const canRestart = reason.kind === "stopped" && isRestorable && checkpoint !== undefined && restartsLeft-- > 0;
    const recovery = canRestart && frame !== undefined ? recoveryOf(frame, later, reason.seconds) : undefined;
    if (recovery !== undefined)
      return connect(makeWorker(), { kind: "start", lab: start.lab, files: {}, moment: checkpoint, recovery });
    clearInterval(timer);
    if (reason.kind !== "cancelled") store.dispatch(failureIn(reason));
  };
  const connect = (next: EngineWorker, first: ClusterStart): void => {
    worker = next;
    post = next.connect({ onEvent: store.dispatch, onEnd });
    checkpoint = undefined;
    later = [];
    send({ ...first, loadNotices: { notRun: noticesText.notRun(), paused: noticesText.pausedForLoad() } });
    void takeCheckpoint();
  };
  const timer = setInterval(() => worker.isIdle() && void takeCheckpoint(), CHECKPOINT_MILLIS);
  connect(newWorker(), start);
  const detach = (): EngineWorker => {
    isDetached = true;
    clearInterval(timer);
    return worker;
  };
  return { send, ask, boot: (lab) => void worker.call("boot", lab), detach };
}

/**
 * Keeps the learner's edits, and drops the other inputs since the checkpoint. If there are none, the last command that changed anything is taken back.
 * The clock then runs, so that an earlier cause shows itself too.
 */
function recoveryOf(frame: SessionFrame, later: readonly ClusterInput[], seconds: number): ClusterStart["recovery"] {
  const edits = later.filter(({ kind }) => kind === "write" || kind === "add-files");
  const isCauseDropped = later.some(({ kind }) => kind === "command" || kind === "follow" || kind === "act");
  const cause = isCauseDropped ? undefined : frame.commands.findLast((command) => !isLook(command));
  if (!isCauseDropped && cause === undefined) return undefined;
  const sides = later.flatMap((input) => (input.kind === "command" ? (input.terminal ?? []) : []));
  const terminals = [...Object.keys(frame.sides ?? {}).map(Number), ...sides];
  return {
    notice: noticesText.restarted({ seconds }),
    // Each terminal gets its prompt back.
    ended: frame.ended + 1,
    sides: Object.fromEntries(terminals.map((side) => [side, (frame.sides?.[side]?.ended ?? 0) + 1])),
    inputs: [
      { kind: "add-files", files: frame.unsavedFiles ?? {}, isSaved: false },
      ...edits,
      ...(cause === undefined
        ? []
        : [{ kind: "rewind", line: cause.index, note: noticesText.takenBack({ line: cause.line }) } as const]),
      { kind: "pace", pace: 1 },
    ],
  };
}
