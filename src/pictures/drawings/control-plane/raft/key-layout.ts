// The shops are at the sides, the members stand in a ring or in their sites, and the counts are below them.
import { type Box, type Curve, interpolate, type Point, type Size, straightCurve } from "../../../views/geometry.ts";
import type { RaftGoal, KeyScene, RaftSite, RaftShop } from "./key-model.ts";

export interface KeyLayout {
  /** In a low box, the members stand in a row, without their details. */
  readonly isFlat: boolean;
  readonly radius: number;
  readonly shops: readonly { readonly shop: RaftShop; readonly box: Box }[];
  /** The lines of text below a member. */
  readonly lines: number;
  /** The room of all members. */
  readonly area: Box;
  readonly footer: Box;
  readonly sites: readonly (Box & RaftSite)[];
  readonly pointOf: (name: string) => Point;
  readonly linkBetween: (one: string, other: string) => Curve;
}

const FLAT_BELOW = 240;
const NARROW_BELOW = 480;
const SHOP_WIDTH = { narrow: 104, wide: 140 };
const FOOTER_HEIGHT = 46;
/** Above the members, for the label of a goal. */
export const LABEL_ROOM = 22;
/** For the crown above a member, and for each line below it. */
export const LINE_HEIGHT = 18;
/** Keeps an outline clear of the shop's call, and of what is below the lowest member. */
const OUTLINE_ROOM = 12;
const GAP = 4;
const BEND = 78;
const COUNTS = ["quorum", "copies", "votes"] as const;
/** Even a low ring leaves the messages some way to go, if there is room. */
const RING_WIDTH_MIN = 320;

/** What a goal's outline surrounds. */
export type RaftPlace = "shelf" | "customer" | "member" | "site" | "cluster" | "count";

const PLACES: Readonly<Record<RaftGoal["kind"], RaftPlace>> = {
  write: "shelf",
  sale: "shelf",
  "sold-out": "shelf",
  read: "customer",
  "stale-read": "customer",
  retry: "customer",
  "new-leader": "member",
  "lagging-voter": "member",
  maintenance: "member",
  partition: "member",
  blackout: "site",
  "lost-update": "cluster",
  conflict: "cluster",
  fewest: "count",
};

/** A place has one outline, which is that of its last goal. */
export function goalAt({ goals }: KeyScene, place: RaftPlace): RaftGoal | undefined {
  return goals.findLast(({ kind }) => PLACES[kind] === place);
}

export function layOutKey(scene: KeyScene, { width, height }: Size): KeyLayout {
  const { members } = scene;
  const footerHeight = hasFooter(scene) ? FOOTER_HEIGHT : 0;
  // A member's outline leaves no room for a footer in a ring of the least height.
  const isFlat = height < FLAT_BELOW + (goalAt(scene, "member") ? footerHeight : 0);
  const isNarrow = width < NARROW_BELOW;
  // A row of all the sites' members needs the whole width.
  const shops = isFlat && scene.sites.length > 0 ? [] : scene.shops;
  const left = shops.length === 0 ? 0 : SHOP_WIDTH[isNarrow ? "narrow" : "wide"];
  const hasLabel = (["member", "site", "cluster"] as const).some((place) => goalAt(scene, place));
  const top = hasLabel ? LABEL_ROOM : 0;
  const area = { x: left, y: top, width: width - left * shops.length, height: height - footerHeight - top };
  const roomy = members.length > 3 ? 31 : 38;
  const radius = isFlat || isNarrow ? 25 : roomy;
  const sites = (isFlat ? [] : scene.sites).map((site, index, all) => ({
    ...site,
    ...columnOf(area, index, all.length),
  }));
  const lines = linesOf(scene);
  const side = radius + LINE_HEIGHT + (goalAt(scene, "member") ? OUTLINE_ROOM : 0);
  const inner = {
    x: area.x + side,
    y: top + radius + LINE_HEIGHT + GAP,
    width: area.width - 2 * side,
    height: area.height - 2 * radius - (lines + 1) * LINE_HEIGHT - 3 * GAP - (hasLabel ? OUTLINE_ROOM : 0),
  };
  const pointOf = (name: string): Point => {
    const index = members.findIndex((member) => member.name === name);
    if (isFlat) return { x: area.x + ((index + 0.5) * area.width) / members.length, y: top + area.height / 2 };
    const site = sites.find(({ hosts }) => hosts.includes(name));
    if (site !== undefined) return inSite(site, site.hosts.indexOf(name), site.hosts.length);
    // A member that belongs to no site stands in the last corner.
    if (sites.length > 0) return { x: inner.x + inner.width, y: inner.y + inner.height };
    return onRing(inner, index, members.length);
  };
  return {
    isFlat,
    radius,
    shops: shops.map((shop, index) => ({ shop, box: { x: index * (width - left), y: 0, width: left, height } })),
    lines,
    area,
    footer: { x: left, y: top + area.height, width: width - left, height: footerHeight },
    sites,
    pointOf,
    linkBetween: (one, other) =>
      linkOf(
        pointOf(one),
        pointOf(other),
        sites.length === 0 && members.length === 3 && inner.width > BEND + 2 * radius,
      ),
  };
}

/** In a triangle with room for it, the upright link bends inward, because the upper member's labels would hide its messages. */
function linkOf(from: Point, to: Point, mayBend: boolean): Curve {
  if (!mayBend || Math.abs(from.x - to.x) > 1) return straightCurve(from, to);
  const control = (share: number): Point => ({ ...interpolate(from, to, share), x: from.x - BEND });
  return [from, control(0.1), control(0.9), to];
}

function hasFooter(scene: KeyScene): boolean {
  const { show, losses } = scene;
  const hasCount = COUNTS.some((part) => show.includes(part)) || goalAt(scene, "count") !== undefined;
  return hasCount || losses.length > 0;
}

/** Where no log takes that line, every member shows its term, and otherwise only a leader. */
export function hasTermLine(show: KeyScene["show"]): boolean {
  return show.includes("terms") && !show.includes("logs") && !show.includes("revisions");
}

function linesOf({ show, goals }: KeyScene): number {
  return show.includes("revisions") ||
    show.includes("logs") ||
    hasTermLine(show) ||
    goals.some(({ kind }) => kind === "stale-read")
    ? 2
    : 1;
}

export function columnOf(box: Box, index: number, count: number): Box {
  const width = box.width / count;
  return { x: box.x + index * width + GAP, y: box.y + 2, width: width - 2 * GAP, height: box.height - GAP };
}

/** The first member is nearest to the client, which tries it first. */
function onRing(box: Box, index: number, count: number): Point {
  // A pentagon stands on a side, so that no member is right below another's label.
  const turn = count === 5 ? Math.PI / 10 : 0;
  const angles = Array.from({ length: count }, (_, place) => turn + (2 * Math.PI * place) / count);
  const shareOf = (values: readonly number[]): number =>
    ((values[index] ?? 0) - Math.min(...values)) / Math.max(1, Math.max(...values) - Math.min(...values));
  const width = Math.min(box.width, Math.max(RING_WIDTH_MIN, 1.7 * box.height));
  return {
    x: box.x + (box.width - width) / 2 + width * shareOf(angles.map((angle) => -Math.cos(angle))),
    y: box.y + box.height * shareOf(angles.map((angle) => -Math.sin(angle))),
  };
}

function inSite(box: Box, index: number, count: number): Point {
  return {
    x: box.x + box.width / 2,
    y: box.y + 2.5 * LINE_HEIGHT + ((box.height - 3 * LINE_HEIGHT) * (index + 0.5)) / count,
  };
}
