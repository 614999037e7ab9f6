import { useLocation } from "@docusaurus/router";
import type { Item } from "@workbook/labs";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import type { ItemProgress } from "../session/progress.ts";
import { labText } from "../text/lab.ts";
import type { QuizCard } from "./card.ts";
import { QuizItem } from "./quiz-item.tsx";

export interface Question {
  readonly card: QuizCard;
  readonly item: Item;
}

interface Props {
  readonly questions: readonly Question[];
  readonly progressOf: (question: Question) => ItemProgress | undefined;
}

/** Shows one question at a time. The style sheet hides the others, so they keep their answers and can be printed. */
export function QuizRound({ questions, progressOf }: Props): ReactNode {
  const list = useRef<HTMLOListElement>(null);
  const { hash } = useLocation();
  const linked = questions.findIndex(({ item }) => hash === `#quiz-${item.id}`);
  const unanswered = questions.findIndex((question) => progressOf(question) === undefined);
  const [current, setCurrent] = useState(Math.max(0, unanswered));
  const [followedLink, setFollowedLink] = useState(-1);
  if (linked !== followedLink) {
    setFollowedLink(linked);
    if (linked !== -1) setCurrent(linked);
  }
  useEffect(() => {
    list.current?.children[linked]?.scrollIntoView();
  }, [linked]);
  const showNext = (): void => {
    flushSync(() => setCurrent(current + 1));
    const next = list.current?.querySelector<HTMLElement>(":scope > [data-current]");
    next?.focus({ preventScroll: true });
    next?.scrollIntoView({ block: "nearest" });
  };
  return (
    <>
      <div className="quiz-steps">
        {questions.map((question, index) => {
          const isRight = progressOf(question)?.isRight;
          const result = isRight === true ? labText.isRight() : labText.isWrong();
          const name = labText.questionOf({ number: index + 1, of: questions.length });
          const mark = isRight === true ? "✓" : "✗";
          return (
            <button
              key={keyOf(question)}
              type="button"
              aria-label={isRight === undefined ? name : `${name} · ${result}`}
              aria-current={index === current ? "step" : undefined}
              data-right={isRight}
              onClick={() => setCurrent(index)}
            >
              {isRight === undefined ? index + 1 : mark}
            </button>
          );
        })}
      </div>
      <ol ref={list} className="quiz-items">
        {questions.map((question, index) => (
          <li
            key={keyOf(question)}
            id={`quiz-${question.item.id}`}
            tabIndex={-1}
            data-chapter={question.card.chapter}
            data-current={index === current ? "" : undefined}
          >
            <QuizItem
              {...question}
              before={progressOf(question)}
              onNext={index + 1 < questions.length ? showNext : undefined}
            />
          </li>
        ))}
      </ol>
    </>
  );
}

function keyOf({ card, item }: Question): string {
  return `${card.chapter}/${item.id}`;
}
