import { SAMPLES_PER_DAY, type YearDay } from "@workbook/labs";
import type { ReactNode } from "react";
import type { YearSide } from "../../../kinds/project/year-protocol.ts";
import { gap } from "../../../text/join.ts";
import { Inline } from "../../../ui/prose.tsx";
import { compareCosts, nameOfDay, sceneOfDay, type ToldDay, type ToldYear } from "../story/year-story.ts";
import { yearText } from "../text/year.ts";
import { sceneryOf } from "./scenery.tsx";
import { ShopFront } from "./shop-front.tsx";
import { lookAlike, momentsOfDay } from "./shop-moments.ts";
import { distinctSides, sideTitle, standingText } from "./wording.ts";

interface Props {
  readonly year: ToldYear;
  readonly day: YearDay;
  /** Undefined while the day is being simulated. */
  readonly told: ToldDay | undefined;
  /** How much of the day has passed. Its outcome appears at 1. */
  readonly share: number;
}

/** What happens on one day, how each shop fares, and why. */
export function DayCard(props: Props): ReactNode {
  const { year, day, told, share } = props;
  const { days } = year.plan;
  const proof = told?.tone === "quiet" ? year.words.checks[day.check]?.proves : undefined;
  const explanation = told?.remark ?? told?.reason ?? proof;
  const sides = distinctSides(year.sides);
  return (
    <article className="year-card year-day" data-outcome={told?.tone} data-over={share === 1}>
      <header>
        <h3>{nameOfDay(year, day)}</h3>
        <small>{yearText.dayOf({ number: days.indexOf(day) + 1, total: days.length })}</small>
        <p>
          <Inline text={sceneOfDay(year, day)} />
        </p>
      </header>
      <div className="year-sides">
        {told !== undefined && sides[1] !== undefined && lookAlike(year, days.indexOf(day)) ? (
          <BothSides {...props} side={sides[1]} />
        ) : (
          sides.map((side) => <Side key={sideTitle(side)} {...props} side={side} />)
        )}
      </div>
      <p className="year-lesson">
        {explanation && <Inline text={explanation + gap()} />}
        {told?.lesson && <strong>{told.lesson}</strong>}
      </p>
    </article>
  );
}

/** One shop stands for both, because two equal pictures would send the reader looking for a difference. */
function BothSides({ year, day, told, share, side }: Props & { readonly side: YearSide }): ReactNode {
  const index = year.plan.days.indexOf(day);
  const [before = "", after = ""] = told?.costs ?? [];
  return (
    <figure>
      <figcaption>
        <b>{yearText.bothSides()}</b>
      </figcaption>
      <ShopFront moments={momentsOfDay(year, side, index)} share={share} scenery={sceneryOf(year, index)} />
      <p className="year-cost" data-harmed={after !== ""}>
        {compareCosts(year, { before, after })}
      </p>
    </figure>
  );
}

function Side({ year, day, told, share, side }: Props & { readonly side: YearSide }): ReactNode {
  const index = year.plan.days.indexOf(day);
  const soFar = side.samples.slice(0, Math.floor((index + share) * SAMPLES_PER_DAY));
  const amount = told?.costs[year.sides.indexOf(side)];
  return (
    <figure>
      <figcaption>
        <b>{sideTitle(side)}</b>
        <small>{standingText(year.plan, { ...side, samples: soFar })}</small>
      </figcaption>
      <ShopFront moments={momentsOfDay(year, side, index)} share={share} scenery={sceneryOf(year, index)} />
      {amount === undefined ? null : (
        <p className="year-cost" data-harmed={amount !== ""}>
          {amount === "" ? yearText.noCost() : yearText.cost({ amount })}
        </p>
      )}
    </figure>
  );
}
