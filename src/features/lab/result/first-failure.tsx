import "../../../workbench/findings/result.lazy.css";
import { fill, gapSentence, type Report } from "@workbook/labs";
import type { ReactNode } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import {
  advisesStartingOver,
  firstFailureOf,
  gapsIn,
  messageOf,
  refusalIn,
} from "../../../workbench/findings/findings.ts";
import { StepButton } from "../step-into/step-button.tsx";
import type { Attempt } from "../use-attempt.ts";
import { WatchTestRun } from "../../../workbench/watch/test-run.tsx";
import { FailureText } from "./failure-text.tsx";

interface Props {
  readonly card: BenchCard;
  readonly attempt: Pick<Attempt, "report" | "attempts" | "checkedSubmission">;
  /** Absent where that button is always in view. */
  readonly onStartOver?: () => void;
  /** Follows the next step. */
  readonly children?: ReactNode;
}

/** The failure to deal with first, and its next step. The style sheet keeps that step in view below a text of any length. */
export function FirstFailure({ card, attempt, onStartOver, children }: Props): ReactNode {
  const { report, attempts, checkedSubmission } = attempt;
  const refusal = refusalIn(report);
  const finding = refusal ?? firstFailureOf(card, report);
  if (report === undefined || finding === undefined) return null;
  return (
    <div className="wb-failure" data-state="failed">
      <h3>
        <span aria-hidden="true">✗ </span>
        <span className="visually-hidden">{workbenchText.failed()} </span>
        <Inline text={refusal === undefined ? messageOf(card, finding).title : workbenchText.refused()} />
      </h3>
      <Gaps card={card} report={report} />
      <FailureText card={card} finding={finding} attempts={attempts}>
        {onStartOver !== undefined && advisesStartingOver(card, finding) ? (
          <button type="button" onClick={onStartOver}>
            {workbenchText.reset()}
          </button>
        ) : (
          <>
            <StepButton card={card} finding={finding} />
            <WatchTestRun card={card} submission={checkedSubmission} finding={finding} />
          </>
        )}
      </FailureText>
      <ReportNotes card={card} report={report} />
      {children}
    </div>
  );
}

interface ReportProps {
  readonly card: BenchCard;
  readonly report: Report;
}

function Gaps({ card, report }: ReportProps): ReactNode {
  const gaps = gapsIn(card, report);
  return gaps.length === 0 ? null : (
    <div className="wb-warning" data-state="not-simulated">
      <p>
        <strong>{card.phrases.notSimulated.head}</strong>
      </p>
      <ul>
        {gaps.map((gap, index) => (
          <li key={index}>
            <Inline text={gapSentence(gap, card.phrases)} />
          </li>
        ))}
      </ul>
    </div>
  );
}

/** The terminal has already shown the errors of failed commands. */
export function ReportNotes({ card, report }: ReportProps): ReactNode {
  return report.notes
    ?.filter(({ kind }) => kind !== "commandFailed")
    .map(({ kind, facts }, index) => (
      <p key={index} className="wb-warning">
        <Inline text={fill(card.phrases.notes[kind], facts, card.words.phrases)} />
      </p>
    ));
}
