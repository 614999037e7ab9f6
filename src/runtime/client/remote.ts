import { isPlayground } from "../protocol/playground.ts";
import type { Precomputed } from "../protocol/precomputed.ts";
import type { ClusterStart } from "../protocol/protocol.ts";
import type { Session } from "../protocol/session.ts";
import { createChecker } from "./checker.ts";
import { type Cluster, clusterSession, valueOf } from "./cluster-session.ts";
import { recycleWorker } from "./new-worker.ts";
import { startPrecomputed } from "./precomputed-cluster.ts";
import { type RemoteCluster, startCluster } from "./remote-cluster.ts";
import { createStore, type Store } from "./store.ts";

/** Debounces edits, so that a file is not written on every keystroke. */
const WRITE_DEBOUNCE_MILLIS = 300;

/** The longest wait for a paint, which never comes in a hidden tab. */
const PAINT_MILLIS_MAX = 50;

interface RemoteOptions extends Omit<ClusterStart, "kind" | "loadNotices" | "recovery"> {
  /** Whether to prepare for a check in the background. */
  readonly isGraded?: boolean;
  readonly isLevel?: boolean;
  readonly precomputed?: Precomputed | undefined;
}

export interface RemoteSession extends Session {
  /** See `ClusterQueries`. Undefined if the worker has failed. */
  hostState(): Promise<unknown>;
}

/** A session in a Web Worker. A check gets a worker of its own, so that the cluster goes on and a check can be stopped. */
export function startRemote({ isGraded, isLevel = false, precomputed, ...options }: RemoteOptions): RemoteSession {
  // A level's evaluation starts with the frame, so it must not wait for the terminal to be painted.
  const store = createStore(isLevel ? undefined : afterPaint);
  const checker = createChecker(options.lab, isGraded ?? !isPlayground(options.lab));
  const startWith = (target: Store): RemoteCluster => startCluster({ kind: "start", ...options }, target);
  const isUntouched = (options.moment ?? options.commands ?? options.editing) === undefined;
  const cluster = precomputed && isUntouched ? startPrecomputed(precomputed, store, startWith) : startWith(store);
  // The page has the opening's evaluation already, so no request would start the checker before the first move.
  if (precomputed?.evaluations[0] !== undefined) checker.warmUp();
  const writes = createWriteBuffer((path, text) => cluster.send({ kind: "write", path, text }));
  const afterWrites: Cluster = {
    send: (input) => {
      writes.flush();
      cluster.send(input);
    },
    ask: (name, args) => {
      writes.flush();
      return cluster.ask(name, args);
    },
  };
  let isStartShared = false;
  return {
    ...clusterSession(store, afterWrites),
    write: writes.add,
    evaluate: checker.evaluate,
    redraw: checker.redraw,
    cancelEvaluation: checker.cancel,
    prepareCheck: (submission) => {
      checker.prepareCheck(submission, isStartShared ? undefined : cluster.ask("gradedStart", undefined).then(valueOf));
      isStartShared = true;
    },
    lendChecker: checker.lend,
    prepareNext: (lab) => {
      cluster.boot(lab);
      checker.prepare(lab);
    },
    hostState: () => afterWrites.ask("hostState", undefined).then(valueOf),
    close: () => {
      writes.drop();
      // The next level gets the workers, whose code the browser has compiled. In this order, each keeps its job.
      for (const worker of [checker.detach(), cluster.detach()]) {
        if (isLevel && worker !== undefined) recycleWorker(worker);
        else worker?.close();
      }
    },
  };
}

function afterPaint(notify: () => void): void {
  requestAnimationFrame(() => setTimeout(notify));
  setTimeout(notify, PAINT_MILLIS_MAX);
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
