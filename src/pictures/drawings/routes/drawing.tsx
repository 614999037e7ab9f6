import type { ReactNode } from "react";
import { blocksText } from "../../text/blocks.ts";
import { clamp } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { during, mix, progress } from "../kit/motion.ts";
import { placeAt, Pod, ResultBadge } from "../kit/shapes.tsx";
import { DiskShape, Sheet } from "../kit/sheet.tsx";
import type { RoutesPicture } from "./reader.ts";
import "../blocks/blocks.css";

/** The shares of the run in which each thing happens. */
const TIMES = { slide: [0.05, 0.35], fall: [0.4, 0.75], outcome: [0.75, 0.85] } as const;
const HEIGHT = 250;
const ROWS = { label: 14, start: 30, caught: 84, shelves: 98, defaultRoute: 152, passed: 190, target: 224 } as const;
const MARGIN = 4;
/** A shelf has a wall on each side of its Pods, and two lines of text on its front. */
const SHELF = { wallWidth: 5, wallHeight: 30, height: 72, cidrY: 17, nodeY: 34, longLabelFrom: 130 };
const PODS = { pitchShare: 0.27, y: -16, radius: 14 };
const DEFAULT_ROUTE = { height: 26, textY: 18, exitLength: 24 };
const DATABASE = { rx: 24, ry: 14, textX: 34, labelY: -2, addressY: 16 };
const PACKET = { startX: 8, radius: 8, labelHalfWidth: 64, badgeScale: 1.2 };

type Props = DrawingProps<RoutesPicture, { readonly label: string }>;

/** Routes are shelves that cover their addresses, with the longest prefixes on top. A packet falls onto the first. */
export function Drawing(props: Props): ReactNode {
  return (
    <Sheet isMuted height={HEIGHT}>
      {(width) => <Scene {...props} width={width} />}
    </Sheet>
  );
}

function Scene({ data, options, share, width }: Props & { readonly width: number }): ReactNode {
  const { address, podRoutes, chosen } = data;
  const isCaught = chosen < podRoutes.length;
  const pitch = width / (podRoutes.length + 1);
  const targetX = pitch * (chosen + 0.5);
  const x = mix(PACKET.startX, targetX, during(share, ...TIMES.slide));
  const y = mix(ROWS.start, isCaught ? ROWS.caught : ROWS.passed, progress(share, ...TIMES.fall) ** 2);
  const labelX = clamp(x, PACKET.labelHalfWidth, width - PACKET.labelHalfWidth);
  const textX = isCaught ? DATABASE.textX : -DATABASE.textX;
  const bar = { x: MARGIN, y: ROWS.defaultRoute, width: width - 2 * MARGIN, height: DEFAULT_ROUTE.height };
  return (
    <>
      {podRoutes.map((route, index) => (
        <Shelf key={route.cidr} {...route} x={pitch * (index + 0.5)} pitch={pitch} />
      ))}
      <g className={!isCaught && y > bar.y ? "sheet-good" : undefined}>
        <rect className="sheet-outline" {...bar} rx={4} />
        <text className="sheet-label drawing-code" x={pitch} y={bar.y + DEFAULT_ROUTE.textY}>
          default 0.0.0.0/0
        </text>
      </g>
      <path className="sheet-dashed" d={`M${targetX} ${bar.y + bar.height}v${DEFAULT_ROUTE.exitLength}`} />
      <g data-color="pink" transform={placeAt({ x: targetX, y: ROWS.target })} textAnchor={isCaught ? "start" : "end"}>
        <DiskShape rx={DATABASE.rx} ry={DATABASE.ry} />
        <text x={textX} y={DATABASE.labelY}>
          {options.label}
        </text>
        <text className="sheet-label drawing-code" x={textX} y={DATABASE.addressY}>
          {address}
        </text>
      </g>
      <g data-color="pink">
        <path className="sheet-line" d={`M${PACKET.startX} ${ROWS.start}H${x}V${y}`} strokeDasharray="0 6" />
        <text className="sheet-label drawing-code" x={labelX} y={ROWS.label}>
          {blocksText.to({ address })}
        </text>
        <circle className="sheet-solid" cx={x} cy={y} r={PACKET.radius} />
      </g>
      <ResultBadge isGood={!isCaught} x={x} y={y} scale={PACKET.badgeScale * during(share, ...TIMES.outcome)} />
    </>
  );
}

type ShelfProps = RoutesPicture["podRoutes"][number] & Readonly<Record<"x" | "pitch", number>>;

function Shelf({ cidr, node, x, pitch }: ShelfProps): ReactNode {
  const { wallWidth, wallHeight, height } = SHELF;
  const half = pitch / 2 - MARGIN;
  const leftWall = `M${-half} ${-wallHeight}h${wallWidth}v${wallHeight}`;
  const rightWall = `H${half - wallWidth}v${-wallHeight}h${wallWidth}`;
  return (
    <g data-color="blue" transform={placeAt({ x, y: ROWS.shelves })}>
      <path className="sheet-outline" d={`${leftWall}${rightWall}v${height}H${-half}Z`} />
      <Pod x={-pitch * PODS.pitchShare} y={PODS.y} radius={PODS.radius} />
      <Pod x={pitch * PODS.pitchShare} y={PODS.y} radius={PODS.radius} />
      <text className="sheet-label drawing-code" y={SHELF.cidrY}>
        {cidr}
      </text>
      <text y={SHELF.nodeY}>{pitch < SHELF.longLabelFrom ? node : blocksText.podsOn({ node })}</text>
    </g>
  );
}
