import "./result.lazy.css";
import type { Finding, Report } from "@workbook/labs";
import type { CSSProperties, ReactNode } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { Inline } from "../../ui/prose.tsx";
import { workbenchText } from "../text/workbench.ts";
import { findingsOf, isForfeited } from "./findings.ts";

interface Props {
  readonly card: BenchCard;
  readonly checks: readonly string[];
  readonly report: Report | undefined;
  /** The checks that are known to hold without a report. */
  readonly met?: readonly string[];
  /** The check whose failure is being told. Each of the other failures has a button that asks for it. */
  readonly told: string | undefined;
  readonly onTell: (check: string) => void;
}

const MARKS = { "not-yet": "○", passed: "✓", failed: "✗" };

/** The requirements of a stage or an incident. */
export function CheckRows({ card, checks, report, met = [], told, onTell }: Props): ReactNode {
  return (
    <ul className="wb-findings" data-judged={report !== undefined}>
      {checks.map((id, position) => {
        const finding = findingsOf(card, report).find((candidate) => candidate.id === id);
        const state = readState(finding, report === undefined && met.includes(id));
        const style = { "--position": position } as CSSProperties;
        return (
          <li key={id} className={`wb-finding is-${state}`} data-check={id} data-state={state} style={style}>
            <p>
              <span aria-hidden="true">{MARKS[state]}</span>{" "}
              <strong>
                <Inline text={card.words.checks[id]?.title ?? id} />
              </strong>{" "}
              <span className="visually-hidden">{workbenchText[state === "not-yet" ? "notYet" : state]()}</span>{" "}
              {state === "failed" && finding?.blockedBy === undefined ? (
                <button type="button" className="button-text" aria-current={id === told} onClick={() => onTell(id)}>
                  {workbenchText.why()}
                </button>
              ) : null}
            </p>
          </li>
        );
      })}
    </ul>
  );
}

/** A goal that was reached by breaking a rule stays open, because only that rule has failed. */
function readState(finding: Finding | undefined, isMet: boolean): keyof typeof MARKS {
  if (finding?.passed ?? isMet) return "passed";
  return finding === undefined || isForfeited(finding) ? "not-yet" : "failed";
}
