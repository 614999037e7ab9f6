// The second page of `npm run pictures`: a lab's layout with only its sentence, after a wrong answer.
import "../../src/workbench/studio.lazy.css";
import type { Report, Submission } from "@workbook/labs";
import { flushSync } from "react-dom";
import { createRoot } from "react-dom/client";
import { Layout } from "../../src/features/lab/widgets/layout.tsx";
import type { LabLoop } from "../../src/features/lab/model/loop/loop.ts";
import { findPosition } from "../../src/features/lab/model/steps/position.ts";
import type { LoopState } from "../../src/features/lab/model/grade/state.ts";
import { replyToAnswer } from "../../src/features/lab/reply/reply-to-answer.ts";
import { Caption } from "../../src/features/lab/result/caption.tsx";
import { chooseReply } from "../../src/features/lab/reply/choose-reply.ts";
import type { BenchCard } from "../../src/runtime/protocol/card.ts";
import type { Session } from "../../src/runtime/protocol/session.ts";

/** No command runs in it. */
const IDLE_SESSION = { subscribe: () => () => {}, state: () => ({}) } as unknown as Session;

const root = createRoot(document.body.appendChild(document.createElement("main")));

async function partsOutOfView(card: BenchCard, submission: Submission, report: Report): Promise<readonly string[]> {
  await Promise.allSettled([...document.fonts].map((font) => font.load()));
  const state = stateAfter(submission, report);
  const position = findPosition(card, state.result, { chosen: undefined, skipped: [] });
  const scene = { card, state, position, showsRun: true, hasQuestionMark: false };
  const reply = replyToAnswer(scene) ?? chooseReply(scene);
  const outcome = (
    <div className="wb-panel lab-outcome">
      <div className="wb-stage" />
      <Caption
        lab={{ card, session: IDLE_SESSION, loop: {} as LabLoop, state, position }}
        reply={{ ...reply, ...reply.advice }}
      />
    </div>
  );
  flushSync(() => root.render(null));
  flushSync(() =>
    root.render(
      <div className="studio">
        <header className="studio-bar" />
        <Layout card={card} guide={<div />} files={null} terminal={null} outcome={outcome} hasPicture />
      </div>,
    ),
  );
  const sentence = document.querySelector('[role="status"]')!;
  if (sentence.textContent === "") return ["the sentence is missing"];
  return isInView(sentence) ? [] : ["the sentence or its next step is out of view"];
}

function stateAfter(submission: Submission, report: Report): LoopState {
  const action = { number: 1, kind: "change", reportBefore: report } as const;
  return {
    result: { action, submission, report, final: report, isSolved: false, isTouched: true, observed: {} },
    grading: undefined,
    isOutdated: false,
    isEdited: false,
    isClusterChangedByHand: false,
    commands: [],
    commandToUndo: submission.commands.at(-1),
    error: undefined,
  } as LoopState;
}

/** Whether nothing clips or covers the element's top and bottom. */
function isInView(element: Element): boolean {
  const { left, width, top, bottom } = element.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) => element.contains(document.elementFromPoint(left + width / 2, y)));
}

Object.assign(globalThis, { partsOutOfView });
