import { type KeyboardEvent, type RefObject, useRef, useState } from "react";
import type { QuestionJudge } from "./use-judge.ts";

interface Options {
  readonly text: string;
  readonly onChange: (text: string) => void;
  readonly complete: QuestionJudge["complete"];
}

interface FieldCompletion {
  /** The words that fit, if there are several. They are listed until the text changes. */
  readonly candidates: readonly string[];
  readonly request: () => void;
  readonly onKeyDown: (event: KeyboardEvent) => void;
}

interface Listed {
  readonly text: string;
  readonly candidates: readonly string[];
}

/** Users of a shell press Tab twice for the candidates, so only the third in a row moves the focus. */
const TABS_IN_A_ROW_MAX = 2;

/** Completes the word before the cursor. Tab still leaves an empty field, and any field with Shift or after Esc. */
export function useCompletion(
  field: RefObject<HTMLTextAreaElement | null>,
  { text, onChange, complete }: Options,
): FieldCompletion {
  const [listed, setListed] = useState<Listed>();
  const tabsLeft = useRef(TABS_IN_A_ROW_MAX);
  const request = async (): Promise<void> => {
    const input = field.current;
    if (input === null) return;
    input.focus();
    const { value, selectionEnd: cursor } = input;
    const completion = await complete(value.slice(0, cursor));
    // The learner may have typed on while the worker was loading.
    if (completion === undefined || field.current?.value !== value) return;
    input.setRangeText(completion.insert, cursor, cursor, "end");
    setListed({ text: input.value, candidates: completion.options });
    onChange(input.value);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== "Tab" || event.shiftKey || text.trim() === "" || tabsLeft.current === 0) {
      tabsLeft.current = event.key === "Escape" ? 0 : TABS_IN_A_ROW_MAX;
      return;
    }
    event.preventDefault();
    tabsLeft.current--;
    void request();
  };
  return {
    candidates: listed?.text === text ? listed.candidates : [],
    request: () => void request(),
    onKeyDown,
  };
}
