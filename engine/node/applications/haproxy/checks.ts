// HAProxy's health checks. They run lazily, so that an idle proxy costs nothing: when a request arrives, one check is
// sent and counts for all that were due.
import type { Millis } from "../../../foundations/kernel/process.ts";
import type { FetchResponse } from "../../../foundations/posix/web/request.ts";
import { type HealthCheck, NEW_PEER, type Peer, type PeerState, type Pool } from "../reverse-proxy/pool.ts";

export function runHealthChecks(
  { name, peers }: Pool,
  before: readonly PeerState[],
  now: Millis,
  send: (peer: Peer, check: HealthCheck, number: number) => FetchResponse,
): { readonly states: readonly PeerState[]; readonly lines: readonly string[] } {
  const lines: string[] = [];
  const states = peers.map((peer, index) => {
    const { check } = peer;
    const state = before[index] ?? NEW_PEER;
    if (check === undefined) return state;
    const { isUp = true, streak = 0, at = -Infinity } = state.health ?? {};
    const dueAt = at + intervalOf(check, { isUp, streak });
    if (now < dueAt) return state;
    const dueCount = 1 + Math.floor((now - dueAt) / check.fastMillis);
    const [passes, reason] = verdictOf(send(peer, check, index), check);
    const isChange = passes !== isUp && streak + dueCount >= (isUp ? check.fall : check.rise);
    if (isChange)
      lines.push(`[WARNING]  (1) : Server ${name}/${peer.name} is ${passes ? "UP" : "DOWN"}, reason: ${reason}.`);
    const health = {
      isUp: isChange ? passes : isUp,
      streak: isChange || passes === isUp ? 0 : streak + dueCount,
      at: now,
    };
    return { ...state, health };
  });
  return { states, lines };
}

/** Source: HAProxy's configuration manual, section 5.2, `inter`. */
function intervalOf(check: HealthCheck, health: { readonly isUp: boolean; readonly streak: number }): Millis {
  if (health.streak > 0) return check.fastMillis;
  return health.isUp ? check.intervalMillis : check.downMillis;
}

function verdictOf(
  fetched: FetchResponse,
  { exchange, statuses, intervalMillis }: HealthCheck,
): readonly [passes: boolean, reason: string] {
  if (fetched.kind === "refused") return [false, 'Layer4 connection problem, info: "Connection refused"'];
  if (fetched.kind === "unreachable") return [false, 'Layer4 connection problem, info: "No route to host"'];
  if (fetched.kind === "dropped") return [false, "Layer4 timeout"];
  if (exchange.kind === "tcp") return [true, "Layer4 check passed"];
  if (fetched.kind !== "http" || fetched.latencyMillis > intervalMillis) return [false, "Layer7 timeout"];
  const passes = statuses.some(({ from, to }) => from <= fetched.status && fetched.status <= to);
  return [passes, `Layer7 ${passes ? "check passed" : "wrong status"}, code: ${fetched.status}`];
}
