import { useEffect, useRef } from "react";
import type { Gesture } from "../model/grade/state.ts";
import type { RunningLab } from "./use-loop.ts";

/** After this long without a keystroke, typing counts as finished, and the level replies to it. */
const PAUSE_MILLIS = 900;

interface Moves {
  /** Called for an edit in the text editor. */
  readonly onType: (path: string, text: string) => void;
  /** Called for an edit that the learner makes by dragging or clicking in the picture. */
  readonly onWrite: (path: string, text: string) => void;
  readonly onPointerDown: () => void;
}

/**
 * Returns the handlers for edits to a level's file. Each edit is saved, and graded at once unless the level is answered
 * with commands. They also tell `loop`, which does the grading, whether the learner is still typing or dragging. That
 * is called a gesture, and `undefined` ends it.
 */
export function useMoves({ card, attempt, loop }: RunningLab): Moves {
  const isPointerDown = useRef(false);
  const pauseTimer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => {
    const listening = new AbortController();
    const release = (): void => {
      isPointerDown.current = false;
      if (loop.state().gesture?.kind === "dragging") loop.setGesture(undefined);
    };
    for (const event of ["pointerup", "pointercancel"]) addEventListener(event, release, { signal: listening.signal });
    return () => {
      listening.abort();
      clearTimeout(pauseTimer.current);
    };
  }, [loop]);
  const edit = (path: string, text: string, gesture: Gesture["kind"] | undefined): void => {
    clearTimeout(pauseTimer.current);
    if (gesture === "typing") pauseTimer.current = setTimeout(() => loop.setGesture(undefined), PAUSE_MILLIS);
    loop.setGesture(gesture);
    attempt.edit(path, text);
    if (!card.takesCommands) loop.gradeFiles();
  };
  return {
    onType: (path, text) => edit(path, text, "typing"),
    onWrite: (path, text) => edit(path, text, isPointerDown.current ? "dragging" : undefined),
    onPointerDown: () => (isPointerDown.current = true),
  };
}
