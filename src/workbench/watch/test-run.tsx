import type { Finding, Report, Submission } from "@workbook/labs";
import type { ReactNode } from "react";
import type { BenchCard } from "../../components/card.ts";
import { Inline } from "../../components/prose.tsx";
import { watchText } from "../../text/watch.ts";
import { formatClock } from "../clock.ts";
import { messageOf, storyLine } from "../findings.ts";
import { WatchButton } from "./watch.tsx";

interface Props {
  readonly card: BenchCard;
  /** What was graded, which may no longer be what is in the editor. */
  readonly submission: Submission;
}

/** A button that plays the test run that a failed check's numbers come from. */
export function WatchTestRun({
  submission,
  finding,
}: Pick<Props, "submission"> & { readonly finding: Finding }): ReactNode {
  const { id: check, drawn } = finding;
  const request = drawn && { first: { submission, check, drawn }, offered: [], finding };
  return <WatchButton label={watchText.watchTest()} request={request} />;
}

/** The events of the test run that the feedback quotes, ending with the failure. */
export function FailureStory({ card, submission, report }: Props & { readonly report: Report }): ReactNode {
  const { check, story = [], failedAtMillis = 0 } = report.failingSchedule ?? {};
  const finding = report.findings.find(({ id }) => id === check);
  if (finding === undefined || story.length === 0) return null;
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
      <WatchTestRun submission={submission} finding={finding} />
    </div>
  );
}
