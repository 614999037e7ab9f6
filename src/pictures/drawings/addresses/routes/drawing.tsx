import type { ReactNode } from "react";
import { blocksText } from "../../../text/blocks.ts";
import { clamp, type Point } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { during, mix, progress } from "../../kit/layout/motion.ts";
import { Laptop, placeAt, Pod, ResultBadge } from "../../kit/shapes/shapes.tsx";
import { DiskShape, Sheet } from "../../kit/canvas/sheet.tsx";
import type { Route, RoutesPicture } from "./reader.ts";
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
const WIDER = { pitch: 36, shelves: 1.5 };
const DATABASE = { rx: 24, ry: 14, textX: 34, labelY: -2, addressY: 16 };
const PACKET = { startX: 8, radius: 8, labelHalfWidth: 64, badgeScale: 1.2 };

interface Options {
  /** Names the destination, which is behind the default route. Without one, any route is a good outcome. */
  readonly label?: string;
  readonly icon?: "laptop";
}

type Props = DrawingProps<RoutesPicture, Options>;

/** Routes are shelves that cover their addresses, with the longest prefixes on top. A packet falls onto the first. */
export function Drawing(props: Props): ReactNode {
  const height = props.options.label === undefined ? ROWS.passed + PACKET.radius : HEIGHT;
  return (
    <Sheet isMuted height={height + props.data.wider.length * WIDER.pitch}>
      {(width) => <Scene {...props} width={width} />}
    </Sheet>
  );
}

function Scene({ data, options, share, width }: Props & { readonly width: number }): ReactNode {
  const { address, shelves, wider, chosen } = data;
  const isCaught = chosen < shelves.length;
  const pitch = width / (shelves.length + 1);
  const targetX = pitch * (chosen + 0.5);
  const x = mix(PACKET.startX, targetX, during(share, ...TIMES.slide));
  const y = mix(ROWS.start, isCaught ? ROWS.caught : ROWS.passed, progress(share, ...TIMES.fall) ** 2);
  const labelX = clamp(x, PACKET.labelHalfWidth, width - PACKET.labelHalfWidth);
  const drop = wider.length * WIDER.pitch;
  const isGood = !isCaught || options.label === undefined;
  const bar = { x: MARGIN, y: ROWS.defaultRoute + drop, width: width - 2 * MARGIN, height: DEFAULT_ROUTE.height };
  return (
    <>
      {shelves.map((route, index) => (
        <Shelf key={route.cidr} {...route} x={pitch * (index + 0.5)} pitch={pitch} />
      ))}
      {wider.map((cidr, index) => (
        <g key={cidr} transform={placeAt({ x: 0, y: ROWS.defaultRoute + index * WIDER.pitch })}>
          <rect
            className="sheet-outline"
            x={pitch * chosen + MARGIN}
            width={pitch * WIDER.shelves}
            height={bar.height}
            rx={4}
          />
          <text className="sheet-label drawing-code" x={targetX} y={DEFAULT_ROUTE.textY}>
            {cidr}
          </text>
        </g>
      ))}
      <g className={!isCaught && y > bar.y ? "sheet-good" : undefined}>
        <rect className="sheet-outline" {...bar} rx={4} />
        <text className="sheet-label drawing-code" x={pitch} y={bar.y + DEFAULT_ROUTE.textY}>
          default 0.0.0.0/0
        </text>
      </g>
      {options.label !== undefined && (
        <>
          <path className="sheet-dashed" d={`M${targetX} ${bar.y + bar.height}v${DEFAULT_ROUTE.exitLength}`} />
          <Destination {...options} address={address} isRightmost={!isCaught} x={targetX} y={ROWS.target + drop} />
        </>
      )}
      <g data-color="pink">
        <path className="sheet-line" d={`M${PACKET.startX} ${ROWS.start}H${x}V${y}`} strokeDasharray="0 6" />
        <text className="sheet-label drawing-code" x={labelX} y={ROWS.label}>
          {blocksText.to({ address })}
        </text>
        <circle className="sheet-solid" cx={x} cy={y} r={PACKET.radius} />
      </g>
      <ResultBadge isGood={isGood} x={x} y={y} scale={PACKET.badgeScale * during(share, ...TIMES.outcome)} />
    </>
  );
}

type DestinationProps = Options & Point & { readonly address: string; readonly isRightmost: boolean };

function Destination({ label, icon, address, isRightmost, x, y }: DestinationProps): ReactNode {
  const textX = isRightmost ? -DATABASE.textX : DATABASE.textX;
  return (
    <g data-color="pink" transform={placeAt({ x, y })} textAnchor={isRightmost ? "end" : "start"}>
      {icon === "laptop" ? (
        <Laptop x={0} y={0} color="var(--name-color)" />
      ) : (
        <DiskShape rx={DATABASE.rx} ry={DATABASE.ry} />
      )}
      <text x={textX} y={DATABASE.labelY}>
        {label}
      </text>
      <text className="sheet-label drawing-code" x={textX} y={DATABASE.addressY}>
        {address}
      </text>
    </g>
  );
}

type ShelfProps = Route & Readonly<Record<"x" | "pitch", number>>;

function Shelf({ cidr, nextHop, node, x, pitch }: ShelfProps): ReactNode {
  const { wallWidth, wallHeight, height } = SHELF;
  const half = pitch / 2 - MARGIN;
  const isLong = node !== undefined && pitch >= SHELF.longLabelFrom;
  const leftWall = `M${-half} ${-wallHeight}h${wallWidth}v${wallHeight}`;
  const rightWall = `H${half - wallWidth}v${-wallHeight}h${wallWidth}`;
  return (
    <g data-color="blue" transform={placeAt({ x, y: ROWS.shelves })}>
      <path className="sheet-outline" d={`${leftWall}${rightWall}v${height}H${-half}Z`} />
      {node !== undefined &&
        [-1, 1].map((side) => <Pod key={side} x={side * pitch * PODS.pitchShare} y={PODS.y} radius={PODS.radius} />)}
      <text className="sheet-label drawing-code" y={SHELF.cidrY}>
        {cidr}
      </text>
      <text y={SHELF.nodeY}>{isLong ? blocksText.podsOn({ node }) : (node ?? nextHop)}</text>
    </g>
  );
}
