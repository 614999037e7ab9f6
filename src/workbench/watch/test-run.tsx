import type { Report } from "@workbook/labs";
import type { ReactNode } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { Inline } from "../../ui/prose.tsx";
import { watchText } from "../text/watch.ts";
import { formatClock } from "../cluster/clock.ts";
import { messageOf, storyLine } from "../findings/findings.ts";

interface Props {
  readonly card: BenchCard;
  readonly report: Report;
}

/** The events of the test run that the feedback quotes, ending with the failure. */
export function FailureStory({ card, report }: Props): ReactNode {
  const { check, story = [], failedAtMillis = 0 } = report.failingSchedule ?? {};
  const finding = report.findings.find(({ id }) => id === check);
  if (finding === undefined || finding.blockedBy !== undefined || story.length === 0) return null;
  const { title, expected } = messageOf(card, finding);
  const since = story.findLast(({ isFault }) => isFault === true)?.atMillis ?? 0;
  const failure =
    since === 0
      ? watchText.failsHere({ expected })
      : watchText.failsAfter({ time: formatClock(failedAtMillis - since), since: formatClock(since), expected });
  const lines = [
    ...story.map((event) => [event.atMillis, storyLine(card, event)] as const),
    [failedAtMillis, failure] as const,
  ];
  return (
    <div className="wb-story">
      <h4>{watchText.story()}</h4>
      <p className="wb-help">
        <Inline text={watchText.storyOf({ check: title })} />
      </p>
      <ol>
        {lines.map(([at, text], index) => (
          <li key={index}>
            <span className="wb-story-at">{formatClock(at)}</span> <Inline text={text} />
          </li>
        ))}
      </ol>
    </div>
  );
}
