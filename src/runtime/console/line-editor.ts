import { replacesOffer, selectionOf, type Span } from "./offer.ts";

/**
 * The state of a line editor with bash's key bindings. Editing is pure, and the caller acts on the resulting events.
 */
export interface Line {
  readonly text: string;
  readonly cursor: number;
  /** Lines entered before, the oldest first. */
  readonly history: readonly string[];
  /** Which line of the history is shown; `history.length` is the line being typed. */
  readonly historyIndex: number;
  readonly draft: string;
  readonly search: Search | null;
  /** What Ctrl-W, Ctrl-U and Ctrl-K took away last, for Ctrl-Y. */
  readonly killed: string;
  /** Set while the line is an untouched offer: the part that typing replaces, which ends at the cursor. */
  readonly selected?: Span | undefined;
}

interface Search {
  readonly query: string;
  readonly found: number;
}

export type LineEvent =
  | { readonly kind: "submit"; readonly line: string }
  | { readonly kind: "interrupt" }
  | { readonly kind: "complete"; readonly text: string; readonly cursor: number }
  | { readonly kind: "clear" }
  | { readonly kind: "leave" };

export interface LineEdit {
  readonly line: Line;
  readonly events: readonly LineEvent[];
}

/** How many lines the history keeps. Source: bash's HISTSIZE, default 500. */
export const HISTORY_MAX = 500;

export function emptyLine(history: readonly string[] = []): Line {
  const recent = history.slice(-HISTORY_MAX);
  return { text: "", cursor: 0, history: recent, historyIndex: recent.length, draft: "", search: null, killed: "" };
}

/** Takes what a terminal sends: keys, sequences, pasted text. */
export function applyInput(line: Line, data: string): LineEdit {
  let next = line;
  const events: LineEvent[] = [];
  const keys = keysOf(data);
  for (const index of keys.keys()) {
    const edited = applyKey(next, keys, index);
    next = edited.line;
    events.push(...edited.events);
  }
  return { line: next, events };
}

/** Presses one of the keys that arrived together. Those after it tell whether it begins a pasted command. */
export function applyKey(line: Line, keys: readonly string[], index: number): LineEdit {
  const key = keys[index] ?? "";
  const offered = selectionOf(key);
  if (offered !== undefined) return withoutEvents({ ...line, cursor: offered.end, selected: offered });
  const { selected } = line;
  if (selected === undefined) return line.search === null ? press(line, key) : pressInSearch(line, key);
  const touched = { ...line, selected: undefined };
  const { start, end } = selected;
  if (isPrintable(key) && replacesOffer(line.text.slice(0, start), keys.slice(index).join("")))
    return press(cut(touched, 0, line.text.length), key);
  if (start < end && DELETE_KEYS.includes(key)) return withoutEvents(cut(touched, start, end));
  return press(isPrintable(key) || key === "\t" ? cut(touched, start, end) : touched, key);
}

const DELETE_KEYS = ["\x7f", "\b", "\x1b[3~"];

/** Puts text in at the cursor, as a completion does. */
export function insert(line: Line, text: string): Line {
  const next = line.text.slice(0, line.cursor) + text + line.text.slice(line.cursor);
  return { ...line, text: next, cursor: line.cursor + text.length };
}

// oxlint-disable-next-line no-control-regex
const KEY_PATTERN = /\x1b\[20[01]~|\x1b\[[0-9;]*[A-Za-z~]|\x1bO[A-Z]|\x1b[a-z\x7f]|\r\n|[\s\S]/gu;

/** Splits terminal input into keys. An escape sequence or a CRLF counts as one key. */
export function keysOf(data: string): readonly string[] {
  return data.match(KEY_PATTERN) ?? [];
}

type Move = (line: Line) => Line;

const KEY_BINDINGS: Readonly<Record<string, Move>> = {
  // Left or Ctrl-B, and Right or Ctrl-F.
  "\x1b[D": (line) => moveTo(line, charBefore(line)),
  "\x02": (line) => moveTo(line, charBefore(line)),
  "\x1b[C": (line) => moveTo(line, charAfter(line)),
  "\x06": (line) => moveTo(line, charAfter(line)),
  // Home or Ctrl-A.
  "\x1b[H": (line) => moveTo(line, 0),
  "\x1bOH": (line) => moveTo(line, 0),
  "\x1b[1~": (line) => moveTo(line, 0),
  "\x01": (line) => moveTo(line, 0),
  // End or Ctrl-E.
  "\x1b[F": (line) => moveTo(line, line.text.length),
  "\x1bOF": (line) => moveTo(line, line.text.length),
  "\x1b[4~": (line) => moveTo(line, line.text.length),
  "\x05": (line) => moveTo(line, line.text.length),
  // Alt-B or Ctrl-Left, and Alt-F or Ctrl-Right.
  "\x1bb": (line) => moveTo(line, wordBefore(line)),
  "\x1b[1;5D": (line) => moveTo(line, wordBefore(line)),
  "\x1bf": (line) => moveTo(line, wordAfter(line)),
  "\x1b[1;5C": (line) => moveTo(line, wordAfter(line)),
  // Backspace and Delete.
  "\x7f": (line) => cut(line, charBefore(line), line.cursor),
  "\b": (line) => cut(line, charBefore(line), line.cursor),
  "\x1b[3~": (line) => cut(line, line.cursor, charAfter(line)),
  // Ctrl-W or Alt-Backspace, then Ctrl-U, Ctrl-K and Ctrl-Y.
  "\x17": (line) => kill(line, wordBefore(line), line.cursor),
  "\x1b\x7f": (line) => kill(line, wordBefore(line), line.cursor),
  "\x15": (line) => kill(line, 0, line.cursor),
  "\x0b": (line) => kill(line, line.cursor, line.text.length),
  "\x19": (line) => insert(line, line.killed),
  // Up or Ctrl-P, and Down or Ctrl-N.
  "\x1b[A": (line) => showHistoryEntry(line, line.historyIndex - 1),
  "\x1bOA": (line) => showHistoryEntry(line, line.historyIndex - 1),
  "\x10": (line) => showHistoryEntry(line, line.historyIndex - 1),
  "\x1b[B": (line) => showHistoryEntry(line, line.historyIndex + 1),
  "\x1bOB": (line) => showHistoryEntry(line, line.historyIndex + 1),
  "\x0e": (line) => showHistoryEntry(line, line.historyIndex + 1),
  // Ctrl-R.
  "\x12": (line) => ({ ...line, search: { query: "", found: line.history.length } }),
};

function press(line: Line, key: string): LineEdit {
  const move = KEY_BINDINGS[key];
  if (move !== undefined) return withoutEvents(move(line));
  switch (key) {
    case "\r":
    case "\n":
    case "\r\n":
      return submit(line);
    case "\x03": // Ctrl-C
      return { line: { ...emptyLine(line.history), killed: line.killed }, events: [{ kind: "interrupt" }] };
    case "\x04": // Ctrl-D
      return line.text === ""
        ? { line, events: [{ kind: "leave" }] }
        : withoutEvents(cut(line, line.cursor, charAfter(line)));
    case "\t":
      return { line, events: [{ kind: "complete", text: line.text, cursor: line.cursor }] };
    case "\x0c": // Ctrl-L
      return { line, events: [{ kind: "clear" }] };
    default:
      return withoutEvents(isPrintable(key) ? insert(line, key) : line);
  }
}

/** Ctrl-R: each key narrows the search; any other editing key takes the line that was found. */
function pressInSearch(line: Line, key: string): LineEdit {
  const { search } = line;
  if (search === null) return press(line, key);
  if (key === "\x12") return withoutEvents(searchHistory(line, search.query, search.found - 1));
  if (key === "\x7f" || key === "\b")
    return withoutEvents(searchHistory(line, search.query.slice(0, -1), line.history.length - 1));
  if (key === "\x07" || key === "\x1b") return withoutEvents({ ...line, search: null });
  if (isPrintable(key))
    return withoutEvents(searchHistory(line, search.query + key, Math.min(search.found, line.history.length - 1)));
  return press({ ...line, search: null }, key);
}

function searchHistory(line: Line, query: string, from: number): Line {
  for (let index = from; index >= 0; index--) {
    const text = line.history[index] ?? "";
    if (query !== "" && text.includes(query)) {
      return { ...line, text, cursor: text.length, historyIndex: index, search: { query, found: index } };
    }
  }
  return { ...line, search: { query, found: line.search?.found ?? line.history.length } };
}

function submit(line: Line): LineEdit {
  const { text } = line;
  const isNew = text.trim() !== "" && text !== line.history.at(-1);
  const history = isNew ? [...line.history, text] : line.history;
  return { line: { ...emptyLine(history), killed: line.killed }, events: [{ kind: "submit", line: text }] };
}

function showHistoryEntry(line: Line, index: number): Line {
  if (index < 0 || index > line.history.length) return line;
  const draft = line.historyIndex === line.history.length ? line.text : line.draft;
  const text = index === line.history.length ? draft : (line.history[index] ?? "");
  return { ...line, text, cursor: text.length, historyIndex: index, draft };
}

function withoutEvents(line: Line): LineEdit {
  return { line, events: [] };
}

function moveTo(line: Line, cursor: number): Line {
  return { ...line, cursor };
}

function cut(line: Line, from: number, to: number): Line {
  return { ...line, text: line.text.slice(0, from) + line.text.slice(to), cursor: from };
}

function kill(line: Line, from: number, to: number): Line {
  return from === to ? line : { ...cut(line, from, to), killed: line.text.slice(from, to) };
}

/** One character back; a pair of surrogates is one character. */
function charBefore({ text, cursor }: Line): number {
  const isPair = cursor > 1 && /[\uDC00-\uDFFF]/.test(text.charAt(cursor - 1));
  return Math.max(0, cursor - (isPair ? 2 : 1));
}

function charAfter({ text, cursor }: Line): number {
  const isPair = /[\uD800-\uDBFF]/.test(text.charAt(cursor));
  return Math.min(text.length, cursor + (isPair ? 2 : 1));
}

function wordBefore({ text, cursor }: Line): number {
  return /\S*\s*$/.exec(text.slice(0, cursor))?.index ?? 0;
}

function wordAfter({ text, cursor }: Line): number {
  return cursor + (/^\s*\S*/.exec(text.slice(cursor))?.[0].length ?? 0);
}

function isPrintable(key: string): boolean {
  const code = key.codePointAt(0) ?? 0;
  return !key.startsWith("\x1b") && code >= 32 && code !== 127;
}
