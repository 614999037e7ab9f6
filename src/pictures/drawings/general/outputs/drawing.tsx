// A row for each command, with a bar for each output that it had during the run.
import type { ReactNode } from "react";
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

export function Drawing({ data, options, share }: DrawingProps<OutputsPicture, OutputsOptions>): ReactNode {
  return (
    <Chart window={{ from: 0, to: data.length }} now={share * data.length} height={options.height} gutter={GUTTER}>
      <Content data={data} options={options} />
    </Chart>
  );
}

function Content({ data, options }: Pick<DrawingProps<OutputsPicture, OutputsOptions>, "data" | "options">): ReactNode {
  const { x, left, right, bottom } = useScale();
  const { rows, bars, marks = [] } = options;
  const top = MARK.linePitch * Math.min(2, marks.length);
  const pitch = (bottom - top) / rows.length;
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
        const y = top + (index + 1) * pitch - ROW.gap - height;
        return (
          <g key={label}>
            <rect className="lane-track" x={left} y={y} width={right - left} height={height} rx={5} />
            <Label x={left} y={y - ROW.titleLift} text={label} align={0} />
            {data.rows[index]?.map((span) => (
              <GrowingBar
                key={span.from}
                bar={barOf(span)}
                y={y}
                height={height}
                isBlank={barOf(span).isHollow === true}
              />
            ))}
          </g>
        );
      })}
    </>
  );
}
