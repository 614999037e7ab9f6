// The customers, whose faces say what became of their requests, inside the mark of the goal that they stand for.
import type { ReactNode } from "react";
import { bakeryText } from "../../../text/bakery.ts";
import type { Point } from "../../../views/geometry.ts";
import { Face } from "../../kit/cluster/face.tsx";
import { fit, widthOf } from "../../kit/layout/fit.ts";
import { during } from "../../kit/layout/motion.ts";
import { GoalBadge, GoalLabel, GoalOutline, isGoalMet } from "../../kit/shapes/goal.tsx";
import { Dot, INK, Label } from "../../kit/shapes/strokes.tsx";
import { DELIVERY, type BakeryPartProps, ROWS } from "./layout.ts";
import type { Bakery, Order, Quality } from "./model.ts";

const CELL = { height: 28, gap: 5, padding: 4, badge: 22, flag: 7 };
const FACE = { radius: 10, pitch: 23 };
/** A single order has this many customers, and several orders have one each. */
const CROWD = 3;
/** The share of the run that a response takes. */
const FLIGHT = 0.2;

export function Customers(props: BakeryPartProps): ReactNode {
  const { orders } = props.data;
  const pitch = props.stage.width / orders.length;
  return orders.map((order, index) => (
    <Cell key={index} {...props} order={order} x={index * pitch + CELL.gap / 2} room={pitch - CELL.gap} />
  ));
}

interface CellProps extends BakeryPartProps {
  readonly order: Order;
  readonly x: number;
  readonly room: number;
}

function Cell({ data, stage, share, verdict, order, x, room }: CellProps): ReactNode {
  const isOnly = data.orders.length === 1;
  const y = ROWS.customers;
  const seats = seatsOf(x, isOnly ? CROWD : 1);
  const start = x + 2 * CELL.padding + seats.length * FACE.pitch;
  const text = fit(goalTextsOf(data, order), x + room - start - CELL.badge, "bold");
  const width = widthOf(text, "bold");
  const box = { x, y: y - CELL.height / 2, width: isOnly ? start - x + width + CELL.badge : room, height: CELL.height };
  // The sandbox has goals of its own.
  const isGoal = data.sandbox === undefined;
  const isMet = isGoalMet({ check: isOnly ? undefined : order.good }, verdict);
  return (
    <>
      {isGoal ? (
        <>
          <GoalOutline box={box} isMet={isMet} />
          <GoalLabel x={start + width / 2 + (text.startsWith("/") ? CELL.flag : 0)} y={y} text={text} isMet={isMet} />
          <GoalBadge x={x + box.width - CELL.badge / 2} y={y} isMet={isMet} />
        </>
      ) : (
        <Label x={start} y={y} anchor="start">
          {bakeryText.customers()}
        </Label>
      )}
      <Faces stage={stage} share={share} seats={seats} quality={order.quality} />
    </>
  );
}

/** The customers of a picture without goals, with their request and its response. */
export function Visitors({ data: { visit }, stage, share }: BakeryPartProps): ReactNode {
  if (visit === undefined) return null;
  const { path, hasPassed, text } = visit;
  const y = ROWS.customers;
  const seats = seatsOf(0, CROWD);
  // The way leads around the names of the Pod and of the container.
  const bend = { x: seats[0] ?? 0, y: stage.heads.shop.y };
  const request = `GET ${path}`;
  const x = CROWD * FACE.pitch + 3 * CELL.padding;
  return (
    <>
      <Dot points={[{ x: bend.x, y }, bend, stage.heads.shop]} share={during(share, 0.3, DELIVERY)} ink={INK.act} />
      <Faces stage={stage} share={share} seats={seats} via={[bend]} quality={hasPassed ? "fresh" : "missing"} />
      <Label x={x} y={y} anchor="start" font="code">
        {request}
      </Label>
      {share < DELIVERY + FLIGHT ? null : (
        <Label
          x={x + widthOf(`${request}  `, "code")}
          y={y}
          anchor="start"
          font="bold"
          ink={hasPassed ? INK.good : INK.bad}
        >
          {text}
        </Label>
      )}
    </>
  );
}

function seatsOf(x: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, seat) => x + CELL.padding + (seat + 0.5) * FACE.pitch);
}

interface FacesProps extends Pick<BakeryPartProps, "stage" | "share"> {
  readonly seats: readonly number[];
  readonly quality: Quality;
  readonly via?: readonly Point[];
}

function Faces({ stage, share, seats, quality, via = [] }: FacesProps): ReactNode {
  const y = ROWS.customers;
  const mood = quality === "fresh" ? "happy" : "angry";
  return seats.map((x, seat) => {
    const flown = during(share, DELIVERY + seat * 0.08, DELIVERY + FLIGHT + seat * 0.08);
    return (
      <g key={x}>
        <Face x={x} y={y} radius={FACE.radius} mood={flown === 1 ? mood : "waiting"} />
        {quality === "missing" ? null : (
          <Dot points={[stage.heads.shop, ...via, { x, y }]} share={flown} ink={INK.act} />
        )}
      </g>
    );
  });
}

/** From the longest wording to the shortest. */
function goalTextsOf({ show, signal }: Bakery, { good }: Order): readonly string[] {
  if (show.includes("race")) return [bakeryText.crashGoal()];
  return signal
    ? [bakeryText.reloadGoal()]
    : [bakeryText.serveGoal({ file: good }), bakeryText.shortGoal({ file: good }), `/${good}`];
}
