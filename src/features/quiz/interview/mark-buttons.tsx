import { type ReactNode, useState } from "react";
import { dateAfter } from "../../../runtime/storage/progress.ts";
import { type InterviewMark, marksOn, withInterviewMark } from "../../../runtime/storage/work/interview-marks.ts";
import { daysBetween } from "../../../runtime/storage/work/review-queue.ts";
import { updateProgress, useProgress } from "../../../ui/use-progress.ts";
import { useSchedule } from "../review/use-schedule.ts";
import { questionsText } from "../text/questions.ts";
import { reviewText } from "../text/review.ts";
import "./mark-buttons.lazy.css";

const MARKS = ["again", "knew"] as const;

interface Props {
  readonly question: string;
  readonly repeatsInRound?: boolean;
  readonly hasShortcuts?: boolean;
  readonly onMarked: (mark: InterviewMark) => void;
}

/** "Ask me again" and "I knew it", each with the time at which it brings the question back. */
export function MarkButtons({ question, repeatsInRound = false, hasShortcuts = false, onMarked }: Props): ReactNode {
  const returns = {
    again: repeatsInRound ? reviewText.returnsInRound() : reviewText.returnsSoon(),
    knew: reviewText.returnsIn({ count: useDaysIfKnown(question) }),
  };
  const store = (mark: InterviewMark): void => {
    updateProgress((progress) => withInterviewMark(progress, question, mark, Date.now()));
    onMarked(mark);
  };
  return (
    <div className="mark-buttons">
      {MARKS.map((mark, index) => (
        <button
          key={mark}
          type="button"
          data-self-mark={mark}
          aria-keyshortcuts={hasShortcuts ? String(index + 1) : undefined}
          // A double click on "Show the answer" must not mark it unread.
          onClick={({ detail }) => (detail > 1 ? undefined : store(mark))}
        >
          {questionsText[mark]()} {hasShortcuts ? <kbd aria-hidden="true">{index + 1}</kbd> : null}
          <small>{returns[mark]}</small>
        </button>
      ))}
    </div>
  );
}

function useDaysIfKnown(question: string): number {
  const schedule = useSchedule();
  const [now] = useState(() => Date.now());
  const marks = marksOn(useProgress().progress, question);
  const at = dateAfter(marks.at(-1)?.at, now);
  return daysBetween(at, schedule([...marks, { at, isRight: true }]));
}
