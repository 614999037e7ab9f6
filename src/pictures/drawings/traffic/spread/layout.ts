import { clamp, type Curve, type Point, sCurve, straightCurve } from "../../../views/geometry.ts";
import type { SpreadOptions, SpreadPicture, SpreadRequest } from "./spread.ts";
import { hasFailed } from "./traffic.ts";

const HEIGHT = 260;
const ROWS = {
  oneBalancer: { client: 16, entry: 92, fork: 92, pod: 190 },
  twoBalancers: { client: 16, entry: 68, fork: 134, pod: 198 },
};
/** The straight end of the way to a Pod. */
const APPROACH = 10;
const DOT = { sizeMax: 14.5, acrossPicture: 31 };
const PILE = { belowPod: 44, columnsMax: 9, gap: 6, rowsIncluded: 2, rowsMax: 5 };
const FAILED_PILE = { leftOfFork: 76, pitch: 18, lengthMax: 6 };

export interface SpreadLayout {
  readonly height: number;
  readonly client: Point;
  readonly hasTwoBalancers: boolean;
  /** The first load balancer, and the one that chooses the Pod. They may be the same. */
  readonly entry: Point;
  readonly fork: Point;
  readonly columnWidth: number;
  readonly dotSize: number;
  readonly podAt: (server: string) => Point;
  /** The way from the fork. */
  readonly branchTo: (server: string) => readonly Curve[];
  /** The place of a finished request. Failed ones collect beside the load balancer. */
  readonly pileAt: (request: SpreadRequest) => Point;
}

export function layOut(
  { requests, servers }: SpreadPicture,
  { proxy, service }: SpreadOptions,
  width: number,
): SpreadLayout {
  const x = width / 2;
  const hasTwoBalancers = Boolean(proxy && service);
  const rows = hasTwoBalancers ? ROWS.twoBalancers : ROWS.oneBalancer;
  const client = { x, y: rows.client };
  const entry = { x, y: rows.entry };
  const fork = { x, y: rows.fork };
  const columnWidth = width / servers.length;
  const dotSize = Math.min(DOT.sizeMax, width / DOT.acrossPicture);
  const podAt = (server: string): Point => ({
    x: columnWidth * (servers.findIndex(({ name }) => name === server) + 0.5),
    y: rows.pod,
  });
  const branchTo = (server: string): readonly Curve[] => {
    const bend = { x: podAt(server).x, y: rows.pod - APPROACH };
    return [sCurve(fork, bend), straightCurve(bend, podAt(server))];
  };
  const pileColumns = clamp(Math.floor((columnWidth - PILE.gap) / dotSize), 1, PILE.columnsMax);
  const loads = servers.map(({ name }) => requests.filter(({ server }) => server === name).length);
  const pileRows = clamp(Math.ceil(Math.max(...loads) / pileColumns), PILE.rowsIncluded, PILE.rowsMax);
  const height = HEIGHT + (pileRows - PILE.rowsIncluded) * dotSize;
  const pileAt = (request: SpreadRequest): Point => {
    const pile = requests.filter(({ server }) => server === request.server);
    const index = pile.indexOf(request);
    if (hasFailed(request))
      return { x: x - FAILED_PILE.leftOfFork - (index % FAILED_PILE.lengthMax) * FAILED_PILE.pitch, y: fork.y };
    const columns = Math.min(pileColumns, pile.length);
    return {
      x: podAt(request.server).x + ((index % columns) - (columns - 1) / 2) * dotSize,
      y: rows.pod + PILE.belowPod + (Math.min(pileRows - 1, Math.floor(index / columns)) + 0.5) * dotSize,
    };
  };
  return { height, client, hasTwoBalancers, entry, fork, columnWidth, dotSize, podAt, branchTo, pileAt };
}
