import { trace, trafficOf, type World } from "@workbook/engine";
import type { TrafficOptions } from "@workbook/labs";
import type { Measure } from "../../../runtime/protocol/lab-picture.ts";
import type { Period, StreamMark } from "./marks.ts";

/** Shares are rounded, so that a picture stays the same while little time passes. */
export function shareOf(time: number, [start, end]: Period): number {
  return Number(((time - start) / Math.max(1, end - start)).toFixed(3));
}

/** The requests of the lab's client so far. Undefined until it has sent one. */
export function streamOf(world: World, { traffic, maxFailed = 0 }: TrafficOptions): StreamMark | undefined {
  if (traffic === undefined) return undefined;
  const { requests = 0, failed = 0, spans = [] } = trafficOf(world, traffic) ?? {};
  if (requests === 0) return undefined;
  const start = spans[0]?.from ?? 0;
  const end = spans.at(-1)?.to ?? 0;
  const losses = spans
    .filter((span) => span.failed > 0)
    .map(({ from, to }): Period => [shareOf(from, [start, end]), shareOf(to, [start, end])]);
  return { requests, failed, seconds: Math.round((end - start) / 1000), losses, isGood: failed <= maxFailed };
}

/** A Pod exits, and kube-proxy hears of it, within this time. A longer loss has another cause. */
const EXIT_MILLIS = 5000;

/** The name of the Pod that was told to stop just before a short loss of requests began. */
export function stoppedInUse(world: World, { traffic }: TrafficOptions): string | undefined {
  const spans = (traffic === undefined ? undefined : trafficOf(world, traffic))?.spans ?? [];
  const first = spans.find(({ failed }) => failed > 0);
  if (first === undefined) return undefined;
  const soonAfter = spans.filter(({ from }) => from > first.from && from < first.from + EXIT_MILLIS);
  if (soonAfter.every(({ failed }) => failed > 0)) return undefined;
  const stop = trace(world).findLast(({ reason, at }) => reason === "Killing" && at <= first.to);
  return stop !== undefined && first.from - stop.at < EXIT_MILLIS ? stop.object?.name : undefined;
}

export function lostRequests(stream: StreamMark | undefined): readonly Measure[] {
  return stream === undefined ? [] : [{ kind: "lost", count: stream.failed, total: stream.requests }];
}
