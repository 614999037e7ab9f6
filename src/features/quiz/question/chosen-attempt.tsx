import { type ItemAnswer, type ItemFinding, judgeItem, NOT_SURE } from "@workbook/labs";
import { type ReactNode, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { quizText } from "../text/quiz.ts";
import { isEmptyAnswer } from "../../../ui/answers/answer.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { AnswerForm, emptyAnswer } from "./answer-form.tsx";
import { AttemptForm, type AttemptProps, type Verdict } from "./attempt-form.tsx";
import { Background, Explanations } from "./explanations.tsx";
import { MarkedAnswer } from "./marked-answer.tsx";
import { Playback } from "../run/playback.tsx";
import { Situation } from "../run/scene.tsx";
import { useRecording } from "../run/use-recording.tsx";

/** An answer that is compared with the key, such as a choice or a number. The recorded run then shows the evidence. */
export function ChosenAttempt(attempt: AttemptProps): ReactNode {
  const { card, variant, words, stemId, isCurrent } = attempt;
  const isLive = useIsHydrated();
  const run = card.runs[variant.id];
  const hasSituation = run?.hasSituation === true;
  const isNeeded = isCurrent ? run !== undefined : hasSituation;
  const { recorded, hasFailed, placeholder } = useRecording(attempt.runName, isNeeded);
  const [answer, setAnswer] = useState(() => emptyAnswer(variant));
  const [finding, setFinding] = useState<ItemFinding>();
  const submit = (submitted: ItemAnswer, wasSure: boolean): void => {
    if (isEmptyAnswer(submitted)) return;
    const found = judgeItem(variant, submitted);
    setAnswer(submitted);
    setFinding(found);
    attempt.onAnswer({ isRight: found.isRight, wasSure });
  };
  const readiness = isEmptyAnswer(answer) || !isLive ? "incomplete" : "ready";
  const openState = hasSituation && hasFailed ? "unavailable" : readiness;
  const situation =
    recorded === undefined ? placeholder : <Situation recorded={recorded} isOver={finding !== undefined} />;
  const evidence =
    recorded === undefined ? placeholder : <Playback shown={recorded.evidence} cluster={recorded.cluster} />;
  return (
    <AttemptForm
      attempt={attempt}
      state={finding === undefined ? openState : "over"}
      verdict={finding && verdictOn(finding, answer)}
      onSubmit={(wasSure) => submit(answer, wasSure)}
      onGiveUp={() => submit(NOT_SURE, false)}
    >
      {hasSituation ? situation : null}
      {finding === undefined ? (
        <RecallFirst isAsked={attempt.hidesOptions === true}>
          <AnswerForm
            item={variant}
            labelledBy={stemId}
            words={words}
            answer={answer}
            isLocked={!isLive}
            onAnswer={setAnswer}
          />
        </RecallFirst>
      ) : (
        <>
          <MarkedAnswer item={variant} words={words} answer={answer} isRight={finding.isRight} />
          {"options" in variant ? null : <Explanations ids={finding.explanations} words={words} />}
          {run === undefined ? null : evidence}
          <Background belief={card.misconceptions[finding.misconception ?? ""]} source={words.source} />
        </>
      )}
    </AttemptForm>
  );
}

function verdictOn({ isRight }: ItemFinding, answer: ItemAnswer): Verdict {
  if (isRight) return { tone: "good", text: quizText.right() };
  if (answer === NOT_SURE) return { tone: "plain", text: quizText.told() };
  return { tone: "bad", text: quizText.wrong() };
}

/** Keeps the options back until the learner has thought of an answer, because recognizing one is much easier. */
function RecallFirst({ isAsked, children }: { readonly isAsked: boolean; readonly children: ReactNode }): ReactNode {
  const [isCovered, setCovered] = useState(isAsked);
  const element = useRef<HTMLDivElement>(null);
  const uncover = (): void => {
    flushSync(() => setCovered(false));
    element.current?.querySelector("input")?.focus();
  };
  return (
    <div ref={element} className={isCovered ? "quiz-recall" : undefined}>
      {isCovered ? (
        <>
          {quizText.recallFirst()}
          <button type="button" className="button-main" onClick={uncover}>
            {quizText.showOptions()}
          </button>
        </>
      ) : (
        children
      )}
    </div>
  );
}
