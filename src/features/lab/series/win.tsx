import "./win.lazy.css";
import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import type { SeriesChapter } from "../../../runtime/protocol/card.ts";
import { seriesText } from "../../../text/series.ts";
import { Inline } from "../../../ui/prose.tsx";
import type { RunningLab } from "../state/use-loop.ts";
import { LabTerms } from "../widgets/lab-head.tsx";
import { reveal } from "../widgets/reveal.ts";
import { SolvedHeading } from "../widgets/solved-heading.tsx";
import { levelText } from "../text/level.ts";
import { LevelLink } from "./level-link.tsx";
import { NextLevel } from "./next-level.tsx";
import { type Onward, withoutNextProblem } from "../model/onward.ts";
import { Sparks } from "./sparks.tsx";
import { useOnward } from "../state/use-onward.ts";

interface Props {
  readonly lab: RunningLab;
  readonly onward: Onward;
}

/** What the level has shown, how far the series has come, and the next problem. */
export function Win({ lab, onward }: Props): ReactNode {
  return (
    <div ref={reveal} className="level-win" data-digest={lab.state.result?.final?.digest}>
      <Achievement lab={lab} onward={onward} />
      <NextLevel lab={lab} next={onward.next} />
    </div>
  );
}

/** The same for a finale, in its guide. `children` are its points. */
export function FinaleWin({ lab, children }: Pick<Props, "lab"> & { readonly children: ReactNode }): ReactNode {
  const onward = useOnward(lab.card);
  const { chapter, explainedAt } = lab.card.level ?? {};
  const skipped = onward.levels.find(({ isSolved }) => !isSolved);
  return (
    <div ref={reveal} className="level-finish" data-outdated={lab.state.isEdited}>
      <Achievement lab={lab} onward={onward} />
      <NextLevel lab={lab} next={onward.next} />
      <p className="wb-next">
        {chapter && <QuizLink chapter={chapter} />}
        {skipped === undefined || skipped === onward.next ? null : (
          <LevelLink level={skipped.id}>{levelText.playSkipped()}</LevelLink>
        )}
        {explainedAt && <Link to={explainedAt}>{levelText.read()}</Link>}
      </p>
      {children}
    </div>
  );
}

function Achievement({ lab: { card }, onward: { levels, isEnding } }: Props): ReactNode {
  const solved = levels.filter(({ isSolved }) => isSolved).length;
  const learned = card.words.level?.learned ?? "";
  const { chapter, finale: isFinale = false } = card.level ?? {};
  const isComplete = isEnding && solved === levels.length;
  return (
    <div className="lab-ending level-achievement" data-ending={isEnding}>
      {isEnding ? <Sparks kind="rain" /> : null}
      {isEnding ? (
        <h3>
          <Trophy />
          {isComplete ? levelText.complete() : levelText.finaleSolved()}
        </h3>
      ) : (
        <SolvedHeading />
      )}
      <span className="level-stars" aria-hidden="true">
        {levels.map(({ id, number, isSolved }) => (
          <i key={id} data-earned={isSolved} data-new={id === card.id} style={{ "--index": number } as object}>
            {isSolved ? null : number}
          </i>
        ))}
      </span>
      <span className="level-count">
        {isComplete ? levelText.allSolved({ count: solved }) : seriesText.solvedOf({ solved, of: levels.length })}
      </span>
      <LabTerms card={card} />
      <p role="alert" className="lab-step-text">
        <Inline text={isEnding && !isFinale ? withoutNextProblem(learned) : learned} />
      </p>
      {card.words.simplified.slice(0, 1).map((caveat) => (
        <p key={caveat} className="level-caveat">
          <b>{levelText.caveat()}</b> <Inline text={caveat} />
        </p>
      ))}
      {isEnding && chapter && !isFinale ? <QuizLink chapter={chapter} /> : null}
    </div>
  );
}

function QuizLink({ chapter }: { readonly chapter: SeriesChapter }): ReactNode {
  return (
    <Link className="level-quiz" to={`${chapter.path}#quiz`}>
      {levelText.quiz()}
    </Link>
  );
}

function Trophy(): ReactNode {
  return (
    <svg className="level-trophy" viewBox="0 0 80 80" aria-hidden="true">
      <path d="M22 16H6q0 22 20 24M58 16h16q0 22-20 24M40 50v16" pathLength="1" />
      <path d="M22 8h36v22a18 20 0 0 1-36 0zM27 67h26v5H27z" pathLength="1" fill="currentcolor" />
    </svg>
  );
}
