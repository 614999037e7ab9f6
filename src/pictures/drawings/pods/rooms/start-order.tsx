// The kubelet's way through the containers, with a wall for what it waits for after each.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import { Wall } from "../../kit/shapes/icons.tsx";
import { horizontal } from "../../kit/layout/lines.ts";
import { during } from "../../kit/layout/motion.ts";
import { around } from "../../kit/layout/seats.ts";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { type RoomsFrame, ROWS, STEP } from "./layout.ts";

const WAY = { y: ROWS.floor - 18, stopRadius: 12 };
/** It is open once the kubelet has covered `openAt` of its way to the next container. */
const WALL = { width: 18, height: 36, labelGap: 32, badgeGap: 22, openAt: 0.4 };
/** The part of the run in which a wall that stays shut gets its cross. */
const VERDICT = [0.88, 0.92] as const;

export function StartOrder(frame: RoomsFrame): ReactNode {
  const { scene, xOf, share } = frame;
  const { y } = WAY;
  return scene.rooms.map(({ name, role }, index) => {
    // The application's containers do not wait for each other, so they share a number.
    const number = 1 + (role === "app" ? scene.rooms.findIndex((room) => room.role === "app") : index);
    const x = xOf(name);
    const nextX = xOf(scene.rooms[index + 1]?.name ?? name);
    const wall = { x: (x + nextX) / 2, y };
    const isReached = progressTo(index, frame) === 1;
    const onward = progressTo(index + 1, frame);
    return (
      <g key={name}>
        <Wire points={horizontal(y, x, nextX)} ink={INK.edge} isDashed />
        <Wire points={horizontal(y, x, nextX)} share={onward} ink={INK.good} width={4} />
        <circle cx={x} cy={y} r={WAY.stopRadius} fill={isReached ? INK.good : INK.quiet} />
        <Label x={x} y={y} ink={INK.paper} font="bold">
          {number}
        </Label>
        {role !== "app" && (
          <>
            <Wall {...around(wall, WALL.width, WALL.height)} share={1 - during(onward, 0, WALL.openAt)} />
            <Label x={wall.x} y={y + WALL.labelGap}>
              {role === "init" ? placesText.afterExit({ number }) : placesText.afterStart({ number })}
            </Label>
            {isReached && onward === 0 && (
              <ResultBadge x={wall.x - WALL.badgeGap} y={y} isGood={false} scale={during(share, ...VERDICT)} />
            )}
          </>
        )}
      </g>
    );
  });
}

/** How far the kubelet has come toward a container, from 0 to 1. */
function progressTo(index: number, { before, scene, step }: RoomsFrame): number {
  if (scene.rooms[index]?.state === "waiting") return 0;
  return before.rooms[index]?.state === "waiting" ? during(step, 0, STEP.connected) : 1;
}
