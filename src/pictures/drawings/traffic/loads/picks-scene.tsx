// The handle opens connections. Each runs down below its own stop, and the Service bends it to the Pod that it picks.
import type { ReactNode } from "react";
import { loadsText } from "../../../text/loads.ts";
import { spreadText } from "../../../text/spread.ts";
import { clamp, pathOf, sCurve } from "../../../views/geometry.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { type HandleProps, HandleSheet, HandleVerdict } from "../../kit/canvas/handle.tsx";
import { Face } from "../../kit/cluster/face.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { placeAt } from "../../kit/shapes/shapes.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Client, serviceNames, Station } from "./balancers.tsx";
import { PodCup } from "./cups.tsx";
import { cupOf, layOut, type LoadsScene, podX, seatOf } from "./layout.ts";
import type { Loads } from "./model.ts";

const RAIL_Y = 46;
const CLIENT = { x: 22, y: 120 };
const SERVICE = { y: 148, height: 38, overhang: 18 };
/** The highest heap of requests ends here. */
const CUPS_TOP = 216;
const MARGIN = { wide: 150, narrow: 76 };
const STRAND = { min: 1, perOrder: 0.8, gap: 1.5, bend: 10 };
const VERDICT = { height: 28, widthPerText: 1.15, badge: 24 };

type Rail = (count: number) => number;

export function PicksScene(props: HandleProps<Loads>): ReactNode {
  const { data: loads, size, handle } = props;
  const { orders, pods } = loads;
  const countMax = Math.max(...handle.stops.map(({ value }) => value));
  const margin = size.width < NARROW ? MARGIN.narrow : MARGIN.wide;
  const xOf: Rail = (count) => margin + ((size.width - 2 * margin) * (count - 1)) / (countMax - 1);
  const base = layOut(loads, { ...size, height: size.height - VERDICT.height });
  const cup = cupOf(loads, { width: base.column, height: base.floor - CUPS_TOP });
  const scene = { loads, layout: { ...base, client: CLIENT, cup } };
  const count = new Set(orders.map(({ connection }) => connection)).size;
  const { y, height, overhang } = SERVICE;
  const service = { x: margin - overhang, y, width: size.width - 2 * (margin - overhang), height };
  const overloaded = orders.find(({ isBad }) => isBad)?.pod;
  const middle = overloaded === undefined ? size.width / 2 : podX(scene, overloaded);
  const verdictWidth = VERDICT.badge + VERDICT.widthPerText * widthOf(handle.result.text, "bold");
  const verdictX = clamp(middle - verdictWidth / 2, 0, size.width - verdictWidth);
  return (
    <HandleSheet {...props} rail={{ y: RAIL_Y, xOf, text: spreadText.connections({ count }), stemTo: RAIL_Y / 2 }}>
      <Strands {...scene} xOf={xOf} />
      <Client {...scene} />
      <Station box={service} names={serviceNames(loads.service)} note={loadsText.perConnection()} isService />
      {pods.map((pod) => (
        <PodCup key={pod.name} {...scene} pod={pod} own={orders.filter((order) => order.pod === pod.name)} />
      ))}
      {orders.map((order, index) => (
        <g key={index} className="handle-glide" transform={placeAt(seatOf(scene, order))}>
          <Face x={0} y={0} radius={cup.pitch * 0.45} mood={order.isBad ? "angry" : "happy"} />
        </g>
      ))}
      <HandleVerdict handle={handle} x={verdictX} y={size.height - VERDICT.height / 2} room={size.width} />
    </HandleSheet>
  );
}

/** Each is as thick as the orders that it carries. The first leaves the client lowest, so none crosses another there. */
function Strands({ xOf, ...scene }: LoadsScene & { readonly xOf: Rail }): ReactNode {
  const { orders } = scene.loads;
  const { floor, cup } = scene.layout;
  const connections = [...Map.groupBy(orders, ({ connection }) => connection).values()];
  const thickness = STRAND.min + (STRAND.perOrder * orders.length) / connections.length;
  const { bend, gap } = STRAND;
  return connections.map(([first], index) => {
    const x = xOf(index + 1);
    const y = CLIENT.y + ((connections.length - 1) / 2 - index) * (thickness + gap);
    const from = { x, y: SERVICE.y + SERVICE.height };
    const picked = sCurve(from, { x: podX(scene, first?.pod ?? ""), y: floor - cup.height });
    return (
      <path
        key={index}
        d={`M${CLIENT.x} ${y}H${x - bend}q${bend} 0 ${bend} ${bend}V${from.y}${pathOf([picked])}`}
        fill="none"
        stroke={INK.act}
        strokeWidth={thickness}
        strokeLinecap="butt"
        opacity={0.5}
      />
    );
  });
}
