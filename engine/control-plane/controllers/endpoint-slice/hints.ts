// After kubernetes v1.36 staging/src/k8s.io/endpointslice trafficdist/trafficdist.go and the hints of reconciler.go.
import type { Draft } from "../../../api/object.ts";
import type { Endpoint, EndpointSlice, Node, Service } from "../../../api/generated/stored.ts";
import { edit, isSame } from "../library/edit.ts";
import { allocationsOf, spreadOverZones, type ZoneCounts, zoneRatios } from "./topology.ts";

/** The slices of one address family, before any of them is written. */
export interface PlannedSlices {
  readonly create: readonly Draft<EndpointSlice>[];
  readonly update: readonly Draft<EndpointSlice>[];
  readonly unchanged: readonly Draft<EndpointSlice>[];
}

export interface HintEvent {
  readonly type: "Normal" | "Warning";
  readonly reason: string;
  readonly message: string;
}

export interface HintedSlices extends PlannedSlices {
  readonly notes: readonly HintEvent[];
  /** The number of endpoints allocated to each zone, if topology-aware hints are enabled. */
  readonly zones?: ZoneCounts;
}

export interface HintContext {
  readonly service: Service;
  readonly family: string;
  readonly nodes: () => readonly Node[];
  /** Whether the Service had topology-aware hints before this sync. */
  readonly isShared: boolean;
}

/** Sets the hints of each endpoint from the Service's topology mode or traffic distribution. */
export function withHints(slices: PlannedSlices, context: HintContext): HintedSlices {
  const { service, family, isShared } = context;
  if (isTopologyAware(service)) return applyTopologyHints(slices, context);
  const { trafficDistribution = "" } = service.spec;
  const isClose = PREFER_CLOSE_DISTRIBUTIONS.has(trafficDistribution);
  const hinted = replaceHints(slices, isClose ? closeHints(trafficDistribution === "PreferSameNode") : () => undefined);
  return { ...hinted, notes: isShared ? [hintsDisabledEvent("Topology Aware Hints has been disabled", family)] : [] };
}

const PREFER_CLOSE_DISTRIBUTIONS: ReadonlySet<string> = new Set(["PreferClose", "PreferSameZone", "PreferSameNode"]);

function isTopologyAware({ metadata: { annotations = {} } }: Service): boolean {
  const mode =
    annotations["service.kubernetes.io/topology-aware-hints"] ?? annotations["service.kubernetes.io/topology-mode"];
  return mode === "Auto" || mode === "auto";
}

function hintsDisabledEvent(cause: string, family: string): HintEvent {
  return { type: "Warning", reason: "TopologyAwareHintsDisabled", message: `${cause}, addressType: ${family}` };
}

type HintOf = (endpoint: Endpoint) => Endpoint["hints"] | undefined;

function closeHints(isForNodes: boolean): HintOf {
  return ({ conditions, hints, zone, nodeName }) => {
    if (conditions?.ready !== true) return hints;
    const forZones = zone === undefined ? {} : { forZones: [{ name: zone }] };
    const forNodes = nodeName === undefined || !isForNodes ? {} : { forNodes: [{ name: nodeName }] };
    const all = { ...forZones, ...forNodes };
    return Object.keys(all).length === 0 ? undefined : all;
  };
}

/** Recomputes all hints. An unchanged slice with a stale hint moves to `update`. */
function replaceHints({ create, update, unchanged }: PlannedSlices, hintOf: HintOf): PlannedSlices {
  const applyHints = (slice: Draft<EndpointSlice>): Draft<EndpointSlice> => ({
    ...slice,
    endpoints: (slice.endpoints ?? []).map((endpoint) => edit(endpoint, { hints: hintOf(endpoint) })),
  });
  const hasStaleHints = ({ endpoints = [] }: Draft<EndpointSlice>): boolean =>
    (endpoints ?? []).some((endpoint) => !isSame(endpoint.hints, hintOf(endpoint)));
  return {
    create: create.map(applyHints),
    update: [...update, ...unchanged.filter(hasStaleHints)].map(applyHints),
    unchanged: unchanged.filter((slice) => !hasStaleHints(slice)),
  };
}

function applyTopologyHints(slices: PlannedSlices, { family, nodes, isShared }: HintContext): HintedSlices {
  const ready = [...slices.create, ...slices.update, ...slices.unchanged]
    .flatMap(({ endpoints }) => endpoints ?? [])
    .filter(({ conditions }) => conditions?.ready === true).length;
  const allocations = allocationsOf(zoneRatios(nodes()), ready);
  const spread = typeof allocations === "string" ? allocations : spreadOverZones(slices, allocations);
  if (typeof spread === "string") {
    return { ...replaceHints(slices, () => undefined), notes: [hintsDisabledEvent(spread, family)] };
  }
  const message = `Topology Aware Hints has been enabled, addressType: ${family}`;
  return { ...spread, notes: isShared ? [] : [{ type: "Normal", reason: "TopologyAwareHintsEnabled", message }] };
}
