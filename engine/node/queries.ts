// Steps that suspend. A program in a container, such as `wget`, is an ordinary synchronous function that runs within
// one step of the node's runtime. Sometimes it needs what only another process knows, such as a DNS response, and a
// step cannot wait. So `awaitReply` throws. `runOrSuspend` catches that, discards what the step has computed so far,
// sends the query, and handles other messages in the meantime. When the reply arrives, the step runs again from its
// start, and this time `awaitReply` returns the recorded reply. A step with three queries therefore runs four times,
// which is safe because steps are pure functions.
//
// Any function that can reach `awaitReply` may thus end with that exception. Code that catches errors around one must
// pass it on (see `isSuspension`), and must make the same query on the next run, because replies are found by the
// query's content.
import { invariant } from "../foundations/kernel/invariant.ts";
import type { Address, Effect, Millis, Moment, Outcome } from "../foundations/kernel/process.ts";
import { get, remove, set } from "../foundations/kernel/sorted-map.ts";
import type { QueryReply, SuspendedStep, RuntimeState } from "./state.ts";

/** A message to another process, which is given an ID when it is sent, or a survey of the host's processes. */
export type RuntimeQuery =
  | {
      readonly kind: "send";
      readonly to: Address;
      readonly message: object;
      readonly timeLimitMillis: Millis;
      /** Starts the process that is asked. */
      readonly start?: Effect;
    }
  | { readonly kind: "survey" };

/** Further queries in one step time out at once, which bounds an endless loop. */
const QUERIES_MAX = 700;

const TIMED_OUT: QueryReply = { at: 0, message: { kind: "silent" }, chance: 0 };

interface Suspension extends Error {
  readonly kind: "asked";
  readonly question: RuntimeQuery;
  readonly printed?: SuspendedStep["printed"];
}

/** Returns the recorded reply, or throws to suspend the step until there is one. */
export function awaitReply(state: RuntimeState, query: RuntimeQuery): QueryReply {
  const known = state.known.length === 0 ? undefined : repliesByQuery(state.known).get(JSON.stringify(query));
  if (known !== undefined) return known;
  if (state.known.length >= QUERIES_MAX) return TIMED_OUT;
  // Not a constructed Error, because capturing a stack would cost more than the step.
  throw Object.assign(Object.create(Error.prototype) as Error, {
    message: "asked",
    kind: "asked" as const,
    question: query,
  });
}

const indexes = new WeakMap<RuntimeState["known"], ReadonlyMap<string, QueryReply>>();

function repliesByQuery(known: RuntimeState["known"]): ReadonlyMap<string, QueryReply> {
  const index = indexes.get(known) ?? new Map(known.map(({ question: query, answer }) => [query, answer]));
  indexes.set(known, index);
  return index;
}

export function isSuspension(error: unknown): error is Suspension {
  return error instanceof Error && (error as { readonly kind?: unknown }).kind === "asked";
}

/** If `run` is suspended, the suspended step keeps the lines that are in `log` by then. */
export function keepOutputOnSuspension<Result>(log: NonNullable<SuspendedStep["printed"]>, run: () => Result): Result {
  try {
    return run();
  } catch (error) {
    throw isSuspension(error) ? Object.assign(error, { printed: log }) : error;
  }
}

type RuntimeStep = (state: RuntimeState, message: unknown, moment: Moment) => Outcome<RuntimeState>;

/** Runs a step, or suspends it at its first query that has no reply yet. */
export function runOrSuspend(
  state: RuntimeState,
  step: Omit<SuspendedStep, "question">,
  moment: Moment,
  run: RuntimeStep,
): Outcome<RuntimeState> {
  const { message, from, known } = step;
  if (known.length === 0) return catchSuspension(state, step, moment, () => run(state, message, moment));
  return catchSuspension(state, step, moment, () => {
    const { state: next, effects } = run({ ...state, known }, message, { ...moment, from });
    return { state: { ...next, known: state.known }, effects };
  });
}

function catchSuspension(
  state: RuntimeState,
  step: Omit<SuspendedStep, "question">,
  moment: Moment,
  run: () => Outcome<RuntimeState>,
): Outcome<RuntimeState> {
  try {
    return run();
  } catch (error) {
    if (!isSuspension(error)) throw error;
    const { question: query, printed } = error;
    const id = state.nextHeld;
    const suspended = set(state.held, id, { ...step, question: JSON.stringify(query), ...(printed && { printed }) });
    return { state: { ...state, held: suspended, nextHeld: id + 1 }, effects: queryEffects(query, id, moment.now) };
  }
}

function queryEffects(query: RuntimeQuery, id: number, now: Millis): readonly Effect[] {
  if (query.kind === "survey") return [{ kind: "survey", id }];
  const { to, message, timeLimitMillis, start } = query;
  return [
    ...(start === undefined ? [] : [start]),
    { kind: "send", to, message: { ...message, id } },
    { kind: "wake", key: `${TIMEOUT_KEY} ${id}`, at: now + timeLimitMillis },
  ];
}

const TIMEOUT_KEY = "patience";

const REPLY_KINDS: readonly string[] = [
  "name-reply",
  "connected",
  "surveyed",
  "cri-reply",
  "rules-reply",
  "network-reply",
  "leader-moved",
  "registry-reply",
  "response",
  "members",
  "failed",
];

/** If the message is the reply or timeout for a suspended step, returns that step's ID and the reply. */
export function matchReply(
  state: RuntimeState,
  message: { readonly kind: string },
): { readonly id: number; readonly heard: { readonly kind: string } } | undefined {
  const {
    id: replyId,
    key = "",
    message: inner,
  } = message as {
    readonly id?: number;
    readonly key?: string;
    readonly message?: { readonly id?: number };
  };
  const isTimeout = message.kind === "wake" && key.startsWith(`${TIMEOUT_KEY} `);
  let id: number | undefined;
  if (isTimeout) id = Number(key.slice(TIMEOUT_KEY.length + 1));
  else if (message.kind === "refused") id = inner?.id;
  else if (REPLY_KINDS.includes(message.kind)) id = replyId;
  const suspended = id === undefined ? undefined : get(state.held, id);
  if (id === undefined || suspended === undefined || !matchesQuery(suspended, message, inner)) return undefined;
  return { id, heard: isTimeout ? TIMED_OUT.message : message };
}

/** A `refused` message may concern another message with the same ID, so its kind must match the query too. */
function matchesQuery(suspended: SuspendedStep, message: { readonly kind: string }, inner: unknown): boolean {
  if (message.kind !== "refused") return true;
  const query = JSON.parse(suspended.question) as RuntimeQuery;
  if (query.kind !== "send") return false;
  return (query.message as { kind?: unknown }).kind === (inner as { kind?: unknown } | undefined)?.kind;
}

/** Removes a suspended step from the state, and returns it with the new reply for replay. */
export function resumeStep(
  state: RuntimeState,
  { id, heard }: { readonly id: number; readonly heard: { readonly kind: string } },
  { at, chance }: { readonly at: Millis; readonly chance: number },
): { readonly state: RuntimeState; readonly step: Omit<SuspendedStep, "question"> } {
  const suspended = get(state.held, id);
  invariant(suspended !== undefined, "an answer is heard by a step that waits for it");
  const { message, from, question: query } = suspended;
  const known = [...suspended.known, { question: query, answer: { at, message: heard, chance } }];
  return { state: { ...state, held: remove(state.held, id) }, step: { message, from, known } };
}
