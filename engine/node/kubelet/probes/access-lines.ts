// Probes in access logs. A steady probe takes no step, so its server never sees it. The kubelet therefore remembers
// series of ticks, and turns them into lines when someone reads the log.
import type { Millis } from "../../../foundations/kernel/process.ts";
import { forEach, get, remove, set } from "../../../foundations/kernel/sorted-map.ts";
import type { LogLine } from "../../container-runtime/cri.ts";
import { accessLine } from "../../os/connections/access-log.ts";
import type { ContainerStream, KubeletTurn, ProbeSeries, ProbeWorker } from "../state.ts";

/** For one Pod. */
const SERIES_MAX = 100;
const LINES_MAX = 1000;

/** Remembers the ticks from `first` up to but not including `until`, except those that are already known. */
export function logTicks(
  turn: KubeletTurn,
  { uid, type, containerId, observed }: ProbeWorker,
  { first, until, period }: Readonly<Record<"first" | "until" | "period", Millis>>,
): void {
  if (turn.state.settings.omitsProbeLogs === true) return;
  if (observed?.kind !== "answered" || observed.logged === undefined || first >= until) return;
  const { logged } = observed;
  const last = first + Math.floor((until - 1 - first) / period) * period;
  let all = turn.state.probeSeries ?? null;
  const known = get(all, uid) ?? [];
  const latest = known.findLast((it) => it.type === type && it.containerId === containerId);
  const isContinued =
    latest !== undefined &&
    first <= latest.last + period &&
    (first - latest.first) % period === 0 &&
    JSON.stringify(latest.logged) === JSON.stringify(logged);
  const series: ProbeSeries = { type, containerId, first: isContinued ? latest.first : first, last, period, logged };
  if (known.length === 0)
    forEach(all, (_, other) => {
      if (get(turn.state.workers, other) === undefined) all = remove(all, other);
    });
  const kept = known.filter((it) => !isContinued || it !== latest);
  turn.state = { ...turn.state, probeSeries: set(all, uid, [...kept, series].slice(-SERIES_MAX)) };
}

/** Merges the probes before now that the stream has not had into the container's own lines. */
export function withProbeLines(
  { state: { probeSeries = null, epochMillis }, now }: KubeletTurn,
  { uid, container, probedUntil = 0 }: ContainerStream,
  lines: readonly LogLine[],
): readonly LogLine[] {
  const requests = (get(probeSeries, uid) ?? []).flatMap(({ first, last, period, logged }) => {
    const length = Math.min(LINES_MAX, Math.floor((last - Math.max(first, probedUntil)) / period) + 1);
    const ticks = Array.from({ length }, (_, back) => last - back * period).filter((at) => at < now);
    return logged.flatMap((entry) => (entry.container === container ? ticks.map((at) => ({ entry, at })) : []));
  });
  if (requests.length === 0) return lines;
  const added = requests
    .toSorted((a, b) => a.at - b.at)
    .slice(-LINES_MAX)
    .map(({ entry, at }) => accessLine(entry, { at, epochMillis, seed: at }));
  return [...lines, ...added].toSorted((a, b) => a.at - b.at);
}
