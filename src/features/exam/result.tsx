import { durationText, type PaperResult } from "@workbook/labs";
import { type ReactNode, useEffect } from "react";
import { Failure } from "../../workbench/practice/draw-status.tsx";
import { LeftOut } from "./choice/left-out.tsx";
import { type ExamAttempt, examStore } from "../../kinds/exam/exam-attempt.ts";
import { separator } from "../../text/join.ts";
import { paperText } from "./text/paper.ts";
import { CopyLink } from "../../workbench/practice/copy-link.tsx";
import { ReadChapter } from "../../workbench/practice/read-chapter.tsx";
import { useReply } from "../../workbench/practice/use-reply.ts";
import { TaskReview } from "./task-review.tsx";
import { confirmThen } from "../../ui/confirm.ts";

/** Grades a finished attempt. Only its score is stored, so the result always has today's checks and texts. */
export function Result({ attempt: { id, tasks, percent: stored } }: { readonly attempt: ExamAttempt }): ReactNode {
  const attempts = tasks.map(({ commands, millis }) => ({ commands, seconds: Math.round(millis / 1000) }));
  const { reply, share } = useReply("gradePaper", { id, attempts });
  const percent = reply?.kind === "result" ? reply.result.percent : stored;
  useEffect(
    () => (percent === stored ? undefined : examStore.change(id, (attempt) => ({ ...attempt, percent }))),
    [id, percent, stored],
  );
  if (reply?.kind === "failed") return <Failure why={reply.message} />;
  if (reply?.kind === "result") return <ScoreReport result={reply.result} />;
  return (
    <p className="progress-sum" role="status">
      {paperText.grading()}
      <progress value={share} max={1} aria-label={paperText.grading()} />
    </p>
  );
}

export function ScoreReport({ result }: { readonly result: PaperResult }): ReactNode {
  const { id, percent, passPercent, points, maxPoints, minutes, readNext } = result;
  const passed = reachesMark(percent, result);
  const verdict = passed === true ? paperText.passed({ passPercent }) : paperText.failed({ passPercent });
  return (
    <>
      <div className="paper-score" data-passed={passed}>
        <p role="status">
          <strong>{paperText.percent({ percent })}</strong> {passed === undefined ? null : verdict}
        </p>
        <Meter percent={percent} result={result} />
        <p className="practice-note">
          {paperText.summary({ points, maxPoints, minutes, time: durationText(result.seconds) })}
        </p>
        <p className="progress-buttons">
          <CopyLink label={paperText.copyPaper()} />
          <button
            type="button"
            className="button-quiet"
            onClick={() => confirmThen(paperText.againSure(), paperText.again(), () => examStore.remove(id))}
          >
            {paperText.again()}
          </button>
        </p>
      </div>
      <LeftOut {...result} />
      <Domains result={result} />
      {readNext.length === 0 ? null : (
        <section>
          <h2>{paperText.readNext()}</h2>
          <ul className="paper-reading">
            {readNext.map(({ chapter, tasks }) => (
              <li key={chapter}>
                <ReadChapter id={chapter} />{" "}
                <span className="practice-note">
                  {paperText.forTasks({ count: tasks.length, numbers: tasks.join(separator("listComma")) })}
                </span>
              </li>
            ))}
          </ul>
        </section>
      )}
      <section>
        <h2>{paperText.tasks()}</h2>
        {result.tasks.map((task) => (
          <TaskReview key={task.id} task={task} isOpen={result.tasks.length <= OPEN_TASKS_MAX} />
        ))}
      </section>
    </>
  );
}

/** The tasks of a drill need no folding. */
const OPEN_TASKS_MAX = 3;

function Domains({ result }: { readonly result: PaperResult }): ReactNode {
  const { domains, leftOut } = result;
  if (domains.length === 1) return null;
  return (
    <section>
      <h2>{paperText.domains()}</h2>
      <table className="paper-domains">
        <thead>
          <tr>
            {[paperText.domain(), paperText.score(), paperText.pointsHead(), paperText.time()].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {domains.map(({ id, title, weight, percent, points, maxPoints, seconds }) => (
            <tr key={id}>
              <th scope="row">
                {title} <span className="practice-note">{paperText.weight({ weight })}</span>
              </th>
              <td>
                {paperText.percent({ percent })}
                <Meter percent={percent} result={result} />
              </td>
              <td>{paperText.points({ points, maxPoints })}</td>
              <td>{durationText(seconds)}</td>
            </tr>
          ))}
        </tbody>
      </table>
      {leftOut === undefined ? <p className="practice-note">{paperText.markHelp()}</p> : null}
    </section>
  );
}

/** Undefined for a partial paper, where a verdict would read as a prediction. */
function reachesMark(percent: number, { passPercent, leftOut }: PaperResult): boolean | undefined {
  return leftOut === undefined ? percent >= passPercent : undefined;
}

function Meter({ percent, result }: { readonly percent: number; readonly result: PaperResult }): ReactNode {
  const passed = reachesMark(percent, result);
  return (
    <span className="paper-meter" aria-hidden="true" data-passed={passed}>
      <span style={{ width: `${percent}%` }} />
      {passed === undefined ? null : <i style={{ left: `${result.passPercent}%` }} />}
    </span>
  );
}
