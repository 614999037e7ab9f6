import { type ChartsView, type ChartView, formatViewText, type SeriesView } from "@workbook/engine";
import type { ReactNode } from "react";
import { timeViewsText } from "../../text/time-views.ts";
import { AsText } from "../as-text.tsx";
import { Empty, Frame } from "../frame.tsx";
import { aside, separator } from "../../../text/join.ts";
import type { ViewProps } from "../view-props.ts";
import { formatDuration, percent, ticksUntil, TimeAxis } from "./axis.tsx";

const TONES: Readonly<Record<SeriesView["name"], string>> = {
  succeeded: "good",
  ready: "good",
  failed: "bad",
  current: "act",
  desired: "plain",
  target: "plain",
};

/** Requests, errors, replicas and load on one time axis. */
export function Charts({ data, options: { show }, alt }: ViewProps<ChartsView>): ReactNode {
  const charts = data.charts.filter(({ kind }) => show?.includes(kind) ?? true);
  if (charts.length === 0) return <Empty>{timeViewsText.noCharts()}</Empty>;
  return (
    <Frame className="charts" alt={alt}>
      {charts.map((chart, index) => (
        <Chart key={index} chart={chart} end={data.end} />
      ))}
      <AsText summary={timeViewsText.asText()}>
        <ul>
          {charts.flatMap(({ title, unit, series }, index) =>
            series.map(({ name, points }) => (
              <li key={`${index} ${name}`}>
                {formatViewText(title) +
                  separator("comma") +
                  timeViewsText[`series.${name}`]() +
                  aside(formatViewText(unit)) +
                  separator("colon")}
                {points
                  .map(([at, value]) => timeViewsText.since({ state: value, time: formatDuration(at) }))
                  .join(separator("comma"))}
              </li>
            )),
          )}
        </ul>
      </AsText>
    </Frame>
  );
}

/** Whole numbers from 0 to above the highest value. */
function levelsFor(highest: number): readonly number[] {
  const power = 10 ** Math.max(0, Math.floor(Math.log10(Math.max(highest, 1) / 4)));
  const step = [1, 2, 5, 10].map((factor) => factor * power).find((interval) => interval * 4 >= highest) ?? power * 10;
  return Array.from({ length: Math.max(1, Math.ceil(highest / step)) + 1 }, (_, index) => index * step);
}

function Chart({ chart, end }: { readonly chart: ChartView; readonly end: number }): ReactNode {
  const title = formatViewText(chart.title);
  const unit = formatViewText(chart.unit);
  const series = chart.series;
  const ticks = ticksUntil(end);
  const levels = levelsFor(Math.max(0, ...series.flatMap(({ points }) => points.map(([, value]) => value))));
  const width = ticks.at(-1) ?? 1;
  const height = levels.at(-1) ?? 1;
  const x = (at: number): string => ((1000 * at) / width).toFixed(1);
  const y = (value: number): string => (100 - (100 * value) / height).toFixed(1);
  return (
    <div className="chart">
      <p className="view-bar">
        <strong>{title}</strong>
        <span className="view-legend">
          {series.map(({ name }) => (
            <span key={name} data-tone={TONES[name]} data-line="">
              {timeViewsText[`series.${name}`]()}
            </span>
          ))}
        </span>
      </p>
      <p className="view-note chart-unit">{unit}</p>
      <div className="chart-plot" role="img" aria-label={timeViewsText.chart({ title, unit })}>
        {levels.map((level) => (
          <span key={level} style={{ bottom: percent(level, height) }}>
            <i>{level}</i>
          </span>
        ))}
        <svg viewBox="0 0 1000 100" preserveAspectRatio="none">
          {series.map(({ name, points: [first, ...rest] }) => {
            if (first === undefined) return null;
            const line = `M${x(first[0])} ${y(first[1])}${rest.map(([at, value]) => `H${x(at)}V${y(value)}`).join("")}H${x(end)}`;
            return (
              <g key={name} data-tone={TONES[name]}>
                {TONES[name] === "plain" ? null : <path className="chart-area" d={`${line}V100H${x(first[0])}Z`} />}
                <path className="chart-line" d={line} />
              </g>
            );
          })}
        </svg>
      </div>
      <TimeAxis ticks={ticks} />
    </div>
  );
}
