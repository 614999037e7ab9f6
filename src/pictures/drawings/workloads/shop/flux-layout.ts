// The way of a commit from Git through Flux to both shops, as a diagram and over time.
import { gridOf } from "../../sketch/grid.ts";
import type { Bar, Diagram, Link, Note, Row, Span, Unplaced } from "../../sketch/model.ts";
import { lookOf } from "../../sketch/pods.ts";
import { faultIn, linkOf, MISSING, say, secondsIn } from "../../sketch/reading.ts";
import type { Commit, DeliveredShop, Flux, FluxObject, Reconciliation } from "./flux.ts";

const WIDTHS = { git: 0.7, source: 1, kustomizations: 1.4, shops: 1 };
const GIT_ROW: Row = { title: "Git", glyph: "file", color: "gray", weight: 0.7, isMinor: true };
/** What the task allows between a commit and its effect. */
const DELIVERY_MILLIS = 120_000;

export function fluxDiagram({ source, shops }: Flux): Diagram {
  const grid = gridOf(WIDTHS, shops.length);
  const parts = [
    grid.place("git", { id: "git", shape: "file", name: "shop.git", color: "gray" }),
    grid.place("source", fluxPart("source", "GitRepository", source)),
    ...shops.flatMap((shop, row) => [
      grid.place("kustomizations", fluxPart(`apply ${shop.name}`, "Kustomization", shop.kustomization), row),
      grid.place("shops", shopPart(shop), row),
    ]),
  ];
  const links = shops.flatMap(({ name, kustomization }) => [
    linkBy(kustomization === undefined ? undefined : source, "source", `apply ${name}`),
    linkBy(kustomization, `apply ${name}`, name),
  ]);
  return { ...grid.size, parts, links: [linkBy(source, "git", "source"), ...links] };
}

function fluxPart(id: string, kind: string, object: FluxObject | undefined): Unplaced {
  const part = { id, shape: "loop", name: kind, color: "blue" } as const;
  if (object === undefined) return { ...part, ...MISSING };
  if (object.error !== undefined) return { ...part, note: object.error, tone: "bad" };
  return { ...part, note: say("every", { interval: object.interval }), tone: object.isReady ? undefined : "wait" };
}

function shopPart({ name, pods, isStarting }: DeliveredShop): Unplaced {
  if (pods.length === 0) return { id: name, shape: "pod", name, ...MISSING };
  const part = { id: name, shape: "pods", name, color: "teal", looks: pods.map(lookOf) } as const;
  return { ...part, note: say("podCount", { count: pods.length }), tone: isStarting ? "wait" : undefined };
}

/** A link that carries the result of an object's work. */
function linkBy(object: FluxObject | undefined, from: string, to: string): Link {
  return linkOf(from, to, object && object.error === undefined, { color: "blue" });
}

/** A commit that is not fetched cannot be applied, so only the first late step is a fault. */
export function fluxRows(day: Span, { pushedAt, fetch, applies }: Commit): readonly Row[] {
  const lateness = ({ doneAt = day.to }: Reconciliation, key: "notFetched" | "notAppliedAfter"): readonly Note[] => {
    if (pushedAt === undefined || doneAt - pushedAt <= DELIVERY_MILLIS) return [];
    return [faultIn({ from: pushedAt, to: doneAt }, say(key, { seconds: secondsIn(DELIVERY_MILLIS) }))];
  };
  const lateFetch = lateness(fetch, "notFetched");
  return [
    { ...GIT_ROW, bars: commitBars(day, pushedAt) },
    stepRow(day, fetch, lateFetch),
    ...applies.map((step) => stepRow(day, step, lateFetch.length > 0 ? [] : lateness(step, "notAppliedAfter"))),
  ];
}

function stepRow(day: Span, { name, interval, doneAt }: Reconciliation, notes: readonly Note[]): Row {
  const bars = commitBars(day, doneAt);
  return { title: name, subtitle: say("every", { interval }), glyph: "loop", isMinor: true, bars, notes };
}

function commitBars({ from, to }: Span, changedAt: number | undefined): readonly Bar[] {
  const old: Bar = { from, to: changedAt ?? to, paint: "gray", text: say("oldCommit") };
  return changedAt === undefined ? [old] : [old, { from: changedAt, to, paint: "violet", text: say("newCommit") }];
}
