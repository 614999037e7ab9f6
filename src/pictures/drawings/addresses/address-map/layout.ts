// Lays out the address-map drawing. From the top, it places the scene, the magnified blocks, the classes or a plan, and
// the bits. A low picture omits the middle rows.
import { type Box, clamp, type Size } from "../../../views/geometry.ts";
import { LINE } from "../../kit/layout/fit.ts";
import { includes } from "./addresses.ts";
import type { AddressMap, AddressBlock, AddressSpan, Range } from "./model.ts";

/** The width of the router and its name. */
export const ROUTER_WIDTH = 40;

export interface PlacedBlock extends AddressBlock, Box {
  readonly hasCaption: boolean;
}

interface Layout {
  readonly scene: Box;
  readonly blocks: readonly PlacedBlock[];
  /** The bars themselves, without their labels. */
  readonly classes: Box | undefined;
  readonly groups: Box | undefined;
  readonly plan: Box | undefined;
  readonly bits: Box | undefined;
  readonly reaches: Box | undefined;
}

const MARGIN = 8;
const CROWDED_WEIGHT = 3.4;
const BLOCK_GAP = 12;
const TABLE_ROWS = 3;
const ENTRY_WIDTH_MIN = 14;
const CABLE_HEIGHT_MIN = 104;
const OTHER_HEIGHTS_MIN = { listener: 176, classes: 138 };
/** The rows below the scene: the height of each bar, and the room for labels above and below it. */
const TIERS = {
  groups: { above: 4, height: 92, below: 0 },
  zoom: { above: 20, height: 34, below: 34 },
  table: { above: 12, height: 66, below: 34 },
  lowZoom: { above: 12, height: 30, below: 24 },
  classes: { above: 24, height: 24, below: 20 },
  landmarks: { above: 24, height: 24, below: 42 },
  plan: { above: 30, height: 24, below: 22 },
  planWithGoals: { above: 46, height: 24, below: 24 },
  bits: { above: 22, height: 34, below: 24 },
  reaches: { above: 6, height: 111, below: 0 },
} as const;

type Tier = (typeof TIERS)[keyof typeof TIERS];
/** The rows that a picture has. */
type Tiers = Readonly<Record<"groups" | "zoom" | "classes" | "plan" | "bits" | "reaches", Tier | undefined>>;

export function layOut(map: AddressMap, size: Size): Layout {
  const width = size.width - 2 * MARGIN;
  const tiers = chooseTiers(map, size.height);
  const sceneHeight = Object.values(tiers).reduce((rest, tier) => rest - heightOf(tier), size.height);
  let top = sceneHeight;
  const placeNext = (tier: Tier | undefined): Box | undefined => {
    if (tier === undefined) return undefined;
    const y = top + tier.above;
    top = y + tier.height + tier.below;
    return { x: MARGIN, y, width, height: tier.height };
  };
  const groups = placeNext(tiers.groups);
  const ruler = placeNext(tiers.zoom);
  const classes = placeNext(tiers.classes);
  const plan = placeNext(tiers.plan);
  const bits = placeNext(tiers.bits);
  const reaches = placeNext(tiers.reaches);
  const blocks = ruler === undefined ? [] : placeBlocks(map, ruler, tiers.zoom);
  return { scene: { x: MARGIN, y: 0, width, height: sceneHeight }, blocks, groups, classes, plan, bits, reaches };
}

/** Chooses the rows below the scene. The magnified blocks and the classes appear only if there is room for them. */
function chooseTiers(map: AddressMap, height: number): Tiers {
  const { scene } = map;
  const hasZoom = map.zoom.length > 0;
  const bits = map.bits === undefined ? undefined : TIERS.bits;
  const groups = scene.kind === "cable" && scene.groups.length > 0 ? TIERS.groups : undefined;
  const { plan, reaches } = choosePlanOrReaches(map);
  const room = height - heightMinOf(scene) - heightOf(bits) - heightOf(groups) - heightOf(plan);
  const hasTable = isPlanOnRuler(map) || map.ranges.some(({ kind }) => kind === "entry");
  const zoom = hasZoom ? (hasTable ? TIERS.table : chooseZoomTier({ bits, plan }, room)) : undefined;
  const omitsClasses =
    (hasZoom && bits !== undefined) ||
    (map.plan ?? reaches) !== undefined ||
    map.ranges.some(({ kind }) => kind === "entry" || kind === "nodes");
  const classTier = scene.kind === "listener" ? TIERS.landmarks : TIERS.classes;
  const classes = omitsClasses ? undefined : ifItFits(classTier, room - heightOf(zoom));
  return { groups, zoom, classes, plan, bits, reaches };
}

function choosePlanOrReaches({ earlier, plan, goals, scene, zoom }: AddressMap): Pick<Tiers, "plan" | "reaches"> {
  if (earlier === undefined)
    return { plan: plan && (goals.length > 0 ? TIERS.planWithGoals : TIERS.plan), reaches: undefined };
  return { plan: undefined, reaches: scene.kind === "cable" && zoom.length === 0 ? TIERS.reaches : undefined };
}

/** In a figure with steps, a plan has no row of its own, and its ranges have their names on the ruler. */
export function isPlanOnRuler({ plan, earlier }: AddressMap): boolean {
  return plan !== undefined && earlier !== undefined;
}

/** The magnified blocks have a caption if it fits and no bits follow. Above bits or a plan, they can do without it. */
function chooseZoomTier({ bits, plan }: Pick<Tiers, "bits" | "plan">, room: number): Tier | undefined {
  const withCaption = bits === undefined ? ifItFits(TIERS.zoom, room) : undefined;
  // A plan needs its ruler more than the hosts need a second line for their addresses.
  return withCaption ?? ((bits ?? plan) && ifItFits(TIERS.lowZoom, plan ? room + LINE : room));
}

function ifItFits(tier: Tier, room: number): Tier | undefined {
  return heightOf(tier) > room ? undefined : tier;
}

/** Divides the ruler among the magnified blocks. One that holds several Pod CIDRs gets more room for their names. */
function placeBlocks({ zoom, ranges }: AddressMap, ruler: Box, tier: Tier | undefined): readonly PlacedBlock[] {
  const weights = zoom.map((block) =>
    ranges.filter(({ kind, first }) => kind === "pods" && includes(block, first)).length > 1 ? CROWDED_WEIGHT : 1,
  );
  const weightBefore = (index: number): number => weights.slice(0, index).reduce((sum, weight) => sum + weight, 0);
  const edgeOf = (index: number): number =>
    ruler.x + ((ruler.width + BLOCK_GAP) * weightBefore(index)) / weightBefore(zoom.length);
  return zoom.map((block, index) => ({
    ...block,
    ...ruler,
    x: edgeOf(index),
    width: edgeOf(index + 1) - edgeOf(index) - BLOCK_GAP,
    hasCaption: tier === TIERS.zoom || tier === TIERS.table,
  }));
}

function heightMinOf(scene: AddressMap["scene"]): number {
  if (scene.kind !== "cable") return OTHER_HEIGHTS_MIN[scene.kind];
  // Bands lie directly below the addresses, which may take two lines.
  return CABLE_HEIGHT_MIN + (scene.groups.length > 0 ? LINE : 0);
}

function heightOf(tier: Tier | undefined): number {
  return tier === undefined ? 0 : tier.above + tier.height + tier.below;
}

/** The lines of a routing table that overlap a block lie in rows, with the longest prefix on top. */
export function placeEntries(block: PlacedBlock, ranges: readonly Range[]): readonly (Range & Box)[] {
  const entries = ranges.filter(
    (range) => range.kind === "entry" && (includes(range, block.first) || includes(block, range.first)),
  );
  const height = block.height / TABLE_ROWS;
  return entries.map((entry) => {
    const shorter = new Set(entries.filter(({ size }) => size > entry.size).map(({ size }) => size)).size;
    const x = xOf(block, entry.first);
    const width = Math.max(ENTRY_WIDTH_MIN, xOf(block, entry.first + entry.size) - x);
    return {
      ...entry,
      x: width === ENTRY_WIDTH_MIN ? x - width / 2 : x,
      y: block.y + block.height - (shorter + 1) * height,
      width,
      height,
    };
  });
}

/** Where an address begins on a bar, or the nearer end of the bar. */
export function xOf({ x, width, first, size }: AddressSpan & Box, position: number): number {
  return x + width * clamp((position - first) / size, 0, 1);
}
