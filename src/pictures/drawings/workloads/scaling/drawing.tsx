import type { ReactNode } from "react";
import { timeLanesText } from "../../../text/time-lanes.ts";
import type { DrawingProps } from "../../contract.ts";
import { Pod } from "../../kit/shapes/shapes.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { Chart, elapsed, useScale } from "../../general/lanes/chart.tsx";
import type { LaneBar } from "../../general/lanes/model.ts";
import { GrowingBar, Label } from "../../general/lanes/parts.tsx";
import type { Span } from "../../sketch/model.ts";
import type { ScalingPicture } from "./reader.ts";

interface Options {
  readonly height?: number;
  readonly podsMax: number;
  /** What the curve counts. */
  readonly label: string;
  /** The name of an HPA's stabilization window. */
  readonly note?: string;
}

const TONES = { busy: "act", idle: "plain", missing: "bad" } as const;
const COUNTS = { width: 24, gap: 8 };
/** The room above the highest Pod. */
const HEADROOM = { controller: 24, autoscaler: 48 };
const CONTROLLER_ROW = { y: 1, height: 26 };
const WINDOW = { top: 21, hook: 6, opacity: 0.08 };
const BAR_INSET = 3;
const POD = { radiusMax: 13, shareOfLevel: 0.45 };
const LABEL = { lift: 11, maximumLift: 10, padding: 8 };

interface PlotProps {
  readonly data: ScalingPicture;
  readonly levelHeight: number;
  /** The vertical position of a number of Pods. */
  readonly y: (count: number) => number;
}

/** The demand as a curve over a bar for each Pod. Missing Pods are red, and Pods above the curve are gray. */
export function Drawing({ data, options, share }: DrawingProps<ScalingPicture, Options>): ReactNode {
  return (
    <Chart
      window={{ from: 0, to: data.length }}
      now={share * data.length}
      height={options.height}
      gutter={COUNTS.width}
    >
      <Content data={data} options={options} />
    </Chart>
  );
}

function podsAt({ pods }: ScalingPicture, at: number): number {
  return pods.findLast(({ from }) => from <= at)?.value ?? 0;
}

function Content({ data, options }: { readonly data: ScalingPicture; readonly options: Options }): ReactNode {
  const { x, now, width, left, right, bottom } = useScale();
  const { levels, maximum } = data;
  const hasAutoscaler = maximum !== undefined;
  const headroom = hasAutoscaler ? HEADROOM.autoscaler : HEADROOM.controller;
  const levelHeight = (bottom - headroom) / Math.max(options.podsMax, levels.length);
  const y = (count: number): number => bottom - 1 - count * levelHeight;
  const radius = Math.min(POD.radiusMax, levelHeight * POD.shareOfLevel);
  const plot = { data, levelHeight, y };
  return (
    <>
      {data.windows.map((span) => (
        <StabilizationWindow key={span.from} {...span} label={options.note ?? ""} />
      ))}
      <Label x={0} y={y(levels.length) - LABEL.lift} text={timeLanesText.pods()} align={0} />
      {levels.map((_, level) => (
        <Level key={level} {...plot} level={level} />
      ))}
      {hasAutoscaler ? (
        <g data-tone="plain">
          <path className="lane-line lane-dashed" d={`M${left} ${y(maximum)}H${right}`} />
          <Label
            x={right}
            y={y(maximum) - LABEL.maximumLift}
            text={timeLanesText.maximum({ value: maximum })}
            align={1}
          />
        </g>
      ) : null}
      <DemandCurve {...plot} />
      <DemandLabels {...plot} label={options.label} />
      {Array.from({ length: podsAt(data, now) }, (_, level) => (
        <Pod key={level} x={Math.min(x(now) + radius, width - radius)} y={y(level + 0.5)} radius={radius} />
      ))}
      {controllerBars(data).map((bar, index) => (
        <GrowingBar key={index} bar={bar} {...CONTROLLER_ROW} />
      ))}
    </>
  );
}

/** Its bracket appears at once, and has no end if it outlasts the run. */
function StabilizationWindow({ from, to, label }: Span & { readonly label: string }): ReactNode {
  const { x, now, bottom, window } = useScale();
  if (now < from) return null;
  const { top, hook, opacity } = WINDOW;
  const shade = `M${x(from)} ${top}H${x(Math.min(to, now))}V${bottom}H${x(from)}Z`;
  const end = to > window.to ? "" : `v${hook}`;
  return (
    <g data-tone="leave">
      <path className="lane-solid" opacity={opacity} d={shade} />
      <path className="lane-line lane-strong" d={`M${x(from)} ${top + hook}v${-hook}H${x(to)}${end}`} />
      <Label x={x(from)} y={top - LABEL.lift} text={label} align={0} />
    </g>
  );
}

/** The bars of the first Pod, or the second, and so on. Of a stack of equal bars, only the highest is labeled. */
function Level({ data: { levels }, levelHeight, y, level }: PlotProps & { readonly level: number }): ReactNode {
  const { left } = useScale();
  const row = { y: y(level + 1) + BAR_INSET, height: levelHeight - 2 * BAR_INSET };
  const above = levels[level + 1] ?? [];
  return (
    <g>
      <text className="lane-tick" x={left - COUNTS.gap} y={y(level + 0.5)} textAnchor="end">
        {level + 1}
      </text>
      {levels[level]?.map(({ from, to, value }) => {
        const isHighest = !above.some((other) => other.value === value && other.from < to && other.to > from);
        const text = value !== "busy" && isHighest ? { key: value } : "";
        return <GrowingBar key={from} bar={{ from, to, tone: TONES[value], text }} {...row} />;
      })}
    </g>
  );
}

function DemandCurve({ data: { demand, demandPerPod }, y }: PlotProps): ReactNode {
  const { x, now } = useScale();
  const steps = elapsed(demand, now).map(({ from, to, value }) => `${x(from)} ${y(value / demandPerPod)}H${x(to)}`);
  return <path className="lane-line lane-strong" d={steps.length === 0 ? "" : `M${steps.join("L")}`} />;
}

/** A label is above the curve, unless idle Pods are there. */
function DemandLabels({ data, y, label }: PlotProps & { readonly label: string }): ReactNode {
  const { x, now } = useScale();
  return elapsed(data.demand, now).map(({ from, to, value }) => {
    const wordings = [timeLanesText.demand({ label, value }), String(value)];
    const text = wordings.find((wording) => widthOf(wording, "sans", "large") + LABEL.padding < x(to) - x(from));
    if (text === undefined) return null;
    const needed = value / data.demandPerPod;
    const middle = (x(from) + x(to)) / 2;
    const hasIdlePods = data.pods.some((pods) => pods.from < to && pods.to > from && pods.value > needed);
    if (needed < 1 || !hasIdlePods) return <Label key={from} x={middle} y={y(needed) - LABEL.lift} text={text} />;
    return (
      <text key={from} x={middle} y={y(needed - 0.5)} textAnchor="middle" fontWeight={600}>
        {text}
      </text>
    );
  });
}

/** With an HPA, the row of a running controller is left to the stabilization windows. */
function controllerBars({ stopped, maximum, length }: ScalingPicture): readonly LaneBar[] {
  const stops = stopped.map((span): LaneBar => ({
    ...span,
    tone: "plain",
    isHollow: true,
    text: { key: "controllerStopped" },
  }));
  if (maximum !== undefined) return stops;
  return [...stops, { from: stopped[0]?.to ?? 0, to: length, tone: "good", text: { key: "controllerRuns" } }];
}
