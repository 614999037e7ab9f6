import type { ReactNode } from "react";
import { replicasText } from "../../text/replicas.ts";
import type { PodState } from "../../worker/explorable/replicas/pods.ts";
import { HEXAGON } from "../cluster/shapes.tsx";
import { useSize } from "../use-size.ts";
import type { Tray } from "./seats.ts";
import { valueAt } from "./series.ts";
import "./replicas.css";

const COLORS = ["blue", "orange", "violet", "teal"];
const SERVER_WIDTH = 590;
export const NARROW = 480;

export function colorOf(group: number): string | undefined {
  return COLORS[group % COLORS.length];
}

export function Canvas({
  height,
  children,
}: {
  readonly height: number;
  readonly children: (width: number) => ReactNode;
}): ReactNode {
  const [element, size] = useSize();
  const width = size?.width ?? SERVER_WIDTH;
  return (
    <div ref={element} className="reps">
      <svg viewBox={`0 0 ${width} ${height}`} height={height} fontSize={width < NARROW ? 12 : 13} aria-hidden="true">
        {children(width)}
      </svg>
    </div>
  );
}

interface HexagonProps {
  readonly state: PodState;
  readonly label: string;
  readonly radius: number;
  readonly share: number;
}

export function isBroken(state: PodState): boolean {
  return state === "noImage" || state === "crashed" || state === "down";
}

export function Hexagon({ state, label, radius, share }: HexagonProps): ReactNode {
  return (
    <g className="reps-pod" data-state={isBroken(state) ? "broken" : state}>
      <g transform={`scale(${(radius / 20).toFixed(2)})`}>
        <path d={HEXAGON} />
        {state === "starting" ? (
          <path d={HEXAGON} pathLength={100} strokeDasharray="30 70" strokeDashoffset={-share * 1200} />
        ) : null}
      </g>
      <text y={4.5}>{label}</text>
    </g>
  );
}

const ICONS = {
  cross: "M-3.5-3.5l7 7m0-7l-7 7",
  check: "M-4 0l3 3 5-6",
  lock: "M-3.5 0h7v4h-7ZM-2.5 0v-2a2.5 2.5 0 0 1 5 0v2",
  restart: "M4 2A4.5 4.5 0 1 1 4-2M4.5-5v3.5H1",
};

interface BadgeProps {
  readonly icon: keyof typeof ICONS;
  readonly tone: string;
  readonly x: number;
  readonly y: number;
}

export function Badge({ icon, tone, x, y }: BadgeProps): ReactNode {
  return (
    <g className="reps-badge" data-tone={tone} transform={`translate(${x} ${y})`}>
      <circle r={10} />
      <path d={ICONS[icon]} />
    </g>
  );
}

interface TagProps {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly isMatch: boolean;
}

/** A label or a selector, shaped like a price tag. It is solid where the two match. */
export function Tag({ text, x, y, width, isMatch }: TagProps): ReactNode {
  const tip = width > 80 ? 10 : 4;
  return (
    <g className="reps-tag" data-match={isMatch ? "" : undefined} transform={`translate(${x} ${y})`}>
      <path d={`M0 0l${tip}-10H${width}v20H${tip}Z`} />
      {tip > 4 ? <circle cx={9} r={2} /> : null}
      <text x={(width + tip) / 2} y={4}>
        {text}
      </text>
    </g>
  );
}

const NODE_TONES = {
  absent: "plain",
  noNetwork: "wait",
  notReady: "wait",
  ready: "good",
  cordoned: "wait",
  down: "bad",
};

interface TrayProps {
  readonly tray: Tray;
  readonly y: number;
  readonly height: number;
  readonly share: number;
}

export function NodeTray({ tray: { node, x, width }, y, height, share }: TrayProps): ReactNode {
  const state = valueAt(node.states, share) ?? "absent";
  return (
    <g className="reps-tray" data-state={state} data-tone={NODE_TONES[state]} transform={`translate(${x} ${y})`}>
      <rect width={width} height={height} rx={10} />
      <path d={`M0 ${height - 22}H${width}v12q0 10-10 10H10q-10 0-10-10Z`} />
      <text className="reps-start reps-bold" x={8} y={height - 6.5}>
        {node.name}
      </text>
      {state === "ready" ? (
        <circle cx={width - 12} cy={height - 11} r={3.5} />
      ) : (
        <text className="reps-end" x={width - 8} y={height - 6.5}>
          {replicasText[`node.${state === "noNetwork" ? "notReady" : state}`]()}
        </text>
      )}
    </g>
  );
}
