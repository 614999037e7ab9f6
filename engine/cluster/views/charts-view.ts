// Chart data over time: each client's requests and errors, each workload's replicas, and each autoscaler's load.
import type { StoredObject } from "../../api/object.ts";
import type { Millis } from "../../foundations/kernel/process.ts";
import { isSystemNamespace } from "./cluster-view.ts";
import { message, type Text } from "../text/message.ts";
import { objectAt, objectsIn } from "../queries/objects.ts";
import { type TrafficView, view } from "./view.ts";
import type { World } from "../world.ts";

/** All times count from the start of the period. */
export interface ChartsView {
  readonly end: Millis;
  readonly charts: readonly ChartView[];
}

export interface ChartView {
  readonly kind: "requests" | "replicas" | "load";
  readonly title: Text;
  readonly unit: Text;
  readonly series: readonly SeriesView[];
}

export interface SeriesView {
  readonly name: "succeeded" | "failed" | "ready" | "desired" | "current" | "target";
  /** Each value holds until the next point. */
  readonly points: readonly (readonly [at: Millis, value: number])[];
}

const CHARTS_MAX = 4;

interface ScalableObject {
  readonly spec?: { readonly replicas?: number; readonly metrics?: readonly Metric[] };
  readonly status?: { readonly readyReplicas?: number; readonly currentMetrics?: readonly Metric[] | null };
}

interface Metric {
  readonly resource?: {
    readonly name: string;
    readonly target?: { readonly averageUtilization?: number };
    readonly current?: { readonly averageUtilization?: number };
  };
}

/** `history` has the worlds of the period in order, at least one after each change. */
export function chartsView(history: readonly World[]): ChartsView {
  const start = history[0];
  const current = history.at(-1);
  if (start === undefined || current === undefined) return { end: 0, charts: [] };
  const origin = start.simulation.now;
  const historiesOf = (group: string, plural: string): readonly ObjectHistory[] =>
    objectsIn(current, { group, plural })
      .filter(({ metadata }) => !isSystemNamespace(metadata.namespace))
      .slice(0, CHARTS_MAX)
      .map((object) => historyOf(history, { group, plural }, object));
  const replicas = [...historiesOf("apps", "deployments"), ...historiesOf("apps", "statefulsets")].map(replicasChart);
  const loads = historiesOf("autoscaling", "horizontalpodautoscalers").flatMap(loadCharts);
  const requests = view(current).traffic.map((client) => requestsChart(client, origin));
  return { end: current.simulation.now - origin, charts: [...requests, ...loads, ...replicas] };
}

function replicasChart({ name, seriesOf }: ObjectHistory): ChartView {
  const series = [
    seriesOf("ready", ({ status }) => status?.readyReplicas ?? 0),
    seriesOf("desired", ({ spec }) => spec?.replicas),
  ];
  return { kind: "replicas", title: message("replicas", { name }), unit: message("podCount"), series };
}

/** Charts an autoscaler's first utilization metric. Returns no chart if it has none. */
function loadCharts({ name, seriesOf, latest }: ObjectHistory): readonly ChartView[] {
  const utilization = latest.spec?.metrics?.find((metric) => metric.resource?.target?.averageUtilization !== undefined);
  const resource = utilization?.resource?.name;
  const resourceIn = (metrics: readonly Metric[] | null | undefined): Metric["resource"] =>
    metrics?.find((metric) => metric.resource?.name === resource)?.resource;
  const series = [
    seriesOf("current", ({ status }) => resourceIn(status?.currentMetrics)?.current?.averageUtilization),
    seriesOf("target", ({ spec }) => resourceIn(spec?.metrics)?.target?.averageUtilization),
  ];
  const title = resource === "cpu" ? message("cpu", { name }) : message("memory", { name });
  return resource === undefined ? [] : [{ kind: "load", title, unit: message("percentOfRequests"), series }];
}

interface ObjectHistory {
  readonly name: string;
  readonly latest: ScalableObject;
  /** Builds a series by reading one number from each state of the object. */
  readonly seriesOf: (name: SeriesView["name"], read: (object: ScalableObject) => number | undefined) => SeriesView;
}

function historyOf(
  history: readonly World[],
  collection: { readonly group: string; readonly plural: string },
  object: StoredObject,
): ObjectHistory {
  const { name, namespace = "" } = object.metadata;
  const origin = history[0]?.simulation.now ?? 0;
  const states = history.map(
    (world) => [world.simulation.now - origin, objectAt(world, { ...collection, namespace, name })] as const,
  );
  const seriesOf: ObjectHistory["seriesOf"] = (series, read) => {
    const points = states.flatMap(([at, state]) => {
      const value = state === undefined ? undefined : read(state as ScalableObject);
      return value === undefined ? [] : [[at, value] as const];
    });
    return { name: series, points: withoutRepeats(points) };
  };
  return { name, latest: object as ScalableObject, seriesOf };
}

function withoutRepeats(points: SeriesView["points"]): SeriesView["points"] {
  return points.filter(([, value], index) => value !== points[index - 1]?.[1]);
}

function requestsChart({ name, spans, requests, failed }: TrafficView, origin: Millis): ChartView {
  const shown = spans.filter(({ from, to }) => to > origin && to > from);
  const rate = (count: (span: TrafficView["spans"][number]) => number): SeriesView["points"] =>
    withoutRepeats(
      shown.flatMap((span, index) => {
        // Requests per second, rounded to one decimal.
        const perSecond = Math.floor((10_000 * count(span)) / (span.to - span.from) + 0.5) / 10;
        const isLast = shown[index + 1]?.from !== span.to;
        return [
          [Math.max(0, span.from - origin), perSecond] as const,
          ...(isLast ? [[span.to - origin, 0] as const] : []),
        ];
      }),
    );
  return {
    kind: "requests",
    title: message("client", { name, failed, requests }),
    unit: message("requestsPerSecond"),
    series: [
      { name: "succeeded", points: rate((span) => span.requests - span.failed) },
      { name: "failed", points: rate((span) => span.failed) },
    ],
  };
}
