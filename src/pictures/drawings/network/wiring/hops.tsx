// The request alone, one link at a time, with the names of the interfaces that it passes.
import type { ReactNode } from "react";
import { Icon } from "../../kit/shapes/icons.tsx";
import { progress } from "../../kit/layout/motion.ts";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { Cable, INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { Trail } from "../../kit/shapes/trail.tsx";
import { FULL, layOut, splitIntoLinks } from "./layout.ts";
import { AddressedPod, Devices, RoutingLabel } from "./node.tsx";
import type { WiringPicture } from "./wiring.ts";

interface Props {
  readonly data: WiringPicture;
  /** How many links the request has crossed. On the way, this is a fraction. */
  readonly crossed: number;
  /** The index of the link that is highlighted, or -1. */
  readonly marked: number;
}

const MARK = { width: 26, opacity: 0.18 };
const PACKET = { beside: 20, drop: 18, radius: 8 };
const BRIDGE_NAME = { beside: 30, drop: 17 };

export function Hops(props: Props): ReactNode {
  return <Sheet height={FULL.link + MARK.width}>{(width) => <Scene {...props} width={width} />}</Sheet>;
}

function Scene({ data, crossed, marked, width }: Props & { readonly width: number }): ReactNode {
  const { nodes, paths } = layOut({ ...data, packets: splitIntoLinks(data) }, width, FULL);
  const markedPath = paths[marked];
  // On the way, the trail draws the packet.
  const restsAt = paths[crossed]?.[0] ?? paths[crossed - 1]?.at(-1);
  return (
    <>
      <Cable points={nodes.map(({ outlet }) => outlet)} />
      {nodes.map((node) => (
        <Devices key={node.name} node={node} rows={FULL} builtOf={() => 1} hasFailed={false} />
      ))}
      <g opacity={MARK.opacity}>{markedPath && <Wire points={markedPath} ink={INK.act} width={MARK.width} />}</g>
      {paths.map((points, index) => (
        <Trail key={index} points={points} share={progress(crossed, index, index + 1)} />
      ))}
      {nodes.map((node) => (
        <g key={node.name}>
          <RoutingLabel node={node} rows={FULL} />
          <Label x={node.spine + BRIDGE_NAME.beside} y={FULL.bridge + BRIDGE_NAME.drop} anchor="start" ink={INK.quiet}>
            {node.bridge}
          </Label>
          <Icon kind="router" x={node.spine} y={FULL.routing} look="outline" />
          <Icon kind="port" x={node.spine} y={FULL.uplink} look="outline" />
          {node.pods.map((pod) => (
            <AddressedPod key={pod.name} pod={{ ...pod, kind: "eth0" }} node={node} rows={FULL} built={1} />
          ))}
        </g>
      ))}
      {restsAt && (
        <circle
          cx={restsAt.x - PACKET.beside}
          cy={restsAt.y + PACKET.drop}
          r={PACKET.radius}
          fill={INK.act}
          stroke={INK.paper}
        />
      )}
    </>
  );
}
