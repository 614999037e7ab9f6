// Allocates a Service's endpoints to zones. Follows kubernetes v1.36 staging/src/k8s.io/endpointslice topologycache.
import type { Draft } from "../../../api/object.ts";
import type { Endpoint, EndpointSlice, Node } from "../../../api/generated/stored.ts";
import { nodeCondition } from "../../../api/node.ts";
import { milliValue } from "../../../api/quantity.ts";

/** The fraction by which an endpoint's load may exceed its fair share. Source: topologycache.go overloadThreshold. */
const OVERLOAD_THRESHOLD = 0.2;

const ZONE_LABEL = "topology.kubernetes.io/zone";
const CONTROL_PLANE_LABELS = ["node-role.kubernetes.io/control-plane", "node-role.kubernetes.io/master"];

export type ZoneCounts = ReadonlyMap<string, number>;

/**
 * Returns each zone's share of the CPUs. Returns undefined if a node lacks a zone or CPUs, or with fewer than two
 * zones.
 */
export function zoneRatios(nodes: readonly Node[]): ZoneCounts | undefined {
  const cpus = new Map<string, number>();
  for (const node of nodes) {
    const { labels = {} } = node.metadata;
    if (CONTROL_PLANE_LABELS.some((label) => label in labels) || nodeCondition(node, "Ready")?.status !== "True")
      continue;
    const zone = labels[ZONE_LABEL] ?? "";
    const cpu = milliValue(node.status?.allocatable?.["cpu"] ?? "0");
    if (zone === "" || cpu === 0) return undefined;
    cpus.set(zone, (cpus.get(zone) ?? 0) + cpu);
  }
  const total = sumOf(cpus);
  return cpus.size < 2 ? undefined : new Map([...cpus].map(([zone, cpu]) => [zone, cpu / total] as const));
}

function sumOf(counts: ZoneCounts): number {
  return [...counts.values()].reduce((sum, count) => sum + count, 0);
}

function minimumEndpoints(desired: number): number {
  return Math.ceil(desired * (1 / (1 + OVERLOAD_THRESHOLD)));
}

interface Allocation {
  readonly maximum: number;
  readonly desired: number;
}

export type Allocations = ReadonlyMap<string, Allocation>;

const TOO_FEW_ENDPOINTS_MESSAGE =
  "Unable to allocate minimum required endpoints to each zone without exceeding overload threshold";

/** Returns how many endpoints each zone should get, or an error message. */
export function allocationsOf(ratios: ZoneCounts | undefined, endpoints: number): Allocations | string {
  if (ratios === undefined) {
    return "Insufficient Node information: allocatable CPU or zone not specified on one or more nodes";
  }
  const counted = `(${endpoints} endpoints, ${ratios.size} zones)`;
  if (ratios.size > endpoints) return `Insufficient number of endpoints ${counted}`;
  const minimums = new Map([...ratios].map(([zone, ratio]) => [zone, minimumEndpoints(ratio * endpoints)] as const));
  const spare = endpoints - sumOf(minimums);
  if (spare < 0) return `${TOO_FEW_ENDPOINTS_MESSAGE} ${counted}`;
  return new Map(
    [...ratios].map(([zone, ratio]) => {
      const minimum = minimums.get(zone) ?? 0;
      return [zone, { maximum: minimum + spare, desired: Math.max(ratio * endpoints, minimum) }] as const;
    }),
  );
}

/** Whether a zone has too few endpoints for its part of the CPUs. */
export function isOverloaded(zones: ZoneCounts, ratios: ZoneCounts | undefined): boolean {
  const total = sumOf(zones);
  if (zones.size === 0) return false;
  return (
    ratios === undefined ||
    [...ratios].some(([zone, ratio]) => (zones.get(zone) ?? -1) < minimumEndpoints(total * ratio))
  );
}

interface SliceChanges {
  readonly create: readonly Draft<EndpointSlice>[];
  readonly update: readonly Draft<EndpointSlice>[];
  readonly unchanged: readonly Draft<EndpointSlice>[];
}

const isReady = ({ conditions }: Endpoint): boolean => conditions?.ready === true;

/**
 * Hints each endpoint for its own zone, and moves a zone's surplus to other zones. Slices whose hints are still valid
 * stay unchanged. Returns a message on error.
 */
export function spreadOverZones(
  slices: SliceChanges,
  allocations: Allocations,
): (SliceChanges & { zones: ZoneCounts }) | string {
  const zones = new Map<string, number>();
  const addToZone = (zone: string, number: number): unknown => zones.set(zone, (zones.get(zone) ?? 0) + number);
  const unchanged: Draft<EndpointSlice>[] = [];
  const stale: Draft<EndpointSlice>[] = [];
  for (const slice of slices.unchanged) {
    const hintCounts = countValidHints(slice, zones, allocations);
    (hintCounts === undefined ? stale : unchanged).push(slice);
    for (const [zone, number] of hintCounts ?? []) addToZone(zone, number);
  }
  const reallocatable = [...slices.create, ...slices.update, ...stale];
  const endpoints = reallocatable.flatMap((slice) => slice.endpoints ?? []).filter(isReady);
  if (endpoints.some(({ zone = "" }) => zone === "")) return "One or more endpoints do not have a zone specified";
  for (const { zone = "" } of endpoints) addToZone(zone, 1);
  const moves = movesBetween(allocations, zones);
  const hint = (slice: Draft<EndpointSlice>): Draft<EndpointSlice> => ({
    ...slice,
    endpoints: (slice.endpoints ?? []).map((endpoint) => {
      if (!isReady(endpoint)) return endpoint;
      const { zone = "" } = endpoint;
      const to = moves.get(zone)?.shift() ?? zone;
      if (to !== zone) {
        addToZone(zone, -1);
        addToZone(to, 1);
      }
      return { ...endpoint, hints: { forZones: [{ name: to }] } };
    }),
  });
  const create = slices.create.map(hint);
  const update = [...slices.update, ...stale].map(hint);
  return zones.size === 0 ? "No hints allocated for zones" : { create, update, unchanged, zones };
}

/** Counts a slice's hints by zone. Returns undefined if they no longer fit the allocations. */
function countValidHints(
  slice: Draft<EndpointSlice>,
  zones: ZoneCounts,
  allocations: Allocations,
): ZoneCounts | undefined {
  const hintCounts = new Map<string, number>();
  for (const { hints } of (slice.endpoints ?? []).filter(isReady)) {
    const names = (hints?.forZones ?? []).map(({ name }) => name);
    if (names.length === 0 || names.some((name) => !allocations.has(name))) return undefined;
    for (const name of names) hintCounts.set(name, (hintCounts.get(name) ?? 0) + 1);
  }
  const exceedsMaximum = [...hintCounts].some(
    ([zone, number]) => number + (zones.get(zone) ?? 0) > (allocations.get(zone)?.maximum ?? 0),
  );
  return exceedsMaximum ? undefined : hintCounts;
}

/** For each zone that has too many endpoints, the zones that get one of them. */
function movesBetween(allocations: Allocations, zones: ZoneCounts): ReadonlyMap<string, string[]> {
  const surplus = new Map(
    [...allocations].map(([zone, { desired }]) => [zone, (zones.get(zone) ?? 0) - desired] as const),
  );
  const moves = new Map<string, string[]>();
  for (;;) {
    const sorted = [...surplus].toSorted(([, one], [, other]) => other - one);
    const [from, largestSurplus] = sorted[0] ?? ["", 0];
    const [to, smallestSurplus] = sorted.at(-1) ?? ["", 0];
    if ((largestSurplus < 1 && -smallestSurplus < 1) || largestSurplus < 0.5 || -smallestSurplus < 0.5) return moves;
    moves.set(from, [...(moves.get(from) ?? []), to]);
    surplus.set(from, largestSurplus - 1);
    surplus.set(to, smallestSurplus + 1);
  }
}
