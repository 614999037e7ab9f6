import { type Finding, followed, type Sentence } from "@workbook/labs";
import { type ReactNode, useState } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";
import { watchText } from "../../../workbench/text/watch.ts";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { separator } from "../../../text/join.ts";
import { formatClock } from "../../../workbench/cluster/clock.ts";
import { messageOf } from "../../../workbench/findings/findings.ts";

interface Props {
  readonly card: BenchCard;
  readonly finding: Finding;
  readonly attempts: number;
  /** The buttons of the next step. */
  readonly children: ReactNode;
}

/** The first attempt shows only what is wrong and where to look. The right answers are revealed from the second on. */
const REVEAL_FROM_ATTEMPT = 2;

/** What a failed check expected and observed, and the next step. */
export function FailureText({ card, finding, attempts, children }: Props): ReactNode {
  const [isRevealRequested, setRevealRequested] = useState(false);
  const feedback = messageOf(card, finding);
  const isHeldBack = feedback.givesAnswer && !isRevealRequested && attempts < REVEAL_FROM_ATTEMPT;
  const hasCells = feedback.cells.length > 0;
  return (
    <>
      {isHeldBack ? null : <Line label={workbenchText.expected()} text={feedback.expected} />}
      {isHeldBack && hasCells ? null : (
        <Line label={workbenchText.observed()} text={withPlace(feedback.observed, finding)} />
      )}
      {hasCells ? <Cells card={card} feedback={feedback} isHeldBack={isHeldBack} /> : null}
      <div className="wb-advice">
        <Line label={workbenchText.next()} text={feedback.message} />
        {children}
        {isHeldBack ? (
          <button type="button" className="button-text" onClick={() => setRevealRequested(true)}>
            {workbenchText.tellAnswers()}
          </button>
        ) : null}
      </div>
    </>
  );
}

function Line({ label, text }: Readonly<Record<"label" | "text", string>>): ReactNode {
  return text === "" ? null : (
    <p className="wb-message">
      <span className="wb-message-label">{label}</span> <Inline text={text} />
    </p>
  );
}

function withPlace(text: string, { object, at }: Finding): string {
  const time = at === undefined ? undefined : watchText.intoRun({ time: formatClock(at) });
  const detail = [object, time].filter((part) => part !== undefined).join(separator("comma"));
  return detail === "" ? text : workbenchText.withDetail({ text, detail });
}

function Cells({
  card,
  feedback,
  isHeldBack,
}: {
  readonly card: BenchCard;
  readonly feedback: Sentence;
  readonly isHeldBack: boolean;
}): ReactNode {
  return (
    <ul className="wb-cells">
      {feedback.cells.map((cell) => (
        <li key={cell.id} className={cell.isRight ? "is-passed" : "is-failed"}>
          <span aria-hidden="true">{cell.isRight ? "✓" : "✗"}</span>{" "}
          <span className="visually-hidden">{cell.isRight ? workbenchText.passed() : workbenchText.failed()}</span>{" "}
          <Inline
            text={followed(cell.title, cell.answered === "" ? workbenchText.noAnswer() : cell.answered, card.phrases)}
          />
          {cell.isRight || cell.answered === "" || isHeldBack ? null : (
            <Inline
              text={workbenchText.withDetail({
                text: "",
                detail: followed(workbenchText.expected(), cell.expected, card.phrases),
              })}
            />
          )}
          {cell.message === "" || cell.message === feedback.message ? null : (
            <Inline text={workbenchText.withSentence({ text: "", sentence: cell.message })} />
          )}
        </li>
      ))}
    </ul>
  );
}
