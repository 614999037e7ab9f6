import { type KeyboardEvent, type MouseEvent, type ReactNode, useRef, useState } from "react";
import { quizText } from "../text/quiz.ts";
import type { GivenFile } from "../../../runtime/protocol/card.ts";
import { CodeField } from "./code-field.tsx";

interface Props {
  readonly file: GivenFile;
  /** The text to begin with, or empty for the file's own. */
  readonly draft: string;
  readonly onChange: (text: string) => void;
}

/** The last word of a line of YAML or JSON, without the quotes and brackets after it. */
const LAST_VALUE = /[^\s"'{}[\],]+(?=[\s"'{}[\],]*$)/;

/** A manifest whose lines are edited one by one. A tap or an arrow key selects a line's value, which is hard to do with a finger. */
export function ManifestField({ file, draft, onChange }: Props): ReactNode {
  const original = file.text.trimEnd().split("\n");
  const [lines, setLines] = useState(() => (draft === "" ? original : fieldsOf(draft, original)));
  const [current, setCurrent] = useState(0);
  const list = useRef<HTMLDivElement>(null);
  const change = (changed: string[]): void => {
    setLines(changed);
    onChange(`${changed.join("\n")}\n`);
  };
  const enterLine = (index: number): void => {
    const field = list.current?.querySelectorAll("textarea")[index];
    if (field === undefined) return;
    const value = LAST_VALUE.exec(field.value);
    field.focus();
    if (value !== null) field.setSelectionRange(value.index, value.index + value[0].length);
  };
  const move = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const { value, selectionStart, selectionEnd } = event.currentTarget;
    const isUp = event.key === "ArrowUp" && !value.slice(0, selectionStart).includes("\n");
    const isDown = event.key === "ArrowDown" && !value.slice(selectionEnd).includes("\n");
    if (!isUp && !isDown) return;
    event.preventDefault();
    enterLine(current + (isUp ? -1 : 1));
  };
  const point = (event: MouseEvent, index: number): void => {
    if (document.activeElement === event.currentTarget || matchMedia("(pointer: fine)").matches) return;
    event.preventDefault();
    enterLine(index);
  };
  const undo = (): void => {
    change(original);
    enterLine(current);
  };
  return (
    <div className="quiz-file">
      <p>
        <code>{file.path}</code>
        {lines.every((line, index) => line === original[index]) ? (
          quizText.chooseLine()
        ) : (
          <button type="button" className="button-text" onClick={undo}>
            {quizText.undo()}
          </button>
        )}
      </p>
      <div ref={list}>
        {lines.map((line, index) => (
          <div key={index} data-line={index + 1} data-change={line === original[index] ? undefined : "edited"}>
            <CodeField
              aria-label={quizText.line({ number: index + 1 })}
              tabIndex={index === current ? 0 : -1}
              value={line}
              onChange={(text) => change(lines.with(index, text))}
              onFocus={() => setCurrent(index)}
              onMouseDown={(event) => point(event, index)}
              onKeyDown={move}
            />
          </div>
        ))}
      </div>
    </div>
  );
}

/** There is a field for each original line, so the lines that were added share the last field that has changed. */
function fieldsOf(draft: string, original: readonly string[]): string[] {
  const lines = draft.replace(/\n$/, "").split("\n");
  const added = lines.length - original.length;
  if (added <= 0) return lines;
  const last = original.findLastIndex((line, index) => index === 0 || line !== lines[index + added]);
  return lines.toSpliced(last, added + 1, lines.slice(last, last + added + 1).join("\n"));
}
