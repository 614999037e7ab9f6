import { useHistory, useLocation } from "@docusaurus/router";
import type { Item } from "@workbook/labs";
import { lazy, type ReactNode, Suspense, useEffect, useRef, useState } from "react";
import { latestQuizDraft } from "../../runtime/storage/work/quiz-drafts.ts";
import { markOf, type QuestionVersion, storedAnswers } from "../../runtime/storage/work/quiz-progress.ts";
import { labText } from "../../text/lab.ts";
import { quizText } from "./text/quiz.ts";
import type { QuizCard } from "../../runtime/protocol/card.ts";
import { LoadBoundary } from "../../ui/loading/load-boundary.tsx";
import { useQuizCards } from "../../ui/loading/use-card.ts";
import { useProgress } from "../../ui/use-progress.ts";
import { Invitation } from "./invitation.tsx";
import { Question } from "./question/question.tsx";
import { enterStep } from "./scrolling.ts";
import { Steps } from "./steps.tsx";
import { useWindow } from "./use-window.ts";

const QuizResult = lazy(async () => ({ default: (await import("./quiz-result.tsx")).QuizResult }));

export interface Selection {
  readonly chapter: string;
  /** The ids of some questions in their order, separated by spaces. Without it, those that no such tag lists are shown. */
  readonly only?: string | undefined;
}

interface Props {
  readonly selections: readonly Selection[];
  readonly notes: boolean;
}

interface Entry extends QuestionVersion {
  readonly card: QuizCard;
  readonly item: Item;
}

/** The step after the last question. `findIndex` returns it when no question is left. */
const RESULT = -1;

/**
 * A card in the page, which takes the window while the address names one of its questions.
 * The style sheet hides the other questions, so they keep their answers and can be printed.
 */
export function QuizBox({ selections, notes }: Props): ReactNode {
  const cards = useQuizCards(selections.map(({ chapter }) => chapter));
  const entries = cards.flatMap((card, index) => entriesOf(card, selections[index]?.only));
  const { progress } = useProgress();
  const marks = entries.map((entry) => markOf(storedAnswers(progress, entry)));
  const box = useRef<HTMLDivElement>(null);
  const history = useHistory();
  const { hash, search } = useLocation();
  const linked = entries.findIndex(({ id, item }) => hash === `#quiz-${item.id}` || hash === `#quiz-${id}`);
  const unanswered = marks.indexOf(undefined);
  const isOpen = linked !== -1;
  const current = isOpen ? linked : findResumption(entries, unanswered);
  const [solved, setSolved] = useState<readonly string[]>([]);
  const next = current + 1 < entries.length ? current + 1 : unanswered;
  // A visit to the quiz is one entry of the history, so Back leaves it.
  const goTo = (step: number): void => {
    const entry = entries[step];
    history[isOpen ? "replace" : "push"]({ search, hash: entry === undefined ? "#quiz" : `#quiz-${entry.id}` });
  };
  const close = (): void => goTo(RESULT);
  // "Continue" names the question at which the reader stopped, and the quiz goes on with its first open one.
  const isResumed = entries.some(({ id, item }) => hash === `#quiz-from-${item.id}` || hash === `#quiz-from-${id}`);
  const currentId = entries[current]?.id;
  useEffect(() => {
    if (isResumed) history.replace({ search, hash: currentId === undefined ? "#quiz" : `#quiz-${currentId}` });
  }, [isResumed, currentId, history, search]);
  useWindow(box, isOpen, close);
  const entered = useRef(-1);
  useEffect(() => {
    if (entered.current !== linked) enterStep(box.current?.querySelector("[data-current]"));
    entered.current = linked;
  }, [box, linked]);
  return (
    <div
      ref={box}
      className="lab-frame quiz"
      role={isOpen ? "dialog" : "group"}
      aria-label={notes ? labText.notesQuiz() : quizText.quiz()}
      data-quiz={selections[0]?.chapter}
      data-open-question={marks.some((mark) => mark !== undefined) ? entries[unanswered]?.id : undefined}
    >
      <Steps marks={marks} current={current} onChoose={goTo}>
        {isOpen ? (
          <button type="button" className="quiz-close" onClick={close}>
            {quizText.close()}
          </button>
        ) : null}
      </Steps>
      <ol className="quiz-items">
        {entries.map(({ id, card, item }, index) => (
          <li
            key={id}
            id={`quiz-${item.id}`}
            tabIndex={-1}
            data-chapter={card.chapter}
            data-current={index === current ? "" : undefined}
          >
            <Question
              card={card}
              item={item}
              occasion="quiz"
              isCurrent={index === linked}
              isLast={next === RESULT}
              onSolved={() => setSolved((ids) => [...ids, id])}
              onNext={() => goTo(next)}
            />
          </li>
        ))}
      </ol>
      {current === RESULT ? (
        <div className="quiz-result" role="group" aria-label={quizText.result()} tabIndex={-1} data-current="">
          <LoadBoundary>
            <Suspense fallback={<p>{labText.loading()}</p>}>
              <QuizResult ids={entries.map(({ id }) => id)} marks={marks} solved={solved} />
            </Suspense>
          </LoadBoundary>
        </div>
      ) : null}
      {isOpen || current === RESULT ? null : <Invitation marks={marks} onOpen={() => goTo(current)} />}
    </div>
  );
}

/** A question with a typed draft comes before the first unanswered one, unless the quiz is finished. */
function findResumption(entries: readonly Entry[], unanswered: number): number {
  const draft = unanswered === RESULT ? undefined : latestQuizDraft(entries, "quiz");
  return draft === undefined ? unanswered : entries.findIndex(({ id }) => id === draft.id);
}

function entriesOf(card: QuizCard, only: string | undefined): readonly Entry[] {
  const rest = card.items.filter(({ id }) => !card.apart.includes(id));
  const listed = only?.split(/\s+/).flatMap((id) => card.items.filter((item) => item.id === id));
  return (listed ?? rest).map((item) => ({
    id: `${card.chapter}/${item.id}`,
    hash: card.hashes[item.id] ?? null,
    card,
    item,
  }));
}
