import type { ReactNode } from "react";
import { blocksText } from "../../text/blocks.ts";
import { interpolate, pathOf, type Point, sCurve } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { NARROW } from "../kit/canvas.tsx";
import { during } from "../kit/motion.ts";
import { NodeTray } from "../kit/node-tray.tsx";
import { placeAt, Pod } from "../kit/shapes.tsx";
import { Sheet } from "../kit/sheet.tsx";
import type { RangesPicture } from "./reader.ts";
import "../blocks/blocks.css";

/** The shares of the run in which the first addresses move, and the delay of each next group. */
const FIRST_PHASE = [0.06, 0.25] as const;
const PHASE_INTERVAL = 0.21;
/** The order in which the addresses move. */
const ORDER = { node: 0, podCidr: 1, pod: 2, service: 3 } as const;
const ROWS = { tray: 86, pod: 117, podAddress: 153, divider: 162, podCidr: 180, name: 215, address: 234 } as const;
const WIDTHS = {
  narrow: { range: 116, gap: 2, trayMargin: 2, tip: 0 },
  wide: { range: 150, gap: 30, trayMargin: 10, tip: 14 },
};
const RANGES = {
  services: { color: "violet", top: 4, height: 52 },
  pods: { color: "blue", top: 92, height: 96 },
  nodes: { color: "orange", top: 194, height: 52 },
};

/** Each address slides out of its range, to the object that gets it. */
export function Drawing({ data, share }: DrawingProps<RangesPicture>): ReactNode {
  return (
    <Sheet isMuted height={250}>
      {(width) => <Scene data={data} share={share} width={width} />}
    </Sheet>
  );
}

function Scene({
  data,
  share,
  width,
}: {
  readonly data: RangesPicture;
  readonly share: number;
  readonly width: number;
}): ReactNode {
  const { range: rangeWidth, gap, trayMargin, tip } = width < NARROW ? WIDTHS.narrow : WIDTHS.wide;
  const left = rangeWidth + gap;
  const pitch = (width - left) / data.nodes.length;
  const half = pitch / 2 - trayMargin;
  const service = { x: (left + width) / 2, y: 30 };
  const phase = (index: number): number => during(share - index * PHASE_INTERVAL, ...FIRST_PHASE);
  const address = (text: string, from: Point, to: Point, index: number): ReactNode =>
    phase(index) === 0 ? null : (
      <text
        className="sheet-label drawing-code"
        transform={placeAt(interpolate(from, to, phase(index)))}
        opacity={Math.min(1, 3 * phase(index))}
      >
        {text}
      </text>
    );
  const fromRange = (text: string, to: Point, index: number): ReactNode =>
    address(text, { x: rangeWidth / 2, y: to.y }, to, index);
  return (
    <>
      {data.nodes.map((node, index) => {
        const x = left + pitch * (index + 0.5);
        return (
          <g key={node.name}>
            <NodeTray x={x - half} y={ROWS.tray} width={2 * half} height={160} />
            <text className="sheet-label sheet-ink" x={x} y={ROWS.name}>
              {node.name}
            </text>
            <g data-color="orange">{fromRange(node.address, { x, y: ROWS.address }, ORDER.node)}</g>
            <g data-color="blue">
              <rect
                className="blocks-tint"
                x={x - half + 4}
                y={RANGES.pods.top}
                width={2 * half - 8}
                height={RANGES.pods.height}
                rx={8}
                opacity={phase(ORDER.podCidr)}
              />
              <path
                className="sheet-line"
                d={`M${x - half + 10} ${ROWS.divider}H${x + half - 10}`}
                opacity={phase(ORDER.podCidr) * 0.25}
              />
              {fromRange(node.podCidr, { x, y: ROWS.podCidr }, ORDER.podCidr)}
              <path
                stroke="var(--edge)"
                d={pathOf([sCurve({ ...service, y: 54 }, { x, y: 100 })])}
                opacity={phase(ORDER.service)}
              />
              <Pod x={x} y={ROWS.pod} radius={19 * phase(ORDER.pod)} />
              {address(node.podAddress, { x, y: ROWS.podCidr }, { x, y: ROWS.podAddress }, ORDER.pod)}
            </g>
          </g>
        );
      })}
      <g data-color="violet">
        <rect className="sheet-outline" x={service.x - 74} y={6} width={148} height={48} rx={24} />
        <text className="sheet-label sheet-ink" x={service.x} y={25}>
          {data.service.name}
        </text>
        {fromRange(data.service.address, { ...service, y: 44 }, ORDER.service)}
      </g>
      {(["services", "pods", "nodes"] as const).map((kind) => {
        const { color, top, height } = RANGES[kind];
        return (
          <g key={kind} data-color={color} className="sheet-inverse">
            <path className="sheet-solid" d={`M0 ${top}H${rangeWidth}l${tip} ${height / 2}l${-tip} ${height / 2}H0Z`} />
            <text x={rangeWidth / 2} y={top + height / 2 - 5}>
              {blocksText[kind]()}
            </text>
            <text className="drawing-code" x={rangeWidth / 2} y={top + height / 2 + 14}>
              {data.ranges[kind]}
            </text>
          </g>
        );
      })}
    </>
  );
}
