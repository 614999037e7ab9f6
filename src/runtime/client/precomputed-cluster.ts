// Stands in for a lab's cluster until its worker has caught up. The worker still gets every input, so the stand-in
// only shows sooner what the worker would show anyway.
import type { Precomputed, PrecomputedCluster } from "../protocol/precomputed.ts";
import type { ClusterEvent, ClusterInput } from "../protocol/protocol.ts";
import type { SessionFrame, ViewResult } from "../protocol/session.ts";
import type { Cluster } from "./cluster-session.ts";
import type { Store } from "./store.ts";

/** Inputs whose effect the learner does not wait to see. */
const UNSEEN_INPUTS: ReadonlySet<ClusterInput["kind"]> = new Set(["pace", "write", "settle"]);

type Phase =
  /** The learner has done nothing, so a command may have a precomputed result. */
  | { readonly kind: "untouched"; readonly shown: PrecomputedCluster }
  /** They have done something without such a result, so the start stays on the screen. */
  | { readonly kind: "waiting"; readonly shown: PrecomputedCluster }
  /** A precomputed command's result is shown. What follows is held back, because it could change that command's course. */
  | { readonly kind: "ahead"; readonly shown: PrecomputedCluster; readonly held: (() => void)[] }
  /** The worker has reached what is shown, so everything passes through. */
  | { readonly kind: "live" };

/** `startCluster` starts the real cluster, which must be untouched, and must send its events to the store that it is given. */
export function startPrecomputed<Real extends Cluster>(
  { start, commands }: Precomputed,
  store: Store,
  startCluster: (store: Store) => Real,
): Real {
  let phase: Phase = { kind: "untouched", shown: start };
  const inTurn = (action: () => void): void => void (phase.kind === "ahead" ? phase.held.push(action) : action());

  const dispatch = (event: ClusterEvent): void => {
    const before = phase;
    if (before.kind === "live" || event.kind !== "frame") return store.dispatch(event);
    // The learner has read the worker's output already.
    const show = (frame: SessionFrame): void => store.dispatch({ ...event, frame, output: "" });
    const isBehind = event.frame.ended < before.shown.frame.ended;
    if (isBehind) return show(withoutMoment(store.state().frame ?? before.shown.frame));
    phase = { kind: "live" };
    show(event.frame);
    if (before.kind === "ahead") for (const action of before.held) action();
  };
  const cluster = startCluster({ ...store, dispatch });

  const send = (input: ClusterInput): void => {
    inTurn(() => cluster.send(input));
    if (phase.kind === "live" || input.kind === "pace") return;
    const { shown } = phase;
    if (phase.kind === "untouched") {
      const result = findCommand(commands, input);
      phase = result === undefined ? { kind: "waiting", shown } : { kind: "ahead", shown: result, held: [] };
      if (result !== undefined) return showSoon(store, result);
    }
    if (!UNSEEN_INPUTS.has(input.kind)) showSoon(store, { ...shown, frame: awaitingEngine(shown.frame), output: "" });
  };

  const ask: Cluster["ask"] = (name, args) => {
    if (phase.kind === "live" || name !== "picture")
      return new Promise((resolve) => inTurn(() => resolve(cluster.ask(name, args))));
    const value: ViewResult = { kind: "data", json: JSON.stringify(phase.shown.picture), millis: 0 };
    return Promise.resolve({ kind: "done", value: value as never });
  };

  showSoon(store, start);
  return { ...cluster, send, ask };
}

/** A worker never replies before the caller has gone on, and the terminal relies on that. */
function showSoon(store: Store, { frame, output }: PrecomputedCluster): void {
  queueMicrotask(() =>
    store.dispatch({ kind: "frame", frame, output, logKept: Infinity, logAdded: [], sideOutput: {} }),
  );
}

function findCommand(commands: Precomputed["commands"], input: ClusterInput): PrecomputedCluster | undefined {
  const isInFirstTerminal = input.kind === "command" && input.terminal === undefined;
  return isInFirstTerminal && Object.hasOwn(commands, input.line) ? commands[input.line] : undefined;
}

/** A frame with a moment is stored, which must happen only once. */
function withoutMoment({ moment: _moment, ...frame }: SessionFrame): SessionFrame {
  return frame;
}

function awaitingEngine(frame: SessionFrame): SessionFrame {
  return { ...withoutMoment(frame), awaitsEngine: true };
}
