import "./questions.lazy.css";
import type { Answer, Finding, Prediction } from "@workbook/labs";
import { type ReactNode, useRef, useState } from "react";
import { isAskedInSteps, labelsOf } from "../../../ui/answers/answer.ts";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { PredictionQuestion } from "./prediction-question.tsx";
import { Inline } from "../../../ui/prose.tsx";
import type { Session } from "../../../runtime/protocol/session.ts";
import { gap } from "../../../text/join.ts";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { findingsOf } from "../../../workbench/findings/findings.ts";
import type { Attempt } from "../use-attempt.ts";
import { Watch } from "../../../workbench/watch/watch.tsx";
import { Comparison } from "./comparison.tsx";
import { entriesOf } from "./entries.ts";
import { Steps } from "./steps.tsx";

interface Props {
  readonly card: BenchCard;
  readonly attempt: Attempt;
  readonly session: Session;
}

/** The lab's questions. An answer can be changed here at any time, and the current one is what the next check grades. */
export function Questions({ card, attempt, session }: Props): ReactNode {
  if (card.predictions.length === 0) return null;
  const title =
    card.kind === "calculation" || (card.observations ?? []).length > 0
      ? workbenchText.answers()
      : workbenchText.predictions();
  return (
    <section className="wb-questions" aria-label={title}>
      <h3>{title}</h3>
      {card.predictions.map((question) => (
        <Question key={question.id} card={card} attempt={attempt} session={session} question={question} />
      ))}
    </section>
  );
}

type QuestionProps = Props & { readonly question: Prediction };

const MARKS = { open: "○", passed: "✓", unanswered: "●", differs: "●", changed: "✎" } as const;

const UNANSWERED: ReadonlySet<string> = new Set(["unanswered", "incomplete"]);

function Question(props: QuestionProps): ReactNode {
  const { card, attempt, question } = props;
  const findings = findingsOf(card, attempt.report, question.id);
  const failed = findings.filter(({ passed }) => !passed);
  const isInSteps = isAskedInSteps(question);
  // The result stays hidden until the learner has answered, or has said that they are not sure.
  const isUnanswered =
    attempt.checkedSubmission.answers[question.id] === undefined || failed.some(({ reason }) => UNANSWERED.has(reason));
  const failedState = isUnanswered && !isInSteps ? "unanswered" : "differs";
  const checked = failed.length === 0 ? "passed" : failedState;
  const gradedState = attempt.isChanged(question.id) ? "changed" : checked;
  const state = findings.length === 0 ? "open" : gradedState;
  const heading = useRef<HTMLHeadingElement>(null);
  return (
    <div className="wb-question" data-question={question.id} data-state={state}>
      <h4 ref={heading} tabIndex={-1}>
        <span aria-hidden="true">{MARKS[state]}</span>{" "}
        <Inline text={card.words.predictions[question.id]?.ask ?? question.id} />
      </h4>
      {isInSteps && state === "differs" ? <p>{workbenchText.finishRows()}</p> : null}
      {state === "unanswered" ? <p>{workbenchText.answerFirst({ notSure: card.phrases.notSure })}</p> : null}
      {isInSteps ? (
        <Steps {...props} />
      ) : (
        <WholeAnswer
          {...props}
          failed={state === "differs" ? failed : []}
          isUnanswered={findings.length > 0 && checked === "unanswered"}
          onAccepted={() => heading.current?.focus()}
        />
      )}
      {state === "passed" ? <PassedNote card={card} findings={findings} /> : null}
    </div>
  );
}

interface WholeProps extends QuestionProps {
  readonly failed: readonly Finding[];
  /** Whether the last check found no complete answer. The fields then stay open. */
  readonly isUnanswered: boolean;
  readonly onAccepted: () => void;
}

/** The comparison stays while the learner edits the answer, so that the fields do not move. */
interface EditState {
  readonly failed: readonly Finding[];
  /** The submission that was last checked when editing began. A new check ends the editing. */
  readonly since: unknown;
}

function WholeAnswer({ card, attempt, question, failed, isUnanswered, onAccepted }: WholeProps): ReactNode {
  const answer = attempt.answers[question.id];
  const [editing, setEditing] = useState<EditState>();
  const isAsking = isUnanswered || answer === undefined;
  const edited = editing?.since === attempt.checkedSubmission ? editing : undefined;
  const isEditing = edited !== undefined || isAsking;
  const shown = edited?.failed ?? failed;
  const accept = (): void => {
    setEditing(undefined);
    attempt.accept(question.id);
    onAccepted();
  };
  const summary = isEditing ? null : <Summary card={card} question={question} answer={answer} />;
  return (
    <>
      {shown.length > 0 ? (
        <Comparison
          card={card}
          question={question}
          predicted={attempt.checkedSubmission.answers[question.id] as Answer | undefined}
          observed={attempt.observed[question.id]}
          findings={shown}
          submission={attempt.checkedSubmission}
          onAccept={accept}
        />
      ) : (
        summary
      )}{" "}
      {shown.length > 0 ? <Watch card={card} about={question.id} findings={shown} /> : null}{" "}
      {isEditing ? (
        <PredictionQuestion
          card={card}
          prediction={question}
          scope="bench"
          value={answer ?? (question.kind === "order" ? question.steps : undefined)}
          isLocked={false}
          onAnswer={(value) => {
            setEditing({ failed: shown, since: attempt.checkedSubmission });
            attempt.answer(question.id, value);
          }}
        />
      ) : null}
      {isAsking ? null : (
        <button
          type="button"
          className="button-text"
          aria-expanded={isEditing}
          onClick={() => setEditing(isEditing ? undefined : { failed, since: attempt.checkedSubmission })}
        >
          {isEditing ? workbenchText.doneEditing() : workbenchText.changeAnswer()}
        </button>
      )}
    </>
  );
}

function Summary({
  card,
  question,
  answer,
}: Pick<QuestionProps, "card" | "question"> & { readonly answer: Answer | undefined }): ReactNode {
  const entries = entriesOf(question, answer, labelsOf(card, question.id)).filter(({ text }) => text !== "");
  if (entries.length === 0) return <span className="wb-answer">{card.phrases.notSure}</span>;
  return entries.map(({ id, label, text }) => (
    <span key={id} className={label === "" ? "wb-answer" : "wb-answer is-line"}>
      {label === "" ? null : (
        <small>
          <Inline text={label} />{" "}
        </small>
      )}
      <Inline text={text} />
    </span>
  ));
}

function PassedNote({
  card,
  findings,
}: {
  readonly card: BenchCard;
  readonly findings: readonly Finding[];
}): ReactNode {
  return (
    <p className="wb-proves">
      <span className="visually-hidden">{workbenchText.rowCorrect()} </span>
      <Inline text={findings.map(({ id }) => card.words.checks[id]?.proves ?? "").join(gap())} />
    </p>
  );
}
