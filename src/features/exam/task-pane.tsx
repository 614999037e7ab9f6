import type { PaperSheet, TaskSheet } from "@workbook/labs";
import type { ReactNode } from "react";
import { Inline, Prose } from "../../ui/prose.tsx";
import { type ExamAttempt, examStore, withFlagToggled } from "../../kinds/exam/exam-attempt.ts";
import { gap, separator } from "../../text/join.ts";
import { paperText } from "./text/paper.ts";

interface Props {
  readonly sheet: PaperSheet;
  readonly attempt: ExamAttempt;
  /** Types a line. Absent until the terminal is open. */
  readonly onLogIn: ((line: string) => void) | undefined;
}

/** The list of tasks, and the one that is shown. */
export function TaskPane({ sheet: { id, tasks }, attempt, onLogIn }: Props): ReactNode {
  const task = tasks[attempt.shown - 1];
  if (task === undefined) return null;
  const { number, title, weight } = task;
  const show = (shown: number): void => examStore.change(id, (stored) => ({ ...stored, shown }));
  return (
    <section className="wb-panel wb-guide" aria-label={paperText.tasks()}>
      <div className="wb-scroll exam-tasks">
        <ol className="exam-list">
          {tasks.map((listed, index) => (
            <li key={listed.id}>
              <TaskButton
                task={listed}
                state={attempt.tasks[index]}
                isShown={listed === task}
                onShow={() => show(listed.number)}
              />
            </li>
          ))}
        </ol>
        <div key={number} className="wb-scroll" tabIndex={0} role="group" aria-label={paperText.task({ number })}>
          <div className="exam-task-head">
            <h3>
              <Inline text={paperText.taskHeading({ number, title })} />
            </h3>
            <small>{paperText.weight({ weight: weight.toFixed(1) })}</small>
          </div>
          <Host task={task} login={attempt.login} onLogIn={onLogIn} />
          <div className="wb-task">
            <Prose text={task.task} />
          </div>
        </div>
      </div>
      <footer className="wb-check-bar exam-steps">
        <button type="button" disabled={number === 1} onClick={() => show(number - 1)}>
          {paperText.previous()}
        </button>
        <button
          type="button"
          aria-pressed={attempt.tasks[number - 1]?.isFlagged}
          onClick={() => examStore.change(id, withFlagToggled)}
        >
          <Flag /> {paperText.flag()}
        </button>
        <button type="button" disabled={number === tasks.length} onClick={() => show(number + 1)}>
          {paperText.next()}
        </button>
      </footer>
    </section>
  );
}

interface ButtonProps {
  readonly task: TaskSheet;
  readonly state: ExamAttempt["tasks"][number] | undefined;
  readonly isShown: boolean;
  readonly onShow: () => void;
}

function TaskButton({ task: { number, title, weight }, state, isShown, onShow }: ButtonProps): ReactNode {
  const isStarted = (state?.commands.length ?? 0) > 0;
  const isFlagged = state?.isFlagged === true;
  const description = [
    title + separator("period").trim(),
    isStarted ? paperText.started() : "",
    isFlagged ? paperText.flagged() : "",
  ]
    .join(gap())
    .trim();
  return (
    <button type="button" title={description} aria-pressed={isShown} data-started={isStarted} onClick={onShow}>
      {number} <small>{paperText.percent({ percent: Math.round(weight) })}</small>
      {isFlagged ? <Flag /> : null}
    </button>
  );
}

function Host({
  task,
  login,
  onLogIn,
}: Pick<Props, "onLogIn"> & { readonly task: TaskSheet; readonly login: number | null }): ReactNode {
  const line = `ssh ${task.host}`;
  const remoteHost = login === task.number ? "here" : "other";
  const location = login === null ? "base" : remoteHost;
  return (
    <p className="exam-host" data-place={location}>
      <code>{line}</code>
      {login === null ? (
        <button type="button" disabled={onLogIn === undefined} onClick={() => onLogIn?.(line)}>
          {paperText.logIn()}
        </button>
      ) : (
        <span>
          <Inline text={location === "here" ? paperText.onHost() : paperText.onOtherHost({ number: login })} />
        </span>
      )}
    </p>
  );
}

function Flag(): ReactNode {
  return (
    <svg className="exam-flag" viewBox="0 0 12 12" aria-hidden="true">
      <path d="M2 1h9L8.5 4 11 7H3.3v4.5H2z" />
    </svg>
  );
}
