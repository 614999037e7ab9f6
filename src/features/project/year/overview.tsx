import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import type { StageCard } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";
import { useData, useLabCard } from "../../../ui/loading/use-card.ts";
import { type Progress, versionsOf } from "../../../runtime/storage/progress.ts";
import { projectText } from "../text/project.ts";
import { yearText } from "../text/year.ts";
import { DoneMark } from "../../../ui/done-mark.tsx";
import { SealedFrame } from "../../../pictures/views/browser/sealed-frame.tsx";
import { StageLink } from "../stage/stage-link.tsx";

interface Props {
  readonly scorecard: StageCard["scorecard"];
  readonly progress: Progress;
  readonly isShop: boolean;
}

/** The shop so far, the next stage, and links to the others. Solving a stage passes the checks of all earlier ones too. */
export function Overview({ scorecard, progress, isShop }: Props): ReactNode {
  const count = scorecard.findLastIndex(({ id }) => versionsOf(progress.labs[id]).some(({ passed }) => passed)) + 1;
  const next = scorecard[count];
  return (
    <section className="year-overview">
      <div className="year-front">
        {isShop ? <Shop solved={count} /> : null}
        <div className="year-next">
          <small>{yearText.solvedStages({ count, total: scorecard.length })}</small>
          {next === undefined ? <Finished /> : <NextStage stage={next} number={count + 1} />}
        </div>
      </div>
      <ol aria-label={yearText.stages()}>
        {scorecard.map((stage, index) => (
          <li key={stage.id} data-passed={index < count} aria-current={index === count ? "step" : undefined}>
            <StageLink stage={stage}>
              <b>
                {index + 1}{" "}
                {index < count ? (
                  <span role="img" aria-label={yearText.passed()}>
                    <DoneMark />
                  </span>
                ) : null}
              </b>
              <Inline text={stage.title} />
            </StageLink>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** The page that the reference serves after the last solved stage. A newcomer sees the finished one. */
function Shop({ solved }: { readonly solved: number }): ReactNode {
  const pages = useData("source-shop-pages") as readonly Readonly<Record<"address" | "html", string>>[];
  const { address = "", html = "" } = pages.at(solved - 1) ?? {};
  const caption = solved === 0 ? yearText.shopToBuild() : yearText.shopSoFar({ number: solved });
  return (
    <figure className="year-shop">
      <figcaption>
        <code>{address}</code>
        <small>{caption}</small>
      </figcaption>
      <div inert>
        <SealedFrame html={html} title={caption} />
      </div>
    </figure>
  );
}

interface NextProps {
  readonly stage: StageCard["scorecard"][number];
  readonly number: number;
}

function NextStage({ stage, number }: NextProps): ReactNode {
  const { words, minutes = 0 } = useLabCard(stage.id);
  const request = /^> (.+)$/m.exec(words.task)?.[1];
  return (
    <>
      <h2>
        <Inline text={projectText.stage({ number, title: stage.title })} />
      </h2>
      {request === undefined ? null : (
        <blockquote>
          <Inline text={request} />
        </blockquote>
      )}
      {stage.page === undefined ? null : <p>{yearText.inChapter({ title: stage.page.title, minutes })}</p>}
      <p className="year-actions">
        <StageLink className="button-main" stage={stage}>
          {number === 1 ? yearText.begin() : yearText.continue({ number })}
        </StageLink>
        {stage.page === undefined ? null : <Link to={stage.page.path}>{yearText.readFirst()}</Link>}
      </p>
    </>
  );
}

function Finished(): ReactNode {
  return (
    <>
      <h2>{yearText.finished()}</h2>
      <p>{yearText.finishedLead()}</p>
      <a className="button-main" href="#year">
        {yearText.toYear()}
      </a>
    </>
  );
}
