import { SAMPLES_PER_DAY } from "@workbook/labs";
import type { ReactNode } from "react";
import { type ToldYear } from "../story/year-story.ts";
import { yearText } from "../text/year.ts";
import { sceneryOf } from "./scenery.tsx";
import { ShopFront, STREET } from "./shop-front.tsx";
import { distinctSides, headlineOf, sideTitle } from "./wording.ts";

interface Props {
  readonly year: ToldYear;
  readonly width: number;
}

const GAP = 24;
const HEAD_HEIGHT = 84;
const FOOT_HEIGHT = 56;

/** The last card as one SVG, which can be saved as an image. */
export function Poster({ year, width }: Props): ReactNode {
  const sides = distinctSides(year.sides);
  const days = Math.min(...sides.map(({ samples }) => samples.length)) / SAMPLES_PER_DAY;
  const column = (width + GAP) / sides.length - GAP;
  const shopHeight = (column * STREET.height) / STREET.width;
  const height = HEAD_HEIGHT + shopHeight + FOOT_HEIGHT;
  return (
    <svg viewBox={`0 0 ${width} ${height}`} height={height} fill="var(--ink)" fontSize={17}>
      <text y={28} fontSize={30} fontWeight={600}>
        {yearText.summary({ count: days })}
      </text>
      {sides.map((side, index) => {
        const { percent, label, moments } = headlineOf(year.plan, side.samples);
        return (
          <g key={index} transform={`translate(${index * (column + GAP)} ${HEAD_HEIGHT})`}>
            <text y={-12}>{sideTitle(side)}</text>
            <ShopFront
              moments={moments}
              share={1}
              scenery={sceneryOf(year, days - 1)}
              width={column}
              height={shopHeight}
            />
            <text y={shopHeight + 44}>
              <tspan fontSize={34} fontWeight={700}>
                {yearText.percent({ percent })}
              </tspan>
              <tspan dx={10}>{label}</tspan>
            </text>
          </g>
        );
      })}
    </svg>
  );
}
