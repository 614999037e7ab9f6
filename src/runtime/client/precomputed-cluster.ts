// Stands in for a level's cluster until its worker has caught up. The worker still gets every input, so the stand-in
// only shows sooner what the worker would show anyway.
import type { Precomputed, PrecomputedCluster } from "../protocol/precomputed.ts";
import type { ClusterEvent, ClusterInput } from "../protocol/protocol.ts";
import type { SessionFrame, ViewResult } from "../protocol/session.ts";
import type { Cluster } from "./cluster-session.ts";
import type { Store } from "./store.ts";

/** Inputs whose effect the learner does not wait to see. */
const UNSEEN_INPUTS: ReadonlySet<ClusterInput["kind"]> = new Set(["pace", "write", "settle"]);

/** `startCluster` starts the real cluster, which must be untouched, and must send its events to the store that it is given. */
export function startPrecomputed<Real extends Cluster>(
  { start, commands }: Precomputed,
  store: Store,
  startCluster: (store: Store) => Real,
): Real {
  /** Undefined once the worker has caught up. */
  let shown: PrecomputedCluster | undefined = start;
  let isUntouched = true;
  /** What follows a precomputed command waits for the worker to end it, because it could otherwise change its course. */
  const held: (() => void)[] = [];
  const inTurn = (action: () => void): void =>
    void (shown === undefined || shown === start ? action() : held.push(action));

  const show = (frame: SessionFrame, output: string): void =>
    store.dispatch({ kind: "frame", frame, output, logKept: Infinity, logAdded: [], sideOutput: {} });

  const dispatch = (event: ClusterEvent): void => {
    if (shown === undefined || event.kind !== "frame") return store.dispatch(event);
    const hasCaughtUp = event.frame.ended >= shown.frame.ended;
    const frame = hasCaughtUp ? event.frame : withoutMoment(store.state().frame ?? shown.frame);
    if (hasCaughtUp) shown = undefined;
    // The learner has read this output already.
    store.dispatch({ ...event, frame, output: "" });
    if (hasCaughtUp) for (const action of held.splice(0)) action();
  };
  const cluster = startCluster({ ...store, dispatch });

  const send = (input: ClusterInput): void => {
    inTurn(() => cluster.send(input));
    if (shown === undefined || input.kind === "pace") return;
    const known = isUntouched ? findCommand(commands, input) : undefined;
    isUntouched = false;
    if (known !== undefined) return showSoon((shown = known));
    if (!UNSEEN_INPUTS.has(input.kind)) showSoon({ ...shown, frame: awaitingEngine(shown.frame), output: "" });
  };
  // A worker never replies before the caller has gone on, and the terminal relies on that.
  const showSoon = ({ frame, output }: PrecomputedCluster): void => queueMicrotask(() => show(frame, output));

  const ask: Cluster["ask"] = (name, args) => {
    if (shown === undefined || name !== "picture")
      return new Promise((resolve) => inTurn(() => resolve(cluster.ask(name, args))));
    const value: ViewResult = { kind: "data", json: JSON.stringify(shown.picture), millis: 0 };
    return Promise.resolve({ kind: "done", value: value as never });
  };

  showSoon(start);
  return { ...cluster, send, ask };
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
