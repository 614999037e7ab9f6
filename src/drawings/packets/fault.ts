// Finds where a request or its reply went wrong.
import type { ExchangeView, NamespaceView } from "@workbook/engine";
import { ipOf, type Trip } from "../journey/journey.ts";
import type { End, Fault, Station } from "./model.ts";

export interface Way {
  readonly from: End;
  readonly to: End;
  readonly keepsSource: boolean;
  readonly exchange: ExchangeView;
  readonly namespaces: readonly NamespaceView[];
}

function stationOf(id: string, { from, to, namespaces }: Way): Station {
  if (from.isHost === true && id === from.name) return "sender";
  if (id === from.node) return "senderNode";
  if (id === to.node) return "receiverNode";
  const { name, kind } = namespaces.find((namespace) => namespace.id === id) ?? {};
  if (name === from.name) return "sender";
  if (to.isHost === true) return name === to.name ? "receiver" : "router";
  return name === to.name || kind === "system-pod" || to.node === undefined ? "receiver" : "router";
}

export function faultOf(trips: readonly Trip[], way: Way): Fault | undefined {
  for (const trip of trips) {
    const fault = trip.kind === "refusal" || trip.kind === "error" ? undefined : lossOf(trip, way);
    if (fault !== undefined) return fault;
  }
  const beats = trips[0]?.beats ?? [];
  const end = beats.at(-1);
  if (end !== undefined && stationOf(end.at, way) === "sender")
    return { leg: "request", at: "sender", kind: "own", detail: way.from.address };
  const rewrite = beats.find((beat) => beat.kind === "rewrite" && beat.side === "source");
  if (rewrite?.kind !== "rewrite" || !way.keepsSource) return undefined;
  return { leg: "request", at: stationOf(rewrite.at, way), kind: "rewritten", detail: ipOf(rewrite.value) };
}

/** The router between the nodes, which has no routes to Pods. */
function isUnderlay(at: Station, { to }: Way): boolean {
  return at === "router" && to.isHost !== true;
}

function placeOf(id: string, way: Way): string | undefined {
  const { name, kind } = way.namespaces.find((namespace) => namespace.id === id) ?? {};
  return kind === "named" && stationOf(id, way) === "router" ? name : undefined;
}

const POLICY_CHAIN = /^-A (?:to|from)-/;
const VPC_CHECK = /^source\/destination check: (\S+)/;

/** The drops that have words of their own, in place of the rule's text. */
function knownDropOf(rule: string, at: Station): Pick<Fault, "kind" | "detail"> | undefined {
  const source = VPC_CHECK.exec(rule)?.[1];
  if (source !== undefined && at === "senderNode") return { kind: "wrongEni", detail: source };
  return POLICY_CHAIN.test(rule) ? { kind: "policy", detail: "" } : undefined;
}

function lossOf({ beats, isReturn, destination }: Trip, way: Way): Fault | undefined {
  const end = beats.at(-1);
  if (end?.kind !== "end" || end.outcome === "arrived") return undefined;
  const leg = isReturn ? "reply" : "request";
  const at = stationOf(end.at, way);
  const lastMove = beats.findLast((beat) => beat.kind === "move");
  const rewritten = beats.findLast((beat) => beat.kind === "rewrite" && beat.side === "destination");
  const target = rewritten?.kind === "rewrite" ? rewritten.value : destination;
  if (isUnderlay(at, way) && lastMove?.isWrapped === false)
    return { leg, at: stationOf(lastMove.from, way), kind: "astray", detail: ipOf(target) };
  const { match = "" } =
    way.exchange.hops.findLast((hop) => hop.namespace === end.at && hop.decision === "dropped") ?? {};
  const known = knownDropOf(match, at);
  if (known !== undefined) return { leg, at, ...known };
  const asked = beats.find((beat) => beat.kind === "ask")?.neighbor;
  const details: Partial<Record<Fault["kind"], string | undefined>> = {
    noNeighbor: asked && `via ${asked}`,
    refused: target,
    noRoute: ipOf(target),
    unexpected: way.to.address,
  };
  const place = placeOf(end.at, way);
  return { leg, at, place, kind: end.outcome, detail: details[end.outcome] ?? match.replace(/^-A /, "") };
}
