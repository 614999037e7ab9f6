import type { Finding, Report, Submission } from "@workbook/labs";
import { type ReactNode, use } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { Inline } from "../../ui/prose.tsx";
import { watchText } from "../text/watch.ts";
import { formatClock } from "../cluster/clock.ts";
import { messageOf, storyLine } from "../findings/findings.ts";
import { ReplayContext } from "./replay-request.ts";
import { PlayButton, WatchButton } from "./watch.tsx";

interface Props {
  readonly card: BenchCard;
  /** What was graded, which may no longer be what is in the editor. */
  readonly submission: Submission;
}

/** A button that plays the test run that a failed check's numbers come from: all of it if it has faults, or else its clip. */
export function WatchTestRun({ card, submission, finding }: Props & { readonly finding: Finding }): ReactNode {
  const { failure } = use(ReplayContext);
  const { id: check, drawn } = finding;
  const label = watchText.watchTest();
  if (card.hasStory && drawn !== undefined)
    return <WatchButton label={label} request={{ first: { submission, check, drawn }, offered: [], finding }} />;
  return failure?.finding.id === check && !failure.isShown ? <PlayButton label={label} onPlay={failure.show} /> : null;
}

/** The events of the test run that the feedback quotes, ending with the failure. */
export function FailureStory({ card, report }: Pick<Props, "card"> & { readonly report: Report }): ReactNode {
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
