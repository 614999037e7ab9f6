import type { ReactNode } from "react";
import { timeLanesText } from "../../text/time-lanes.ts";
import type { DrawingProps } from "../contract.ts";
import { Pod } from "../kit/shapes.tsx";
import { widthOf } from "../kit/fit.ts";
import { Chart, elapsed, useScale } from "../lanes/chart.tsx";
import { GrowingBar, Label } from "../lanes/parts.tsx";
import type { ValueSpan } from "../reading/samples.ts";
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

/** The demand as a curve over a bar for each Pod. Missing Pods are red, and Pods above the curve are gray. */
export function Drawing({ data, options, share }: DrawingProps<ScalingPicture, Options>): ReactNode {
  return (
    <Chart window={{ from: 0, to: data.length }} now={share * data.length} height={options.height} gutter={24}>
      <Content data={data} options={options} />
    </Chart>
  );
}

function valueAt(spans: readonly ValueSpan<number>[], at: number): number {
  return spans.findLast(({ from }) => from <= at)?.value ?? 0;
}

function Content({ data, options }: { readonly data: ScalingPicture; readonly options: Options }): ReactNode {
  const { x, now, width, left, right, bottom } = useScale();
  const { length, pods, demandPerPod, maximum } = data;
  const unit = (bottom - (maximum === undefined ? 24 : 48)) / Math.max(options.podsMax, data.levels.length);
  const y = (count: number): number => bottom - 1 - count * unit;
  const demand = elapsed(data.demand, now).map((span) => ({ ...span, count: span.value / demandPerPod }));
  const radius = Math.min(13, unit * 0.45);
  // Of a stack of equal bars, only the highest is labeled.
  const isTopmost = ({ from, to, value }: ValueSpan<string>, level: number): boolean =>
    data.levels[level + 1]?.some((above) => above.value === value && above.from < to && above.to > from) !== true;
  return (
    <>
      {data.windows
        .filter(({ from }) => from <= now)
        .map(({ from, to }) => (
          <g key={from} data-tone="leave">
            <path
              className="lane-solid"
              opacity={0.08}
              d={`M${x(from)} 21H${x(Math.min(to, now))}V${bottom}H${x(from)}Z`}
            />
            <path
              className="lane-line lane-strong"
              d={`M${x(from)} 27v-6H${x(Math.min(to, length))}${to > length ? "" : "v6"}`}
            />
            <Label x={x(from)} y={10} text={options.note ?? ""} align={0} />
          </g>
        ))}
      <Label x={0} y={y(data.levels.length) - 11} text={timeLanesText.pods()} align={0} />
      {data.levels.map((spans, level) => (
        <g key={level}>
          <text className="lane-tick" x={left - 8} y={y(level + 0.5)} textAnchor="end">
            {level + 1}
          </text>
          {spans.map(({ from, to, value }) => (
            <GrowingBar
              key={from}
              bar={{
                from,
                to,
                tone: TONES[value],
                text: value !== "busy" && isTopmost({ from, to, value }, level) ? { key: value } : "",
              }}
              y={y(level + 1) + 3}
              height={unit - 6}
            />
          ))}
        </g>
      ))}
      {maximum === undefined ? null : (
        <g data-tone="plain">
          <path className="lane-line lane-dashed" d={`M${left} ${y(maximum)}H${right}`} />
          <Label x={right} y={y(maximum) - 10} text={timeLanesText.maximum({ value: maximum })} align={1} />
        </g>
      )}
      <path
        className="lane-line lane-strong"
        d={demand
          .map(({ from, to, count }, index) => `${index === 0 ? "M" : "L"}${x(from)} ${y(count)}H${x(to)}`)
          .join("")}
      />
      {demand.map(({ from, to, value, count }) => {
        const text = [timeLanesText.demand({ label: options.label, value }), String(value)].find(
          (candidate) => widthOf(candidate, "sans", "large") + 8 < x(to) - x(from),
        );
        const isCovered = count >= 1 && [from, (from + to) / 2, to - 1].some((at) => valueAt(pods, at) > count);
        if (text === undefined) return null;
        if (isCovered)
          return (
            <text key={from} x={(x(from) + x(to)) / 2} y={y(count - 0.5)} textAnchor="middle" fontWeight={600}>
              {text}
            </text>
          );
        return <Label key={from} x={(x(from) + x(to)) / 2} y={y(count) - 11} text={text} />;
      })}
      {Array.from({ length: valueAt(pods, now) }, (_, level) => (
        <Pod key={level} x={Math.min(x(now) + radius, width - radius)} y={y(level + 0.5)} radius={radius} />
      ))}
      {data.stopped.map((span) => (
        <GrowingBar
          key={span.from}
          bar={{ ...span, tone: "plain", isHollow: true, text: { key: "controllerStopped" } }}
          y={1}
          height={26}
        />
      ))}
      {maximum === undefined ? (
        <GrowingBar
          bar={{ from: data.stopped[0]?.to ?? 0, to: length, tone: "good", text: { key: "controllerRuns" } }}
          y={1}
          height={26}
        />
      ) : null}
    </>
  );
}
