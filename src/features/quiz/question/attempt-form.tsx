import type { Item, ItemWords } from "@workbook/labs";
import { type ReactNode, useEffect, useRef } from "react";
import type { AnswerRecord } from "../../../runtime/storage/progress.ts";
import { quizText } from "../text/quiz.ts";
import type { QuizCard } from "../../../runtime/protocol/card.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { scrollToShow } from "../scrolling.ts";
import { UnsavedNotice } from "../unsaved-notice.tsx";
import type { RunName } from "../run/use-recording.tsx";

/** One attempt at one variant of a question. */
export interface AttemptProps {
  readonly card: QuizCard;
  readonly variant: Item;
  readonly runName: RunName;
  readonly words: ItemWords;
  readonly stemId: string;
  /** Whether the next answer will be stored. */
  readonly counts: boolean;
  readonly isCurrent: boolean;
  readonly isLast: boolean;
  /** Whether the learner first tries to recall the answer to a choice. */
  readonly hidesOptions?: boolean;
  /** What was typed before a reload. */
  readonly draft: string;
  readonly onDraft: (text: string) => void;
  readonly onAnswer: (answer: Omit<AnswerRecord, "at">) => void;
  readonly onRetry: (() => void) | undefined;
  readonly onNext: () => void;
}

export interface Verdict {
  readonly tone: "good" | "bad" | "plain";
  readonly text: string;
  readonly detail?: ReactNode;
}

interface Props {
  readonly attempt: AttemptProps;
  /** An attempt is `unavailable` if something that it needs did not load. The learner can then leave it unanswered. */
  readonly state: "incomplete" | "ready" | "running" | "unavailable" | "over";
  readonly verdict: Verdict | undefined;
  readonly onSubmit: (wasSure: boolean) => void;
  readonly onGiveUp: () => void;
  readonly children: ReactNode;
}

/** The form around every kind of answer. Its bar has the verdict and one main button, which Enter presses. */
export function AttemptForm({ attempt, state, verdict, onSubmit, onGiveUp, children }: Props): ReactNode {
  const isLive = useIsHydrated();
  const form = useRef<HTMLFormElement>(null);
  const next = useRef<HTMLButtonElement>(null);
  const isOver = state === "over";
  const isJudged = verdict !== undefined && state !== "running";
  const canSubmit = state === "ready" || state === "unavailable";
  useEffect(() => {
    const answer = form.current?.querySelector<HTMLElement>(".quiz-answer");
    if (!isJudged || !answer?.offsetParent || form.current === null) return;
    if (isOver) next.current?.focus({ preventScroll: true });
    scrollToShow(answer, form.current);
  }, [isJudged, isOver]);
  return (
    <form
      ref={form}
      aria-labelledby={attempt.stemId}
      onSubmit={(event) => {
        event.preventDefault();
        if (canSubmit) onSubmit(new FormData(event.currentTarget).has("sure"));
      }}
    >
      {children}
      <div className="quiz-bar" data-verdict={verdict?.tone} data-ready={canSubmit ? "" : undefined}>
        {attempt.isCurrent ? <UnsavedNotice /> : null}
        <p role="status">
          {verdict === undefined ? null : (
            <>
              <strong>{verdict.text}</strong> {verdict.detail}
            </>
          )}
        </p>
        {isOver ? (
          <p key="over" className="quiz-buttons">
            {attempt.onRetry === undefined || verdict?.tone === "good" ? null : (
              <button type="button" className="button-text" onClick={attempt.onRetry}>
                {quizText.again()}
              </button>
            )}
            <button
              ref={next}
              type="button"
              className="button-main"
              // Neither a held Enter nor a double click on Check may skip the explanation.
              onKeyDown={(event) => (event.repeat && event.key === "Enter" ? event.preventDefault() : undefined)}
              onClick={({ detail }) => (detail > 1 ? undefined : attempt.onNext())}
            >
              {attempt.isLast ? quizText.seeResult() : quizText.nextQuestion()}
            </button>
          </p>
        ) : (
          <p className="quiz-buttons">
            <button
              type="button"
              className="button-text"
              disabled={!isLive || state === "running"}
              onClick={state === "unavailable" ? attempt.onNext : onGiveUp}
            >
              {state === "unavailable" ? quizText.later() : quizText.showAnswer()}
            </button>
            {attempt.counts ? (
              <label title={quizText.sureWhy()}>
                <input type="checkbox" name="sure" disabled={!isLive} /> {quizText.sure()}
              </label>
            ) : null}
            <button type="submit" className="button-main" disabled={state === "incomplete"}>
              {quizText.check()}
            </button>
          </p>
        )}
      </div>
    </form>
  );
}
