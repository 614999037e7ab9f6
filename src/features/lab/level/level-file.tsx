import { type ReactNode, type RefObject, useEffectEvent, useLayoutEffect, useMemo, useState } from "react";
import { useSize } from "../../../pictures/views/use-size.ts";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { CodeArea } from "../../../workbench/editor/code-area.tsx";
import { SizeLimit } from "../../../workbench/editor/size-limit.tsx";
import { earlyEditor } from "../../../workbench/terminal/handover.ts";
import { workbenchText } from "../../../workbench/text/workbench.ts";
import { findBeginning, listMarkedLines } from "../model/editing/bindings.ts";

interface Props {
  readonly card: BenchCard;
  readonly path: string;
  readonly text: string;
  /** The numbers of the lines to edit next, once a goal is met. Until then, the first edit's line is highlighted. */
  readonly nextLines?: readonly number[] | undefined;
  readonly onEdit: (text: string) => void;
}

/**
 * The editor for a level's file, which highlights the lines to edit. It is a plain text area, because the full
 * editor, Monaco, would underline half-typed text.
 */
export function LevelFile({ card, path, text, nextLines, onEdit }: Props): ReactNode {
  const [pane, size] = useSize();
  const markedLines = useMarkedLines(card, text, nextLines);
  useInitialCursor(pane, { card, path, text });
  const nextLine = nextLines?.[0];
  // This also runs when the height changes, because an opened hint or the panel of a won level takes some of it.
  useLayoutEffect(() => centerMarkedLines(pane.current), [pane, size?.height, nextLine]);
  return (
    <section ref={pane} className="wb-panel wb-files level-file" aria-label={workbenchText.files()}>
      <header className="wb-panel-head">
        <h3>{path}</h3>
      </header>
      <SizeLimit onEdit={onEdit}>
        {(edit) => <CodeArea path={path} text={text} markedLines={markedLines} isEditable onEdit={edit} />}
      </SizeLimit>
    </section>
  );
}

/** Places the cursor once, where the level's first edit belongs, and decides whether the editor gets the focus. */
function useInitialCursor(
  pane: RefObject<HTMLElement | null>,
  { card, path, text }: Pick<Props, "card" | "path" | "text">,
): void {
  // The editor that was shown while the level loaded hands over its selection and its focus.
  const [previousArea] = useState(() => earlyEditor(path)?.querySelector("textarea"));
  const placeCursor = useEffectEvent(() => {
    const area = pane.current?.querySelector("textarea");
    const selection = previousArea?.isConnected
      ? { start: previousArea.selectionStart, end: previousArea.selectionEnd }
      : card.level && findBeginning(card.level, text);
    if (selection !== undefined) area?.setSelectionRange(selection.start, selection.end);
    // On a touch screen, the focus would open a keyboard that covers the task.
    const hasMouse = matchMedia("(pointer: fine)").matches;
    // A level that is answered with commands leaves the focus to its terminal.
    const isFirstMoveHere = !card.takesCommands;
    const wasTypingHere = document.activeElement === previousArea;
    if ((isFirstMoveHere && hasMouse) || wasTypingHere) area?.focus({ preventScroll: true });
  });
  useLayoutEffect(() => placeCursor(), []);
}

/** The numbers of the lines to highlight. The last ones that were found stay while the file is not valid. */
function useMarkedLines(card: BenchCard, text: string, nextLines: Props["nextLines"]): readonly number[] {
  const found = useMemo(
    () => (card.level === undefined ? [] : listMarkedLines(card.level, text, nextLines)),
    [card, text, nextLines],
  );
  const [marked, setMarked] = useState(found);
  // Without `nextLines`, the lines are searched for in the text, which finds none if it is not valid.
  const hasSearchFailed = nextLines === undefined && found.length === 0;
  if (hasSearchFailed) return marked;
  if (found.join() !== marked.join()) setMarked(found);
  return marked;
}

/** Centers the highlighted lines. It scrolls only the editor, and not a phone's page. */
function centerMarkedLines(pane: HTMLElement | null): void {
  const editor = pane?.querySelector(".wb-code");
  const tops = [...(pane?.querySelectorAll<HTMLElement>(".wb-marked-line") ?? [])].map(({ offsetTop }) => offsetTop);
  if (!editor || tops.length === 0) return;
  const middle = (Math.min(...tops) + Math.max(...tops)) / 2;
  editor.scrollTop = middle - editor.clientHeight / 2;
}
