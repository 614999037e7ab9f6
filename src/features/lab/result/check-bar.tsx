import type { ReactNode } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { warmWorker } from "../../../runtime/client/new-worker.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { findingsOf, gapsIn, isForfeited, listedFindingsOf, refusalIn } from "../../../workbench/findings/findings.ts";
import type { Attempt } from "../use-attempt.ts";

interface BarProps {
  readonly card: BenchCard;
  readonly attempt: Attempt;
  readonly session: Session;
  /** The hints, and what else is at hand. */
  readonly children: ReactNode;
}

/** The check button and its verdict. It is always visible. */
export function CheckBar({ card, session, attempt, children }: BarProps): ReactNode {
  const { checking, report } = attempt;
  const isRunning = checking.state === "running";
  const statusClass = statusClassOf(card, attempt);
  return (
    <footer className={`wb-check-bar ${statusClass}`}>
      {isRunning ? (
        <button type="button" onClick={() => session.cancelCheck()}>
          {workbenchText.cancel()}
        </button>
      ) : (
        <button
          type="button"
          className={statusClass === "is-passed" ? undefined : "button-main"}
          onPointerEnter={checking.state === "idle" ? warmWorker : undefined}
          onClick={attempt.check}
        >
          {workbenchText.check()}
        </button>
      )}
      <p role="status" className="wb-verdict" data-digest={report?.digest}>
        {isRunning ? workbenchText.checking({ count: card.schedules }) : verdictOf(card, attempt)}
      </p>
      {children}
      {isRunning ? <progress value={checking.share} max={1} aria-label={workbenchText.checks()} /> : null}
    </footer>
  );
}

function statusClassOf(card: BenchCard, { isSolved, report }: Attempt): string {
  if (isSolved) return "is-passed";
  if (report === undefined) return "is-open";
  const isWorkDone = refusalIn(report) === undefined && findingsOf(card, report).every(({ passed }) => passed);
  return isWorkDone || gapsIn(card, report).length > 0 ? "is-close" : "is-failed";
}

function verdictOf(card: BenchCard, { checking: { checked }, isSolved }: Attempt): string {
  if (checked === undefined) return isSolved ? workbenchText.wasSolved() : "";
  if (checked.kind === "cancelled") return workbenchText.cancelled();
  if (checked.kind === "failed") return workbenchText.checkFailed({ why: checked.message });
  const { report } = checked;
  if (gapsIn(card, report).length > 0) return workbenchText.notJudged();
  if (refusalIn(report) !== undefined) return workbenchText.nothingJudged();
  if (report.findings.some(isForfeited)) return workbenchText.ruleBroken();
  const work = listedFindingsOf(card, report);
  const passed = work.filter((finding) => finding.passed).length;
  if (!report.passed && isSolved) return workbenchText.solvedAnyway();
  if (!report.passed && passed === work.length)
    return passed === 0 ? workbenchText.reviewAnswers() : workbenchText.onlyAnswersLeft();
  return report.passed ? workbenchText.allPassed() : workbenchText.someFailed({ passed, all: work.length });
}
