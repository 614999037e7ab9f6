// The Pod's ports as sockets, each with a wire from the containers that try to listen on it.
import { Fragment, type ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import { offsetInRow } from "../../kit/layout/arrange.ts";
import { Icon, Named } from "../../kit/shapes/icons.tsx";
import { vertical } from "../../kit/layout/lines.ts";
import { during } from "../../kit/layout/motion.ts";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { type RoomsFrame, ROWS, STEP } from "./layout.ts";
import type { RoomsScene } from "./reader.ts";

type PortUse = RoomsScene["ports"][number];

const SOCKET = { y: ROWS.floor - 6, labelY: ROWS.floor + 23, pitch: 66, scale: 1.15 };
const REFUSAL = { gap: 30, labelY: SOCKET.y + 18 };

interface Props {
  /** Those of the whole run, so that a socket stays in its place. */
  readonly uses: readonly PortUse[];
  readonly frame: RoomsFrame;
}

export function PodPorts(props: Props): ReactNode {
  const { uses, frame } = props;
  return portsOf(uses).map((port) => {
    const x = socketX(port, props);
    const current = frame.scene.ports.filter((use) => use.port === port);
    return (
      <Fragment key={port}>
        <Icon kind="port" x={x} y={SOCKET.y} scale={SOCKET.scale} look="outline" ink={INK.edge} />
        <Label x={x} y={SOCKET.labelY} font="bold">
          {placesText.port({ port })}
        </Label>
        {current.map((use) => (
          <PortWire key={use.container} {...use} x={x} frame={frame} />
        ))}
      </Fragment>
    );
  });
}

function portsOf(uses: readonly PortUse[]): readonly number[] {
  return [...new Set(uses.map(({ port }) => port))];
}

/** Midway between the containers that use the port, and beside the other ports of the first. */
function socketX(port: number, { uses, frame }: Props): number {
  const users = [...new Set(uses.filter((use) => use.port === port).map(({ container }) => container))];
  const midway = users.reduce((sum, user) => sum + frame.xOf(user), 0) / users.length;
  const siblings = portsOf(uses.filter(({ container }) => container === users[0]));
  return midway + offsetInRow(siblings.indexOf(port), siblings.length, SOCKET.pitch);
}

type WireProps = PortUse & { readonly x: number; readonly frame: RoomsFrame };

/** A refused wire stops short of the socket at `x`. */
function PortWire({ port, container, isRefused, x, frame: { before, step, xOf } }: WireProps): ReactNode {
  const roomX = xOf(container);
  const end = { x: isRefused ? x + Math.sign(roomX - x) * REFUSAL.gap : x, y: SOCKET.y };
  const isOld = before.ports.some((use) => use.port === port && use.container === container);
  const reach = isOld ? 1 : during(step, 0, STEP.connected);
  const hasArrived = reach === 1;
  return (
    <Named name={container}>
      <Wire
        points={[...vertical(roomX, ROWS.bottom, end.y), end]}
        share={reach}
        width={4}
        isDashed={hasArrived && isRefused}
      />
      {hasArrived && !isRefused && <Icon kind="port" {...end} scale={SOCKET.scale} />}
      {hasArrived && isRefused && (
        <>
          <ResultBadge {...end} isGood={false} />
          <Label x={roomX} y={REFUSAL.labelY} ink={INK.bad}>
            {placesText.taken()}
          </Label>
        </>
      )}
    </Named>
  );
}
