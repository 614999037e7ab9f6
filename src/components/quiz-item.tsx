import {
  hashOf,
  type Item,
  type ItemAnswer,
  type ItemFinding,
  itemWordsFor,
  judgeItem,
  NOT_SURE,
  shuffled,
  variantFor,
} from "@workbook/labs";
import { type ReactNode, useState } from "react";
import { historyOf, type ItemProgress, latestAnswers, type Progress } from "../session/progress.ts";
import type { QuizCard } from "./card.ts";
import { Prose } from "./prose.tsx";
import { AnswerForm, emptyAnswer } from "./quiz-answers.tsx";
import { QuizFeedback } from "./quiz-feedback.tsx";
import { QuizRun } from "./quiz-run.tsx";
import { useIsHydrated } from "./use-is-hydrated.ts";
import { updateProgress } from "./use-progress.ts";
import { VARIANT_SEED } from "./variant-seed.ts";
import { labText } from "../text/lab.ts";

/** Decides the order of the options for this visit. The server's HTML has another order, which the style sheet hides until it is replaced. */
const ORDER_SEED = typeof document === "undefined" ? 0 : Math.random();

interface Props {
  readonly card: QuizCard;
  readonly item: Item;
  readonly before: ItemProgress | undefined;
  /** Set in a review, which hides the earlier result and allows one attempt. Called after the answer. */
  readonly onReviewed?: (() => void) | undefined;
  /** Shows the next question of the quiz, if there is one. */
  readonly onNext?: (() => void) | undefined;
}

/** A quiz question: the answer form, then the explanations and the simulation that confirms the answer. */
export function QuizItem({ card, item, before, onReviewed, onNext }: Props): ReactNode {
  const isLive = useIsHydrated();
  const question = useQuestionState({ card, item, before, onReviewed });
  const isReview = onReviewed !== undefined;
  const template = card.words[item.id];
  if (template === undefined) return null;
  const { variant, answer, finding } = question;
  const itemWords = itemWordsFor(variant, template);
  // A page can show questions of several chapters, whose ids may be equal.
  const stemId = `stem-${card.chapter}-${item.id}`;
  return (
    <form
      aria-labelledby={stemId}
      data-item={item.id}
      className={isLive ? undefined : "quiz-served"}
      onSubmit={(event) => {
        event.preventDefault();
        const { submitter } = event.nativeEvent;
        question.submit(answer, { isSure: submitter?.getAttribute("value") === "sure" });
      }}
    >
      <div id={stemId} className="quiz-stem">
        <Prose text={itemWords.stem} />
        {!isReview && before?.isRight === true && finding === undefined ? (
          <p className="lab-solved">✓ {labText.solved()}</p>
        ) : null}
      </div>
      <AnswerForm
        item={variant}
        labelledBy={stemId}
        words={itemWords}
        answer={answer}
        isLocked={finding !== undefined || !isLive}
        onAnswer={question.setAnswer}
      />
      {finding === undefined ? (
        <AnswerControls question={question} isLive={isLive} />
      ) : (
        <>
          <QuizFeedback
            card={card}
            item={variant}
            words={itemWords}
            finding={finding}
            answer={answer}
            wasSure={question.wasSure}
          />
          <QuizRun chapter={card.chapter} item={variant} words={itemWords} />
          {isReview ? null : (
            <p className="quiz-buttons">
              {onNext === undefined ? null : (
                <button type="button" className="button-main" onClick={onNext}>
                  {labText.nextQuestion()}
                </button>
              )}
              <button type="button" className="button-quiet" onClick={question.retry}>
                {labText.again()}
              </button>
            </p>
          )}
        </>
      )}
    </form>
  );
}

interface QuestionState {
  readonly variant: Item;
  readonly answer: ItemAnswer;
  readonly finding: ItemFinding | undefined;
  readonly wasSure: boolean;
  readonly setAnswer: (answer: ItemAnswer) => void;
  readonly submit: (answer: ItemAnswer, confidence?: { readonly isSure: boolean }) => void;
  readonly retry: () => void;
}

function useQuestionState({ card, item, before, onReviewed }: Props): QuestionState {
  // Kept in state, so that the variant does not change when an answer increments the stored attempt count.
  const [attempt, setAttempt] = useState(before?.attempts ?? 0);
  const variantAt = (number: number): Item =>
    shuffled(variantFor(item, VARIANT_SEED, number), `${ORDER_SEED}/${number}`);
  const variant = variantAt(attempt);
  const [answer, setAnswer] = useState<ItemAnswer>(() => emptyAnswer(variant));
  const [wasSure, setWasSure] = useState(false);
  const [finding, setFinding] = useState<ItemFinding | undefined>();
  return {
    variant,
    answer,
    finding,
    wasSure,
    setAnswer,
    submit: (submitted, confidence) => {
      const isSure = confidence?.isSure === true;
      setWasSure(isSure);
      const result = judgeItem(variant, submitted);
      setAnswer(submitted);
      setFinding(result);
      const answered = { hash: hashOf(item), isRight: result.isRight, wasSure: isSure };
      updateProgress((progress) => withItem(progress, `${card.chapter}/${item.id}`, answered));
      onReviewed?.();
    },
    retry: () => {
      setFinding(undefined);
      setAnswer(emptyAnswer(variantAt(attempt + 1)));
      setAttempt(attempt + 1);
    },
  };
}

function AnswerControls({
  question,
  isLive,
}: {
  readonly question: QuestionState;
  readonly isLive: boolean;
}): ReactNode {
  const { variant, answer, submit } = question;
  return (
    <p className="quiz-buttons">
      {variant.asksConfidence ? (
        <>
          <button type="submit" value="sure" className="button-main" disabled={isEmpty(answer)}>
            {labText.sure()}
          </button>
          <button type="submit" className="button-quiet" disabled={isEmpty(answer)}>
            {labText.guess()}
          </button>
        </>
      ) : (
        <button type="submit" className="button-main" disabled={isEmpty(answer)}>
          {labText.answer()}
        </button>
      )}
      <button type="button" className="button-text" disabled={!isLive} onClick={() => submit(NOT_SURE)}>
        {labText.notSure()}
      </button>
    </p>
  );
}

function isEmpty(answer: ItemAnswer): boolean {
  return answer === "" || (Array.isArray(answer) && answer.length === 0);
}

function withItem(
  progress: Progress,
  id: string,
  answered: Pick<ItemProgress, "isRight" | "wasSure" | "hash">,
): Progress {
  const stored = progress.items[id];
  const before = stored?.hash === undefined || stored.hash === answered.hash ? stored : undefined;
  const latest = { at: Date.now(), isRight: answered.isRight, wasSure: answered.wasSure === true };
  const next: ItemProgress = {
    ...answered,
    wasRightFirst: before?.wasRightFirst ?? answered.isRight,
    attempts: (before?.attempts ?? 0) + 1,
    savedAt: latest.at,
    history: latestAnswers([...(before === undefined ? [] : historyOf(before)), latest]),
  };
  return { ...progress, items: { ...progress.items, [id]: next } };
}
