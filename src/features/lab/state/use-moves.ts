import { useEffect, useRef } from "react";
import type { Gesture } from "../model/state.ts";
import type { RunningLab } from "./use-loop.ts";

/** Typing has ended after this pause, and then gets its reply. */
const PAUSE_MILLIS = 900;

interface Moves {
  readonly onType: (path: string, text: string) => void;
  /** An edit by the picture. */
  readonly onWrite: (path: string, text: string) => void;
  readonly onPointerDown: () => void;
}

/** Tries a level's file at each edit, and tells the loop when a gesture ends. */
export function useMoves({ card, attempt, loop }: RunningLab): Moves {
  const isPointerDown = useRef(false);
  const pause = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => {
    const listeners = new AbortController();
    const release = (): void => {
      isPointerDown.current = false;
      if (loop.state().gesture?.kind === "dragging") loop.setGesture(undefined);
    };
    for (const event of ["pointerup", "pointercancel"]) addEventListener(event, release, listeners);
    return () => {
      listeners.abort();
      clearTimeout(pause.current);
    };
  }, [loop]);
  const edit = (path: string, text: string, gesture: Gesture["kind"] | undefined): void => {
    clearTimeout(pause.current);
    if (gesture === "typing") pause.current = setTimeout(loop.setGesture, PAUSE_MILLIS, undefined);
    loop.setGesture(gesture);
    attempt.edit(path, text);
    if (!card.takesCommands) loop.tryFiles();
  };
  return {
    onType: (path, text) => edit(path, text, "typing"),
    onWrite: (path, text) => edit(path, text, isPointerDown.current ? "dragging" : undefined),
    onPointerDown: () => (isPointerDown.current = true),
  };
}
