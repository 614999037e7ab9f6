import type { ReactNode } from "react";
import { type ExamAttempt, examStore, withExtraTime, millisLeft, withoutClock } from "../../kinds/exam/exam-attempt.ts";
import { paperText } from "./text/paper.ts";
import { stopwatch } from "../../workbench/practice/stopwatch.ts";
import { useFirstFocus } from "../../workbench/practice/use-first-focus.ts";

interface Props {
  readonly attempt: ExamAttempt;
  /** The time that the paper allows. */
  readonly minutes: number;
}

/** The clock warns for this share of the time. */
const WARNING_SHARE = 0.1;

export function ExamClock({ attempt, minutes }: Props): ReactNode {
  const left = millisLeft(attempt);
  if (left === Infinity) return <span className="wb-help">{paperText.untimed()}</span>;
  const added = extensionOf(minutes);
  return (
    <>
      <span className="exam-clock" role="timer" data-low={left <= minutes * 60_000 * WARNING_SHARE}>
        {paperText.timeLeft({ time: stopwatch(left) })}
      </span>
      <button type="button" onClick={() => examStore.change(attempt.id, (stored) => withExtraTime(stored, added))}>
        {paperText.extend({ minutes: added })}
      </button>
      <ClockOff id={attempt.id} />
    </>
  );
}

/** Takes the place of the tasks. Its heading takes the focus, so that a key meant for the terminal presses no button. */
export function TimeUp({ attempt, minutes, onFinish }: Props & { readonly onFinish: () => void }): ReactNode {
  const heading = useFirstFocus();
  const added = extensionOf(minutes);
  return (
    <div className="studio-wait exam-over">
      <h3 ref={heading} className="practice-heading" tabIndex={-1}>
        {paperText.timeUp()}
      </h3>
      <p>{paperText.timeUpHelp()}</p>
      <p className="progress-buttons">
        <button type="button" className="button-main" onClick={onFinish}>
          {paperText.finishNow()}
        </button>
        <button type="button" onClick={() => examStore.change(attempt.id, (stored) => withExtraTime(stored, added))}>
          {paperText.extendBy({ minutes: added })}
        </button>
        <ClockOff id={attempt.id} />
      </p>
    </div>
  );
}

function ClockOff({ id }: { readonly id: string }): ReactNode {
  return (
    <button type="button" onClick={() => examStore.change(id, withoutClock)}>
      {paperText.clockOff()}
    </button>
  );
}

function extensionOf(minutes: number): number {
  return minutes < 60 ? 5 : 15;
}
