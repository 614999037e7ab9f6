// Divides the width among clients, routers, Services, the Pods' sockets, the Pods and their parts.
import type { Box } from "../../../views/geometry.ts";
import type { RequestsContent } from "./model.ts";

type ColumnName = "lanes" | "routers" | "services" | "sockets" | "pods" | "parts";
type Column = Pick<Box, "x" | "width">;

/** A column that is left out has no width. */
export interface Columns extends Readonly<Record<ColumnName, Column>> {
  readonly hasSockets: boolean;
  readonly hasParts: boolean;
}

type Percentages = readonly [left: number, right: number];
type Edges = Record<"lanes" | "services" | "pods", Percentages> & Partial<Record<ColumnName, Percentages>>;

const NARROW = 400;

const EDGES = {
  narrow: { lanes: [0, 28], services: [31, 57], sockets: [65, 77], pods: [77, 100] },
  narrowRouted: { lanes: [0, 25], routers: [29, 55], services: [63, 85], pods: [89, 100] },
  routed: { lanes: [0, 24], routers: [27, 49], services: [54, 72], sockets: [79, 87], pods: [87, 100] },
  forking: { lanes: [0, 24], routers: [27, 50], services: [63, 82], pods: [88, 100] },
  direct: { lanes: [0, 26], services: [29, 51], sockets: [65, 74], pods: [74, 100] },
  withParts: { lanes: [0, 22], services: [26, 46], sockets: [53, 62], pods: [62, 78], parts: [79, 100] },
  withoutReplies: { lanes: [0, 10], services: [14, 35], sockets: [48, 57], pods: [57, 79], parts: [80, 100] },
} satisfies Record<string, Edges>;

export function layOutColumns(data: RequestsContent, area: Box): Columns {
  const { lanes, routers, services, sockets, pods, parts } = edgesOf(data, area.width);
  const columnOf = ([left, right]: Percentages): Column => ({
    x: area.x + (area.width * left) / 100,
    width: (area.width * (right - left)) / 100,
  });
  const [, lanesRight] = lanes;
  const [podsLeft, podsRight] = pods;
  return {
    lanes: columnOf(lanes),
    routers: columnOf(routers ?? [lanesRight, lanesRight]),
    services: columnOf(services),
    sockets: columnOf(sockets ?? [podsLeft, podsLeft]),
    pods: columnOf(pods),
    parts: columnOf(parts ?? [podsRight, podsRight]),
    hasSockets: sockets !== undefined,
    hasParts: parts !== undefined,
  };
}

function edgesOf(data: RequestsContent, width: number): Edges {
  const { lanes, routers, backends } = data;
  if (width < NARROW) return isRouted(data) ? EDGES.narrowRouted : EDGES.narrow;
  const forks = routers.some(({ rules }) => rules.length > 1 || rules[0]?.targets.length !== 1);
  if (isRouted(data)) return forks ? EDGES.forking : EDGES.routed;
  // The parts of a single backend get a row below the paths instead.
  if (backends.length <= 1 || backends.every(({ parts }) => parts.length === 0)) return EDGES.direct;
  return lanes.every(({ reply }) => reply === undefined) ? EDGES.withoutReplies : EDGES.withParts;
}

export function isRouted({ lanes }: RequestsContent): boolean {
  return lanes.some(({ router }) => router !== undefined);
}
