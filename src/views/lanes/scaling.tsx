import type { ReactNode } from "react";
import { formatPhrase, timeLanesText } from "../../text/time-lanes.ts";
import type { ValueSpan } from "../../worker/explorable/lanes/samples.ts";
import type { ScalingPicture } from "../../worker/explorable/lanes/scaling.ts";
import { during } from "../drawing/motion.ts";
import type { PictureProps } from "../explorable/picture-props.ts";
import { textWidth } from "../text-fit.ts";
import { Chart, elapsed, useScale } from "./chart.tsx";
import { GrowingBar, Label, Pod } from "./parts.tsx";

interface Options {
  readonly height?: number;
  readonly podsMax: number;
  /** What the curve counts. */
  readonly label: string;
}

const COLUMNS_MIN = 19;

/** The demand as a curve over stacks of Pods. Demand that no Pod covers is red, and Pods above the curve are hollow. */
export function Scaling({ data, options, share }: PictureProps<ScalingPicture, Options>): ReactNode {
  return (
    <Chart window={{ from: 0, to: data.length }} now={share * data.length} height={options.height} gutter={14}>
      <Content data={data} options={options} />
    </Chart>
  );
}

function valueAt(spans: readonly ValueSpan<number>[], at: number): number {
  return spans.findLast(({ from }) => from <= at)?.value ?? 0;
}

function Content({ data, options }: { readonly data: ScalingPicture; readonly options: Options }): ReactNode {
  const { x, now, left, right, bottom } = useScale();
  const { length, pods, demandPerPod, maximum } = data;
  const unit = (bottom - 24) / options.podsMax;
  const y = (count: number): number => bottom - 1 - count * unit;
  const demand = elapsed(data.demand, now).map((span) => ({ ...span, count: span.value / demandPerPod }));
  const shortages = demand
    .flatMap(({ from, to, count }) =>
      pods.map((span) => ({ from: Math.max(from, span.from), to: Math.min(to, span.to), count, present: span.value })),
    )
    .filter(({ from, to, count, present }) => from < to && present < count);
  const columns = Math.max(COLUMNS_MIN, Math.floor((right - left) / unit));
  const step = length / columns;
  const times = Array.from({ length: columns }, (_, index) => (index + 0.5) * step).filter((at) => at <= now);
  return (
    <>
      {shortages.map(({ from, to, count, present }) => (
        <rect
          key={from}
          className="lane-shade"
          data-tone="bad"
          x={x(from)}
          y={y(count)}
          width={x(to) - x(from)}
          height={(count - present) * unit}
        />
      ))}
      {maximum === undefined ? null : (
        <g data-tone="plain">
          <path className="lane-line lane-dashed" d={`M${left} ${y(maximum)}H${right}`} />
          <Label x={right} y={y(maximum) - 10} text={timeLanesText.maximum({ value: maximum })} align={1} />
        </g>
      )}
      {times.map((at) =>
        Array.from({ length: valueAt(pods, at) }, (_, level) => (
          <Pod
            key={level}
            x={x(at)}
            y={y(level + 0.5)}
            radius={Math.min(unit * 0.42, (x(step) - left) / 2) * during(now, at, at + step / 2)}
            look={level < valueAt(data.demand, at) / demandPerPod ? "solid" : "outline"}
          />
        )),
      )}
      <path
        className="lane-line lane-strong"
        d={demand
          .map(({ from, to, count }, index) => `${index === 0 ? "M" : "L"}${x(from)} ${y(count)}H${x(to)}`)
          .join("")}
      />
      {demand.map(({ from, to, value, count }) => {
        const text = timeLanesText.demand({ label: options.label, value });
        const clearFrom = data.idle.find((span) => span.from >= from && span.from < to)?.to ?? from;
        const level = Math.max(count, valueAt(pods, to - 1));
        return x(to) - x(clearFrom) < textWidth(text) ? null : (
          <Label key={from} x={x(to) - 2} y={y(level) - 11} text={text} align={1} />
        );
      })}
      {elapsed(data.idle, now)
        .filter(({ from, to }) => x(to) - x(from) > 84)
        .map(({ from, to }) => (
          <Label
            key={from}
            x={(x(from) + x(to)) / 2}
            y={y(valueAt(pods, from)) - (valueAt(pods, from) === maximum ? 29 : 11)}
            tone="act"
            text={formatPhrase({ key: "idle" }, to - from)}
          />
        ))}
      {data.stopped.map((span) => (
        <GrowingBar
          key={span.from}
          bar={{ ...span, tone: "bad", text: { key: "controllerStopped" } }}
          y={0}
          height={26}
        />
      ))}
      {maximum === undefined ? (
        <GrowingBar
          bar={{ from: data.stopped[0]?.to ?? 0, to: length, tone: "good", text: { key: "controllerRuns" } }}
          y={0}
          height={26}
        />
      ) : null}
    </>
  );
}
