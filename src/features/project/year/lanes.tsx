// The lower part of a year's picture: a lane for each side, with a cell for each bad day, above the days' names.
import { SAMPLES_PER_DAY, samplesOfDay, type YearSample } from "@workbook/labs";
import type { ReactNode } from "react";
import { nameOfDay, type ToldYear } from "../story/year-story.ts";
import { yearText } from "../text/year.ts";

interface Props {
  /** With the samples up to the moment shown. */
  readonly year: ToldYear;
  readonly width: number;
  readonly today: number | undefined;
  /** A narrow picture names only the current day, in its caption. */
  readonly hasNames: boolean;
}

const LABEL_WIDTH = 76;
const HEIGHT = 28;
const PITCH = 34;
const GAP = 3;
export const LANES_HEIGHT: number = 2 * PITCH;
export const NAMES_HEIGHT = 92;
const BELL = "M-4.5 3h9l-1.3-2v-2.3a3.2 3.2 0 0 0-6.4 0V1ZM-1 5h2";

/** One failure in a thousand must still be seen. */
const BAD_SHARE_MIN = 0.2;

/** Each day has the same width, however long it takes. */
export function Lanes({ year, width, today, hasNames }: Props): ReactNode {
  const dayWidth = (width - LABEL_WIDTH) / year.plan.days.length;
  return (
    <>
      {[yearText.oldFiles(), yearText.newFiles()].map((label, row) => (
        <text key={label} className="drawing-bold" y={row * PITCH + 18}>
          {label}
        </text>
      ))}
      {year.plan.days.map((day, index) => (
        <g key={day.id} transform={`translate(${LABEL_WIDTH + index * dayWidth})`}>
          {index === today ? (
            <rect className="year-today" x={-GAP / 2} y={-3} width={dayWidth} height={LANES_HEIGHT} rx={3} />
          ) : null}
          {year.sides.map(({ samples }, row) => (
            <g key={row} transform={`translate(0 ${row * PITCH})`}>
              <Cell samples={samplesOfDay(samples, index)} width={dayWidth - GAP} />
            </g>
          ))}
          {hasNames ? (
            <text
              className={index === today ? "year-current" : "year-quiet"}
              transform={`translate(${dayWidth / 2} ${LANES_HEIGHT + 8}) rotate(-38)`}
              textAnchor="end"
            >
              {nameOfDay(year, day)}
            </text>
          ) : null}
        </g>
      ))}
    </>
  );
}

interface CellProps {
  readonly samples: readonly YearSample[];
  readonly width: number;
}

/** The day so far is green. The failures of each sample's worst measure rise from the bottom, and a bell marks a page. */
function Cell({ samples, width }: CellProps): ReactNode {
  const slot = width / SAMPLES_PER_DAY;
  const bars = samples.map(({ tallies }, index) => {
    const shares = tallies.map(([good, bad]) =>
      bad > 0 ? Math.max(BAD_SHARE_MIN, bad / (bad + Math.max(0, good))) : 0,
    );
    return `M${index * slot} ${HEIGHT}v${-HEIGHT * Math.max(0, ...shares)}h${slot}V${HEIGHT}Z`;
  });
  const paged = samples.findIndex(({ isPaged }) => isPaged === true);
  return (
    <>
      <rect className="year-empty" width={width} height={HEIGHT} />
      <rect className="year-good" width={samples.length * slot} height={HEIGHT} />
      <path className="year-bad" d={bars.join("")} />
      {paged < 0 ? null : (
        <g className="year-bell" transform={`translate(${Math.min(paged * slot, width - 7)} ${HEIGHT / 2})`}>
          <circle r={9} />
          <path d={BELL} />
        </g>
      )}
    </>
  );
}
