// The cluster's addresses, one cell each, and a ribbon from each block to the node that has taken it.
import type { ReactNode } from "react";
import { blocksText } from "../../text/blocks.ts";
import { NARROW } from "../kit/canvas.tsx";
import { during, mix, progress } from "../kit/motion.ts";
import { NodeTray } from "../kit/node-tray.tsx";
import { Pod, ResultBadge } from "../kit/shapes.tsx";
import { fit } from "../kit/fit.ts";
import type { Block, BlocksPicture } from "./blocks.ts";

/** The kubelet's default limit. */
const PODS_MAX = 110;
/** A block's first address names it, and the second is the bridge's. */
export const FIRST_POD_OFFSET = 2;
/** The addresses run down the columns. A column is a /28, and the whole width is a /21. */
const CELL_ROWS = 16;
const ADDRESSES_MAX = 2048;
const CELL_HEIGHT = 6;
const ROWS = { legend: 158, top: 168, tray: 304, cidr: 321, pod: 353, need: 392, name: 413, end: 423 } as const;
const BOTTOM = ROWS.top + CELL_ROWS * CELL_HEIGHT;
const NODE_GAP = 5;
const POD_RADIUS = 23;
/** The parts of a node's turn. */
const TURN = { ribbon: [0, 0.3], pods: [0.3, 0.9], result: [0.9, 1] } as const;

interface Props {
  readonly data: BlocksPicture;
  readonly width: number;
  /** The number of nodes that have had their turn, with a fraction. */
  readonly turn: number;
}

/** How many Pods of a node have an address by now. */
export function podsAt({ nodes, podsPerNode }: BlocksPicture, index: number, turn: number): number {
  if (nodes[index]?.block === undefined) return 0;
  return Math.round(Math.min(podsPerNode, PODS_MAX) * progress(turn - index, ...TURN.pods));
}

function columnX(offset: number, width: number): number {
  return (width * (offset - (offset % CELL_ROWS))) / ADDRESSES_MAX;
}

/** The cells from one offset in the cluster's addresses to before another. */
function cellsPath(from: number, to: number, width: number): string {
  const cellWidth = (0.75 * columnX(CELL_ROWS, width)).toFixed(1);
  return Array.from({ length: to - from }, (_, index) => {
    const y = ROWS.top + ((from + index) % CELL_ROWS) * CELL_HEIGHT;
    return `M${columnX(from + index, width).toFixed(1)} ${y}h${cellWidth}v${CELL_HEIGHT - 1}h-${cellWidth}Z`;
  }).join("");
}

export function Pool(props: Props): ReactNode {
  const { data, width, turn } = props;
  const { cluster, nodeMask, nodes } = data;
  const size = 2 ** (32 - nodeMask);
  const right = columnX(cluster.size, width);
  const pitch = columnX(CELL_ROWS, width);
  const borders = Array.from(
    { length: cluster.size / size + 1 },
    (_, index) => `M${(columnX(index * size, width) - pitch / 8).toFixed(1)} ${ROWS.top - 2}V${BOTTOM + 1}`,
  );
  const columns = Array.from(
    { length: cluster.size / CELL_ROWS },
    (_, index) => `M${((index + 0.375) * pitch).toFixed(1)} ${ROWS.top}V${BOTTOM}`,
  );
  return (
    <>
      <text y={ROWS.legend} textAnchor="start">
        <tspan className="drawing-bold" fill="var(--ink)">
          {blocksText.clusterAddresses({ count: cluster.size })}
        </tspan>
        <tspan dx={12} data-color="blue" fill="var(--name-color)">
          ■ {blocksText.takenByPod()}
        </tspan>
      </text>
      <path
        className="sheet-dashed"
        d={`M${right} ${ROWS.top - 2}H${width - 1}V${BOTTOM + 1}H${right}`}
        opacity={0.5}
      />
      {nodes.map(({ name, block }, index) => block && <Share key={name} {...props} index={index} block={block} />)}
      <path
        d={columns.join("")}
        stroke="var(--edge)"
        strokeOpacity={0.18}
        strokeWidth={0.75 * pitch}
        strokeLinecap="butt"
        strokeDasharray={`${CELL_HEIGHT - 1} 1`}
      />
      {nodes.map(({ name, block }, index) => {
        const first = (block?.first ?? cluster.first) - cluster.first + FIRST_POD_OFFSET;
        const cells = cellsPath(first, first + podsAt(data, index, turn), width);
        return <path key={name} className="sheet-solid" data-color="blue" d={cells} />;
      })}
      <path
        data-color="teal"
        d={`${borders.join("")}M0 ${ROWS.top - 2}H${right}M0 ${BOTTOM + 1}H${right}`}
        stroke="var(--name-color)"
        strokeWidth={size > 2 * CELL_ROWS ? 1.5 : 0.6}
      />
      <text x={(right + width) / 2} y={(ROWS.top + BOTTOM) / 2 + 4}>
        {cluster.size < ADDRESSES_MAX ? blocksText.outside() : null}
      </text>
      {nodes.map(({ name }, index) => (
        <Node key={name} {...props} index={index} />
      ))}
    </>
  );
}

function trayOf({ data, width }: Props, index: number): Readonly<Record<"x" | "width", number>> {
  const pitch = (width + NODE_GAP) / data.nodes.length;
  return { x: index * pitch, width: pitch - NODE_GAP };
}

/** A block that a node has taken, and the ribbon that joins them. */
function Share(props: Props & { readonly index: number; readonly block: Block }): ReactNode {
  const { data, width, turn, index, block } = props;
  const reach = during(turn - index, ...TURN.ribbon);
  const tray = trayOf(props, index);
  const left = columnX(block.first - data.cluster.first, width);
  const right = left + columnX(block.size, width) - 1;
  const inset = tray.width / 4;
  const endLeft = mix(left, tray.x + inset, reach);
  const endRight = mix(right, tray.x + tray.width - inset, reach);
  const end = mix(BOTTOM, ROWS.tray, reach);
  const bend = (BOTTOM + end) / 2;
  const down = `M${left} ${ROWS.top}V${BOTTOM}C${left} ${bend} ${endLeft} ${bend} ${endLeft} ${end}`;
  const up = `H${endRight}C${endRight} ${bend} ${right} ${bend} ${right} ${BOTTOM}V${ROWS.top}Z`;
  return <path className="sheet-solid" data-color="teal" d={down + up} opacity={reach === 0 ? 0 : 0.2} />;
}

/** A node's Pod CIDR, shortened from the left and then by its prefix length until it fits. */
function labelOf(block: Block | undefined, width: number): string {
  if (block === undefined) return blocksText.noBlock();
  const end = `…${block.cidr.split(".").slice(2).join(".")}`;
  return fit([block.cidr, end, end.replace(/\/.*/, "")], width, "bold", "large");
}

function Node(props: Props & { readonly index: number }): ReactNode {
  const { data, width, turn, index } = props;
  const name = data.nodes[index]?.name;
  const tray = trayOf(props, index);
  const x = tray.x + tray.width / 2;
  const pods = podsAt(data, index, turn);
  const result = during(turn - index, ...TURN.result);
  const isShort = result > 0 && pods < PODS_MAX;
  const need = width < NARROW ? blocksText.outOf({ count: PODS_MAX }) : blocksText.outOfPods({ count: PODS_MAX });
  const block = data.nodes[index]?.block;
  return (
    <g data-color="blue">
      <NodeTray {...tray} y={ROWS.tray} height={ROWS.end - ROWS.tray} hasNameplate />
      <text
        className={block === undefined ? "sheet-label sheet-bad" : "sheet-label"}
        data-color={block && "teal"}
        x={x}
        y={ROWS.cidr}
      >
        {turn > index ? labelOf(block, tray.width) : null}
      </text>
      <Pod x={x} y={ROWS.pod} radius={POD_RADIUS} look={pods === 0 ? "dashed" : "solid"} isLabeled />
      <text className={pods === 0 ? undefined : "sheet-inverse"} x={x} y={ROWS.pod + 5} fontSize={15}>
        {pods}
      </text>
      <text x={x} y={ROWS.need}>
        {need}
      </text>
      <text className="sheet-label sheet-ink" x={x} y={ROWS.name + 3}>
        {name}
      </text>
      <ResultBadge x={x + POD_RADIUS - 3} y={ROWS.pod + POD_RADIUS * 0.7} isGood={!isShort} scale={0.85 * result} />
    </g>
  );
}
