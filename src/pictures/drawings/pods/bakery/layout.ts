// The customers on top, and below them the Pod with its two containers. What it gives both lies on a deck under those.
import { clamp, type Point, type Size } from "../../../views/geometry.ts";
import type { Handles, Verdict } from "../../contract.ts";
import type { Bakery, Pair } from "./model.ts";

export const ROWS = { customers: 16, pod: 38, top: 63, name: 78, lowNote: 73 };
/** The share of the run at which a file, a reply or a signal arrives. */
export const DELIVERY = 0.55;
const MARGIN = { pod: 2, room: 10 };
const GAP = { rooms: 14, pods: 8 };
const BELOW = { bare: 28, deck: 88 };
const DECKS: readonly Bakery["show"][number][] = ["ports", "sandbox", "nodes"];
/** The heights of what a container holds. */
const HEIGHT = { name: 11, note: 20, button: 30, shelf: 48 };
const DIRECTORY_PITCH = 29;
/** A process that would be smaller than `min` is left out. */
const RADIUS = { min: 9, max: 24 };

export interface BakeryStage extends Size {
  readonly middle: number;
  /** One, or one for each container. */
  readonly pods: readonly { readonly name: string | undefined; readonly x: number; readonly width: number }[];
  /** The containers' lower edge. */
  readonly floor: number;
  /** The Pods' lower edge. Nodes lie below it. */
  readonly podEnd: number;
  /** The middle of the files. */
  readonly shelfY: number;
  /** Each container's main process, in the middle of its width. */
  readonly heads: Pair<Point>;
  readonly headRadius: number;
  /** The line of text below a process. */
  readonly noteY: number;
  /** Whether that line has to take the place of the container's name. */
  readonly isLow: boolean;
  /** A container's width. */
  readonly room: number;
}

export interface BakeryPartProps {
  readonly data: Bakery;
  readonly stage: BakeryStage;
  readonly share: number;
  /** The share of the whole run, in which earlier states stand still. */
  readonly played: number;
  readonly handles: Handles;
  /** It has no goal met until the run has played. */
  readonly verdict: Verdict;
}

/** The three directories are centered on the shelf. */
export function directoryY({ shelfY }: BakeryStage, index: number): number {
  return shelfY + (index - 1) * DIRECTORY_PITCH;
}

export function stageOf(data: Bakery, { width, height }: Size): BakeryStage {
  const { show } = data;
  const middle = width / 2;
  const pods = podsOf(data, width);
  const inner = pods.length === 1 ? GAP.rooms / 2 : GAP.pods / 2 + MARGIN.room;
  const room = middle - inner - MARGIN.pod - MARGIN.room;
  const floor = height - (DECKS.some((part) => show.includes(part)) ? BELOW.deck : BELOW.bare);
  const shelf = shelfHeightOf(data);
  const top = ROWS.name + HEIGHT.name;
  const free = floor - shelf - top - HEIGHT.note - (data.hasGoals && show.includes("restarts") ? HEIGHT.button : 0);
  const radius = clamp(free / 2 - 4, 0, RADIUS.max);
  const headRadius = radius < RADIUS.min ? 0 : radius;
  const y = top + free / 2;
  return {
    width,
    height,
    middle,
    pods,
    floor,
    podEnd: show.includes("nodes") ? floor + MARGIN.room : height - MARGIN.pod,
    shelfY: floor - shelf / 2 - (show.includes("memory") ? 0 : 9),
    heads: { shop: { x: middle - inner - room / 2, y }, baker: { x: middle + inner + room / 2, y } },
    headRadius,
    noteY: free < 0 ? ROWS.lowNote : y + headRadius + HEIGHT.note / 2,
    isLow: free < 0,
    room,
  };
}

function podsOf({ shop, baker }: Bakery, width: number): BakeryStage["pods"] {
  if (shop.pod === undefined || baker.pod === undefined || shop.pod === baker.pod)
    return [{ name: shop.pod ?? baker.pod, x: MARGIN.pod, width: width - 2 * MARGIN.pod }];
  const half = (width - GAP.pods) / 2 - MARGIN.pod;
  return [
    { name: shop.pod, x: MARGIN.pod, width: half },
    { name: baker.pod, x: width - MARGIN.pod - half, width: half },
  ];
}

function shelfHeightOf({ memory, bread, files, signal, placement, show, hasGoals }: Bakery): number {
  if (memory) return memory.directories.length * DIRECTORY_PITCH + 6;
  return (bread ?? files ?? placement) || (signal && hasGoals) || show.includes("race") ? HEIGHT.shelf : 0;
}
