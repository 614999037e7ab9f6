import { type CommonText, isComplete, lookalikeHint } from "@workbook/labs";
import type { SessionFrame, Session } from "../protocol/session.ts";
import { CLEAR_SCREEN, drawLine, eraseLine, type DisplayedLine } from "./draw.ts";
import { foldLine } from "./fold.ts";
import { findTableRows, splitWideTables } from "./split-tables.ts";
import { emptyLine, insert, keysOf, type Line, type LineEvent, applyInput, applyKey } from "./line-editor.ts";
import { offerKey, type Span } from "./offer.ts";
import { PASTE_MAX } from "./paste-limit.ts";

const PROMPT = "$ ";
const CONTINUATION_PROMPT = "> ";

/** Ctrl-E and Ctrl-U. */
const CLEAR_LINE = "\x05\x15";

/** Connects a terminal to a session: shows the prompt, edits the line, and submits one command at a time. */
export interface Console {
  /** Types a line and enters it, as the learner could. */
  readonly type: (line: string) => void;
  /** Leaves a line at the prompt as an offer, in which typing replaces the `selected` part. */
  readonly offer: (line: string, selected?: Span) => void;
  /** Presses keys, such as those that were typed before the terminal had loaded. */
  readonly press: (keys: string) => void;
  /** Whether a command has been begun, and not entered yet. */
  readonly isTyping: () => boolean;
  readonly close: () => void;
}

/** The subset of xterm's API that the console needs. Headless xterm and the CLI's terminal implement it too. */
export interface Screen {
  readonly cols: number;
  write(text: string): void;
  onData(listener: (data: string) => void): { dispose(): void };
  /** Only for a screen that keeps the rows of the line being typed when its width changes, as xterm does. */
  onResize?(listener: () => void): { dispose(): void };
  clear(): void;
}

/** A screen that can have more columns than are in view. */
export interface Sideways {
  /** The columns in view, or undefined on a phone, which has too few to follow a row. */
  readonly visibleColumns: () => number | undefined;
  readonly widen: (columns: number) => void;
}

/** The part of a session that a terminal talks to. */
export interface ConsoleSession
  extends
    Pick<Session, "subscribe" | "listen" | "command" | "interrupt" | "expect" | "complete">,
    Partial<Pick<Session, "expected">> {
  state(): { readonly frame: Pick<SessionFrame, "ended" | "isBusy" | "prompt"> | undefined };
}

/** The terminal's contents as plain text, for restoring them later. */
export interface Transcript {
  text: string;
}

/** The number of characters kept. */
const TRANSCRIPT_MAX = 20_000;

export interface ConsoleOptions {
  readonly session: ConsoleSession;
  /** Whether Ctrl-D leaves the learner's own shell too, and not only one that was entered from there. */
  readonly canLeave?: boolean;
  readonly transcript?: Transcript;
  /** The lines for the arrow keys, oldest first. By default, they are the commands in the transcript. */
  readonly history?: readonly string[] | undefined;
  /** Whether long lines break between words. Otherwise the terminal breaks them at its edge. */
  readonly wrapsWords?: boolean;
  /** Set if the screen scrolls sideways. A wide table then stays whole. */
  readonly sideways?: Sideways | undefined;
  /** The sentences of hints. The page needs none, because its bundle has the catalog of its language. */
  readonly sentences?: CommonText;
  /** Called when a command starts, and when the prompt returns. */
  readonly onBusy?: (isBusy: boolean) => void;
}

interface ConsoleState {
  readonly transcript: Transcript;
  readonly screen: Screen;
  readonly session: ConsoleSession;
  readonly canLeave: boolean;
  readonly onBusy: (isBusy: boolean) => void;
  readonly wrapsWords: boolean;
  readonly sideways: Sideways | undefined;
  readonly sentences: CommonText | undefined;
  line: Line;
  shown: DisplayedLine | null;
  /** Lines of a command that is not complete yet. */
  pendingLines: string;
  /** How many lines were sent; the session says how many have ended. */
  sent: number;
  /** Whether a Tab completion is pending. Keys pressed meanwhile are applied after its text. */
  isCompleting: boolean;
  /** Keys pressed while a command ran. */
  typeAhead: string;
  /** Whether the last output left the cursor in the middle of a line, as `-o jsonpath` does. */
  isMidLine: boolean;
}

export function createConsole(screen: Screen, options: ConsoleOptions): Console {
  const {
    session,
    transcript = { text: "" },
    canLeave = false,
    onBusy = () => undefined,
    wrapsWords = false,
  } = options;
  const sent = session.state().frame?.ended ?? 0;
  const line = emptyLine(options.history ?? historyOf(transcript));
  const state: ConsoleState = {
    transcript,
    sideways: options.sideways,
    screen,
    session,
    canLeave,
    onBusy,
    wrapsWords,
    sentences: options.sentences,
    line,
    shown: null,
    pendingLines: "",
    sent,
    isCompleting: false,
    typeAhead: (session.expected?.() ?? []).map((entered) => `${entered}\n`.replaceAll("\n", "\r")).join(""),
    isMidLine: false,
  };
  show(state, transcript.text);
  const press = (keys: string): void => {
    // A command may end before subscribers are notified, and the keys buffered during it must come first.
    resumePrompt(state);
    handleKeys(state, keys);
  };
  const subscription = screen.onData((data) => (data.length > PASTE_MAX ? refusePaste(state) : press(data)));
  const resizes = redrawOnResize(state);
  const disposers = [
    session.listen((output, terminal) => (terminal === undefined ? receive(state, output) : undefined)),
    session.subscribe(() => resumePrompt(state)),
    () => subscription.dispose(),
    () => resizes?.dispose(),
  ];
  if (isBusy(state)) onBusy(true);
  else showPrompt(state);
  return {
    type: (line) => press(`${CLEAR_LINE}${line}\r`),
    offer: (line, selected) => press(CLEAR_LINE + line + offerKey(line, selected)),
    press,
    isTyping: () => state.line.text + state.pendingLines !== "" || /[^\r\n]$/.test(state.typeAhead),
    close: () => {
      for (const stop of disposers) stop();
    },
  };
}

/** The line being typed still wraps at the old width, so it is erased by that width and drawn with the new one. */
function redrawOnResize(state: ConsoleState): { dispose(): void } | undefined {
  const { screen } = state;
  let columns = screen.cols;
  return screen.onResize?.(() => {
    if (state.shown !== null && screen.cols !== columns) {
      screen.write(eraseLine(state.shown, columns));
      state.shown = null;
      draw(state);
    }
    columns = screen.cols;
  });
}

function refusePaste(state: ConsoleState): void {
  show(
    state,
    `\nworkbook: simulation limit: at most ${PASTE_MAX} characters can be pasted at once; nothing was entered\n`,
  );
  if (isBusy(state)) return;
  state.shown = null;
  draw(state);
}

/** Output can also come while the prompt is shown: from a background job, or from a chapter's Run button. */
function receive(state: ConsoleState, output: string): void {
  const { shown } = state;
  if (shown !== null) state.screen.write(eraseLine(shown, state.screen.cols));
  state.shown = null;
  if (isBusy(state)) state.onBusy(true);
  if (output.startsWith(CLEAR_SCREEN)) wipe(state);
  print(state, output.startsWith(CLEAR_SCREEN) ? output.slice(CLEAR_SCREEN.length) : output);
  if (shown !== null) resumePrompt(state);
}

function print(state: ConsoleState, output: string): void {
  if (output === "") return;
  appendToTranscript(state.transcript, output);
  state.isMidLine = !output.endsWith("\n");
  show(state, output);
}

function show(state: ConsoleState, output: string): void {
  const text = state.wrapsWords ? layOut(state, output.split("\n")).join("\n") : output;
  state.screen.write(text.replaceAll("\n", "\r\n"));
}

/** A wider table wraps, even on a screen that scrolls sideways. */
const TABLE_COLUMNS_MAX = 240;

function layOut({ screen, sideways }: ConsoleState, lines: readonly string[]): readonly string[] {
  const visible = sideways?.visibleColumns();
  // Commands are bold, so that each one stands out from the output above it.
  const format = (line: string): string =>
    line.startsWith(PROMPT) ? `\x1b[1m${line}\x1b[0m` : foldLine(line, visible ?? screen.cols);
  if (visible === undefined) return splitWideTables(lines, screen.cols).map(format);
  const isRow = findTableRows(lines);
  const rows = lines.map((line, index) => (isRow[index] === true ? line.trimEnd() : ""));
  sideways?.widen(
    Math.min(
      rows.reduce((widest, row) => Math.max(widest, row.length), 0),
      TABLE_COLUMNS_MAX,
    ),
  );
  return lines.map((line, index) => rows[index] || format(line));
}

function appendToTranscript(transcript: Transcript, text: string): void {
  const whole = transcript.text + text;
  const from = whole.length > TRANSCRIPT_MAX ? whole.indexOf("\n", whole.length - TRANSCRIPT_MAX) + 1 : 0;
  transcript.text = whole.slice(from);
}

/** Captures the command after a prompt. A bare `#` prompt is not matched, because it also starts comments. */
const PROMPT_LINE = /^(?:(?:learner@[\w.-]+)?\$|\/ #|root@[\w.-]+#) (.*)$/;

/** The lines that were entered, for the arrow keys. */
function historyOf({ text }: Transcript): readonly string[] {
  return text.split("\n").flatMap((line) => PROMPT_LINE.exec(line)?.[1] ?? []);
}

function isBusy({ session, sent }: ConsoleState): boolean {
  const { ended = 0, isBusy: isSessionBusy = false } = session.state().frame ?? {};
  return isSessionBusy || ended < sent;
}

function draw(state: ConsoleState): void {
  const { text, cursor, selected } = state.line;
  const next: DisplayedLine = { prompt: promptOf(state), text, cursor, selected };
  state.screen.write(drawLine(state.shown, next, state.screen.cols));
  state.shown = next;
}

function plainPrompt({ session }: ConsoleState): string {
  return session.state().frame?.prompt ?? PROMPT;
}

function promptOf(state: ConsoleState): string {
  if (state.line.search !== null) return `(search) '${state.line.search.query}': `;
  if (state.pendingLines !== "") return CONTINUATION_PROMPT;
  return `\x1b[1m${plainPrompt(state).trimEnd()}\x1b[0m `;
}

/** Handles keys one at a time, so that a pasted line is drawn before it runs, and later lines wait for it. */
function handleKeys(state: ConsoleState, data: string): void {
  const keys = keysOf(data);
  for (const index of keys.keys()) {
    if (isBusy(state) || state.isCompleting) {
      handleKeysWhileBusy(state, keys.slice(index).join(""));
      return;
    }
    const edited = applyKey(state.line, keys, index);
    // What an event prints belongs below the whole line, also if that has wrapped.
    state.line = { ...state.line, cursor: state.line.text.length, selected: undefined };
    if (edited.events.length > 0) draw(state);
    state.line = edited.line;
    for (const event of edited.events) handleLineEvent(state, event);
  }
  if (!isBusy(state)) draw(state);
}

function handleKeysWhileBusy(state: ConsoleState, data: string): void {
  // No command runs during a completion, so Ctrl-C is buffered and later cancels the line.
  if (data === "\x03" && !state.isCompleting) interrupt(state);
  else setTypeAhead(state, state.typeAhead + data);
}

/** Buffers keys, and reports the commands in them to the session, so that a check that starts now includes them. */
function setTypeAhead(state: ConsoleState, ahead: string): void {
  state.typeAhead = ahead;
  state.session.expect(linesIn(state, ahead));
}

function linesIn(state: ConsoleState, keys: string): readonly string[] {
  const lines: string[] = [];
  let before = "";
  for (const event of applyInput(state.line, keys).events) {
    if (event.kind !== "submit") continue;
    const whole = before + event.line;
    before = isComplete(whole) ? "" : `${whole}\n`;
    if (before === "" && whole.trim() !== "") lines.push(whole);
  }
  return lines;
}

function interrupt(state: ConsoleState): void {
  setTypeAhead(state, "");
  print(state, "^C\n");
  state.session.interrupt();
}

function handleLineEvent(state: ConsoleState, event: LineEvent): void {
  switch (event.kind) {
    case "submit":
      enter(state, event.line);
      break;
    case "complete":
      void complete(state, event);
      break;
    case "clear":
      clear(state);
      break;
    case "interrupt":
      state.screen.write("^C\r\n");
      state.pendingLines = "";
      state.shown = null;
      draw(state);
      break;
    case "leave":
      if (state.canLeave || state.session.state().frame?.prompt !== undefined) handleKeys(state, "exit\r");
      break;
  }
}

function enter(state: ConsoleState, line: string): void {
  const whole = state.pendingLines + line;
  appendToTranscript(
    state.transcript,
    `${state.pendingLines === "" ? plainPrompt(state) : CONTINUATION_PROMPT}${line}\n`,
  );
  state.screen.write("\r\n");
  state.shown = null;
  state.pendingLines = isComplete(whole) ? "" : `${whole}\n`;
  if (state.pendingLines !== "" || whole.trim() === "") draw(state);
  else if (whole.trim() === "clear") clear(state);
  else {
    print(state, lookalikeHint(whole, state.sentences));
    // The lines of a chapter's blocks end without having been sent from here.
    state.sent = (state.session.state().frame?.ended ?? 0) + 1;
    state.onBusy(true);
    state.session.command(whole);
  }
}

function wipe(state: ConsoleState): void {
  state.transcript.text = "";
  state.isMidLine = false;
  state.screen.write(CLEAR_SCREEN);
}

function clear(state: ConsoleState): void {
  wipe(state);
  state.screen.clear();
  state.shown = null;
  draw(state);
}

async function complete(
  state: ConsoleState,
  { text, cursor }: { readonly text: string; readonly cursor: number },
): Promise<void> {
  state.isCompleting = true;
  const { insert: added, options } = await state.session.complete(text, cursor);
  state.isCompleting = false;
  state.line = insert(state.line, added);
  if (added === "" && options.length > 0) {
    state.screen.write(`\r\n${options.join("  ")}\r\n`);
    state.shown = null;
  }
  showPrompt(state);
}

/** Once the last command has ended, shows the prompt again and handles the buffered keys. */
function resumePrompt(state: ConsoleState): void {
  if (isBusy(state) || state.shown !== null) return;
  state.onBusy(false);
  // The prompt takes a line of its own: else it would be drawn over what was printed last.
  if (state.isMidLine) print(state, "\n");
  showPrompt(state);
}

/** Draws the prompt, and handles the keys that have waited for it. */
function showPrompt(state: ConsoleState): void {
  draw(state);
  const { typeAhead } = state;
  setTypeAhead(state, "");
  if (typeAhead !== "") handleKeys(state, typeAhead);
}
