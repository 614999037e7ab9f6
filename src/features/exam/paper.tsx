import Link from "@docusaurus/Link";
import type { PaperSheet } from "@workbook/labs";
import { type ReactNode, useState } from "react";
import { exportProgress } from "../../ui/export-progress.ts";
import { DrawStatus, Failure } from "../../workbench/practice/draw-status.tsx";
import { LeftOut } from "./choice/left-out.tsx";
import { useStored } from "../../workbench/practice/use-attempts.ts";
import { Inline } from "../../ui/prose.tsx";
import { ifReadable } from "../../runtime/storage/attempt-store.ts";
import { type ExamAttempt, examStore, newAttempt, withoutClock } from "../../kinds/exam/exam-attempt.ts";
import { examText } from "./text/exam.ts";
import { noticesText } from "../../text/notices.ts";
import { paperText } from "./text/paper.ts";
import { download } from "../../ui/download.ts";
import { useFirstFocus } from "../../workbench/practice/use-first-focus.ts";
import { useReply } from "../../workbench/practice/use-reply.ts";
import { ExamBench } from "./exam-bench.tsx";
import { Result } from "./result.tsx";
import "./exam.lazy.css";

const RULES = ["hosts", "tools", "order", "help", "saved"] as const;

/** A paper's cover, the attempt at it, or its result. */
export function Paper({ id }: { readonly id: string }): ReactNode {
  const { reply } = useReply("openSheet", id);
  const stored = useStored(examStore, id);
  const attempt = ifReadable(stored);
  const isRunning = attempt?.isFinished === false;
  // An attempt that another tab starts or imports must not run its clock in this one.
  const [isOpenedHere, setOpenedHere] = useState(isRunning);
  if (isOpenedHere && !isRunning) setOpenedHere(false);
  const start = (started: ExamAttempt): void => {
    examStore.put(started);
    setOpenedHere(true);
  };
  if (reply?.kind === "failed") {
    return (
      <Page title={examText.title()}>
        <Failure why={reply.message} />
      </Page>
    );
  }
  if (reply?.kind !== "sheet") return <DrawStatus state="busy" />;
  const { sheet } = reply;
  if (isRunning) return <ExamBench sheet={sheet} attempt={attempt} isOpenedHere={isOpenedHere} />;
  return (
    <Page key={attempt?.id} title={sheet.title}>
      {stored !== undefined && "damaged" in stored ? <DamagedWork text={stored.damaged} /> : null}
      {examStore.isUnsaved(id) ? <UnsavedResult /> : null}
      {attempt === undefined ? <Cover sheet={sheet} onStart={start} /> : <Result attempt={attempt} />}
    </Page>
  );
}

function Page({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  const heading = useFirstFocus();
  return (
    <div className="paper">
      <p className="paper-back">
        <Link to="/exam/">← {paperText.back()}</Link>
      </p>
      <h1 ref={heading} className="practice-heading" tabIndex={-1}>
        {title}
      </h1>
      {children}
    </div>
  );
}

interface CoverProps {
  readonly sheet: PaperSheet;
  readonly onStart: (attempt: ExamAttempt) => void;
}

function Cover({ sheet, onStart }: CoverProps): ReactNode {
  const { tasks, minutes, passPercent, leftOut } = sheet;
  const facts = { count: tasks.length, minutes, passPercent };
  const attempt = newAttempt(sheet, `${paperText.welcome()}\n`);
  return (
    <div className="paper-cover">
      <p className="paper-lead">{leftOut === undefined ? paperText.facts(facts) : paperText.partialFacts(facts)}</p>
      <LeftOut {...sheet} />
      <ul>
        {RULES.map((rule) => (
          <li key={rule}>
            <Inline text={paperText[`rule.${rule}`]()} />
          </li>
        ))}
      </ul>
      <p className="progress-buttons">
        <button type="button" className="button-main" onClick={() => onStart(attempt)}>
          {paperText.start()}
        </button>
        <button type="button" className="button-quiet" onClick={() => onStart(withoutClock(attempt))}>
          {paperText.startUntimed()}
        </button>
      </p>
      <p className="practice-note">{examText.disclaimer()}</p>
    </div>
  );
}

function UnsavedResult(): ReactNode {
  return (
    <div className="warning" role="alert">
      <p>{paperText.unsaved()}</p>
      <button type="button" className="button-quiet" onClick={exportProgress}>
        {noticesText.download()}
      </button>
    </div>
  );
}

function DamagedWork({ text }: { readonly text: string }): ReactNode {
  return (
    <div className="warning" role="alert">
      <p>{paperText.damaged()}</p>
      <button type="button" className="button-quiet" onClick={() => download("exam-damaged.txt", text, "text/plain")}>
        {paperText.download()}
      </button>
    </div>
  );
}
