import { durationText, type SubTaskResult, type TaskResult } from "@workbook/labs";
import type { ReactNode } from "react";
import { Inline, Prose } from "../../ui/prose.tsx";
import { paperText } from "./text/paper.ts";
import { ReadChapter } from "../../workbench/practice/read-chapter.tsx";
import { Script } from "../../workbench/practice/script.tsx";

/** One task of a result: its points by sub-task, and a solution beside the learner's commands. */
export function TaskReview({ task, isOpen }: { readonly task: TaskResult; readonly isOpen: boolean }): ReactNode {
  const { number, title, points, maxPoints, commands, limit, notSimulated } = task;
  const warnings = [
    ...task.brokenRules.flatMap(({ title: rule, observed }) => [
      paperText.brokenRule({ rule }),
      paperText.observed({ observed }),
    ]),
    ...(limit === undefined ? [] : [paperText.limit({ limit })]),
    ...(notSimulated.length === 0 ? [] : [paperText.notSimulated(), ...notSimulated]),
  ];
  return (
    <details className="paper-task" open={isOpen}>
      <summary>
        <span>
          <Inline text={paperText.taskHeading({ number, title })} />
        </span>
        <span className="practice-note">{durationText(task.seconds)}</span>
        <b className={`verdict verdict-${verdictOf(task)}`}>{paperText.points({ points, maxPoints })}</b>
      </summary>
      <p className="practice-note">
        {task.competency} · {paperText.weight({ weight: task.weight.toFixed(1) })}
      </p>
      <Prose text={task.task} />
      <ul className="paper-parts">
        {task.subTasks.map((part) => (
          <SubTask key={part.id} part={part} />
        ))}
      </ul>
      {warnings.length === 0 ? null : (
        <div className="warning">
          <Prose text={warnings.join("\n\n")} />
        </div>
      )}
      <div className="paper-commands">
        <div>
          <h3>{paperText.yourCommands()}</h3>
          {commands.length === 0 ? (
            <p className="practice-note">{paperText.noCommands()}</p>
          ) : (
            <Script lines={commands} />
          )}
        </div>
        <div>
          <h3>{paperText.solution()}</h3>
          <Script lines={task.solution} />
        </div>
      </div>
      <Prose text={task.explanation} />
      <p>
        <ReadChapter id={task.chapter} />
      </p>
    </details>
  );
}

function verdictOf({ points, maxPoints }: TaskResult): string {
  if (points === maxPoints) return "correct";
  return points === 0 ? "wrong" : "incomplete";
}

function SubTask({
  part: { title, passed, points, maxPoints, observed },
}: {
  readonly part: SubTaskResult;
}): ReactNode {
  return (
    <li data-passed={passed}>
      <span role="img" aria-label={passed ? paperText.subTaskPassed() : paperText.subTaskFailed()}>
        {passed ? "✓" : "✗"}
      </span>
      <div>
        <Inline text={title} />
        {passed || observed === "" ? null : (
          <div className="practice-note">
            <Inline text={paperText.observed({ observed })} />
          </div>
        )}
      </div>
      <span className="practice-note">{paperText.points({ points, maxPoints })}</span>
    </li>
  );
}
