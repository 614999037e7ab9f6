import type { Finding } from "@workbook/labs";
import type { ReactNode } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";
import { titleOfDay } from "../../project/story/day-title.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import { watchText } from "../../../workbench/text/watch.ts";
import { yearStoryText } from "../../project/text/year-story.ts";
import { formatClock } from "../../../workbench/cluster/clock.ts";
import { messageOf, storyLine } from "../../../workbench/findings/findings.ts";
import { useFrame } from "../../../workbench/session/use-session.ts";

interface Props {
  readonly card: BenchCard;
  readonly finding: Finding;
  readonly session: Session;
}

/** Which run this is, what happens in it and when, and the check's advice. */
export function RunNotes({ card, finding, session }: Props): ReactNode {
  const { testRun, now } = useFrame(session);
  if (testRun === undefined) return null;
  const { failedAtMillis, faults, command, caveats } = testRun;
  const { title, message } = messageOf(card, finding);
  const day = titleOfDay({ project: card.stage?.project, id: testRun.day }, yearStoryText);
  const time = formatClock(now);
  const events = [
    ...faults.map((fault) => ({ at: fault.atMillis, text: storyLine(card, fault) })),
    ...(failedAtMillis === undefined ? [] : [{ at: failedAtMillis, text: card.phrases.checkFails }]),
  ].toSorted((one, other) => one.at - other.at);
  return (
    <div className="wb-panel wb-step-into-notes" tabIndex={0} role="group" aria-label={watchText.story()}>
      <p>
        <strong>
          <span aria-hidden="true">✗ </span>
          <Inline text={title} />
        </strong>
      </p>
      <p>{day === undefined ? watchText.nowInRun({ time }) : watchText.nowInDay({ time, day })}</p>
      <ol>
        {events.map(({ at, text }, index) => (
          <li key={index} data-pending={at > now}>
            <time>{formatClock(at)}</time>
            <span>
              <Inline text={text} />
            </span>
          </li>
        ))}
      </ol>
      <p>
        <Inline text={message} />
      </p>
      {command === undefined ? null : (
        <p>
          {watchText.lastCommand()} <code>{command}</code>
        </p>
      )}
      {[watchText.isCopy(), ...caveats.map((caveat) => watchText[`caveat.${caveat}`]())].map((text) => (
        <p key={text} className="wb-help">
          {text}
        </p>
      ))}
    </div>
  );
}
