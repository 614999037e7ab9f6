// The Pods, and the cup in which each collects its orders.
import type { ReactNode } from "react";
import { loadsText } from "../../../text/loads.ts";
import { spreadText } from "../../../text/spread.ts";
import { Expression, type Mood } from "../../kit/cluster/face.tsx";
import { LINE } from "../../kit/layout/fit.ts";
import { useNames } from "../../kit/shapes/names.ts";
import { Pod } from "../../kit/shapes/shapes.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { podX, type LoadsScene } from "./layout.ts";
import type { Loads, OrderMark, LoadPodMark } from "./model.ts";
import { notesOf } from "./notes.ts";

const COLORS = ["violet", "teal", "orange", "pink"];
const WALL = 3;
const NODE_PADDING = 24;

/** Apps that must serve certain paths differ in color, and so do their orders. A figure's `names` take precedence. */
export function colorOf({ pods }: Loads, app: string): string {
  return COLORS[pods.findIndex((pod) => pod.app === app && pod.wantedPaths.length > 0)] ?? "blue";
}

interface Props extends LoadsScene {
  readonly pod: LoadPodMark;
  /** The orders that have reached it so far. */
  readonly own: readonly OrderMark[];
}

export function PodCup(props: Props): ReactNode {
  const { loads, layout, pod, own } = props;
  const { cup, floor, podRadius, column } = layout;
  const half = cup.width / 2 + WALL;
  const center = { x: 0, y: floor + WALL + podRadius };
  const nameY = center.y + podRadius + LINE / 2;
  const named = useNames();
  const mood = moodOf(own);
  const inks: Partial<Record<Mood, string>> = loads.unit === "paths" ? {} : { waiting: INK.quiet, angry: INK.bad };
  const ink = inks[mood] ?? "var(--name-color)";
  return (
    <g transform={`translate(${podX(props, pod.name)})`} data-color={colorOf(loads, pod.app)} {...named(pod.app)}>
      <path
        d={`M${-half} ${floor - cup.height}V${floor - 5}q0 8 8 8H${half - 8}q8 0 8-8V${floor - cup.height}`}
        fill={ink === INK.bad ? "var(--bad-soft)" : "var(--sunken)"}
        stroke={ink}
        strokeWidth={2}
      />
      <Pod {...center} radius={podRadius} color={ink} isLabeled />
      <Expression {...center} radius={podRadius * 0.75} mood={mood} ink={INK.paper} />
      <Text
        x={podRadius + 1}
        y={center.y}
        text={totalsOf(props)}
        room={column / 2 - podRadius + 4}
        anchor="start"
        font="bold"
        ink={ink}
      />
      <Text
        x={0}
        y={nameY}
        text={namesOf(loads, pod)}
        room={layout.entrances === undefined ? column : column - NODE_PADDING}
        font="code"
      />
      {notesOf(loads, pod).map((note, index) => (
        <Text key={index} x={0} y={nameY + LINE * (index + 1)} text={note} room={column} font="bold" ink={ink} />
      ))}
    </g>
  );
}

function namesOf({ isFigure }: Loads, { label, isNew, exposure }: LoadPodMark): readonly string[] {
  if (isNew) return [`${label} (${spreadText.created()})`];
  return isFigure || exposure.length === 0
    ? [label]
    : [`${label}: ${exposure.join(" ")}`, `${label}: ${exposure.at(-1)}`, label];
}

function moodOf(own: readonly OrderMark[]): Mood {
  if (own.length === 0) return "waiting";
  return own.some(({ isBad }) => isBad) ? "angry" : "happy";
}

function totalsOf({ loads: { unit, stream }, own }: Props): readonly string[] {
  const count = own.reduce((sum, { work }) => sum + work, 0);
  if (count === 0) return [spreadText.idle(), "0"];
  if (stream !== undefined) return [loadsText.open({ count }), String(count)];
  return [unit === "seconds" ? loadsText.seconds({ count }) : String(count)];
}
