import type { ReactNode } from "react";
import type { StageCard } from "../../../runtime/protocol/card.ts";
import type { YearSide } from "../../../kinds/project/year-protocol.ts";
import { gap } from "../../../text/join.ts";
import { Inline } from "../../../ui/prose.tsx";
import { StageLink } from "../stage/stage-link.tsx";
import { nameOfDay, sceneOfDay, solvedStageOf, tellEnding, type ToldYear } from "../story/year-story.ts";
import { yearStoryText } from "../text/year-story.ts";
import { yearText } from "../text/year.ts";
import { sceneryOf } from "./scenery.tsx";
import { ShopFront } from "./shop-front.tsx";
import { distinctSides, headlineOf, sideTitle } from "./wording.ts";

interface Props {
  readonly year: ToldYear;
  /** How many were played. */
  readonly days: number;
  readonly stages: StageCard["scorecard"];
  readonly share: number;
}

/** Each shop's one number, with the owner's letter or else with what is left to do. */
export function LastCard(props: Props): ReactNode {
  const { year, days } = props;
  const ending = tellEnding(year);
  return (
    <article className="year-card year-last">
      <header>
        <h3>{days < year.plan.days.length ? yearText.soFar() : yearStoryText.end()}</h3>
        {ending && <p>{ending.balance}</p>}
      </header>
      <div className="year-sides">
        {distinctSides(year.sides).map((side) => (
          <Result key={sideTitle(side)} {...props} side={side} />
        ))}
        {ending && (
          <figure className="year-letter">
            <figcaption>{yearStoryText.letter()}</figcaption>
            <blockquote>{ending.lastWord}</blockquote>
          </figure>
        )}
      </div>
      {ending === undefined ? <Outlook {...props} /> : null}
    </article>
  );
}

function Result({ year, days, share, side }: Props & { readonly side: YearSide }): ReactNode {
  const { percent, label, moments } = headlineOf(year.plan, side.samples);
  return (
    <figure>
      <figcaption>
        <b>{sideTitle(side)}</b>
      </figcaption>
      <ShopFront
        moments={moments}
        share={share}
        scenery={{
          ...sceneryOf(year, days - 1),
          occasion: side === year.sides[1] && percent > 0 ? "party" : undefined,
        }}
      />
      <p>
        <b className="year-number">{yearText.percent({ percent })}</b> {label}
      </p>
    </figure>
  );
}

function Outlook({ year, days, stages }: Props): ReactNode {
  const solved = solvedStageOf(year);
  const stage = stages[solved];
  const day = year.plan.days[days];
  return (
    <div className="year-outlook">
      {day === undefined ? (
        year.recorded && <p>{yearText.noLetter()}</p>
      ) : (
        <p>
          <strong>{yearText.upNext({ name: nameOfDay(year, day) }) + gap()}</strong>
          <Inline text={sceneOfDay(year, day)} />
        </p>
      )}
      {stage && (
        <StageLink className="button-main" stage={stage}>
          {yearText.continue({ number: solved + 1 })}
        </StageLink>
      )}
    </div>
  );
}
