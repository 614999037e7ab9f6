import { type ReactNode, type RefObject, useEffect, useRef, useState } from "react";
import { type BenchCard, followsEdits } from "../../../runtime/protocol/card.ts";
import { Inline } from "../../../ui/prose.tsx";
import { WaitNote } from "../../../workbench/terminal/wait-note.tsx";
import type { LoopState } from "../model/grade/state.ts";
import type { RunningLab } from "../state/use-loop.ts";
import { reveal } from "../widgets/reveal.ts";
import { loopText } from "../text/loop.ts";
import type { LabReply } from "../reply/reply.ts";
import { RetryOrUndo, StartOver } from "./caption-buttons.tsx";
import { Sentences } from "./sentences.tsx";

interface Props {
  readonly lab: Pick<RunningLab, "card" | "session" | "loop" | "state" | "position">;
  readonly reply: LabReply;
  /** The button for a hint, which appears once the learner has asked for the advice. */
  readonly hint?: ReactNode;
  /** What a won level has earned. */
  readonly reward?: ReactNode;
  /** Resets the lab. Its button appears only beside a reply that advises that. */
  readonly onStartOver?: (() => void) | undefined;
}

/** Shows the reply below the picture, with buttons such as Undo. It is the lab's only live region for results. */
export function Caption({ lab, reply, hint, reward, onStartOver }: Props): ReactNode {
  const { card, session, loop, state, position } = lab;
  const failedCheckId = position.failure?.id;
  const { result, grading, isOutdated } = state;
  const caption = useRef<HTMLDivElement>(null);
  // "What should I look at?" replaces the reply by its `advice`, until the action or the failed check changes.
  const replyId = `${result?.action.number} ${failedCheckId}`;
  const [askedReplyId, setAskedReplyId] = useState<string>();
  const showsAdvice = askedReplyId === replyId && reply.advice !== undefined;
  const shown: LabReply = showsAdvice ? { tone: "plain", ...reply.advice } : reply;
  // An interim note such as "Trying it…" goes outside the live region, so that a screen reader skips it.
  const isInterim = shown.isInterim === true;
  // A reply about earlier work is dimmed. A note or an error is about the present work.
  const isDimmed = isOutdated && !isInterim && state.error === undefined;
  useScrollToReply(caption, card, result);
  // The pressed button goes away, and would take the focus with it.
  const press = (action: () => void): void => {
    caption.current?.focus();
    action();
  };
  // The style sheet and the browser tests read the `data-` attributes.
  return (
    <div
      ref={caption}
      className="lab-caption"
      tabIndex={0}
      role="group"
      aria-label={loopText.result()}
      data-tone={shown.tone}
      data-progress={shown.isProgress}
      data-outdated={isDimmed}
      data-grading={grading !== undefined}
      data-failure={failedCheckId}
      data-action={result?.action.number}
      data-digest={result?.final?.digest}
    >
      <div className="lab-caption-text">
        <div role="status">{isInterim ? null : <Sentences reply={shown} />}</div>
        {isInterim ? <Sentences reply={shown} /> : null}
        <EditedNote card={card} state={state} />
        <WaitNote session={session} says="busy" />
      </div>
      {reward}
      <div className="lab-caption-side">
        {showsAdvice && hint}
        <RetryOrUndo loop={loop} state={state} reply={shown} onPress={press} />
        <StartOver lab={lab} onStartOver={onStartOver} onPress={press} />
        {shown.advice === undefined ? null : (
          <button type="button" className="button-text" onClick={() => press(() => setAskedReplyId(replyId))}>
            {loopText.whatNext()}
          </button>
        )}
      </div>
      {isInterim && grading !== undefined ? <progress value={grading.share} aria-label={loopText.trying()} /> : null}
    </div>
  );
}

/**
 * Scrolls the reply into view after a change. A solved lab shows its ending instead, and a level that grades each
 * keystroke (`followsEdits`) must not scroll away from its editor.
 */
function useScrollToReply(caption: RefObject<HTMLElement | null>, card: BenchCard, result: LoopState["result"]): void {
  const scrolls = result?.action.kind === "change" && !result.isSolved && !followsEdits(card);
  // The effect depends on the action, so that each new change scrolls once.
  const action = scrolls ? result.action : undefined;
  useEffect(() => {
    if (action !== undefined) reveal(caption.current);
  }, [caption, action]);
}

/** Says that the files have been edited since this result, unless each edit is graded at once. */
function EditedNote({ card, state }: Pick<RunningLab, "card" | "state">): ReactNode {
  if (!state.isEdited || state.result === undefined || followsEdits(card)) return null;
  return (
    <p className="lab-edited">
      <Inline text={card.takesCommands ? loopText.editedForCommand() : loopText.edited()} />
    </p>
  );
}
