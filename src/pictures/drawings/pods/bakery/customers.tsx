// Each customer holds the response to an order, which flies over from the shelf.
import type { ReactNode } from "react";
import { bakeryText } from "../../../text/bakery.ts";
import { interpolate } from "../../../views/geometry.ts";
import { Face } from "../../kit/cluster/face.tsx";
import { during } from "../../kit/layout/motion.ts";
import { Label } from "../../kit/shapes/strokes.tsx";
import { Goods } from "./goods.tsx";
import { DELIVERY, type PartProps, ROWS, STREET } from "./layout.ts";

const SEATS = [0, 1, 2];
const MOODS = { fresh: "delighted", burnt: "dead", missing: "angry" } as const;

export function Customers({ data: { orders }, stage, share }: PartProps): ReactNode {
  const shelf = { x: stage.heads.shop.x, y: stage.shelfY };
  const pitch = (stage.floor - ROWS.top) / SEATS.length;
  return (
    <>
      <Label x={-STREET / 2} y={ROWS.title} font="bold">
        {bakeryText.customers()}
      </Label>
      {SEATS.map((seat) => {
        const order = orders.at(seat % orders.length);
        if (order === undefined) return null;
        const y = ROWS.top + (seat + 0.5) * pitch;
        const hand = { x: -23, y: y + 6 };
        const flown = during(share, DELIVERY + seat * 0.08, DELIVERY + 0.2 + seat * 0.08);
        const isHanded = flown > 0 && order.quality !== "missing";
        return (
          <g key={seat}>
            <Face x={22 - STREET} y={y} radius={19} mood={flown === 1 ? MOODS[order.quality] : "waiting"} />
            <Goods {...hand} good={order.good} quality="missing" scale={0.9} />
            {isHanded ? <Goods {...interpolate(shelf, hand, flown)} {...order} scale={0.9} /> : null}
          </g>
        );
      })}
    </>
  );
}
