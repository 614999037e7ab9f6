import {
  type ClipboardEvent,
  type KeyboardEvent,
  type ReactNode,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
} from "react";
import { offerKey, replacesOffer } from "../../runtime/console/offer.ts";
import { PASTE_MAX } from "../../runtime/console/paste-limit.ts";
import type { CommandQueue } from "../../runtime/storage/command-queue.ts";
import { labText } from "../../text/lab.ts";
import { isComposing } from "../../ui/input-method.ts";

interface EarlyInput {
  readonly keys: string;
  readonly hasFocus: boolean;
}

/** What each prompt has that is in no stored queue. Its last line has not been entered. It outlasts a prompt that is closed or moved. */
const texts = new Map<string, string>();

/** Whether the early prompt of a lab or chapter has any text for its terminal. */
export function hasEarlyKeys(id: string): boolean {
  return Boolean(texts.get(id));
}

/** What has been typed into the early prompt of a lab or chapter, as keys for its terminal. */
export function takeEarlyKeys(id: string): EarlyInput {
  const keys = texts.get(id)?.replaceAll("\n", "\r") ?? "";
  texts.delete(id);
  const field = document.querySelector<HTMLTextAreaElement>(`[data-prompt="${id}"]`);
  const behindCaret = Array.from(field?.value.slice(field.selectionEnd) ?? "");
  const offer = field !== null && hasOffer(field) && keys === field.value ? offerKey(keys) : "";
  return { keys: keys + offer + "\x1b[D".repeat(behindCaret.length), hasFocus: document.activeElement === field };
}

/** Whether the field still has the command that it began with, and the caret is after it. */
function hasOffer({ value, dataset, selectionStart }: HTMLTextAreaElement): boolean {
  return value !== "" && value === dataset["offer"] && selectionStart === value.length;
}

/** Selects the offer if the text that is about to be inserted replaces it. */
function makeRoom(area: HTMLTextAreaElement, input: string): void {
  if (hasOffer(area) && replacesOffer(area.value, input)) area.select();
}

interface Props {
  readonly id: string;
  /** Stores the lines that are entered. A guest has none, because a link must not change the learner's own work. */
  readonly queue: CommandQueue | undefined;
  readonly takesFocus?: boolean;
  /** Whether it suggests a first command. */
  readonly suggests?: boolean;
  /** The command that it begins with, ready for Enter. */
  readonly firstLine?: string | undefined;
}

/**
 * A prompt that needs no engine. It queues what is entered until the terminal replaces it. A text area keeps the line breaks of a paste, and those that
 * are typed before the page's script has loaded.
 */
export function EarlyPrompt({ id, queue, takesFocus = false, suggests = true, firstLine = "" }: Props): ReactNode {
  const field = useRef<HTMLTextAreaElement>(null);
  const [lines, setLines] = useState<readonly string[]>([]);
  const [isRefused, setRefused] = useState(false);
  /** Takes the prompt's whole text, and leaves only its last line in the field. */
  const take = (text: string, area: HTMLTextAreaElement): void => {
    const entered = text.split("\n");
    const last = entered.pop() ?? "";
    if (entered.length > 0) queue?.write([...queue.read(), ...entered]);
    texts.set(id, queue === undefined ? text : last);
    // Setting the value would end a composition.
    if (area.value !== last) area.value = last;
    setLines(queue?.read() ?? entered);
  };
  const begin = useEffectEvent((area: HTMLTextAreaElement) => {
    const hasEntered = (queue?.read().length ?? 0) > 0;
    take(texts.get(id) ?? (area.value || (hasEntered ? "" : firstLine)), area);
  });
  useLayoutEffect(() => (field.current === null ? undefined : begin(field.current)), [id, firstLine]);
  // Not a layout effect, because it must follow the one in which Docusaurus moves the focus to the top of the page.
  useEffect(() => {
    if (takesFocus && matchMedia("(pointer: fine)").matches) field.current?.focus({ preventScroll: true });
  }, [takesFocus]);
  useLayoutEffect(() => {
    const screen = field.current?.closest("label");
    if (lines.length > 0) screen?.scrollTo(0, screen.scrollHeight);
  }, [lines.length]);
  const add = (area: HTMLTextAreaElement, end = ""): void => {
    setRefused(false);
    const before = texts.get(id) ?? "";
    take(before.slice(0, before.lastIndexOf("\n") + 1) + area.value + end, area);
  };
  const press = (event: KeyboardEvent<HTMLTextAreaElement>): void => {
    const { key, shiftKey, currentTarget, nativeEvent } = event;
    if (isComposing(nativeEvent)) return;
    // Tab cannot complete yet. If it moved the focus, the rest of the line would be lost.
    if (key === "Enter" || (key === "Tab" && !shiftKey && currentTarget.value !== "")) event.preventDefault();
    if (key === "Enter") add(currentTarget, "\n");
  };
  const paste = (event: ClipboardEvent<HTMLTextAreaElement>): void => {
    const text = event.clipboardData.getData("text/plain");
    if (text.length <= PASTE_MAX) return makeRoom(event.currentTarget, text);
    event.preventDefault();
    setRefused(true);
  };
  return (
    <label className="dock-prompt">
      {lines.map((line, index) => (
        <span key={index}>$ {line}</span>
      ))}
      {isRefused ? <span role="alert">{labText.pasteTooLong({ limit: PASTE_MAX })}</span> : null}
      <span>
        ${" "}
        <textarea
          ref={field}
          rows={1}
          wrap="off"
          data-prompt={id}
          data-offer={firstLine}
          aria-label={labText.command()}
          placeholder={lines.length > 0 || !suggests ? labText.starting() : labText.typeHere()}
          autoCapitalize="off"
          autoComplete="off"
          autoCorrect="off"
          spellCheck={false}
          onBeforeInput={({ currentTarget, data }) => makeRoom(currentTarget, data)}
          onInput={({ currentTarget }) => add(currentTarget)}
          onPaste={paste}
          onKeyDown={press}
        />
      </span>
    </label>
  );
}
