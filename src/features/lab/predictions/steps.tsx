import type { Answer, Finding, Prediction, Submission } from "@workbook/labs";
import { type ReactNode, type SubmitEvent, use, useRef, useState } from "react";
import { labelsOf, partIn } from "../../../ui/answers/answer.ts";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";
import type { Session } from "../../../runtime/protocol/session.ts";
import { watchText } from "../../../workbench/text/watch.ts";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { findingsOf } from "../../../workbench/findings/findings.ts";
import type { Attempt } from "../use-attempt.ts";
import {
  isOnlyAbout,
  ReplayContext,
  type ReplayRequest,
  replayRequestFor,
} from "../../../workbench/watch/replay-request.ts";
import { WatchButton } from "../../../workbench/watch/watch.tsx";
import { Comparison } from "./comparison.tsx";
import { entriesOf, withRow } from "./entries.ts";
import { RowFields } from "./row-fields.tsx";

interface Props {
  readonly card: BenchCard;
  readonly attempt: Attempt;
  readonly session: Session;
  readonly question: Prediction;
}

type Feedback =
  | { readonly kind: "checking" }
  | { readonly kind: "failed"; readonly message: string }
  | {
      readonly kind: "differs";
      readonly predicted: Answer | undefined;
      readonly observed: Answer | undefined;
      readonly findings: readonly Finding[];
    };

/** A large table, asked one row at a time with feedback after each. It is stored and graded as one answer. */
export function Steps(props: Props): ReactNode {
  const { card, attempt, question } = props;
  const { rows, row, done, feedback, goTo, edit, check, giveUp, accept, replay } = useSteps(props);
  const labelOf = labelsOf(card, question.id);
  const heading = useRef<HTMLHeadingElement>(null);
  const main = useRef<HTMLButtonElement>(null);
  const next = [...rows.slice(rows.indexOf(row)), ...rows].find((rowId) => !done.includes(rowId));
  const isDone = done.includes(row);
  const continueLabel = next === undefined ? workbenchText.checkAll() : workbenchText.nextRow();
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (!isDone) return check();
    if (next === undefined) return attempt.check();
    goTo(next);
    heading.current?.focus();
  };
  return (
    <form className="wb-steps" data-row={row} data-done={isDone} onSubmit={submit}>
      <RowList rows={rows} row={row} done={done} goTo={goTo} />
      <h5 ref={heading} tabIndex={-1}>
        <small>{workbenchText.row({ row: rows.indexOf(row) + 1, all: rows.length })}</small>{" "}
        <Inline text={labelOf(row)} />
      </h5>
      <RowFields
        key={row}
        name={`${card.id}-${question.id}-${row}`}
        question={question}
        row={row}
        labelOf={labelOf}
        value={partIn(attempt.answers[question.id], row)}
        onAnswer={edit}
      />
      <p className="wb-step-buttons">
        <button ref={main} type="submit" className="button-main" disabled={attempt.checking.state === "running"}>
          {isDone ? continueLabel : workbenchText.checkRow()}
        </button>
        {isDone ? null : (
          <button type="button" onClick={giveUp}>
            {card.phrases.notSure}
          </button>
        )}
        {isDone || feedback?.kind === "differs" ? <WatchButton label={watchText.watchRow()} request={replay} /> : null}
        <span role="status">{isDone ? `✓ ${workbenchText.rowCorrect()}` : statusOf(feedback)}</span>
      </p>
      {feedback?.kind === "differs" ? (
        <div ref={reveal} className="wb-step-feedback">
          <Comparison
            key={feedback.findings.length}
            card={card}
            question={question}
            row={row}
            predicted={feedback.predicted}
            observed={feedback.observed}
            findings={feedback.findings}
            submission={submissionForRow(props, row)}
            onAccept={() => {
              accept();
              main.current?.focus();
            }}
          />
        </div>
      ) : null}
    </form>
  );
}

function RowList({ rows, row, done, goTo }: Pick<StepsState, "rows" | "row" | "done" | "goTo">): ReactNode {
  return (
    <div className="wb-step-list" role="group" aria-label={workbenchText.rows()}>
      {rows.map((rowId, index) => (
        <button
          key={rowId}
          type="button"
          data-row={rowId}
          data-done={done.includes(rowId)}
          aria-pressed={rowId === row}
          aria-label={
            done.includes(rowId)
              ? workbenchText.rowDone({ row: index + 1 })
              : workbenchText.row({ row: index + 1, all: rows.length })
          }
          onClick={() => goTo(rowId)}
        >
          {done.includes(rowId) ? "✓" : index + 1}
        </button>
      ))}
    </div>
  );
}

function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}

function statusOf(feedback: Feedback | undefined): string {
  if (feedback === undefined) return "";
  if (feedback.kind === "failed") return workbenchText.checkFailed({ why: feedback.message });
  if (feedback.kind === "checking") return workbenchText.checking({ count: 1 });
  return feedback.findings.length === 0 ? "" : workbenchText.rowDiffers();
}

/** The reference answer with the learner's row in it, so that any failure is about that row. */
function submissionForRow({ card, attempt, question }: Props, row: string): Submission {
  const { files = {}, commands = [], answers = {} } = card.reference ?? {};
  const learnerRow = partIn(attempt.answers[question.id], row) ?? [];
  return { files, commands, answers: { ...answers, [question.id]: withRow(answers[question.id], row, learnerRow) } };
}

interface StepsState {
  readonly rows: readonly string[];
  readonly row: string;
  readonly done: readonly string[];
  readonly feedback: Feedback | undefined;
  readonly goTo: (row: string) => void;
  readonly edit: (value: Answer) => void;
  readonly check: () => void;
  readonly giveUp: () => void;
  readonly accept: () => void;
  /** The experiment of this row, where it has one. */
  readonly replay: ReplayRequest | undefined;
}

function useSteps(props: Props): StepsState {
  const { card, attempt, session, question } = props;
  const answer = attempt.answers[question.id];
  const reference = card.reference?.answers[question.id];
  const entries = entriesOf(question, answer, String);
  const referenceEntries = entriesOf(question, reference, String);
  const rows = [...new Set(referenceEntries.map((entry) => entry.row))];
  const matchesReference = (rowId: string): boolean =>
    entries.every((entry, index) => entry.row !== rowId || entry.text === referenceEntries[index]?.text);
  const [done, setDone] = useState(() =>
    rows.filter((rowId) => partIn(answer, rowId) !== undefined && matchesReference(rowId)),
  );
  const [row, setRow] = useState(rows.find((rowId) => !done.includes(rowId)) ?? rows[0] ?? "");
  const [feedback, setFeedback] = useState<Feedback>();
  /** Counts the learner's actions, so that the result of a check that they have moved on from is dropped. */
  const generation = useRef(0);
  const show = (shown: Feedback | undefined): void => {
    generation.current += 1;
    setFeedback(shown);
  };
  const finish = (): void => {
    show(undefined);
    setDone((before) => [...before, row]);
  };
  const store = (value: Answer | undefined): void => attempt.answer(question.id, withRow(answer, row, value ?? []));
  const runner = use(ReplayContext);
  const replay = replayRequestFor(card, `${question.id}/${row}`, feedback?.kind === "differs" ? feedback.findings : []);
  const start = (findings: readonly Finding[]): void => {
    const run = replayRequestFor(card, `${question.id}/${row}`, findings);
    // A run for the whole table would give the other rows away, so it starts by itself only for the last one.
    const isLast = rows.every((rowId) => rowId === row || done.includes(rowId));
    if (run !== undefined && (isLast || isOnlyAbout(card, run))) runner.play(run);
  };
  const grade = async (hasGivenUp: boolean): Promise<void> => {
    show({ kind: "checking" });
    const startedGeneration = generation.current;
    const checked = await session.check(submissionForRow(props, row));
    if (generation.current !== startedGeneration) return;
    if (checked.kind !== "report") return show(checked.kind === "failed" ? checked : undefined);
    const observed = checked.observed[question.id];
    const findings = hasGivenUp ? [] : findingsOf(card, checked.report, question.id).filter(({ passed }) => !passed);
    start(findings);
    if (!hasGivenUp && checked.report.passed) return finish();
    show({ kind: "differs", predicted: hasGivenUp ? undefined : answer, observed, findings });
  };
  const accept = (): void => {
    store(partIn((feedback?.kind === "differs" ? feedback.observed : undefined) ?? reference, row));
    finish();
  };
  return {
    rows,
    row,
    done,
    feedback,
    accept,
    replay,
    goTo: (rowId) => {
      show(undefined);
      runner.hide();
      setRow(rowId);
    },
    edit: (value) => {
      if (feedback?.kind !== "differs") show(undefined);
      setDone(done.filter((rowId) => rowId !== row));
      store(value);
    },
    check: () => {
      if (!matchesReference(row)) return void grade(false);
      start([]);
      accept();
    },
    giveUp: () => void grade(true),
  };
}
