// A row for each command, with a bar for each output that it had during the run.
import type { ReactNode } from "react";
import type { Point } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { Chart, useScale } from "../lanes/chart.tsx";
import type { LaneBar } from "../lanes/model.ts";
import { GrowingBar, Label } from "../lanes/parts.tsx";
import type { OutputsOptions, OutputsPicture } from "./reader.ts";
import { styleOf } from "./style.ts";

const GUTTER = 12;
/** Neighboring marks take turns on two lines. */
const MARK = { y: 10, linePitch: 17, lineGap: 9 };
const ROW = { title: 21, titleLift: 10, gap: 5, barMax: 36 };
/** The room that a row's events take between its title and its bars. */
const EVENT = { band: 32, lift: 23, stem: 14, head: 5 };

export function Drawing({ data, options, share }: DrawingProps<OutputsPicture, OutputsOptions>): ReactNode {
  return (
    <Chart window={{ from: 0, to: data.length }} now={share * data.length} height={options.height} gutter={GUTTER}>
      <Content data={data} options={options} />
    </Chart>
  );
}

function Content({ data, options }: Pick<DrawingProps<OutputsPicture, OutputsOptions>, "data" | "options">): ReactNode {
  const { x, now, left, right, bottom } = useScale();
  const { rows, bars, marks = [] } = options;
  const top = MARK.linePitch * Math.min(2, marks.length);
  const bands = rows.map(({ events }): number => (events === undefined ? 0 : EVENT.band));
  const bandsOf = (count: number): number => bands.slice(0, count).reduce((sum, band) => sum + band, 0);
  const pitch = (bottom - top - bandsOf(rows.length)) / rows.length;
  const height = Math.min(ROW.barMax, pitch - ROW.title - ROW.gap);
  const barOf = ({ from, to, value }: OutputsPicture["rows"][number][number]): LaneBar => {
    const { tone = "plain", label = value, isHollow = false } = styleOf(value, bars) ?? {};
    return { from, to, tone, text: label, isHollow };
  };
  return (
    <>
      {marks.map(({ at, label }, index) => {
        const place = { x: x(at * 1000), y: MARK.y + (index % 2) * MARK.linePitch };
        return (
          <g key={label} data-tone="plain">
            <path className="lane-line lane-dashed" d={`M${place.x} ${place.y + MARK.lineGap}V${bottom}`} />
            <Label {...place} text={label} />
          </g>
        );
      })}
      {rows.map(({ label }, index) => {
        const y = top + (index + 1) * pitch + bandsOf(index + 1) - ROW.gap - height;
        return (
          <g key={label}>
            <rect className="lane-track" x={left} y={y} width={right - left} height={height} rx={5} />
            <Label x={left} y={y - (bands[index] ?? 0) - ROW.titleLift} text={label} align={0} />
            {data.rows[index]?.map((span) => (
              <GrowingBar
                key={span.from}
                bar={barOf(span)}
                y={y}
                height={height}
                isBlank={barOf(span).isHollow === true}
              />
            ))}
            {data.events[index]?.map(({ from, value }) =>
              from > now ? null : <EventPin key={from} x={x(from)} y={y} value={value} bars={bars} />,
            )}
          </g>
        );
      })}
    </>
  );
}

/** A name above the bars, with an arrow down to its moment. */
function EventPin({ x, y, value, bars }: Point & Pick<OutputsOptions, "bars"> & { readonly value: string }): ReactNode {
  const { tone, label = value } = styleOf(value, bars) ?? {};
  const { lift, stem, head } = EVENT;
  return (
    <g data-tone={tone}>
      <path
        className="lane-line lane-strong"
        d={`M${x} ${y - stem}V${y}m${-head} ${-head}l${head} ${head}l${head} ${-head}`}
      />
      <Label x={x} y={y - lift} text={label} tone={tone} />
    </g>
  );
}
