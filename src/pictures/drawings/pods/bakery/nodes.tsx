// Each node's CPU, with the requests of its containers laid end to end. A Pod without a node is tried on each.
import type { ReactNode } from "react";
import { bakeryText } from "../../../text/bakery.ts";
import type { Box } from "../../../views/geometry.ts";
import { NodeTray } from "../../kit/cluster/node-tray.tsx";
import { during } from "../../kit/layout/motion.ts";
import { Named } from "../../kit/shapes/icons.tsx";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { DELIVERY, type BakeryPartProps } from "./layout.ts";
import { type BakeryPlacement, type ContainerName, CONTAINER_NAMES } from "./model.ts";

const TRAY = { gap: 8, drop: 14 };
const TRACK = { inset: 8, height: 24, padding: 4, badge: 26 };
/** The scale leaves this much room for requests that exceed a node, so that it stays the same after a repair. */
const OVERSHOOT = 1.5;

export function Nodes(props: BakeryPartProps): ReactNode {
  const { placement } = props.data;
  if (placement === undefined) return null;
  const { width, height, podEnd } = props.stage;
  const pitch = (width + TRAY.gap) / placement.nodes.length;
  const row = { y: podEnd + TRAY.drop, width: pitch - TRAY.gap, height: height - podEnd - TRAY.drop - 1 };
  return (
    <>
      {placement.nodes.map((node, index) => (
        <Tray key={node.name} {...props} node={node} box={{ ...row, x: index * pitch }} />
      ))}
      {placement.areRequestsSeen
        ? CONTAINER_NAMES.map((side) => <CpuLabels key={side} {...props} side={side} />)
        : null}
    </>
  );
}

function CpuLabels({ data, stage, side }: BakeryPartProps & { readonly side: ContainerName }): ReactNode {
  if (data[side].pod === undefined) return null;
  const { x } = stage.heads[side];
  const need = data.placement?.needs[side];
  return (
    <>
      <Label x={x} y={stage.shelfY} ink={data.placement?.shortOfCpu === side ? INK.bad : undefined} font="bold">
        {bakeryText.requests({ millis: data[side].cpuMillis })}
      </Label>
      {need === undefined ? null : (
        <Label x={x} y={stage.shelfY + 18}>
          {bakeryText.needs({ millis: need })}
        </Label>
      )}
    </>
  );
}

interface TrayProps extends BakeryPartProps {
  readonly node: BakeryPlacement["nodes"][number];
  readonly box: Box;
}

function Tray({ data, stage, share, node, box }: TrayProps): ReactNode {
  const isSeen = data.placement?.areRequestsSeen === true;
  const isTried = (side: ContainerName): boolean => isSeen && data[side].state === "pending";
  const placed = CONTAINER_NAMES.filter((side) => data[side].node === node.name);
  const sides = CONTAINER_NAMES.filter((side) => placed.includes(side) || isTried(side));
  const totalOf = (some: readonly ContainerName[]): number => some.reduce((sum, side) => sum + data[side].cpuMillis, 0);
  const scale =
    (box.width - TRACK.inset - TRACK.badge) / Math.max(OVERSHOOT * node.cpuMillis, totalOf(CONTAINER_NAMES));
  const grown = during(share, 0, DELIVERY);
  const isTooSmall = totalOf(sides) > node.cpuMillis;
  const isShortOfCpu = sides.some((side) => side === data.placement?.shortOfCpu);
  const track = { x: box.x + TRACK.inset, y: box.y + TRACK.inset, width: node.cpuMillis * scale, height: TRACK.height };
  const end = { x: track.x + Math.max(totalOf(sides), node.cpuMillis) * scale + 14, y: track.y + TRACK.height / 2 };
  const stand = [stage.podEnd, box.y].map((y) => ({ x: box.x + box.width / 2, y }));
  return (
    <>
      {placed.length > 0 && stage.pods.length === 1 ? <Wire points={stand} ink={INK.edge} width={4} /> : null}
      <NodeTray {...box} name={node.name} note={isSeen ? bakeryText.cpu({ millis: node.cpuMillis }) : undefined} />
      {isSeen ? <rect {...track} rx={4} fill={INK.paper} stroke={isTooSmall ? INK.bad : INK.edge} /> : null}
      {(isSeen ? sides : []).map((side, index) => (
        <Named key={side} name={data[side].name}>
          <rect
            x={track.x + totalOf(sides.slice(0, index)) * scale * grown}
            y={track.y + TRACK.padding}
            width={data[side].cpuMillis * scale * grown}
            height={TRACK.height - 2 * TRACK.padding}
            fill="currentColor"
            opacity={isTried(side) ? 0.55 : 1}
          />
        </Named>
      ))}
      {isSeen && sides.length > 0 && grown === 1 ? (
        <ResultBadge {...end} isGood={!isTooSmall && !isShortOfCpu} />
      ) : null}
    </>
  );
}
