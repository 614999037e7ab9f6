import type { Answer, Finding, Prediction, Submission } from "@workbook/labs";
import { type ReactNode, useState } from "react";
import { labelsOf } from "../../../ui/answers/answer.ts";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { Misconception } from "../result/misconception.tsx";
import { messageOf } from "../../../workbench/findings/findings.ts";
import { entriesOf, type Entry } from "./entries.ts";

interface Props {
  readonly card: BenchCard;
  readonly question: Prediction;
  readonly predicted: Answer | undefined;
  /** What the experiment showed. Where it does not measure this question, the reference answer is shown under its own name. */
  readonly observed: Answer | undefined;
  /** Limits the comparison to one row of a table. */
  readonly row?: string;
  /** The failed checks of this question. */
  readonly findings: readonly Finding[];
  readonly submission: Submission;
  /** Replaces the learner's answer with the observed one. */
  readonly onAccept: () => void;
}

/** A prediction beside what really happens. A calculation keeps its result back until it is asked for, so that the learner can try again. */
export function Comparison(props: Props): ReactNode {
  const { card, question, row, findings, submission, onAccept } = props;
  const isCalculation = card.kind === "calculation";
  const isObserved = !isCalculation && props.observed !== undefined;
  const [isShown, setShown] = useState(!isCalculation || findings.length === 0);
  const advice = findings
    .filter(({ reason }) => !WITHOUT_ADVICE.has(reason))
    .map((finding) => messageOf(card, finding).message);
  const misconception = findings.find((finding) => finding.misconception !== undefined)?.misconception;
  const lines = differences(props).filter((line) => (row ?? line.row) === line.row);
  // A single row is already named above the comparison.
  const rowLabel = row === undefined ? "" : labelsOf(card, question.id)(row);
  const shorten = (label: string): string => label.slice(rowLabel.length).replace(/^ · /, "");
  const hasLabels = lines.some(({ label }) => shorten(label) !== "");
  const acceptLabel = isObserved ? workbenchText.acceptObserved() : workbenchText.acceptCorrect();
  return (
    <div className="wb-comparison">
      <table data-kind={question.kind}>
        <thead>
          <tr>
            {hasLabels ? (
              <th scope="col">
                <span className="visually-hidden">{workbenchText.question()}</span>
              </th>
            ) : null}
            <th scope="col">{isCalculation ? workbenchText.yourAnswer() : workbenchText.predicted()}</th>
            <th scope="col">{isObserved ? workbenchText.observed() : workbenchText.correctAnswer()}</th>
          </tr>
        </thead>
        <tbody>
          {lines.map(({ id, label, text, observed }) => (
            <tr key={id}>
              {hasLabels ? (
                <th scope="row">
                  <Inline text={shorten(label)} />
                </th>
              ) : null}
              <td>
                <Inline text={text === "" ? card.phrases.notSure : text} />
              </td>
              <td data-observed>
                {isShown ? <Inline text={observed === "" ? workbenchText.none() : observed} /> : "?"}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {[...new Set(advice)].map((text) => (
        <p key={text}>
          <Inline text={text} />
        </p>
      ))}
      {isShown ? <Misconception lab={card.id} submission={submission} id={misconception} /> : null}
      <button type="button" className="wb-accept" onClick={isShown ? onAccept : () => setShown(true)}>
        {isShown ? acceptLabel : workbenchText.tellAnswers()}
      </button>
    </div>
  );
}

/** These messages only ask for an answer, which the comparison already offers. */
const WITHOUT_ADVICE: ReadonlySet<string> = new Set(["not-sure", "unanswered", "incomplete"]);

/** The lines to show. In a table the grader decides which cells are wrong, because it may accept more than the reference answer. */
function differences({
  card,
  question,
  predicted,
  observed,
  findings,
}: Props): readonly (Entry & { readonly observed: string })[] {
  const labelOf = labelsOf(card, question.id);
  const right = entriesOf(question, observed ?? card.reference?.answers[question.id], labelOf);
  const lines = entriesOf(question, predicted, labelOf).map((entry, index) => ({
    ...entry,
    observed: right[index]?.text ?? "",
  }));
  if (question.kind !== "table" && question.kind !== "classes") return lines;
  const wrong = findings.flatMap(({ cells = [] }) => cells.filter((cell) => !cell.isRight));
  if (wrong.length === 0) return lines;
  return lines.filter(({ id }) => wrong.some((cell) => cell.id === id || cell.id.startsWith(`${id}/`)));
}
