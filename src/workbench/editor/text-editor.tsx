import type { LabWords } from "@workbook/labs";
import { type ReactNode, type RefObject, useEffect, useLayoutEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { workbenchText } from "../text/workbench.ts";
import { earlyEditor } from "../terminal/handover.ts";
import { usePreference } from "../../ui/use-preference.ts";
import type { Caret, loadMonacoEditor } from "./monaco-editor.tsx";
import { CodeArea } from "./code-area.tsx";
import { type Problem, Problems } from "./problems.tsx";
import { supportsMonaco } from "./screen.ts";
import { useSlip } from "./use-slip.ts";

interface Props {
  readonly path: string;
  readonly text: string;
  readonly files: Readonly<Record<string, string>>;
  readonly isEditable: boolean;
  /** Whether it is part of a first frame. Any other editor continues where the learner was in that one. */
  readonly isEarly?: boolean | undefined;
  readonly openingLine?: number | undefined;
  /** Where a level begins. It keeps the plain editor of the levels before it. */
  readonly markedLine?: number | undefined;
  /** Whether the text is the starter's. Only that is marked, and a slip in it may be what the learner must find. */
  readonly isStarter: boolean;
  /** The words in which to explain a slip. Without them, none is pointed out. */
  readonly phrases?: LabWords["phrases"] | undefined;
  readonly onEdit: (text: string) => void;
}

type MonacoEditor = Awaited<ReturnType<typeof loadMonacoEditor>>;

/** Set once Monaco has loaded, so that further files open in it at once. */
let loaded: MonacoEditor | undefined;

/** A plain text area that is usable at once. On a desktop, Monaco loads when it gets the focus and then replaces it, unless the learner turned it off. */
export function TextEditor({
  isEarly = false,
  isStarter,
  phrases,
  openingLine,
  markedLine,
  ...props
}: Props): ReactNode {
  const [choice, choose] = usePreference("editor");
  const isOffered = props.isEditable && markedLine === undefined && supportsMonaco();
  const isWanted = isOffered && choice !== "plain";
  const hasChosen = choice === "plain" || choice === "full";
  const frame = useRef<HTMLDivElement>(null);
  const [early] = useState(
    () => (isEarly ? undefined : caretIn(earlyEditor(props.path))) ?? caretAt(props.text, openingLine, markedLine),
  );
  useLayoutEffect(() => (early === undefined ? undefined : restoreCaret(frame.current, early)), [early]);
  const monaco = useMonaco(isWanted && !isEarly, frame, early);
  const showsMonaco = isWanted && !isEarly && monaco !== undefined;
  const [slip, marks] = useSlipAndMarks(props.path, props.text, { isStarter, markedLine, phrases });
  useLayoutEffect(() => showLine(frame.current, slip?.line), [slip]);
  useEffect(() => (markedLine === undefined ? undefined : keepCaretInView(frame.current)), [markedLine]);
  return (
    <div ref={frame} className="wb-editor">
      {showsMonaco ? (
        <monaco.Editor {...props} caret={monaco.caret} slip={slip} />
      ) : (
        <CodeArea {...props} markedLines={marks} />
      )}
      {showsMonaco ? null : <Problems path={props.path} slip={slip} />}
      {showsMonaco || (isOffered && hasChosen) ? (
        <p className="wb-editor-foot">
          <span className="wb-help">{showsMonaco ? workbenchText.editorHelp() : null}</span>
          <button type="button" className="button-text" onClick={() => choose(isWanted ? "plain" : "full")}>
            {isWanted ? workbenchText.plainEditor() : workbenchText.bigEditor()}
          </button>
        </p>
      ) : null}
    </div>
  );
}

/** The explanation of a slip takes the place of the editor's last lines, and must not hide the one that it is about. */
function showLine(container: HTMLElement | null, line: number | undefined): void {
  const editor = container?.querySelector(".wb-code");
  const row = line === undefined ? undefined : editor?.querySelectorAll(".wb-row")[line - 1];
  if (!editor || row === undefined) return;
  const hidden = row.getBoundingClientRect().bottom + LINE_HEIGHT - editor.getBoundingClientRect().bottom;
  // A line that is further down would take the cursor out of view.
  if (hidden > 0 && hidden < 5 * LINE_HEIGHT) editor.scrollTop += hidden;
}

/** A win takes most of the editor's height, and must not hide the line that earned it. */
function keepCaretInView(container: HTMLElement | null): (() => void) | undefined {
  const editor = container?.querySelector(".wb-code");
  const area = editor?.querySelector("textarea");
  if (!container || !editor || !area) return undefined;
  const observer = new ResizeObserver(() => {
    const line = area.value.slice(0, area.selectionStart).split("\n").length;
    const bottom = editor.querySelectorAll(".wb-row")[line - 1]?.getBoundingClientRect().bottom;
    const hidden = bottom === undefined ? 0 : bottom - editor.getBoundingClientRect().bottom;
    if (hidden > 0) editor.scrollTop += Math.ceil(hidden / LINE_HEIGHT) * LINE_HEIGHT;
  });
  observer.observe(container);
  return () => observer.disconnect();
}

function useSlipAndMarks(
  path: string,
  text: string,
  { isStarter, markedLine, phrases }: Pick<Props, "isStarter" | "markedLine" | "phrases">,
): readonly [slip: Problem | undefined, lines: readonly number[]] {
  const slip = useSlip(path, text, isStarter ? undefined : phrases);
  const line = isStarter ? markedLine : slip?.line;
  return [slip, line === undefined ? [] : [line]];
}

interface LoadedEditor {
  readonly Editor: MonacoEditor;
  /** Where the learner was in the text area when it was replaced. */
  readonly caret: Caret | undefined;
}

function useMonaco(
  isWanted: boolean,
  frame: RefObject<HTMLElement | null>,
  early: Caret | undefined,
): LoadedEditor | undefined {
  const [monaco, setMonaco] = useState(
    loaded === undefined ? undefined : ({ Editor: loaded, caret: early } as LoadedEditor),
  );
  useEffect(() => {
    const container = frame.current;
    if (!isWanted || monaco !== undefined || container === null) return undefined;
    const listeners = new AbortController();
    let isComposing = false;
    const replace = (): void => {
      const Editor = loaded;
      if (Editor === undefined || isComposing || listeners.signal.aborted) return;
      // In one step, so that no key arrives between reading the caret and focusing Monaco.
      flushSync(() => setMonaco({ Editor, caret: caretIn(container) }));
    };
    container.addEventListener("compositionstart", () => (isComposing = true), listeners);
    const onComposed = (): void => {
      isComposing = false;
      setTimeout(replace);
    };
    container.addEventListener("compositionend", onComposed, listeners);
    // If Monaco cannot be fetched, for example offline, the text area stays.
    const start = (): void => void load().then(replace, () => undefined);
    container.querySelector("textarea")?.addEventListener("focus", start, listeners);
    // The focus can also be on the button that has just asked for Monaco.
    if (container.contains(document.activeElement)) start();
    return () => listeners.abort();
  }, [isWanted, monaco, frame]);
  return monaco;
}

async function load(): Promise<void> {
  loaded = await (await import("./monaco-editor.tsx")).loadMonacoEditor();
}

function restoreCaret(container: HTMLElement | null, { start, end, top, hasFocus }: Caret): void {
  const area = container?.querySelector<HTMLTextAreaElement>(".wb-text");
  area?.setSelectionRange(start, end);
  area?.closest(".wb-code")?.scrollTo({ top });
  if (hasFocus) area?.focus({ preventScroll: true });
}

/** The lines that fit into the editor of a laptop, and their height in pixels. */
const VISIBLE_LINES = 14;
const LINE_HEIGHT = 18;
const TOP_PADDING = 10;

/** Scrolls a line that is out of view to near the top, because the lines above it may wrap. */
function caretAt(text: string, opening = 0, marked?: number): Caret | undefined {
  if (marked === undefined && opening < VISIBLE_LINES) return undefined;
  const line = marked ?? opening;
  const hasFocus = marked !== undefined && matchMedia("(pointer: fine)").matches;
  const start = text.split("\n", line).join("\n").length;
  return { start, end: start, top: TOP_PADDING + (line - 5) * LINE_HEIGHT, hasFocus };
}

function caretIn(container: Element | undefined): Caret | undefined {
  const area = container?.querySelector("textarea") ?? undefined;
  if (area === undefined) return undefined;
  const top = area.closest(".wb-code")?.scrollTop ?? 0;
  return { start: area.selectionStart, end: area.selectionEnd, top, hasFocus: document.activeElement === area };
}
