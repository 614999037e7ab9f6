import type { ReactNode } from "react";
import { blocksText } from "../../../text/blocks.ts";
import { interpolate, pathOf, type Point, sCurve } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { during, progress } from "../../kit/layout/motion.ts";
import { NodeTray } from "../../kit/cluster/node-tray.tsx";
import { around } from "../../kit/layout/seats.ts";
import { placeAt, Pod } from "../../kit/shapes/shapes.tsx";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import type { RangesPicture } from "./reader.ts";
import "../blocks/blocks.css";

const HEIGHT = 250;
/** The share of the run at which each kind of address sets out. */
const STARTS = { node: 0.06, podCidr: 0.27, pod: 0.48, service: 0.69 };
/** An address fades in during the first part of its move. */
const MOVE = { length: 0.19, fadeShare: 1 / 3 };
const ROWS = { link: 100, pod: 117, podAddress: 153, divider: 162, podCidr: 180, name: 215, address: 234 };
const TRAY = { y: 86, height: 160, blockInset: 4, dividerInset: 10 };
const SERVICE = { y: 30, width: 148, height: 48, nameY: 25, addressY: 44 };
const POD_RADIUS = 19;
const RANGE_TEXT = { nameRise: 5, cidrDrop: 14 };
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
    <Sheet isMuted height={HEIGHT}>
      {(width) => {
        const scene = { data, share, layout: layOut(data, width) };
        return (
          <>
            <Nodes {...scene} />
            <Service {...scene} />
            <Ranges {...scene} />
          </>
        );
      }}
    </Sheet>
  );
}

type Layout = Readonly<Record<"rangeWidth" | "tip" | "serviceX" | "nodesLeft" | "nodePitch" | "trayWidth", number>>;

function layOut({ nodes }: RangesPicture, width: number): Layout {
  const { range: rangeWidth, gap, trayMargin, tip } = width < NARROW ? WIDTHS.narrow : WIDTHS.wide;
  const nodesLeft = rangeWidth + gap;
  const nodePitch = (width - nodesLeft) / nodes.length;
  const trayWidth = nodePitch - 2 * trayMargin;
  return { rangeWidth, tip, serviceX: (nodesLeft + width) / 2, nodesLeft, nodePitch, trayWidth };
}

interface Props {
  readonly data: RangesPicture;
  readonly share: number;
  readonly layout: Layout;
}

function movedAt(share: number, kind: keyof typeof STARTS): number {
  return during(share - STARTS[kind], 0, MOVE.length);
}

function Nodes(scene: Props): ReactNode {
  const { data, share, layout } = scene;
  const { nodesLeft, nodePitch, trayWidth, serviceX } = layout;
  const blockShown = movedAt(share, "podCidr");
  const block = { y: RANGES.pods.top, width: trayWidth - 2 * TRAY.blockInset, height: RANGES.pods.height };
  return data.nodes.map((node, index) => {
    const x = nodesLeft + nodePitch * (index + 0.5);
    const left = x - trayWidth / 2;
    const divider = `M${left + TRAY.dividerInset} ${ROWS.divider}H${left + trayWidth - TRAY.dividerInset}`;
    const link = sCurve({ x: serviceX, y: SERVICE.y + SERVICE.height / 2 }, { x, y: ROWS.link });
    const cidrAt = { x, y: ROWS.podCidr };
    return (
      <g key={node.name}>
        <NodeTray x={left} y={TRAY.y} width={trayWidth} height={TRAY.height} />
        <text className="sheet-label sheet-ink" x={x} y={ROWS.name}>
          {node.name}
        </text>
        <g data-color={RANGES.nodes.color}>
          <Address {...scene} kind="node" text={node.address} to={{ x, y: ROWS.address }} />
        </g>
        <g data-color={RANGES.pods.color}>
          <rect className="blocks-tint" {...block} x={left + TRAY.blockInset} rx={8} opacity={blockShown} />
          <path className="sheet-line" d={divider} opacity={blockShown * 0.25} />
          <Address {...scene} kind="podCidr" text={node.podCidr} to={cidrAt} />
          <path stroke="var(--edge)" d={pathOf([link])} opacity={movedAt(share, "service")} />
          <Pod x={x} y={ROWS.pod} radius={POD_RADIUS * movedAt(share, "pod")} />
          <Address {...scene} kind="pod" text={node.podAddress} from={cidrAt} to={{ x, y: ROWS.podAddress }} />
        </g>
      </g>
    );
  });
}

function Service(scene: Props): ReactNode {
  const { y, width, height, nameY, addressY } = SERVICE;
  const x = scene.layout.serviceX;
  return (
    <g data-color={RANGES.services.color}>
      <rect className="sheet-outline" {...around({ x, y }, width, height)} rx={height / 2} />
      <text className="sheet-label sheet-ink" x={x} y={nameY}>
        {scene.data.service.name}
      </text>
      <Address {...scene} kind="service" text={scene.data.service.address} to={{ x, y: addressY }} />
    </g>
  );
}

function Ranges({ data, layout: { rangeWidth, tip } }: Props): ReactNode {
  return (["services", "pods", "nodes"] as const).map((kind) => {
    const { color, top, height } = RANGES[kind];
    return (
      <g key={kind} data-color={color} className="sheet-inverse">
        <path className="sheet-solid" d={`M0 ${top}H${rangeWidth}l${tip} ${height / 2}l${-tip} ${height / 2}H0Z`} />
        <text x={rangeWidth / 2} y={top + height / 2 - RANGE_TEXT.nameRise}>
          {blocksText[kind]()}
        </text>
        <text className="drawing-code" x={rangeWidth / 2} y={top + height / 2 + RANGE_TEXT.cidrDrop}>
          {data.ranges[kind]}
        </text>
      </g>
    );
  });
}

interface AddressProps extends Props {
  readonly kind: keyof typeof STARTS;
  readonly text: string;
  /** By default, the range to its left. */
  readonly from?: Point;
  readonly to: Point;
}

function Address({ share, layout, kind, text, from, to }: AddressProps): ReactNode {
  const moved = movedAt(share, kind);
  const at = interpolate(from ?? { x: layout.rangeWidth / 2, y: to.y }, to, moved);
  return moved === 0 ? null : (
    <text className="sheet-label drawing-code" transform={placeAt(at)} opacity={progress(moved, 0, MOVE.fadeShare)}>
      {text}
    </text>
  );
}
