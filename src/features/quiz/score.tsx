import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { quizText } from "./text/quiz.ts";
import { currentPageOf } from "../../ui/contents/contents.ts";
import { shortTitle } from "../../ui/contents/short-title.ts";
import { Inline } from "../../ui/prose.tsx";
import { DoneMark } from "../../ui/done-mark.tsx";
import { questionIndex } from "./question-index.ts";

const SECTIONS_MAX = 3;

interface Props {
  readonly right: number;
  /** The mistakes that a review has corrected, which count too. */
  readonly corrected: number;
  readonly of: number;
  /** The ids of the questions whose sections are worth rereading. */
  readonly missed: readonly string[];
  /** What follows from the score. */
  readonly children: ReactNode;
}

/** The end of a quiz or a round: its score, and the sections behind its mistakes. */
export function Score({ right, corrected, of, missed, children }: Props): ReactNode {
  return (
    <>
      <div className="quiz-score">
        <DoneMark isDone={right + corrected === of}>{`${right + corrected}/${of}`}</DoneMark>
        <div>
          <strong>{quizText.score({ right, of })}</strong>
          {corrected === 0 ? null : <p>{quizText.corrected({ count: corrected })}</p>}
          {children}
        </div>
      </div>
      {missed.length === 0 ? null : <Reread missed={missed} />}
    </>
  );
}

function Reread({ missed }: Pick<Props, "missed">): ReactNode {
  const isOnePage = new Set(missed.map((id) => questionIndex[id]?.page)).size === 1;
  const places = missed.flatMap((id) => {
    const { page: pageId = "", section } = questionIndex[id] ?? {};
    const page = currentPageOf(section?.page ?? pageId);
    if (page === undefined) return [];
    if (section === undefined) return [{ to: `${page.path}#summary`, title: page.title }];
    const needsPage = section.anchor !== "" && (!isOnePage || section.page !== pageId);
    const title = needsPage ? `${shortTitle(page.title)} › ${section.title}` : section.title;
    return [{ to: `${page.path}#${section.anchor}`, title }];
  });
  const rows = [...new Map(places.map(({ to, title }) => [to, title]))]
    .map(([to, title]) => ({ to, title, count: places.filter((place) => place.to === to).length }))
    .toSorted((a, b) => b.count - a.count)
    .slice(0, SECTIONS_MAX);
  return (
    <>
      <p className="quiz-label">{quizText.reread()}</p>
      <ul className="quiz-links">
        {rows.map(({ to, title, count }) => (
          <li key={to}>
            <Link to={to}>
              <Inline text={title} />
            </Link>
            <small>{quizText.mistakes({ count })}</small>
          </li>
        ))}
      </ul>
    </>
  );
}
