import Link from "@docusaurus/Link";
import { type ReactNode, useState } from "react";
import curricula from "../../../../docs/exam.json";
import { type ExamAttempt, examStore } from "../../../kinds/exam/exam-attempt.ts";
import { warmWorker } from "../../../runtime/client/new-worker.ts";
import { separator } from "../../../text/join.ts";
import { examText } from "../text/exam.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { paperAddress } from "../../../ui/addresses.ts";
import { DrawStatus } from "../../../workbench/practice/draw-status.tsx";
import { LeftOut } from "./left-out.tsx";
import { dateOf, useAttempts } from "../../../workbench/practice/use-attempts.ts";
import { randomSeed, useDraw } from "../../../workbench/practice/use-draw.ts";
import { confirmThen } from "../../../ui/confirm.ts";

const EXAMS = curricula.exams.map((exam) => ({
  ...exam,
  leftOut: exam.domains.flatMap(({ competencies }) =>
    competencies.flatMap((competency) => ("isLeftOut" in competency ? [competency.title] : [])),
  ),
}));

/** Buttons that generate a random exam paper, and the list of the learner's attempts. */
export function ExamChoice(): ReactNode {
  const { draw, state } = useDraw();
  const isLive = useIsHydrated();
  const [drill, setDrill] = useState("CKA/troubleshooting");
  /** `wanted` is the id of an exam, or `EXAM/DOMAIN`. */
  const start = (wanted: string): void => {
    const [exam, domain] = wanted.split("/");
    const recent = examStore.list().map(({ id }) => id);
    draw({ kind: "exam", ask: { exam, domain, seed: randomSeed(), recent } });
  };
  return (
    <div className="practice-choices">
      <ul className="entry-points" onPointerEnter={warmWorker}>
        {EXAMS.map(({ id, title, tasks, minutes, passPercent, leftOut }) => (
          <li key={id}>
            <h2>{id}</h2>
            <p>
              {examText[leftOut.length === 0 ? "paperFacts" : "partialFacts"]({ title, tasks, minutes, passPercent })}
            </p>
            <button type="button" className="button-main" disabled={!isLive} onClick={() => start(id)}>
              {examText.newPaper({ exam: id })}
            </button>
          </li>
        ))}
        <li>
          <h2>{examText.drill()}</h2>
          <p>{examText.drillFacts()}</p>
          <select
            aria-label={examText.domain()}
            value={drill}
            disabled={!isLive}
            onChange={({ target }) => setDrill(target.value)}
          >
            {curricula.exams.flatMap(({ id: exam, domains }) =>
              domains.map(({ id, title }) => (
                <option key={`${exam}/${id}`} value={`${exam}/${id}`}>
                  {exam + separator("colon") + title}
                </option>
              )),
            )}
          </select>
          <button type="button" className="button-main" disabled={!isLive} onClick={() => start(drill)}>
            {examText.newDrill()}
          </button>
        </li>
      </ul>
      <DrawStatus state={state} />
      {EXAMS.map(({ id, leftOut }) => (
        <LeftOut key={id} exam={id} leftOut={leftOut} />
      ))}
      <p className="practice-note">{examText.disclaimer()}</p>
      <Attempts />
    </div>
  );
}

function Attempts(): ReactNode {
  const attempts = useAttempts(examStore);
  if (attempts.length === 0) return null;
  return (
    <section>
      <h2>{examText.attempts()}</h2>
      {attempts.some(({ id }) => examStore.isUnsaved(id)) ? (
        <p className="warning" role="alert">
          {examText.unsaved()}
        </p>
      ) : null}
      <ul className="attempts">
        {attempts.map((attempt) => (
          <li key={attempt.id}>
            <Link to={paperAddress(attempt.id)}>{attempt.title}</Link>
            <span className="practice-note">
              {dateOf(attempt)} · <strong>{stateOf(attempt)}</strong>
            </span>
            <button
              type="button"
              className="button-quiet"
              aria-label={examText.deleteNamed({ title: attempt.title })}
              onClick={() => confirmThen(examText.deleteSure(), examText.delete(), () => examStore.remove(attempt.id))}
            >
              {examText.delete()}
            </button>
          </li>
        ))}
      </ul>
    </section>
  );
}

function stateOf({ isFinished, percent }: ExamAttempt): string {
  if (percent !== null) return examText.percent({ percent });
  return isFinished ? examText.finished() : examText.unfinished();
}
