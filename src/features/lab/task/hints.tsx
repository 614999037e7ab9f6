import type { ReactNode } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { Inline, Prose } from "../../../ui/prose.tsx";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { findingsOf, firstFailureOf, messageOf, refusalIn } from "../../../workbench/findings/findings.ts";
import { ReferenceAnswer } from "./reference.tsx";
import type { Attempt } from "../use-attempt.ts";

interface Props {
  readonly card: BenchCard;
  readonly attempt: Attempt;
}

/** Three hints, then the reference answer. The first hint is free, and each further one needs a new, different attempt. */
export function Hints({ card, attempt }: Props): ReactNode {
  const { hints: opened, attempts, openHint: onOpen } = attempt;
  const { reference } = card;
  const level = opened + 1;
  const nextHint =
    attempts >= opened ? (
      <button type="button" onClick={onOpen}>
        {workbenchText.openHint({ level })}
      </button>
    ) : (
      <p className="wb-help">{workbenchText.hintLocked({ level })}</p>
    );
  return (
    <details className="wb-hints">
      <summary>{workbenchText.hints()}</summary>
      <FirstStep card={card} attempt={attempt} />
      <ol>
        {card.words.hints.slice(0, opened).map((hint) => (
          <li key={hint}>
            <Prose text={hint} />
          </li>
        ))}
      </ol>
      {opened >= card.words.hints.length ? null : nextHint}
      {opened < card.words.hints.length || reference === undefined ? null : (
        <ReferenceAnswer card={card} reference={reference} attempt={attempt} />
      )}
    </details>
  );
}

/** The first check that still fails, and where its evidence is. A check that has come true since the last report is skipped. */
function FirstStep({ card, attempt: { report, met, isSolved } }: Props): ReactNode {
  const isOpen = (id: string): boolean => card.questionOf?.[id] === undefined && !met.includes(id);
  const stillOpen = report && { ...report, findings: report.findings.filter(({ id }) => isOpen(id)) };
  const failed =
    refusalIn(report) ?? firstFailureOf(card, stillOpen) ?? findingsOf(card, stillOpen).find(({ passed }) => !passed);
  const id =
    report === undefined ? card.checks.find((check) => isOpen(check) && !card.guards?.includes(check)) : failed?.id;
  const title = card.words.checks[id ?? ""]?.title;
  if (title === undefined || isSolved) return null;
  const next = failed === undefined ? "" : messageOf(card, failed).message;
  return (
    <p className="wb-first-step">
      <Inline text={workbenchText.startWith({ check: title, next })} />
    </p>
  );
}
