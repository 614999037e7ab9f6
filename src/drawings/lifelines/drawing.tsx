import type { ReactNode } from "react";
import { formatPhrase, timeLanesText } from "../../text/time-lanes.ts";
import type { DrawingProps } from "../contract.ts";
import { progress } from "../kit/motion.ts";
import { useNames } from "../kit/names.ts";
import { Pod, Request } from "../kit/shapes.tsx";
import { sliderOf } from "../kit/slider.ts";
import { widthOf } from "../kit/fit.ts";
import { Chart, elapsed, type Scale, useScale } from "../lanes/chart.tsx";
import { ProbeBadge, GrowingBar, Label, type Row, Title } from "../lanes/parts.tsx";
import type { Outcome } from "../reading/pod-life.ts";
import { finishY, type Levels, LifelineGrips, type LifelineSliders } from "./grips.tsx";
import type { LifelinesPicture, Phase, ProbeRow } from "./reader.ts";

const ROW_HEIGHT = 22;
const BADGE_SPACING = 19;
const REQUEST_SPACING = 13;
const KILL_LABEL_SPACING = 56;
/** From the probes down to the kill line's knob, and to the top of the ramp. */
const KNOB_DROP = 20;
const RAMP_GAP = { plain: 28, withKnob: 50 } as const;
const TONES = { starting: "wait", serving: "good", hung: "bad", failing: "bad", backOff: "plain" } as const;
const LOOKS = {
  starting: "outline",
  serving: "solid",
  hung: "failing",
  failing: "failing",
  backOff: "failing",
} as const;

interface Options {
  readonly height?: number;
  /** The sliders that the two lines set. */
  readonly drag?: Readonly<Record<keyof LifelineSliders, string>>;
}

interface ContentProps {
  readonly data: LifelinesPicture;
  readonly sliders: LifelineSliders | undefined;
}

/** A container climbs a ramp while it starts. Its probes are above it, and its requests below. */
export function Drawing(props: DrawingProps<LifelinesPicture, Options>): ReactNode {
  const { data, options, share } = props;
  const finish = sliderOf(props, options.drag?.finish);
  const kill = sliderOf(props, options.drag?.kill);
  const sliders = finish && kill && { finish, kill };
  return (
    <Chart
      window={{ from: 0, to: data.length }}
      now={share * data.length}
      height={options.height}
      controls={sliders && <Grips data={data} sliders={sliders} />}
    >
      <Content data={data} sliders={sliders} />
    </Chart>
  );
}

function pitchOf({ isNarrow }: Scale): number {
  return ROW_HEIGHT + (isNarrow ? 20 : 14);
}

function trafficOf(data: LifelinesPicture): readonly ("requests" | "elsewhere")[] {
  return (["requests", "elsewhere"] as const).filter((key) => data[key].length > 0);
}

function levelsOf({ data, sliders }: ContentProps, scale: Scale): Levels {
  const probesEnd = Math.max(1, data.probes.length) * pitchOf(scale);
  return {
    knob: probesEnd + KNOB_DROP,
    top: probesEnd + (sliders === undefined ? RAMP_GAP.plain : RAMP_GAP.withKnob),
    floor: scale.bottom - trafficOf(data).length * pitchOf(scale) - 8,
  };
}

function Grips(props: ContentProps & { readonly sliders: LifelineSliders }): ReactNode {
  return <LifelineGrips {...props} levels={levelsOf(props, useScale())} />;
}

function Content(props: ContentProps): ReactNode {
  const { data, sliders } = props;
  const scale = useScale();
  const { x, now, bottom, isNarrow } = scale;
  const { probes, kills, unready } = data;
  const coloredName = useNames()(data.name)["data-name"];
  const pitch = pitchOf(scale);
  const traffic = trafficOf(data);
  const probeRow = (index: number): Row => ({ y: (index + 1) * pitch - ROW_HEIGHT, height: ROW_HEIGHT });
  const trafficRow = (index: number): Row => ({
    y: bottom - 4 - ROW_HEIGHT - (traffic.length - 1 - index) * pitch,
    height: ROW_HEIGHT,
  });
  const probesEnd = Math.max(1, probes.length) * pitch;
  const levels = levelsOf(props, scale);
  const { floor } = levels;
  const firstStart = data.phases.find(({ state }) => state === "starting");
  const isPlain = sliders === undefined;
  const top = isPlain ? levels.top : finishY(levels, sliders.finish, (data.phases[0]?.startMillis ?? 0) / 1000);
  const ramp = { y: top, height: floor - top };
  return (
    <>
      {probes.length === 0 ? <Title text={timeLanesText.noProbe()} {...probeRow(0)} /> : null}
      {isNarrow || (!isPlain && ramp.height < 3 * ROW_HEIGHT) ? null : (
        <Title
          text={coloredName ?? timeLanesText[data.phases[0]?.state === "starting" ? "progress" : "application"]()}
          {...ramp}
        />
      )}
      {elapsed(data.phases, now).map((phase) => (
        <PhaseShape key={phase.from} phase={phase} isFirst={phase.from === firstStart?.from} {...ramp} />
      ))}
      {kills
        .filter((at) => at <= now)
        .map((at, index) => (
          <g key={at} data-tone="bad">
            <path className="lane-line lane-strong" d={`M${x(at)} ${probesEnd}V${floor}m-4-6 4 6 4-6`} />
            {isPlain && (index === 0 || x(at) - x(kills[index - 1] ?? 0) > KILL_LABEL_SPACING) ? (
              <Label x={x(at) - 5} y={probesEnd + 11} text={timeLanesText.killed()} align={1} />
            ) : null}
          </g>
        ))}
      {probes.map((row, index) => (
        <Probes key={row.type} {...row} {...probeRow(index)} hasNote={isPlain || row.type !== "liveness"} />
      ))}
      {(traffic.length > 1 ? unready : []).map((span) => (
        <GrowingBar
          key={span.from}
          bar={{ ...span, tone: "plain", isHollow: true, text: { key: "notReady" } }}
          {...trafficRow(0)}
        />
      ))}
      {traffic.map((key, index) => (
        <Requests key={key} title={timeLanesText[key]()} requests={data[key]} {...trafficRow(index)} />
      ))}
      {isPlain ? null : <Casualties {...data} {...ramp} />}
      <Climber {...data} {...ramp} hasLine={isPlain} />
    </>
  );
}

/** How far up the ramp the container is at the end of the phase. */
function levelOf({ state, from, to, startMillis }: Phase): number {
  return state === "starting" ? progress(to, from, from + startMillis) : Number(state !== "backOff");
}

function PhaseShape({
  phase,
  isFirst,
  y,
  height,
}: Row & { readonly phase: Phase; readonly isFirst: boolean }): ReactNode {
  const { x } = useScale();
  const { state, from, to } = phase;
  const floor = y + height;
  const bar = { from, to, tone: TONES[state], text: { key: state } };
  if (state === "backOff")
    return <GrowingBar bar={{ ...bar, isHollow: true }} y={floor - ROW_HEIGHT} height={ROW_HEIGHT} />;
  if (state !== "starting") return <GrowingBar bar={bar} y={y} height={height} />;
  const rise = levelOf(phase) * height;
  const slope = `M${x(from)} ${floor}L${x(to)} ${floor - rise}`;
  const text = timeLanesText.starting();
  const fits = (x(to) - x(from)) * (1 - 16 / rise) > widthOf(text, "sans", "large") + 8;
  return (
    <g data-tone="wait" data-phase={state}>
      <path className="lane-bar" d={`${slope}V${floor}Z`} />
      <path className="lane-line" d={slope} />
      {fits && isFirst ? (
        <text x={x(to) - 8} y={floor - 11} textAnchor="end">
          {text}
        </text>
      ) : null}
    </g>
  );
}

/** A crashed Pod stays where each start was cut short. */
function Casualties({ name, phases, kills, y, height }: LifelinesPicture & Row): ReactNode {
  const { x, now } = useScale();
  return phases
    .filter(({ state, from, to }) => state === "starting" && to < now && kills.some((at) => at > from && at <= to))
    .map((phase) => (
      <Pod
        key={phase.from}
        x={x(phase.to)}
        y={y + height * (1 - levelOf(phase))}
        radius={11}
        name={name}
        look="failing"
      />
    ));
}

/** The Pod, and the line that it has to reach. */
function Climber(props: LifelinesPicture & Row & { readonly hasLine: boolean }): ReactNode {
  const { name, phases, length, y, height, hasLine } = props;
  const { x, now } = useScale();
  const past = elapsed(phases, now);
  const current = past.at(-1);
  const killedStarts = past.filter((phase) => phase.state === "starting" && phase.to < now && levelOf(phase) < 0.99);
  const start = killedStarts[0] ?? phases[0];
  const exit = past.findLast(({ state }) => state === "backOff");
  const beforeExit = past.find(({ to }) => to === exit?.from);
  const fall = exit === undefined ? 1 : progress(now, exit.from, Math.min(length, exit.from + length / 40));
  const level = Math.max(current ? levelOf(current) : 0, beforeExit ? levelOf(beforeExit) * (1 - fall ** 2) : 0);
  const look = fall < 1 ? "failing" : LOOKS[current?.state ?? "starting"];
  return (
    <>
      {killedStarts
        .filter((phase) => phase.from + phase.startMillis <= length && (phase === start || levelOf(phase) > 0.5))
        .map((phase) => (
          <path
            key={phase.from}
            className="lane-line lane-dashed"
            data-tone="wait"
            d={`M${x(phase.to)} ${y + height * (1 - levelOf(phase))}L${x(phase.from + phase.startMillis)} ${y}`}
          />
        ))}
      {hasLine && start?.state === "starting" ? <FinishLine start={start} y={y} /> : null}
      <Pod x={x(now)} y={y + height * (1 - level)} radius={14} name={name} look={look} />
    </>
  );
}

function FinishLine({ start, y }: { readonly start: Phase; readonly y: number }): ReactNode {
  const { x, right } = useScale();
  const needs = formatPhrase({ key: "needs" }, start.startMillis);
  // On a phone, the label goes after a ramp that is too short for it.
  const summit = x(start.from + start.startMillis);
  return (
    <g data-tone="good">
      <path className="lane-line lane-dashed" d={`M0 ${y}H${right}`} />
      <Label x={summit < widthOf(needs, "sans", "large") / 2 ? summit + 6 : 0} y={y + 11} text={needs} align={0} />
    </g>
  );
}

/** Where probes are too close for their badges, the latest of each series keeps its badge, and the rest are dots. */
function Probes(props: ProbeRow & Row & { readonly hasNote: boolean }): ReactNode {
  const { type, results, threshold, waits, allowance } = props;
  const row = { y: props.y, height: props.height };
  const hasNote = props.hasNote && type !== "readiness";
  const { x, now, right, isNarrow } = useScale();
  const y = row.y + row.height / 2;
  const isDense = results.some(
    ({ at }, index) => index > 1 && x(at) - x(results[index - 2]?.at ?? 0) < 2 * BADGE_SPACING,
  );
  const past = results.filter(({ at }) => at <= now);
  const badges = past
    .filter(
      ({ failures }, index) =>
        !isDense || (past[index + 1]?.failures ?? -1) < failures || (type === "startup" && failures === 0),
    )
    .filter(
      ({ at }, index, all) => !isDense || all.slice(index + 1).every((next) => x(next.at) - x(at) >= BADGE_SPACING),
    );
  return (
    <>
      <Title text={timeLanesText[type]()} y={row.y} height={hasNote ? 6 : row.height} />
      {!hasNote ? null : (
        <text
          className="lane-tick"
          x={isNarrow ? right : 0}
          y={y + (isNarrow ? -20 : 8)}
          textAnchor={isNarrow ? "end" : "start"}
        >
          {timeLanesText.killsAt({ value: threshold })}
        </text>
      )}
      {waits.map((bar) => (
        <GrowingBar key={bar.from} bar={bar} {...row} />
      ))}
      {(past.some(({ failures }) => failures === 0) ? [] : allowance).map((at) => (
        <circle key={at} className="lane-axis" fill="none" cx={x(at)} cy={y} r={isDense ? 3 : 9} />
      ))}
      {(isDense ? past : []).map(({ at, failures }) => (
        <Request key={at} x={x(at)} y={y} color="var(--good)" isLost={failures > 0} />
      ))}
      {badges.map(({ at, failures }) => (
        <ProbeBadge key={at} x={x(at)} y={y} failures={failures} />
      ))}
    </>
  );
}

/** Requests that are close together share one symbol, which is a cross if any of them failed. */
function Requests({
  title,
  requests,
  ...row
}: Row & { readonly title: string; readonly requests: readonly Outcome[] }): ReactNode {
  const { x, now } = useScale();
  const columns = new Map<number, boolean>();
  for (const { at, isOk } of requests) {
    const column = Math.round(x(at) / REQUEST_SPACING) * REQUEST_SPACING;
    if (at <= now) columns.set(column, isOk && columns.get(column) !== false);
  }
  return (
    <>
      <Title text={title} {...row} />
      {[...columns].map(([column, isOk]) => (
        <Request key={column} x={column} y={row.y + row.height / 2} color="var(--good)" isLost={!isOk} />
      ))}
    </>
  );
}
