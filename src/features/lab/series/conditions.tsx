import type { Report } from "@workbook/labs";
import type { ReactNode } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";
import type { Result } from "../model/grade/state.ts";
import { holdsIn } from "../model/steps/steps.ts";
import { levelFrameText } from "../text/level-frame.ts";

interface Props {
  readonly card: BenchCard;
  /** Undefined before the first grade. */
  readonly report?: Report | undefined;
  /** Whether the answer could not run, as an invalid file cannot, so that no check has a result. */
  readonly isUnknown?: boolean;
}

type CheckState = "met" | "open" | "broken" | "unknown";

const MARKS: Readonly<Record<CheckState, string>> = { met: "✓", open: "", broken: "✕", unknown: "?" };

/**
 * Lists a level's checks above its picture, each with a mark. A goal has to become true, whereas a guard is true from
 * the start and has to stay so.
 */
export function Conditions({ card, report, isUnknown = false }: Props): ReactNode {
  const { level, checks, guards = [], scopeChecks = [], questionOf = {}, words } = card;
  if (level === undefined) return null;
  const onlyForbidsOtherChanges = (id: string): boolean => scopeChecks.includes(id);
  const judgesQuestion = (id: string): boolean => questionOf[id] !== undefined;
  const listed = checks.filter((id) => !onlyForbidsOtherChanges(id) && !judgesQuestion(id));
  const stateOf = (id: string): CheckState => {
    if (isUnknown) return "unknown";
    if (guards.includes(id)) return stateOfGuard(id, report);
    return holdsIn(report, [id]) ? "met" : "open";
  };
  return (
    <div className="level-goal">
      <b>{levelFrameText.goal()}</b>
      <ul>
        {listed.map((id) => (
          <li key={id} data-check={id} data-state={stateOf(id)}>
            <span role="img" aria-label={levelFrameText[stateOf(id)]()}>
              {MARKS[stateOf(id)]}
            </span>
            <span>
              <Inline text={words.checks[id]?.title ?? id} />
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** A guard that fails only because another check does is not marked as broken. */
function stateOfGuard(id: string, report: Report | undefined): CheckState {
  if (report === undefined || holdsIn(report, [id])) return "met";
  const isBlocked = report.findings.some((finding) => finding.id === id && finding.blockedBy !== undefined);
  return isBlocked ? "open" : "broken";
}

/**
 * Returns the report that the marks follow. While a solved level's picture plays the repair (`isWinning`), that is the
 * report from before the winning move, so that the last goal is ticked only when the picture has shown it.
 */
export function reportInView(
  result: Result | undefined,
  { isWinning }: { readonly isWinning: boolean },
): Report | undefined {
  return isWinning ? result?.action.reportBefore : result?.report;
}
