// The second page of `npm run pictures`: the workspace with only its task pane filled, after a failed check.
import "../../src/workbench/studio.lazy.css";
import type { Report, Submission } from "@workbook/labs";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import type { BenchCard } from "../../src/runtime/protocol/card.ts";
import type { Session } from "../../src/runtime/protocol/session.ts";
import { Guide } from "../../src/features/lab/task/guide.tsx";
import { needsCluster, Panes } from "../../src/workbench/panes/panes.tsx";
import type { Attempt } from "../../src/features/lab/use-attempt.ts";

/** A failure of the work comes before a wrong answer to a question. */
const FAILURES = [".wb-failure", '[data-state="differs"]', '[data-state="unanswered"]'];
const PARTS = { "the first failure": "h3, h4", "the next step": ".wb-advice:has(p), .wb-accept, .wb-question > p" };

const root = createRoot(document.body.appendChild(document.createElement("main")));
const ignore = (): void => undefined;

async function partsOutOfView(card: BenchCard, submission: Submission, report: Report): Promise<readonly string[]> {
  await Promise.allSettled([...document.fonts].map((font) => font.load()));
  const task = (
    <Guide
      card={card}
      attempt={attemptOf(submission, report)}
      session={{} as Session}
      hasEnding={false}
      onRun={ignore}
      onStartOver={ignore}
    />
  );
  const panes = { task, files: null, cluster: null, terminal: needsCluster(card) ? <div /> : null };
  flushSync(() => root.render(null));
  flushSync(() =>
    root.render(
      <div className="studio">
        <header className="studio-bar" />
        <Panes card={card} panes={panes} front="task" onFront={ignore} />
      </div>,
    ),
  );
  const failure = FAILURES.map((selector) => document.querySelector(selector)).find(Boolean);
  return Object.entries(PARTS).flatMap(([name, selector]) => {
    const part = failure?.querySelector(selector);
    if (!part) return `${name} is missing`;
    return isInView(part) ? [] : `${name} is out of view`;
  });
}

function attemptOf(submission: Submission, report: Report): Attempt {
  return {
    checkedSubmission: submission,
    files: submission.files,
    answers: submission.answers as Attempt["answers"],
    checking: { state: "done", share: 1, runs: [], checked: { kind: "report", report, observed: {}, millis: 0 } },
    report,
    observed: {},
    met: [],
    isSolved: false,
    hints: 0,
    attempts: 1,
    stageWork: undefined,
    edit: ignore,
    answer: ignore,
    accept: ignore,
    check: ignore,
    openHint: ignore,
    isChanged: () => false,
    work: () => Promise.resolve(submission),
    reset: () => Promise.resolve(false),
  };
}

/** Whether nothing clips or covers the element's top and bottom. */
function isInView(element: Element): boolean {
  const { left, width, top, bottom } = element.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
}

Object.assign(globalThis, { partsOutOfView });
