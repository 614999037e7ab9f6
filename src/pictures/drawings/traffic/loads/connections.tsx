// Each connection is a strand, as thick as the orders that it carries. A layer 7 proxy opens one for each order.
import type { ReactNode } from "react";
import { centerOf, type Curve, pathOf, sCurve, straightCurve } from "../../../views/geometry.ts";
import { progress } from "../../kit/layout/motion.ts";
import { INK } from "../../kit/shapes/strokes.tsx";
import { boxesOf } from "./layout-entrances.ts";
import { failurePoint, podX, type LoadsScene } from "./layout.ts";
import type { OrderMark } from "./model.ts";
import { DROP, type ShownOrder } from "./moment.ts";

interface Leg {
  readonly curve: Curve;
  readonly isSplit: boolean;
}

const BUNDLE_WIDTH = 30;
const STRAND = { min: 1, max: 15, gap: 2.5, stagger: 31 };

/** From the client to the order's cup, or to where it failed. */
export function legsOf(scene: LoadsScene, order: OrderMark): readonly Leg[] {
  const { loads, layout } = scene;
  const { pod } = order;
  if (layout.entrances !== undefined) return legsFromOutside(scene, order);
  const service = centerOf(layout.service);
  const hub = centerOf(layout.hub);
  const index = loads.proxies.findIndex(({ isSelected }) => isSelected);
  const box = layout.proxies[index];
  const isSplit = loads.proxies[index]?.layer === 7;
  const end =
    pod === "" ? { x: hub.x, y: failurePoint(scene).y } : { x: podX(scene, pod), y: layout.floor - layout.cup.height };
  const first = straightCurve(layout.client, service);
  if (box === undefined)
    return [
      { curve: first, isSplit: false },
      { curve: [service, { ...hub, y: end.y - 10 }, { ...end, y: Math.min(hub.y + 20, end.y - 30) }, end], isSplit },
    ];
  const proxy = centerOf(box);
  const toProxy: readonly Curve[] =
    loads.service === "" ? [[layout.client, service, service, proxy]] : [first, sCurve(service, proxy)];
  return [
    ...toProxy.map((curve) => ({ curve, isSplit: false })),
    ...(box === layout.hub ? [] : [{ curve: straightCurve(proxy, hub), isSplit }]),
    { curve: sCurve({ ...hub, y: hub.y + 12 }, end), isSplit },
  ];
}

/** An order that fails ends at the last entrance that it has reached. */
function legsFromOutside(scene: LoadsScene, { entry, pod }: OrderMark): readonly Leg[] {
  const { loads, layout } = scene;
  const { balancer, port } = boxesOf(layout.entrances, entry);
  const proxy = pod === "" ? undefined : layout.proxies[0];
  const stops = [balancer, port, proxy].flatMap((box) => (box === undefined ? [] : centerOf(box)));
  const cup = pod === "" ? [] : [{ x: podX(scene, pod), y: layout.floor - layout.cup.height }];
  return [...stops, ...cup].map((to, index) => {
    const from = stops[index - 1] ?? layout.client;
    const isSplit = index === stops.length && loads.proxies[0]?.layer === 7;
    return { curve: from.y === to.y ? straightCurve(from, to) : sCurve(from, to), isSplit };
  });
}

/** An order's legs, each with the share of it that the order has passed. */
export function progressOn(
  scene: LoadsScene,
  { order, way }: Pick<ShownOrder, "order" | "way">,
): readonly (Leg & { readonly reach: number })[] {
  const legs = legsOf(scene, order);
  const lengths = legs.map(({ curve: [from, , , to] }) => Math.hypot(to.x - from.x, to.y - from.y));
  const lengthOf = (count: number): number => lengths.slice(0, count).reduce((sum, length) => sum + length, 0);
  const passed = (way / DROP) * lengthOf(legs.length);
  return legs.map((leg, index) => ({ ...leg, reach: progress(passed, lengthOf(index), lengthOf(index + 1)) }));
}

/**
 * A lab shows all connections at once. In a figure, each grows with its first order, and one for a single order is dashed
 * once that is served. A stream has only the open ones, so a proxy has as many to a Pod as that Pod's cup has orders.
 */
export function Connections({ shown, ...scene }: LoadsScene & { readonly shown: readonly ShownOrder[] }): ReactNode {
  const { orders, stream, isFigure } = scene.loads;
  const all = orders.map((order, index) => ({ order, index, way: isFigure ? (shown[index]?.way ?? 0) : 1 }));
  const uses = (stream === undefined ? all : shown).flatMap((one) =>
    progressOn(scene, one).map(({ curve, isSplit, reach }) => ({
      path: pathOf([curve]),
      angle: Math.atan2(2 * (curve[3].y - curve[0].y), curve[3].x - curve[0].x),
      isSplit,
      reach: stream !== undefined && isSplit && one.way < DROP ? 0 : reach,
      isServed: one.way === 1,
      strand: isSplit ? one.index : one.order.connection,
    })),
  );
  return [...Map.groupBy(uses, ({ path }) => path)].map(([path, own]) => {
    const { angle = 0, isSplit = false } = own[0] ?? {};
    const strands = [...Map.groupBy(own, ({ strand }) => strand).values()];
    const count = strands.length;
    // In a stream, a kept connection stays as thick while its orders come and go.
    const isKept = stream !== undefined && !isSplit && orders.every(({ connection }) => connection === 0);
    const carried = isKept ? orders.length : own.length / count;
    const thickness = Math.min(STRAND.max, STRAND.min + carried, (0.6 * BUNDLE_WIDTH) / count);
    const step = Math.min(thickness + STRAND.gap, BUNDLE_WIDTH / count);
    return strands.map((strand, index) => {
      const shift = (index - (count - 1) / 2) * step;
      const reach = Math.max(...strand.map((use) => use.reach));
      const isClosed = isFigure && stream === undefined && strand.length === 1 && strand[0]?.isServed === true;
      return (
        <g
          key={`${path} ${index}`}
          transform={`translate(${shift * Math.sin(angle)} ${-shift * Math.cos(angle)})`}
          fill="none"
          stroke={isSplit ? INK.cable : INK.act}
        >
          <path
            d={path}
            strokeWidth={thickness}
            opacity={isFigure ? 0.5 : 0.35}
            strokeLinecap="butt"
            {...(isClosed && { strokeDasharray: "8 5", strokeDashoffset: index * STRAND.stagger })}
            {...(reach < 1 && { pathLength: 1, strokeDasharray: `${reach} 2` })}
          />
          {isFigure ? null : (
            <path
              className="loads-flow"
              d={path}
              strokeWidth={3 + thickness / 3}
              strokeDasharray={thickness > 4 ? "0 20" : "0 80"}
              style={{ "--phase": `${index * STRAND.stagger}px` } as object}
            />
          )}
        </g>
      );
    });
  });
}
