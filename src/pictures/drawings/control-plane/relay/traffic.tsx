// The street on which the users' requests reach the Pods.
import type { ReactNode } from "react";
import { gatesText } from "../../../text/gates.ts";
import { switchboardText } from "../../../text/switchboard.ts";
import type { Point } from "../../../views/geometry.ts";
import { Face } from "../../kit/cluster/face.tsx";
import { INK, Label, leadingPart, Wire } from "../../kit/shapes/strokes.tsx";
import { phaseAt, type RelayMoment } from "./status.ts";

const FACES_PER_RUN = 50;
/** The number of faces that set out while one crosses the whole drawing. */
const FACES_PER_WIDTH = 14;
const NAME_WIDTH = 58;

export function Traffic({ data, layout, now }: RelayMoment): ReactNode {
  const { street, trays, width } = layout;
  const { requests: present = [] } = phaseAt(data, now) ?? {};
  if (data.phases.every(({ requests }) => requests.length === 0)) return null;
  const users = { x: NAME_WIDTH, y: street.y + street.height / 2 };
  const routeTo = (seat: Point): readonly Point[] => [users, { x: seat.x, y: users.y }, seat];
  const routed = trays
    .flatMap(({ seats }) => seats)
    .filter((seat) => present.some(({ pod }) => pod === seat.pod?.name));
  const sent = (now / data.beats) * FACES_PER_RUN;
  return (
    <>
      <rect {...street} rx={street.height / 2} fill="var(--good-soft)" />
      {routed.map((seat) => {
        const isServed = present.findLast(({ pod }) => pod === seat.pod?.name)?.isServed === true;
        const points = [{ x: seat.x, y: street.y - 3 }, seat];
        return <Wire key={seat.x} points={points} width={16} ink={isServed ? "var(--good-line)" : "var(--bad-line)"} />;
      })}
      {trays.every(({ isStacked }) => !isStacked) &&
        routed.map(({ x }) => (
          <Label key={x} x={x + 11} y={street.y - 17} anchor="start" ink={INK.good}>
            {switchboardText.rule()}
          </Label>
        ))}
      {Array.from({ length: FACES_PER_WIDTH }, (_, age) => {
        const number = Math.floor(sent) - age;
        const { requests = [] } = phaseAt(data, (number / FACES_PER_RUN) * data.beats) ?? {};
        const request = requests.at(number % requests.length);
        const seat = routed.find(({ pod }) => pod?.name === request?.pod);
        if (request === undefined || seat === undefined) return null;
        const share = ((sent - number) * width) / FACES_PER_WIDTH / (seat.x - users.x + (users.y - seat.y));
        const { x, y } = leadingPart(routeTo(seat), share).at(-1) ?? seat;
        return share < 1 && <Face key={number} x={x} y={y} radius={9} mood={request.isServed ? "happy" : "angry"} />;
      })}
      <Label x={10} y={users.y} anchor="start" font="bold" ink={INK.plain}>
        {gatesText.users()}
      </Label>
    </>
  );
}
