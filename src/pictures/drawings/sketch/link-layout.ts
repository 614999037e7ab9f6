// Finds the way of a link between two placed parts, and a place for its label.
import { phraseText } from "../../text/sketch.ts";
import { type Box, centerOf, interpolate, type Point, pointAlong } from "../../views/geometry.ts";
import { widthOf } from "../kit/layout/fit.ts";
import type { Link } from "./model.ts";
import type { PlacedPart } from "./part-layout.ts";

export interface PlacedLink extends Route {
  readonly link: Link;
  readonly from: PlacedPart;
  readonly to: PlacedPart;
}

interface Route {
  readonly start: Point;
  readonly end: Point;
  readonly points: readonly Point[];
  /** Undefined where the label would cover the parts. */
  readonly labelAt: (Point & { readonly anchor?: "start" | "end" }) | undefined;
}

export const HEAD_LENGTH = 5;
/** Between a link and its parts. */
const GAP = 5;
const CURVE_SEGMENTS = 16;
const LABEL_OFFSET = { beside: 12, above: 15, aboveBarrier: 32 };

/** Undefined if one of its parts is not shown, or if there is no room between them. */
export function placeLink(link: Link, parts: readonly PlacedPart[], frames: readonly Box[]): PlacedLink | undefined {
  const from = parts.find(({ part }) => part.id === link.from);
  const to = parts.find(({ part }) => part.id === link.to);
  if (from === undefined || to === undefined) return undefined;
  const [fromColumn] = from.part.at;
  const [toColumn] = to.part.at;
  const route = fromColumn === toColumn ? withinColumn(link, from, to, frames) : acrossColumns(link, from, to);
  return route && { link, from, to, ...route };
}

/** The label is on the right, unless it would cross the edge of a frame there. */
function withinColumn(link: Link, from: PlacedPart, to: PlacedPart, frames: readonly Box[]): Route | undefined {
  const isDownward = centerOf(from.body).y < centerOf(to.body).y;
  const [upper, lower] = isDownward ? [from, to] : [to, from];
  const top = { x: centerOf(upper.body).x, y: upper.outer.y + upper.outer.height + GAP };
  const bottom = { x: centerOf(lower.body).x, y: lower.outer.y - GAP };
  if (bottom.y - top.y < HEAD_LENGTH) return undefined;
  const [start, end] = isDownward ? [top, bottom] : [bottom, top];
  const { x, y } = interpolate(start, end, 0.5);
  const labelEnd = x + LABEL_OFFSET.beside + widthOf(phraseText(link.label));
  const edges = frames.filter((box) => box.y < y && y < box.y + box.height).map((box) => box.x + box.width);
  const labelAt: Route["labelAt"] = edges.some((edge) => x < edge && edge < labelEnd)
    ? { x: x - LABEL_OFFSET.beside, y, anchor: "end" }
    : { x: x + LABEL_OFFSET.beside, y, anchor: "start" };
  return { start, end, points: [start, end], labelAt };
}

/** A curve that leaves and arrives horizontally. */
function acrossColumns(link: Link, from: PlacedPart, to: PlacedPart): Route {
  const start = sideFacing(from, to);
  const end = sideFacing(to, from);
  const { x, y } = interpolate(start, end, 0.5);
  const curve = [start, { x, y: start.y }, { x, y: end.y }, end] as const;
  const points = Array.from({ length: CURVE_SEGMENTS + 1 }, (_, index) => pointAlong([curve], index / CURVE_SEGMENTS));
  const fits = widthOf(phraseText(link.label)) <= Math.abs(end.x - start.x) + 2 * GAP;
  const lift = link.kind === "barrier" ? LABEL_OFFSET.aboveBarrier : LABEL_OFFSET.above;
  return { start, end, points, labelAt: fits ? { x, y: y - lift } : undefined };
}

function sideFacing({ side, body, outer }: PlacedPart, other: PlacedPart): Point {
  const box = side === "below" ? body : outer;
  const { x, y } = centerOf(body);
  return { x: centerOf(other.body).x < x ? box.x - GAP : box.x + box.width + GAP, y };
}
