// The data for an incident's graph of its customers' requests. The graph covers the whole incident, as spans of
// consecutive requests, but a world remembers the latency of only its latest requests. While the incident runs, each
// call therefore extends the spans that an earlier call has cached. After a jump in time, none of the world's requests
// may be in the cache. `spansBefore` then fills the gap: it takes an earlier snapshot, advances it in strides so short
// that no request is forgotten, and calls `spansIn` after each.
import { advance, trafficOf, type World } from "@workbook/engine";
import type { LabHistory } from "../../model/traits.ts";
import type { Gauge } from "./gauge.ts";
import { type RequestSpan, withRequest } from "./request-spans.ts";

/** All times count from the start of the lab, so those of its set-up are negative. */
export interface Customers {
  readonly spans: readonly RequestSpan[];
  /** In place of the requests, if the application has another measure of health. */
  readonly gauge?: Gauge;
  /** Of the latest request: an HTTP status, `timeout` or `refused`. */
  readonly result: string | undefined;
  /** How long the latest request took. */
  readonly millis: number | undefined;
  /** When each of the learner's commands began, apart from `sleep`. */
  readonly commandsAt: readonly number[];
}

/** What the graph of an incident shows. It leaves out the same commands as the postmortem's timeline. */
export function customersOf({ origin, shown, marks, typed }: LabHistory, gauge?: Gauge): Customers | undefined {
  const commandsAt = typed.filter(({ line }) => !/^sleep [\d.]+$/.test(line)).map(({ from }) => from - origin);
  if (gauge !== undefined) return { spans: [], gauge, result: undefined, millis: undefined, commandsAt };
  const { customers } = shown.topology;
  const traffic = customers && trafficOf(shown, customers.name);
  if (traffic === undefined) return undefined;
  const { result, millis } = traffic.latest?.at(-1) ?? {};
  return {
    spans: spansIn(marks, shown).map((span) =>
      Object.assign({}, span, { from: span.from - origin, to: span.to - origin }),
    ),
    result,
    millis,
    commandsAt,
  };
}

/**
 * For each request, the spans up to and including it. The key is the request's object, which two worlds share only if
 * they have the same history up to it. An entry therefore stays valid when the learner goes back in time and does
 * something else.
 */
const spansUntil = new WeakMap<object, readonly RequestSpan[]>();

/**
 * How far `spansBefore` advances at once, in periods between two requests. Even with peaks, a world remembers more
 * requests than are sent in that time.
 */
const STRIDE_PERIODS = 10;

/** The spans up to this world: the cached ones, extended by the requests that are newer. */
function spansIn(marks: readonly World[], world: World): readonly RequestSpan[] {
  const { name = "", ratePerSecond = 1 } = world.topology.customers ?? {};
  const { latest = [], requests = 0 } = trafficOf(world, name) ?? {};
  const known = latest.findLast((request) => spansUntil.has(request));
  const periodMillis = Math.ceil(1000 / ratePerSecond);
  const hasGap = known === undefined && requests > latest.length;
  let spans = hasGap ? spansBefore(marks, world, latest, periodMillis) : (spansUntil.get(known ?? {}) ?? []);
  for (const request of latest) {
    if (request.sentAt + periodMillis <= (spans.at(-1)?.to ?? 0)) continue;
    spans = withRequest(spans, request, periodMillis);
    spansUntil.set(request, spans);
  }
  return spans;
}

/**
 * The spans up to the middle one of the `latest` requests. Every request that `world` has forgotten had ended by then.
 */
function spansBefore(
  marks: readonly World[],
  world: World,
  latest: readonly { readonly sentAt: number }[],
  periodMillis: number,
): readonly RequestSpan[] {
  const until = latest[latest.length >> 1]?.sentAt ?? 0;
  let earlier = marks.findLast(({ simulation }) => simulation.now <= until) ?? marks[0] ?? world;
  if (earlier.simulation.now >= world.simulation.now) return [];
  let spans = spansIn(marks, earlier);
  while (earlier.simulation.now < until) {
    earlier = advance(earlier, { until: Math.min(until, earlier.simulation.now + STRIDE_PERIODS * periodMillis) });
    spans = spansIn(marks, earlier);
  }
  return spans;
}
