// The learner's reads and writes of one key of etcd, and what they returned.
import type { CommandState } from "../../clients/library/command-state.ts";
import type { Transaction } from "../../control-plane/etcd/messages.ts";
import type { EtcdState, ReceivedCall } from "../../control-plane/etcd/state.ts";
import { textOfValue } from "../../control-plane/etcd/store.ts";
import { isProcessLine } from "../../foundations/kernel/host-processes.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { get } from "../../foundations/kernel/sorted-map.ts";
import type { World } from "../world.ts";

export interface KeyCall {
  readonly at: Millis;
  readonly member: string;
  /** A `txn` is a write that depends on the key's being unchanged. */
  readonly verb: "get" | "put" | "txn";
  /** What it writes, or has read. */
  readonly value: string | undefined;
  /** The revision of the value that it has read. */
  readonly revision?: number | undefined;
  /** A transaction is `refused` if its comparison is false. */
  readonly outcome: "waiting" | "confirmed" | "refused" | "failed";
  /** Whether no member has been stopped or started since. */
  readonly isCurrent: boolean;
  /** Whether it read something other than the latest confirmed write. */
  readonly isStale: boolean;
}

type BareCall = Omit<KeyCall, "isCurrent" | "isStale">;

/** Source: etcdctl's `--command-timeout`. */
const DEFAULT_TIMEOUT_MILLIS: Millis = 5000;

export function listKeyCalls(world: World, members: readonly EtcdState[], key: string): readonly KeyCall[] {
  let change = world.simulation.trace;
  while (change !== null && !(isProcessLine(change.line) && change.line.actor.endsWith("/etcd")))
    change = change.before;
  const changedAt = change?.line.at ?? 0;
  const all = members
    .flatMap(({ name, calls = [] }) => calls.flatMap((call) => callOf(world, name, call, key) ?? []))
    .toSorted((a, b) => a.at - b.at);
  return all.map((call) => {
    const writes = all.filter(({ at, verb }) => at < call.at && verb !== "get");
    const latest = writes.findLastIndex(({ outcome }) => outcome === "confirmed");
    // A write that timed out may have been committed too.
    const isFresh = latest < 0 || writes.slice(latest).some(({ value }) => value === call.value);
    const isStale = call.verb === "get" && call.outcome === "confirmed" && !isFresh;
    return { ...call, isCurrent: call.at >= changedAt, isStale };
  });
}

export function valueWrittenBy({ success }: Transaction, key: string): string | undefined {
  const put = success.find((operation) => operation.kind === "put" && operation.key === key);
  return put?.kind === "put" ? textOfValue(put.value) : undefined;
}

function callOf(world: World, member: string, call: ReceivedCall, key: string): BareCall | undefined {
  const { at, request } = call;
  const response = call.response?.message;
  const outcome = outcomeOf(world, call);
  if (request.kind === "range") {
    const found = response?.kind === "ranged" ? response.entries.find((entry) => entry.key === key) : undefined;
    if (found === undefined && request.key !== key) return undefined;
    return { at, member, verb: "get", value: found && textOfValue(found.value), revision: found?.modRevision, outcome };
  }
  const value = valueWrittenBy(request, key);
  const isGuarded = request.compare.some(
    ({ key: compared, target, result = "equal" }) =>
      compared === key && result === "equal" && ["modRevision", "version", "value"].includes(target),
  );
  return value === undefined ? undefined : { at, member, verb: isGuarded ? "txn" : "put", value, outcome };
}

function outcomeOf({ simulation }: World, { at, client, request, response }: ReceivedCall): KeyCall["outcome"] {
  const { requests = [], waitingFor } = (get(simulation.residents, client)?.state ?? {}) as Partial<CommandState>;
  if (waitingFor?.kind === "reply" && waitingFor.exchange === request.id) return "waiting";
  if (response === undefined || response.message.kind === "failed") return "failed";
  // A member also responds to a client that has given up.
  const isLate = response.at - at >= DEFAULT_TIMEOUT_MILLIS;
  if (!requests.slice(isLate ? -1 : 0).some(({ code }) => code === 200)) return "failed";
  return response.message.kind === "transacted" && !response.message.succeeded ? "refused" : "confirmed";
}
