// A row below the hosts for each step of a figure that has played, which shows how far its packets got.
import type { ReactNode } from "react";
import type { Box } from "../../../views/geometry.ts";
import { horizontal, vertical } from "../../kit/layout/lines.ts";
import { Badge } from "../../kit/shapes/shapes.tsx";
import { INK, Wire } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { endOf, placeHosts } from "./cable-scene.tsx";
import type { Cable } from "./model.ts";

const ROW = { pitch: 37, label: 6, line: 22, labelInset: 12 };

interface Props {
  readonly cables: readonly Cable[];
  readonly labels: readonly string[];
  readonly scene: Box;
  readonly box: Box;
}

export function Reaches({ cables, labels, scene, box }: Props): ReactNode {
  return cables.map((cable, index) => {
    const placed = placeHosts(cable.hosts, scene, []);
    const { hosts, router } = placed;
    const start = hosts[0]?.x ?? 0;
    const top = box.y + index * ROW.pitch;
    const y = top + ROW.line;
    const replies = cable.isLoop ? [start] : hosts.filter(({ state }) => state === "replied").map(({ x }) => x);
    const losses = cable.losses.map((name) => endOf(name, placed));
    const number = `${index + 1}.`;
    return (
      <g key={index}>
        <Wire points={vertical(router.x, top, top + ROW.pitch - 2)} ink={INK.quiet} width={1.5} isDashed />
        <Text
          x={start - ROW.labelInset}
          y={top + ROW.label}
          anchor="start"
          text={[`${number} ${labels[index]}`, number]}
          room={router.x - start + ROW.labelInset}
          ink={INK.plain}
        />
        <Wire points={horizontal(y, start, Math.max(start, ...replies, ...losses))} ink={INK.act} />
        {replies.map((x) => (
          <circle key={x} cx={x} cy={y} r={5.5} fill={INK.good} />
        ))}
        {losses.map((x) => (
          <Badge key={x} kind="cross" x={x} y={y} />
        ))}
      </g>
    );
  });
}
