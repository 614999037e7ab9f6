import Link from "@docusaurus/Link";
import { type ComponentProps, type ReactNode, Suspense, useEffect, useRef, useState } from "react";
import type { Mark, Occasion } from "../../../runtime/storage/work/quiz-progress.ts";
import type { ScheduledReview } from "../../../runtime/storage/work/review-queue.ts";
import { quizText } from "../text/quiz.ts";
import { reviewText } from "../text/review.ts";
import { currentPageOf } from "../../../ui/contents/contents.ts";
import { questionIndex } from "../question-index.ts";
import { Question } from "../question/question.tsx";
import { Score } from "../score.tsx";
import { enterStep } from "../scrolling.ts";
import { Steps } from "../steps.tsx";
import { useQuizCard } from "../../../ui/loading/use-card.ts";

interface Props {
  readonly ids: readonly string[];
  readonly occasion: Occasion;
  readonly scheduled: readonly ScheduledReview[];
  /** Whether a button that has gone started this round. */
  readonly takesFocus: boolean;
  /** The summary's sentence about what is left, and its buttons. */
  readonly outlook: string;
  readonly actions: ReactNode;
}

/** Asks each question, asks the missed ones once more, and ends with a summary. */
export function Round({ ids, occasion, scheduled, takesFocus, outlook, actions }: Props): ReactNode {
  const [before] = useState(scheduled);
  const [marks, setMarks] = useState<Readonly<Record<string, Mark>>>({});
  const [step, setStep] = useState(0);
  const marked = (...wanted: readonly Mark[]): readonly string[] =>
    ids.filter((other) => wanted.some((mark) => marks[other] === mark));
  const missed = marked("wrong", "corrected");
  const queue = [...ids, ...missed];
  const id = queue[step];
  const isRepeat = step >= ids.length;
  const success = isRepeat ? "corrected" : "right";
  const corrected = marked("corrected").length;
  return (
    <section className="lab-frame quiz review" aria-label={reviewText.title()}>
      <Steps marks={ids.map((other) => marks[other])} current={ids.indexOf(id ?? "")} />
      <Suspense fallback={<p className="quiz-waiting">{reviewText.loading()}</p>}>
        {id === undefined ? (
          <div ref={enterStep} className="quiz-result" role="group" aria-label={quizText.result()} tabIndex={-1}>
            <Score right={marked("right").length} of={ids.length} missed={missed}>
              {corrected === 0 ? null : <p>{quizText.corrected({ count: corrected })}</p>}
              <p>{outlook}</p>
            </Score>
            <p className="quiz-buttons">{actions}</p>
          </div>
        ) : (
          <Turn
            key={step}
            id={id}
            last={isRepeat ? "repeat" : before.find((review) => review.id === id)?.last}
            takesFocus={takesFocus || step > 0}
            occasion={occasion}
            isLast={step === queue.length - 1}
            onAnswered={(isRight) => setMarks({ ...marks, [id]: isRight ? success : "wrong" })}
            onNext={() => setStep(step + 1)}
          />
        )}
      </Suspense>
    </section>
  );
}

interface TurnProps extends Pick<ComponentProps<typeof Question>, "occasion" | "isLast" | "onAnswered" | "onNext"> {
  readonly id: string;
  readonly last: ScheduledReview["last"] | "repeat" | undefined;
  readonly takesFocus: boolean;
}

function Turn({ id, last, takesFocus, ...props }: TurnProps): ReactNode {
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
        {last === "wrongAndSure" || last === "repeat" ? ` · ${reviewText[last]()}` : null}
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
