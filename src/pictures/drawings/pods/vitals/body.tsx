// The container: a ramp while it starts, a block with its face while it runs, and a gap after a kill.
import type { ReactNode } from "react";
import { vitalsText } from "../../../text/vitals.ts";
import type { Point } from "../../../views/geometry.ts";
import { elapsed, useScale } from "../../general/lanes/chart.tsx";
import { bottomOf, GrowingBar, LINE_PITCH, type LaneRow } from "../../general/lanes/parts.tsx";
import { Expression, type Mood } from "../../kit/cluster/face.tsx";
import { widthOf, wrap } from "../../kit/layout/fit.ts";
import { Pod } from "../../kit/shapes/shapes.tsx";
import type { LifelinePhase } from "../lifelines/read-phases.ts";
import { BAR_HEIGHT, KILL_HEIGHT, type VitalsPartProps, widthOfMillis } from "./layout.ts";
import { Outage } from "./outage.tsx";
import { phaseKeyOf } from "./phase-key.ts";
import { Plate } from "./plate.tsx";
import { levelOf, Slope, UnfinishedSlopes } from "./ramp.tsx";

const LOOKS = {
  serving: { tone: "good", mood: "happy" },
  slow: { tone: "wait", mood: "waiting" },
  hung: { tone: "bad", mood: "waiting" },
  failing: { tone: "bad", mood: "angry" },
} as const;
const RADIUS = { min: 9, killed: 13, max: 27 };
/** Of a bolt that strikes a start. A thin line leads to it, so that a crash loop leaves room for the labels. */
const BOLT_LENGTH_MAX = 26;
const FACE_SHARE = 0.8;
const LATENCY_WIDTH_MIN = 44;
const PADDING = 3;
/** A shorter ramp has no room for its duration. */
const LABELED_RAMP_MIN = 56;

export function Body(parts: VitalsPartProps): ReactNode {
  const { data, layout, win } = parts;
  const { now } = useScale();
  const phases = elapsed(data.phases, now);
  return (
    <>
      {phases.map((phase) => (
        <g key={phase.from} style={win?.phaseStyleAt((phase.from + phase.to) / 2)}>
          <Block phase={phase} data={data} {...layout.body} />
        </g>
      ))}
      {win ? null : <UnfinishedSlopes {...parts} />}
    </>
  );
}

/** The bolts, and the notes that they pass behind. */
export function Kills(parts: VitalsPartProps): ReactNode {
  const { data, hasGrips = false } = parts;
  const scale = useScale();
  const start = data.phases
    .filter(({ state, startMillis }) => state === "starting" && widthOfMillis(scale, startMillis) > LABELED_RAMP_MIN)
    .find((phase) => listKillsIn(phase, data).length > 0);
  return (
    <>
      <Outage {...parts} />
      <Bolts {...parts} />
      {start && start.from < scale.now && !data.outage && !hasGrips ? <StartTime phase={start} {...parts} /> : null}
    </>
  );
}

function listKillsIn({ from, to }: LifelinePhase, { kills }: VitalsPartProps["data"]): readonly number[] {
  return kills.filter((at) => at > from && at <= to);
}

/** It stands where a killed start would have ended, or else after the goal's label that is there. An outage needs that row. */
function StartTime({ phase, ...parts }: VitalsPartProps & { readonly phase: LifelinePhase }): ReactNode {
  const scale = useScale();
  const text = vitalsText.needs({ seconds: Math.round(phase.startMillis / 1000) });
  const width = widthOf(text, "bold", "large");
  const end = scale.x(phase.from + phase.startMillis);
  const taken = parts.labels.filter(({ kind, left }) => kind !== "serve" && left < end + width);
  const left = Math.max(end, ...taken.map(({ right }) => right + 2 * PADDING));
  return <Plate x={left + width / 2} y={parts.layout.body.y - LINE_PITCH / 2} text={text} tone="wait" />;
}

function Block({
  phase,
  data,
  ...row
}: LaneRow & Pick<VitalsPartProps, "data"> & { readonly phase: LifelinePhase }): ReactNode {
  const { x } = useScale();
  const { state, from, to } = phase;
  // The edge of a goal would cross the word.
  const hasLabel = !data.goals.some((goal) => goal.kind === "survive" && from < goal.to && goal.to < to);
  if (state === "starting") return <Slope phase={phase} hasLabel={hasLabel} {...row} />;
  const text = vitalsText[phaseKeyOf(state, data)]();
  if (state === "backOff" || state === "ended") {
    const height = Math.min(row.height, 2 * BAR_HEIGHT);
    // A bar breaks its text only at a space.
    const fits = widthOf(text, "sans", "large") + PADDING < x(to) - x(from);
    const words = fits ? text : text.replace("LoopBack", "Loop Back");
    const bar = { from, to, tone: "bad", isHollow: true, text: words } as const;
    return <GrowingBar bar={bar} y={bottomOf(row) - height} height={height} />;
  }
  const { tone, mood } = LOOKS[state];
  const width = x(to) - x(from);
  const middle = x(from) + width / 2;
  const latency =
    state === "slow" && width > LATENCY_WIDTH_MIN ? vitalsText.latency({ seconds: phase.slownessMillis / 1000 }) : "";
  const details = wrap(latency, width - 2 * PADDING, 3);
  // The face and the words stay below a goal's outline.
  const isUnderGoal = data.goals.some(({ kind, ...goal }) => kind === "kill" && goal.from < to && goal.to > from);
  const top = isUnderGoal ? KILL_HEIGHT : 0;
  const height = row.height - top;
  // A tall column of words would reach the face that a kill leaves at the top.
  const isCovered =
    listKillsIn(phase, data).length > 0 && (details.length + 1) * LINE_PITCH > row.height - 2 * RADIUS.killed;
  const lines = [text, ...(isCovered ? [] : details)]
    .filter((line) => line !== "" && widthOf(line, "sans", "large") < width)
    .slice(0, Math.max(1, height / LINE_PITCH));
  const fitting = Math.min(RADIUS.max, width / 2 - PADDING, (height - lines.length * LINE_PITCH) / 2 - 2 * PADDING);
  const radius = fitting < RADIUS.min ? 0 : fitting;
  const y = row.y + top + (height - lines.length * LINE_PITCH) / 2;
  return (
    <>
      <GrowingBar bar={{ from, to, tone }} {...row} />
      {radius > 0 ? <Patient x={middle} y={y - PADDING} radius={radius} mood={mood} tone={tone} /> : null}
      {lines.map((line, index) => (
        <text key={line} x={middle} y={y + radius + (index + 0.5) * LINE_PITCH} textAnchor="middle">
          {line}
        </text>
      ))}
    </>
  );
}

interface PatientProps extends Point {
  readonly radius: number;
  readonly mood: Mood;
  readonly tone: string;
}

function Patient({ radius, mood, tone, ...point }: PatientProps): ReactNode {
  const isDead = mood === "dead";
  const color = `var(--${tone})`;
  return (
    <>
      <Pod {...point} radius={radius} color={color} look={isDead ? "solid" : "outline"} isLabeled />
      <Expression {...point} radius={radius * FACE_SHARE} mood={mood} ink={isDead ? "var(--surface)" : color} />
    </>
  );
}

/** A bolt strikes from the probes at each kill, and leaves the container where it was. A kill that the task wants is green. */
function Bolts({ data: { kills, phases }, layout: { sky, body }, wantedKills = [], win }: VitalsPartProps): ReactNode {
  const { x, now } = useScale();
  return kills
    .filter((at) => at <= now)
    .map((at) => {
      const tone = win || wantedKills.some(({ from, to }) => from <= at && at <= to) ? "good" : "bad";
      const struck = elapsed(phases, at).at(-1);
      const y = Math.max(body.y + RADIUS.killed, bottomOf(body) - (struck ? levelOf(struck) : 0) * body.height);
      const top = struck?.state === "starting" ? Math.max(sky.y, y - RADIUS.killed - BOLT_LENGTH_MAX) : sky.y;
      const half = (y - RADIUS.killed - top) / 2;
      return (
        <g key={at}>
          <path d={`M${x(at)} ${sky.y}V${top}`} stroke={`var(--${tone})`} />
          <path
            d={`M${x(at) - 2} ${top}l-8 ${half + 4}h9l-1 ${half - 4}l13 ${-half - 4}h-9l6 ${4 - half}Z`}
            fill={`var(--${tone})`}
          />
          <Patient x={x(at)} y={y} radius={RADIUS.killed} mood="dead" tone={tone} />
        </g>
      );
    });
}
