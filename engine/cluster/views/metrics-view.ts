// The graphs of PromQL queries over the recent past: one query, or the panels of a dashboard.
import {
  averageLatencyPanel,
  type DashboardPanel,
  dashboardPanels,
  queuePanels,
} from "../../addons/prometheus/dashboard.ts";
import { SCRAPE_MILLIS } from "../../addons/prometheus/history.ts";
import { entriesOf, formatLabels, NAME, withoutLabels, withoutName } from "../../addons/prometheus/promql/labels.ts";
import { parsePromDuration } from "../../addons/prometheus/promql/numbers.ts";
import { rangeQuery } from "../../addons/prometheus/promql/query.ts";
import { runRulesUntil } from "../../addons/prometheus/promql/rules.ts";
import type { Labels, SampleSource, Series } from "../../addons/prometheus/promql/series.ts";
import { unitOf } from "../../addons/prometheus/promql/unit.ts";
import { rulesOf, samplesOf } from "../queries/monitoring.ts";
import { objectsIn } from "../queries/objects.ts";
import type { World } from "../world.ts";

export interface MetricsView {
  /** The Unix milliseconds of the first point, and those between two points. */
  readonly from: number;
  readonly step: number;
  readonly points: number;
  /** A duration such as `15m`. */
  readonly range: string;
  /** None if the cluster has no Prometheus. */
  readonly graphs: readonly GraphView[];
}

/** A query to draw. Only the panels of a dashboard have an id, which names their title. */
export type Panel = Omit<DashboardPanel, "id"> & Partial<Pick<DashboardPanel, "id">>;

export interface GraphView extends Panel {
  /** Prometheus' message. */
  readonly error?: string;
  readonly lines: readonly LineView[];
  /** How many more series the query returned. */
  readonly omitted: number;
}

export interface LineView {
  readonly name: string;
  /** Null where the series has no value, or one that cannot be drawn, such as NaN. */
  readonly values: readonly (number | null)[];
}

export interface MetricsOptions {
  /** Without a query, the view is the dashboard. */
  readonly query?: string | undefined;
  readonly unit?: string | undefined;
  readonly range?: string | undefined;
  readonly namespace?: string | undefined;
  /** The ids of the dashboard's panels to draw, in order and separated by commas. */
  readonly panels?: string | undefined;
}

const POINTS_MAX = 240;

/** The page has this many combinations of a color and a dash pattern. */
const LINES_MAX = 15;

const UNITS: readonly Panel["unit"][] = ["perSecond", "ratio", "seconds", "bytes", "count"];

export function metricsView(world: World, options: MetricsOptions): MetricsView {
  const { now, epochMillis } = world.simulation;
  const range = parsePromDuration(options.range ?? "") === undefined ? defaultRange(now) : (options.range ?? "");
  const millis = Math.max(parsePromDuration(range) ?? 0, SCRAPE_MILLIS);
  const step = Math.ceil(millis / POINTS_MAX / SCRAPE_MILLIS) * SCRAPE_MILLIS;
  const points = Math.floor(millis / step) + 1;
  // The graphs end at the last scrape, so they stay the same until the next.
  const to = epochMillis + now - (now % SCRAPE_MILLIS);
  const axis = { from: to - (points - 1) * step, step, points };
  const samples = samplesOf(world);
  if (samples === undefined) return { ...axis, range, graphs: [] };
  const { source } = runRulesUntil(samples, rulesOf(world), to);
  return { ...axis, range, graphs: panelsOf(world, options).map((panel) => graphOf(source, panel, axis)) };
}

function defaultRange(now: number): string {
  return ["5m", "15m"].find((range) => now <= (parsePromDuration(range) ?? 0)) ?? "1h";
}

function panelsOf(world: World, { query = "", unit, namespace, panels }: MetricsOptions): readonly Panel[] {
  const namespaces = namespace === undefined ? applicationNamespaces(world) : [namespace];
  const dashboard = dashboardPanels(namespaces, namespace === undefined ? proxyNamespaces(world) : []);
  const all = [...dashboard, averageLatencyPanel(namespaces), ...queuePanels(namespaces)];
  if (query.trim() === "")
    return panels?.split(/, */).flatMap((name) => all.filter(({ id }) => id === name)) ?? dashboard;
  const known = UNITS.find((name) => name === unit) ?? all.find((panel) => panel.query === query)?.unit;
  return [{ query, unit: known ?? unitOf(query) ?? "count" }];
}

function applicationNamespaces(world: World): readonly string[] {
  return objectsIn(world, { plural: "namespaces" })
    .map(({ metadata }) => metadata.name)
    .filter((name) => !name.startsWith("kube-") && name !== "monitoring");
}

function proxyNamespaces(world: World): readonly string[] {
  const system = objectsIn(world, { plural: "deployments", namespace: "kube-system" });
  return system.some(({ metadata }) => metadata.name === "ingress-controller") ? ["kube-system"] : [];
}

type Axis = Pick<MetricsView, "from" | "step" | "points">;

function graphOf(source: SampleSource, panel: Panel, axis: Axis): GraphView {
  const { from, step, points } = axis;
  const result = rangeQuery(source, panel.query, from, from + (points - 1) * step, step);
  if (result.kind === "error") return { ...panel, error: result.message, lines: [], omitted: 0 };
  const peaks = new Map(result.series.map((series) => [series, peakOf(series)]));
  const highest = result.series
    .toSorted((one, other) => (peaks.get(other) ?? 0) - (peaks.get(one) ?? 0))
    .slice(0, LINES_MAX);
  const shared = sharedLabels(result.series);
  const lines = result.series
    .filter((series) => highest.includes(series))
    .map((series) => ({
      name: panel.id === undefined ? fullName(withoutLabels(series.labels, shared)) : shortName(series.labels),
      values: valuesOf(series, axis),
    }));
  return { ...panel, lines, omitted: result.series.length - lines.length };
}

function peakOf({ samples }: Series): number {
  return Math.max(0, ...samples.map(({ value }) => Math.abs(value)).filter(Number.isFinite));
}

/** The labels that do not tell several series apart. They would fill the legend. */
function sharedLabels([first, ...others]: readonly Series[]): readonly string[] {
  if (first === undefined || others.length === 0) return [];
  return Object.keys(first.labels).filter((name) => others.every(({ labels }) => labels[name] === first.labels[name]));
}

function fullName(labels: Labels): string {
  return (labels[NAME] ?? "") + formatLabels(withoutName(labels));
}

function shortName(labels: Labels): string {
  const values = entriesOf(withoutName(labels)).map(([, value]) => value);
  return values.join(" ") || fullName(labels);
}

/** Six digits are more than a graph shows, and keep a chapter's data small. */
function valuesOf({ samples }: Series, { from, step, points }: Axis): LineView["values"] {
  const values = Array.from({ length: points }, (): number | null => null);
  for (const { at, value } of samples)
    if (Number.isFinite(value)) values[(at - from) / step] = Number(value.toPrecision(6));
  return values;
}
