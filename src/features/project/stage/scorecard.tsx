import "./project.lazy.css";
import type { ReactNode } from "react";
import type { StageCard } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";
import type { RunResults } from "../../../runtime/protocol/evaluation.ts";
import { projectText } from "../text/project.ts";
import { refusalIn } from "../../../workbench/findings/findings.ts";
import type { CheckedWork } from "../../../workbench/findings/checked-work.ts";
import { StageLink, useProjectPage } from "./stage-link.tsx";

export interface ScorecardProps {
  readonly stage: StageCard;
  readonly attempt: CheckedWork;
  /** The checks that have a row. */
  readonly listed: readonly string[];
  /** Draws the rows of these checks. Those in `met` are known to pass without a report. */
  readonly rowsOf: (checks: readonly string[], met: readonly string[]) => ReactNode;
}

/** The checks of the stages so far. An earlier stage is folded unless it fails, and the open ones come first. */
export function Scorecard({ stage, attempt, listed, rowsOf }: ScorecardProps): ReactNode {
  const { report, runs = [], passes } = attempt;
  const met = passes ? listed : passedSoFar(stage, runs);
  const passed = report?.findings.filter((finding) => finding.passed).map(({ id }) => id) ?? met;
  const isChecked = report !== undefined && refusalIn(report) === undefined;
  const page = useProjectPage(stage.scorecard[0]?.id ?? "");
  const stages = stage.scorecard.slice(0, stage.number).map((entry, index) => {
    const checks = entry.checks.map(({ id }) => id).filter((id) => listed.includes(id));
    const count = checks.filter((id) => passed.includes(id)).length;
    const hasFailed = isChecked && count < checks.length;
    return { entry, number: index + 1, checks, count, hasFailed, isOpen: hasFailed || index + 1 === stage.number };
  });
  const ordered = stages.toSorted((a, b) => Number(b.isOpen) - Number(a.isOpen) || b.number - a.number);
  return (
    <>
      <ol className="project-scorecard">
        {ordered.map(({ entry, number, checks, count, hasFailed, isOpen }) => {
          const isCurrent = number === stage.number;
          return (
            <li key={entry.id} data-stage={number} aria-current={isCurrent ? "step" : undefined}>
              <details open={isOpen}>
                <summary>
                  <Inline text={projectText.stage({ number, title: entry.title })} />
                  <b data-result={hasFailed ? "failed" : count === checks.length ? "passed" : "open"}>
                    {isChecked || count > 0
                      ? projectText.share({ count, total: checks.length })
                      : projectText.notChecked()}
                  </b>
                </summary>
                {rowsOf(checks, met)}
                {isCurrent ? null : <StageLink stage={entry}>{projectText.openStage({ number })}</StageLink>}
              </details>
            </li>
          );
        })}
      </ol>
      <p className="wb-help">
        <a href={page}>{projectText.wholeProject()}</a>
      </p>
    </>
  );
}

/** The checks whose test runs are all over and have passed. */
function passedSoFar({ turns }: StageCard, runs: RunResults): readonly string[] {
  const open = turns.filter((_, index) => runs[index] !== true).flat();
  return turns.flat().filter((id) => !open.includes(id));
}
