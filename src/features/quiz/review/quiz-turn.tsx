import Link from "@docusaurus/Link";
import { type ComponentProps, type ReactNode, useEffect, useRef } from "react";
import { currentPageOf } from "../../../ui/contents/contents.ts";
import { useQuizCard } from "../../../ui/loading/use-card.ts";
import { questionIndex } from "../question-index.ts";
import { Question } from "../question/question.tsx";
import { enterStep } from "../scrolling.ts";
import { reviewText } from "../text/review.ts";

interface Props extends Pick<ComponentProps<typeof Question>, "occasion" | "isLast" | "onAnswered" | "onNext"> {
  readonly id: string;
  /** When the question returns. */
  readonly note: string | undefined;
  readonly isRepeat: boolean;
  readonly takesFocus: boolean;
}

/** A quiz question in a round, under the name of its chapter. */
export function QuizTurn({ id, isRepeat, takesFocus, ...props }: Props): ReactNode {
  const card = useQuizCard(id.slice(0, id.indexOf("/")));
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => (takesFocus ? enterStep(element.current) : undefined), [takesFocus]);
  const item = card.items.find((candidate) => `${card.chapter}/${candidate.id}` === id);
  const { page = card.chapter, needsOptions = false } = questionIndex[id] ?? {};
  const chapter = currentPageOf(page);
  if (item === undefined || chapter === undefined) throw new Error(`there is no question ${id}`);
  return (
    <div ref={element} tabIndex={-1}>
      <p className="quiz-label">
        <Link to={chapter.path}>{chapter.title}</Link>
        {isRepeat ? ` · ${reviewText.repeat()}` : null}
      </p>
      <Question
        {...props}
        card={card}
        item={item}
        isCurrent
        hidesOptions={"options" in item && item.kind !== "multiple" && !needsOptions}
      />
    </div>
  );
}
