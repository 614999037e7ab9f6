import { fill, type Finding, saysTheSame } from "@workbook/labs";
import { type CSSProperties, type ReactNode, useState } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";
import { watchText } from "../../../workbench/text/watch.ts";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { FailureGraphs } from "./failure-graphs.tsx";
import { findingsOf, firstFailureOf, isForfeited, messageOf, refusalIn } from "../../../workbench/findings/findings.ts";
import { listedChecksOf } from "../../../workbench/findings/listed-checks.ts";
import { Misconception } from "./misconception.tsx";
import { LazyScorecard } from "../../project/stage/lazy-project.tsx";
import { FailureText } from "./failure-text.tsx";
import { ReportNotes } from "./first-failure.tsx";
import { StepButton } from "../step-into/step-button.tsx";
import type { Attempt } from "../use-attempt.ts";
import { FailureStory, WatchTestRun } from "../../../workbench/watch/test-run.tsx";

interface Props {
  readonly card: BenchCard;
  readonly attempt: Attempt;
}

/** The checks of the learner's files and commands, below `children`. `FirstFailure` has the message that matters most. */
export function CheckList({ card, attempt, children }: Props & { readonly children?: ReactNode }): ReactNode {
  const { report } = attempt;
  const checks = listedChecksOf(card, findingsOf(card, report));
  if (checks.length === 0) return null;
  const rowsOf = (ids: readonly string[], met: readonly string[]): ReactNode => (
    <ul className="wb-findings" data-judged={report !== undefined}>
      {ids.map((id, position) => (
        <CheckLine
          key={id}
          card={card}
          attempt={attempt}
          id={id}
          position={position}
          isMet={report === undefined && met.includes(id)}
        />
      ))}
    </ul>
  );
  const notes = <Notes card={card} attempt={attempt} />;
  return (
    <section className="wb-checks" aria-label={workbenchText.checks()}>
      <h3>{workbenchText.checks()}</h3>
      {children}
      {card.stage === undefined ? (
        <>
          {rowsOf(checks, attempt.met)}
          {notes}
        </>
      ) : (
        <LazyScorecard stage={card.stage} attempt={attempt} listed={checks} rowsOf={rowsOf} notes={notes} />
      )}
    </section>
  );
}

interface LineProps extends Props {
  readonly id: string;
  readonly position: number;
  /** Whether the check is known to hold without a report. */
  readonly isMet: boolean;
}

const MARKS = { "not-yet": "○", passed: "✓", failed: "✗" };

function CheckLine({ card, attempt, id, position, isMet }: LineProps): ReactNode {
  const [opened, setOpened] = useState<Finding>();
  const finding = findingsOf(card, attempt.report).find((candidate) => candidate.id === id);
  const state = stateOf(finding, isMet);
  const hasDetails = finding !== undefined && hasOwnMessage({ card, attempt, finding });
  const isOpen = hasDetails && opened === finding;
  return (
    <li
      className={`wb-finding is-${state}`}
      data-check={id}
      data-state={state}
      style={{ "--position": position } as CSSProperties}
    >
      <p>
        <span aria-hidden="true">{MARKS[state]}</span>{" "}
        <strong>
          <Inline text={titleOf(card, id, finding)} />
        </strong>{" "}
        <span className="visually-hidden">{workbenchText[state === "not-yet" ? "notYet" : state]()}</span>{" "}
        {hasDetails ? (
          <button
            type="button"
            className="button-text"
            aria-expanded={isOpen}
            onClick={() => setOpened(isOpen ? undefined : finding)}
          >
            {watchText.details()}
          </button>
        ) : null}
      </p>
      {isOpen ? (
        <FailureText card={card} finding={finding} attempts={attempt.attempts}>
          <StepButton card={card} finding={finding} />
          <WatchTestRun card={card} submission={attempt.checkedSubmission} finding={finding} />
        </FailureText>
      ) : null}
      {finding !== undefined && (isOpen || finding.passed) ? (
        <Explanation card={card} attempt={attempt} finding={finding} />
      ) : null}
    </li>
  );
}

/** A goal that was reached by breaking a rule stays open, because only that rule has failed. */
function stateOf(finding: Finding | undefined, isMet: boolean): keyof typeof MARKS {
  if (finding?.passed ?? isMet) return "passed";
  return finding === undefined || isForfeited(finding) ? "not-yet" : "failed";
}

interface FindingProps extends Props {
  readonly finding: Finding;
}

/** Whether a check has failed for another reason than the first failure. */
function hasOwnMessage({ card, attempt, finding }: FindingProps): boolean {
  const first = firstFailureOf(card, attempt.report);
  if (finding.passed || finding.blockedBy !== undefined || first === undefined || finding === first) return false;
  return !saysTheSame(messageOf(card, first), messageOf(card, finding));
}

/** A failure can add to the title, as when a guard pays for a change out of scope. */
function titleOf(card: BenchCard, id: string, finding: Finding | undefined): string {
  return finding?.passed === false ? messageOf(card, finding).title : (card.words.checks[id]?.title ?? id);
}

/** What a check teaches. What it proves is told only in a solved lab, because it would read as praise beside a failure. */
export function Explanation({ card, attempt, finding }: FindingProps): ReactNode {
  const proves = attempt.isSolved ? card.words.checks[finding.id]?.proves : undefined;
  return (
    <>
      {proves === undefined ? null : (
        <p className="wb-proves">
          <Inline text={proves} />
        </p>
      )}
      {finding.graphs === undefined ? null : <FailureGraphs graphs={finding.graphs} />}
      <Misconception lab={card.id} submission={attempt.checkedSubmission} id={finding.misconception} />
    </>
  );
}

function Notes({ card, attempt: { report } }: Props): ReactNode {
  if (report === undefined) return null;
  if ((refusalIn(report) ?? firstFailureOf(card, report)) !== undefined)
    return <FailureStory card={card} report={report} />;
  return (
    <>
      {report.passed && report.schedules.run > 1 && card.stage === undefined ? (
        <p className="wb-help">{fill(card.phrases.bound, { count: report.schedules.run })}</p>
      ) : null}
      <ReportNotes card={card} report={report} />
    </>
  );
}
