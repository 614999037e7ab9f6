import Link from "@docusaurus/Link";
import { lazy, type ReactNode, Suspense, useState } from "react";
import { questionsText } from "../text/questions.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { Inline, Prose } from "../../../ui/prose.tsx";
import { DISPROOFS, type LinkedQuestion } from "./interview-question.ts";

const RunPlayer = lazy(async () => ({ default: (await import("../run/run-player.tsx")).RunPlayer }));

interface Props {
  readonly question: LinkedQuestion;
  readonly isOpen: boolean;
}

export function QuestionCard({ question, isOpen }: Props): ReactNode {
  const { id, number, topic, answer, mistake } = question;
  return (
    <details className="asked" open={isOpen}>
      <summary data-number={number}>
        <h3 id={id}>
          <small>{topic}</small>
          <span className="visually-hidden"> · </span>
          {question.question}
        </h3>
      </summary>
      <div>
        <Prose text={answer} />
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
            <Disproof id={id} />
          </div>
        )}
        <Links question={question} />
      </div>
    </details>
  );
}

function Disproof({ id }: { readonly id: string }): ReactNode {
  const [isShown, setShown] = useState(false);
  return (
    <div className="asked-run">
      <button type="button" className="button-quiet" aria-expanded={isShown} onClick={() => setShown(!isShown)}>
        {isShown ? questionsText.hideRun() : questionsText.watchRun()}
      </button>
      {isShown ? (
        <LoadBoundary isRequested>
          <Suspense>
            <RunPlayer chapter={DISPROOFS} item={id} />
          </Suspense>
        </LoadBoundary>
      ) : null}
    </div>
  );
}

function Links({ question }: Pick<Props, "question">): ReactNode {
  const { chapterPath, chapterTitle, labPath, labTitle, sources } = question;
  return (
    <div className="asked-links" data-pagefind-ignore="">
      <p>
        <Link to={chapterPath}>{questionsText.chapter({ title: chapterTitle })}</Link>
        <Link to={labPath} data-noBrokenLinkCheck>
          {questionsText.lab({ title: labTitle })}
        </Link>
        <Link to={`${chapterPath}#quiz`}>{questionsText.quiz()}</Link>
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
