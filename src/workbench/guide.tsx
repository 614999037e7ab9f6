import { type ReactNode, useEffect, useRef } from "react";
import { type BenchCard, mainActivityOf } from "../components/card.ts";
import { GivenFiles } from "../components/prediction-form.tsx";
import type { Session } from "../session/session.ts";
import { workbenchText } from "../text/workbench.ts";
import { BeforeAndAfter } from "./before-and-after.tsx";
import { Brief } from "./brief.tsx";
import { CheckBar } from "./check-bar.tsx";
import { CheckList } from "./check-panel.tsx";
import { Questions } from "./questions/questions.tsx";
import { RunGrid } from "./result/run-grid.tsx";
import type { Attempt } from "./use-attempt.ts";
import { Watch } from "./watch/watch.tsx";

interface Props {
  readonly card: BenchCard;
  readonly attempt: Attempt;
  readonly session: Session;
  readonly isDocked: boolean;
  /** Set while the lab shows no cluster. */
  readonly openCluster: (() => void) | undefined;
}

/**
 * The task, its questions, its checks and the hints. After a check, it scrolls to the first thing that needs attention.
 * Beside the dock it continues the lab's box in the chapter, which already shows the task.
 */
export function Guide({ card, attempt, session, isDocked, openCluster }: Props): ReactNode {
  const list = useRef<HTMLDivElement>(null);
  const { checking, report } = attempt;
  useEffect(() => {
    if (checking.state === "running")
      list.current?.querySelector(".wb-checks:has(.wb-runs)")?.scrollIntoView({ block: "nearest" });
    if (checking.state !== "done") return;
    const selectors = [
      ...["not-simulated", "failed", "differs", "unanswered"].map((state) => `[data-state="${state}"]`),
      ".wb-checks",
    ];
    const first = selectors.map((selector) => list.current?.querySelector(selector)).find(Boolean);
    first?.scrollIntoView({ block: isDocked ? "nearest" : "start" });
  }, [checking.state, isDocked]);
  const isForm = mainActivityOf(card) === "answers";
  useEffect(() => {
    if (!isDocked) return;
    // The button that started the lab is gone.
    if (document.activeElement === document.body) list.current?.focus({ preventScroll: true });
    if (isForm) list.current?.querySelector(".wb-question")?.scrollIntoView({ block: "nearest" });
  }, [isDocked, isForm]);
  const work = (
    <>
      <Questions card={card} attempt={attempt} session={session} />
      <Watch card={card} />
      <CheckList card={card} attempt={attempt}>
        <RunGrid card={card} attempt={attempt} />
      </CheckList>
      {attempt.isSolved ? (
        <BeforeAndAfter card={card} session={session} isNew={report?.passed === true && card.schedules < 2} />
      ) : null}
    </>
  );
  const bar = <CheckBar card={card} session={session} attempt={attempt} />;
  if (isDocked) {
    return (
      <>
        <div ref={list} className="wb-inline" tabIndex={-1} data-ready>
          {openCluster === undefined ? null : <GivenFiles files={card.files} />}
          {work}
          {openCluster === undefined ? null : (
            <button type="button" className="button-text" onClick={openCluster}>
              {workbenchText.openCluster()}
            </button>
          )}
        </div>
        {bar}
      </>
    );
  }
  return (
    <section className="wb-panel wb-guide" aria-label={workbenchText.task()} data-checked={checking.state}>
      <div ref={list} className="wb-scroll" tabIndex={0} role="group" aria-label={workbenchText.task()}>
        <Brief card={card} />
        {work}
      </div>
      {bar}
    </section>
  );
}
