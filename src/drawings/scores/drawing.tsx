// The scheduler tries a Pod's request on each node, stacks up the points of those that remain, and picks the tallest.
import type { ReactNode } from "react";
import { placesText } from "../../text/places.ts";
import { interpolate } from "../../views/geometry.ts";
import type { DrawingProps } from "../contract.ts";
import { Named, Wall } from "../kit/icons.tsx";
import { LabeledPod } from "../kit/labeled-pod.tsx";
import { during } from "../kit/motion.ts";
import { NodeTray } from "../kit/node-tray.tsx";
import { Pod, ResultBadge } from "../kit/shapes.tsx";
import { Sheet } from "../kit/sheet.tsx";
import { INK, Label } from "../kit/strokes.tsx";
import { fit } from "../kit/fit.ts";
import type { ScoredNode, ScoresPicture } from "./reader.ts";

const HEIGHT = 324;
const ROWS = { pod: 26, badge: 126, reason: 151, tray: 214, cpus: 223, seat: 274, nameplate: 311 } as const;
/** The shares of the run at which each movement begins and ends. */
const TIMES = {
  firstFilter: [0.06, 0.2],
  barsGrow: [0.46, 0.7],
  totalsAppear: [0.68, 0.72],
  podDrops: [0.76, 0.9],
} as const;
/** The share of the run over which the starts of the filters are spread. */
const FILTER_STAGGER = 0.36;

const TRAY_WIDTH_MAX = 190;
const TRAY_GAP = 8;
const TRAY_PADDING = 8;
const SEAT_INSET = 28;
const POD_LABEL_GAP = 30;
const WALL_HEIGHT = 18;
const CPU_HEIGHT = 24;
const CPU_GAP = 4;
/** A requested CPU falls this far, and rests this far above what stops it. */
const FALL_DISTANCE = 140;
const RESTING_GAP = 3;
/** The room that each optional label needs. */
const CPU_LABEL_WIDTH = 32;
const LONG_LABEL_WIDTH = 150;
const SEGMENT_LABEL_HEIGHT = 16;
const BAR_INSET = 6;
const TOTAL_GAP = 13;
const BAR_HEIGHT = 158;
/** Bars have the same scale for all settings, unless one has more points than this. */
const FULL_BAR = 340;
const PLUGINS: Readonly<
  Record<string, { readonly label: () => string; readonly short?: () => string; readonly color: string }>
> = {
  NodeResourcesFit: { label: () => placesText.freeRoom(), color: "teal" },
  NodeResourcesBalancedAllocation: {
    label: () => placesText.balance(),
    short: () => placesText.balanceShort(),
    color: "violet",
  },
  NodeAffinity: { label: () => placesText.preferred(), color: "pink" },
};

function sumOf(points: ScoredNode["points"]): number {
  return points.reduce((sum, { weighted }) => sum + weighted, 0);
}

export function Drawing({ data: { pod, request, nodes, chosen }, share }: DrawingProps<ScoresPicture>): ReactNode {
  const scale = BAR_HEIGHT / Math.max(FULL_BAR, ...nodes.map(({ points }) => sumOf(points)));
  const growth = during(share, ...TIMES.barsGrow);
  const draw = (width: number): ReactNode => {
    const pitch = width / nodes.length;
    const trayWidth = Math.min(TRAY_WIDTH_MAX, pitch - TRAY_GAP);
    const centerOf = (node: ScoredNode): number => pitch * (nodes.indexOf(node) + 0.5);
    const winner = nodes.find(({ name }) => name === chosen);
    const start = { x: width / 2, y: ROWS.pod };
    const drop = winner === undefined ? 0 : during(share, ...TIMES.podDrops);
    const at =
      winner === undefined
        ? start
        : interpolate(start, { x: centerOf(winner) - trayWidth / 2 + SEAT_INSET, y: ROWS.seat }, drop);
    return (
      <>
        {nodes.map((node, index) => (
          <g key={node.name} transform={`translate(${centerOf(node)})`}>
            <Filter
              node={node}
              request={request}
              width={trayWidth}
              step={during(share - (index * FILTER_STAGGER) / nodes.length, ...TIMES.firstFilter)}
              isChosen={node === winner && drop === 1}
              withdrawal={node === winner ? 0 : drop}
            />
            {node.total === undefined || growth === 0 ? null : (
              <>
                <Bar node={node} width={trayWidth - 2 * BAR_INSET} scale={scale} growth={growth} />
                <Label
                  x={0}
                  y={ROWS.tray - sumOf(node.points) * scale - TOTAL_GAP}
                  font="bold"
                  ink={node === winner ? INK.good : undefined}
                  opacity={during(share, ...TIMES.totalsAppear)}
                >
                  {placesText.points({ points: sumOf(node.points) })}
                </Label>
              </>
            )}
          </g>
        ))}
        <Named name={pod}>
          <Pod {...start} radius={22} look="dashed" color="currentColor" />
          <LabeledPod {...at} name={pod} radius={22} look={drop === 1 ? "solid" : "outline"} />
          <Label x={start.x + POD_LABEL_GAP} y={start.y} anchor="start">
            {placesText.requests({ count: request })}
          </Label>
          <Label
            x={start.x - POD_LABEL_GAP}
            y={start.y}
            anchor="end"
            font="bold"
            ink={INK.bad}
            opacity={winner === undefined ? growth : 0}
          >
            Pending
          </Label>
        </Named>
      </>
    );
  };
  return <Sheet height={HEIGHT}>{draw}</Sheet>;
}

interface FilterProps {
  readonly node: ScoredNode;
  readonly request: number;
  readonly width: number;
  readonly step: number;
  readonly isChosen: boolean;
  /** How far the request has faded because another node won. */
  readonly withdrawal: number;
}

/** The request falls into the node's free CPUs. What does not get in stays on top. */
function Filter({
  node: { name, cpus, requested, isTainted, refusedBy },
  request,
  width,
  step,
  isChosen,
  withdrawal,
}: FilterProps): ReactNode {
  const cell = (width - 2 * TRAY_PADDING) / cpus;
  const free = cpus - requested - (isChosen ? request : 0);
  const isWalled = refusedBy === "TaintToleration";
  const isRefused = refusedBy !== undefined && step === 1;
  const block = { width: cell - CPU_GAP, height: CPU_HEIGHT, rx: 4 };
  const xOf = (index: number): number => TRAY_PADDING + CPU_GAP / 2 - width / 2 + (index % cpus) * cell;
  const reason = refusedBy === "NodeResourcesFit" ? placesText.noRoom() : refusedBy;
  return (
    <>
      <g opacity={isRefused ? 0.45 : 1}>
        <NodeTray x={-width / 2} y={ROWS.tray} width={width} height={HEIGHT - ROWS.tray - 1} hasNameplate />
        {Array.from({ length: cpus }, (_, index) => (
          <rect
            key={index}
            x={xOf(index)}
            y={ROWS.cpus}
            {...block}
            fill={index < requested ? INK.edge : INK.paper}
            stroke={INK.edge}
          />
        ))}
      </g>
      {isTainted && (isWalled || step < 1) ? (
        <Wall
          x={-width / 2}
          y={ROWS.tray - WALL_HEIGHT}
          width={width}
          height={WALL_HEIGHT}
          share={isWalled ? 1 : 1 - step}
        />
      ) : null}
      {Array.from({ length: Math.ceil(request) }, (_, index) => {
        const isOutside = isWalled || requested + index >= cpus;
        const y = isOutside ? ROWS.tray - CPU_HEIGHT - RESTING_GAP - (isWalled ? WALL_HEIGHT : 0) : ROWS.cpus;
        return (
          <g
            key={index}
            color={isOutside && isRefused ? INK.bad : "var(--sheet-blue)"}
            transform={`translate(${xOf(requested + index)} ${y - (1 - step) * FALL_DISTANCE})`}
            opacity={Math.min(1, step * 4) * (isRefused ? 1 : 1 - withdrawal)}
          >
            <rect
              className={isChosen ? undefined : "sheet-tint"}
              {...block}
              fill="currentColor"
              stroke="currentColor"
              strokeWidth={2}
            />
            <Label
              x={block.width / 2}
              y={CPU_HEIGHT / 2}
              ink={isChosen ? INK.paper : undefined}
              opacity={Number(block.width > CPU_LABEL_WIDTH)}
            >
              CPU
            </Label>
          </g>
        );
      })}
      <Label x={0} y={ROWS.nameplate} font="bold">
        {placesText.node({ name })}
      </Label>
      <Label x={width / 2 - TRAY_PADDING} y={ROWS.seat} anchor="end" ink={INK.quiet}>
        {width < LONG_LABEL_WIDTH ? placesText.free({ count: free }) : placesText.freeCpus({ count: free })}
      </Label>
      {isRefused ? (
        <>
          <ResultBadge x={0} y={ROWS.badge} isGood={false} />
          <Label x={0} y={ROWS.reason} font="bold" ink={INK.bad}>
            {isWalled ? placesText.taint() : reason}
          </Label>
        </>
      ) : null}
    </>
  );
}

interface BarProps {
  readonly node: ScoredNode;
  readonly width: number;
  readonly scale: number;
  readonly growth: number;
}

function Bar({ node: { points }, width, scale, growth }: BarProps): ReactNode {
  const segments = points.map(({ plugin, weighted }, index) => ({
    label: PLUGINS[plugin]?.label() ?? plugin,
    short: PLUGINS[plugin]?.short?.(),
    color: PLUGINS[plugin]?.color,
    weighted,
    height: weighted * scale,
    top: sumOf(points.slice(0, index + 1)) * scale,
  }));
  return segments.map(({ label, short = label, color, weighted, height, top }) => (
    <g key={label} data-color={color}>
      <rect
        x={-width / 2}
        y={ROWS.tray - top * growth}
        width={width}
        height={height * growth}
        rx={3}
        fill="var(--name-color, var(--quiet))"
        stroke={INK.paper}
      />
      <Label
        x={0}
        y={ROWS.tray - (top - height / 2) * growth}
        ink={INK.paper}
        opacity={Number(height * growth >= SEGMENT_LABEL_HEIGHT)}
      >
        {fit([`${label} ${weighted}`, label, `${short} ${weighted}`, short], width, "sans", "large")}
      </Label>
    </g>
  ));
}
