// A node's routes as signposts. The one that a packet follows takes its color.
import type { ReactNode } from "react";
import { placesText } from "../../../text/places.ts";
import type { Point } from "../../../views/geometry.ts";
import { INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import type { PlacedWiringNode, Rows } from "./layout.ts";

interface Props {
  readonly node: PlacedWiringNode;
  readonly rows: Rows;
  /** The color of the packet that has left this node, if any. */
  readonly ink: string | undefined;
}

/** On a node without Pods, the signs stand above its routing. Otherwise there is room for one beside it. */
const PLACES = { rise: 124, pitch: 56, beside: 78 };
const TEXT = { awayFromTip: 2, halfPitch: 9 };

export function RouteSigns({ node: { route, hasDefaultRoute, spine, pods, side }, rows, ink }: Props): ReactNode {
  if (route === undefined) return null;
  const hasRoom = pods.length === 0;
  const center = hasRoom ? { x: spine, y: rows.routing - PLACES.rise } : { x: spine + PLACES.beside, y: rows.routing };
  const direction = side === "right" ? -1 : 1;
  return (
    <g color={INK.quiet}>
      <Wire points={[center, { x: spine, y: rows.routing }]} ink={INK.edge} width={1.5} />
      <Sign
        {...center}
        direction={direction}
        target={route.cidr}
        via={route.exists ? route.to : undefined}
        ink={route.exists || ink === undefined ? ink : INK.bad}
      />
      {hasRoom && hasDefaultRoute ? (
        <Sign
          x={spine}
          y={center.y + PLACES.pitch}
          direction={-direction}
          target={placesText.defaultRoute()}
          via={placesText.router()}
          ink={route.exists ? undefined : ink}
        />
      ) : null}
    </g>
  );
}

interface SignProps extends Point {
  /** 1 points to the right, and -1 to the left. */
  readonly direction: number;
  readonly target: string;
  readonly via: string | undefined;
  readonly ink: string | undefined;
}

function Sign({ x, y, direction, target, via, ink }: SignProps): ReactNode {
  return (
    <g color={ink}>
      <path
        className="sheet-tint"
        d="M-53-22H44L55 0 44 22H-53Z"
        transform={`translate(${x} ${y}) scale(${direction} 1)`}
        stroke="currentColor"
        strokeWidth={ink === undefined ? 1 : 2}
        strokeDasharray={via === undefined ? "3 4" : undefined}
      />
      <Label x={x - TEXT.awayFromTip * direction} y={y - TEXT.halfPitch}>
        {target}
      </Label>
      <Label x={x - TEXT.awayFromTip * direction} y={y + TEXT.halfPitch} font="bold">
        {via === undefined ? placesText.noRoute() : placesText.via({ name: via })}
      </Label>
    </g>
  );
}
