import { type ReactNode, useEffect, useRef } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import type { Session } from "../../../runtime/protocol/session.ts";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { Brief } from "./brief.tsx";
import { CheckBar } from "../result/check-bar.tsx";
import { CheckList, Explanation } from "../result/check-panel.tsx";
import { firstFailureOf } from "../../../workbench/findings/findings.ts";
import { Hints } from "./hints.tsx";
import { NextStep } from "./next-step.tsx";
import { Questions } from "../predictions/questions.tsx";
import { FirstFailure } from "../result/first-failure.tsx";
import { RunGrid } from "../result/run-grid.tsx";
import type { Attempt } from "../use-attempt.ts";
import { Watch } from "../../../workbench/watch/watch.tsx";

interface Props {
  readonly card: BenchCard;
  readonly attempt: Attempt;
  readonly session: Session;
  /** Whether the ending is shown, which has the next step. */
  readonly hasEnding: boolean;
  readonly onRun: ((commands: string) => void) | undefined;
  readonly onStartOver: () => void;
}

/** What needs attention after a check of work that has no failure, the most urgent first. */
const ATTENTION = ["differs", "unanswered"].map((state) => `[data-state="${state}"]`);

/** The task, its questions, its checks and the hints. After a check, it scrolls to the first thing that needs attention. */
export function Guide({ card, attempt, session, hasEnding, onRun, onStartOver }: Props): ReactNode {
  const list = useRef<HTMLDivElement>(null);
  const { checking } = attempt;
  const failure = firstFailureOf(card, attempt.report);
  // Elsewhere, the learner carries out the experiment with Apply or in the terminal.
  const isOnlyQuestions = !card.takesCommands && !card.files.some((file) => file.isEditable);
  useEffect(() => {
    if (checking.state === "running") list.current?.querySelector(".wb-runs")?.scrollIntoView({ block: "nearest" });
    if (checking.state !== "done") return;
    const first = [...ATTENTION, ".wb-checks"].map((selector) => list.current?.querySelector(selector)).find(Boolean);
    if (list.current?.querySelector(".wb-failure")) list.current.scrollTo({ top: 0, behavior: "instant" });
    else first?.scrollIntoView({ block: "nearest" });
  }, [checking.state]);
  return (
    <section className="wb-panel wb-guide" aria-label={workbenchText.task()} data-checked={checking.state}>
      <div ref={list} className="wb-scroll" tabIndex={0} role="group" aria-label={workbenchText.task()}>
        <FirstFailure card={card} attempt={attempt} onStartOver={onStartOver}>
          {failure === undefined ? null : <Explanation card={card} attempt={attempt} finding={failure} />}
        </FirstFailure>
        <Brief card={card} onRun={onRun} />
        <Questions card={card} attempt={attempt} session={session} />
        {isOnlyQuestions ? <Watch card={card} /> : null}
        <CheckList card={card} attempt={attempt}>
          <RunGrid card={card} attempt={attempt} />
        </CheckList>
      </div>
      <CheckBar card={card} session={session} attempt={attempt}>
        <Hints card={card} attempt={attempt} />
        {attempt.isSolved && !hasEnding ? <NextStep lab={card.id} stage={card.stage} /> : null}
      </CheckBar>
    </section>
  );
}
