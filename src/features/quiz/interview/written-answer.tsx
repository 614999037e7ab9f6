import Link from "@docusaurus/Link";
import { lazy, type ReactNode, Suspense, useState } from "react";
import { questionsText } from "../text/questions.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { Inline, Prose } from "../../../ui/prose.tsx";
import { AnswerPoints } from "./answer-points.tsx";
import { DISPROOFS, type LinkedQuestion } from "./interview-question.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import "./questions.css";

const AnswerFigure = lazy(async () => ({ default: (await import("./answer-figure.tsx")).AnswerFigure }));
const RunPlayer = lazy(async () => ({ default: (await import("../run/run-player.tsx")).RunPlayer }));

interface Props {
  readonly question: LinkedQuestion;
  /** A closed answer has only its text, for searching and printing. */
  readonly isOpen: boolean;
}

export function WrittenAnswer({ question, isOpen }: Props): ReactNode {
  const { id, answer = "", points, mistake, chapterFigure } = question;
  const isLive = useIsHydrated();
  const [isRunShown, setRunShown] = useState(false);
  return (
    <div className="asked-answer">
      <div>{points === undefined ? <Prose text={answer} /> : <AnswerPoints question={id} points={points} />}</div>
      {chapterFigure === undefined || !isOpen ? null : (
        <div className="asked-figure">
          <LoadBoundary>
            <Suspense>
              <AnswerFigure figure={chapterFigure} />
            </Suspense>
          </LoadBoundary>
        </div>
      )}
      {mistake === undefined ? null : (
        // A search result would show the claim without its correction.
        <div className="asked-mistake" data-pagefind-ignore="">
          <p>
            <strong>{questionsText.wrongAnswer()}</strong>{" "}
            <q>
              <Inline text={mistake.claim} />
            </q>
          </p>
          <p>
            <b>{questionsText.disproof()}</b> <Inline text={mistake.disproof} />
          </p>
          <button
            type="button"
            className="button-quiet"
            aria-expanded={isRunShown}
            disabled={!isLive}
            onClick={() => setRunShown(!isRunShown)}
          >
            {isRunShown ? questionsText.hideRun() : questionsText.watchRun()}
          </button>
        </div>
      )}
      {isRunShown ? (
        <div className="asked-run">
          <LoadBoundary isRequested>
            <Suspense>
              <RunPlayer chapter={DISPROOFS} item={id} />
            </Suspense>
          </LoadBoundary>
        </div>
      ) : null}
      <Links question={question} />
    </div>
  );
}

function Links({ question }: Pick<Props, "question">): ReactNode {
  const { chapterPath, chapterTitle, labPath, labTitle, quizPath, sources } = question;
  return (
    <div className="asked-links" data-pagefind-ignore="">
      <p>
        <Link to={chapterPath}>{questionsText.chapter({ title: chapterTitle })}</Link>
        <Link to={labPath} data-noBrokenLinkCheck>
          {questionsText.lab({ title: labTitle })}
        </Link>
        {quizPath && <Link to={quizPath}>{questionsText.quiz()}</Link>}
      </p>
      <p>
        {questionsText.sources()}
        {sources.map((source) => (
          <a key={source} href={source}>
            {shortAddressOf(source)}
          </a>
        ))}
      </p>
    </div>
  );
}

function shortAddressOf(source: string): string {
  const { hostname, pathname } = new URL(source);
  return `${hostname}/…/${pathname.split("/").findLast((name) => name !== "")}`;
}
