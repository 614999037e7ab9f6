// The picture of a year: for each set of files its cluster and its one number, and below them the days on one time axis.
import { SAMPLES_PER_DAY, type YearPlan, type YearSample } from "@workbook/labs";
import { type ReactNode, useMemo } from "react";
import { nameOfDay, sceneOfDay, type ToldYear } from "../story/year-story.ts";
import { yearText } from "../text/year.ts";
import { Svg } from "../../../pictures/drawings/kit/canvas.tsx";
import { Lanes, LANES_HEIGHT, NAMES_HEIGHT } from "./lanes.tsx";
import { castOf, Scene, sceneHeight } from "./scene.tsx";
import { headlineOf, sideTitle } from "./wording.ts";
import { wrap } from "../../../pictures/drawings/kit/fit.ts";

interface Props extends ToldYear {
  readonly width: number;
  readonly share: number;
}

/** Below this width, the two clusters are stacked and the lanes have no names. */
const WIDE = 720;
/** `wrap` measures text of 12 px, and a story has up to 13. */
const TEXT_SCALE = 12 / 13;
const GAP = 24;
const HEAD_HEIGHT = 68;

export function YearPicture({ width, share, ...year }: Props): ReactNode {
  const { plan, sides } = year;
  const cast = useMemo(() => castOf(sides), [sides]);
  const isWide = width >= WIDE;
  const count = Math.round(share * plan.days.length * SAMPLES_PER_DAY);
  const column = isWide ? (width - GAP) / 2 : width;
  const cardHeight = HEAD_HEIGHT + sceneHeight(cast) + 14;
  const captionY = cardHeight * (isWide ? 1 : sides.length) + 16;
  const axisY = captionY + (isWide ? 36 : 66);
  const height = axisY + LANES_HEIGHT + (isWide ? NAMES_HEIGHT : 0);
  const today = share > 0 && share < 1 ? Math.floor(share * plan.days.length) : undefined;
  const shown = sides.map((side) => ({ ...side, samples: side.samples.slice(0, count) }));
  return (
    <Svg className="year-drawing" width={width} height={height} aria-hidden>
      {shown.map((side, index) => (
        <g
          key={index}
          transform={isWide ? `translate(${index * (column + GAP)})` : `translate(0 ${index * cardHeight})`}
        >
          <Head
            plan={plan}
            title={`${index === 0 ? yearText.oldFiles() : yearText.newFiles()} · ${sideTitle(side)}`}
            samples={side.samples}
            rival={shown[1 - index]?.samples ?? []}
          />
          <g transform={`translate(0 ${HEAD_HEIGHT})`}>
            <Scene cast={cast} nodes={side.samples.findLast(({ scene }) => scene)?.scene ?? []} width={column} />
          </g>
        </g>
      ))}
      <g transform={`translate(0 ${captionY})`}>
        <Caption year={year} today={today} width={width} />
      </g>
      <g transform={`translate(0 ${axisY})`}>
        <Lanes year={{ ...year, sides: shown }} width={width} today={today} hasNames={isWide} />
      </g>
    </Svg>
  );
}

interface HeadProps {
  readonly plan: YearPlan;
  readonly title: string;
  readonly samples: readonly YearSample[];
  readonly rival: readonly YearSample[];
}

/** The better number is green, and the worse one red. Even a perfect answer loses something on the worst days. */
function Head({ plan, title, samples, rival }: HeadProps): ReactNode {
  const { percent, label } = headlineOf(plan, samples);
  const lead = (percent ?? 0) - (headlineOf(plan, rival).percent ?? 0);
  const tone = lead === 0 ? "none" : lead > 0 ? "good" : "bad";
  return (
    <>
      <text className="year-title" y={16}>
        {title}
      </text>
      <text y={54}>
        <tspan className="year-number" data-tone={tone}>
          {yearText.percent({ percent: percent ?? "?" })}
        </tspan>
        <tspan className="year-quiet" dx={10}>
          {label}
        </tspan>
      </text>
    </>
  );
}

interface CaptionProps {
  readonly year: ToldYear;
  readonly today: number | undefined;
  readonly width: number;
}

/** The current day, or else what the picture as a whole shows. */
function Caption({ year, today = -1, width }: CaptionProps): ReactNode {
  const total = year.plan.days.length;
  const day = year.plan.days[today];
  if (day === undefined)
    return (
      <text className="year-title" y={20}>
        {yearText.summary({ count: total })}
      </text>
    );
  const lines = wrap(sceneOfDay(year, day).replaceAll("`", ""), TEXT_SCALE * width, width >= WIDE ? 1 : 3);
  return (
    <>
      <text className="year-title year-current">{nameOfDay(year, day)}</text>
      <text className="year-quiet" x={width} textAnchor="end">
        {yearText.dayOf({ number: today + 1, total })}
      </text>
      {lines.map((line, row) => (
        <text key={row} y={20 + row * 16}>
          {line}
        </text>
      ))}
    </>
  );
}
