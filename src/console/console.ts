import { type CommonText, isComplete, lookalikeHint } from "@workbook/labs";
import type { Frame, Session } from "../session/session.ts";
import { CLEAR_SCREEN, drawLine, eraseLine, type Shown } from "./draw.ts";
import { folded } from "./fold.ts";
import { emptyLine, insert, keysOf, type Line, type LineEvent, typed } from "./line-editor.ts";
import { PASTE_MAX } from "./paste-limit.ts";

const PROMPT = "$ ";
const MORE = "> ";

/** What ties a terminal to a session: it shows the prompt, edits the line, and hands lines over one by one. */
export interface Console {
  /** Types a line and enters it, as the learner could. */
  readonly type: (line: string) => void;
  /** Presses keys, such as those that were typed before the terminal had loaded. */
  readonly press: (keys: string) => void;
  readonly close: () => void;
}

/** The part of xterm that is needed: the one without a screen has it, and a terminal outside the page too. */
export interface Screen {
  readonly cols: number;
  write(text: string): void;
  onData(hear: (data: string) => void): { dispose(): void };
  clear(): void;
}

/** The part of a session that a terminal talks to. */
export interface Listener extends Pick<
  Session,
  "subscribe" | "listen" | "command" | "interrupt" | "expect" | "complete"
> {
  state(): { readonly frame: Pick<Frame, "ended" | "isBusy" | "prompt"> | undefined };
}

/** What stood in the terminal, as plain text: so that it can be shown again. */
export interface Transcript {
  text: string;
}

/** How much of it is kept. */
const TRANSCRIPT_MAX = 20_000;

export interface ConsoleOptions {
  readonly session: Listener;
  /** Whether Ctrl-D leaves the learner's own shell too, and not only one that was entered from there. */
  readonly canLeave?: boolean;
  readonly transcript?: Transcript;
  /** Whether long lines break between words. Otherwise the terminal breaks them at its edge. */
  readonly wrapsWords?: boolean;
  /** The sentences of hints. The page needs none, because its bundle has the catalog of its language. */
  readonly sentences?: CommonText;
  /** Hears when a line is entered, and when the prompt is back. */
  readonly onBusy?: (isBusy: boolean) => void;
}

interface Held {
  readonly transcript: Transcript;
  readonly screen: Screen;
  readonly session: Listener;
  readonly canLeave: boolean;
  readonly onBusy: (isBusy: boolean) => void;
  readonly wrapsWords: boolean;
  readonly sentences: CommonText | undefined;
  line: Line;
  shown: Shown | null;
  /** Lines of a command that is not complete yet. */
  before: string;
  /** How many lines were sent; the session says how many have ended. */
  sent: number;
  /** Whether Tab was pressed and has no answer yet: what follows is typed behind what it puts in. */
  isCompleting: boolean;
  /** Keys pressed while a command ran. */
  ahead: string;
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
  const line = emptyLine(enteredIn(transcript));
  const held: Held = {
    transcript,
    screen,
    session,
    canLeave,
    onBusy,
    wrapsWords,
    sentences: options.sentences,
    line,
    shown: null,
    before: "",
    sent,
    isCompleting: false,
    ahead: "",
    isMidLine: false,
  };
  show(held, transcript.text);
  const press = (keys: string): void => {
    // A command may have ended before the subscribers hear of it, and the keys that waited for it come first.
    goOn(held);
    take(held, keys);
  };
  const listening = screen.onData((data) => (data.length > PASTE_MAX ? refusePaste(held) : press(data)));
  const stops = [
    session.listen((output, terminal) => (terminal === undefined ? receive(held, output) : undefined)),
    session.subscribe(() => goOn(held)),
    () => listening.dispose(),
  ];
  if (isBusy(held)) onBusy(true);
  else draw(held);
  return {
    type: (line) => press(`\x05\x15${line}\r`),
    press,
    close: () => {
      for (const stop of stops) stop();
    },
  };
}

function refusePaste(held: Held): void {
  show(
    held,
    `\nworkbook: simulation limit: at most ${PASTE_MAX} characters can be pasted at once; nothing was entered\n`,
  );
  if (isBusy(held)) return;
  held.shown = null;
  draw(held);
}

/** Output can also come while the prompt is shown: from a background job, or from a chapter's Run button. */
function receive(held: Held, output: string): void {
  const { shown } = held;
  if (shown !== null) held.screen.write(eraseLine(shown, held.screen.cols));
  held.shown = null;
  if (isBusy(held)) held.onBusy(true);
  if (output.startsWith(CLEAR_SCREEN)) wipe(held);
  print(held, output.startsWith(CLEAR_SCREEN) ? output.slice(CLEAR_SCREEN.length) : output);
  if (shown !== null) goOn(held);
}

function print(held: Held, output: string): void {
  if (output === "") return;
  keep(held.transcript, output);
  held.isMidLine = !output.endsWith("\n");
  show(held, output);
}

function show({ screen, wrapsWords }: Held, output: string): void {
  // Commands are bold, so that each one stands out from the output above it.
  const lines = output.split("\n").map((line) => {
    if (!wrapsWords) return line;
    return line.startsWith(PROMPT) ? `\x1b[1m${line}\x1b[0m` : folded(line, screen.cols);
  });
  screen.write(lines.join("\n").replaceAll("\n", "\r\n"));
}

function keep(transcript: Transcript, text: string): void {
  const whole = transcript.text + text;
  const from = whole.length > TRANSCRIPT_MAX ? whole.indexOf("\n", whole.length - TRANSCRIPT_MAX) + 1 : 0;
  transcript.text = whole.slice(from);
}

/** What stands behind a prompt. That of a container without a directory, `#`, begins comments as well. */
const ENTERED = /^(?:(?:learner@[\w.-]+)?\$|\/ #|root@[\w.-]+#) (.*)$/;

/** The lines that were entered, for the arrow keys. */
function enteredIn({ text }: Transcript): readonly string[] {
  return text.split("\n").flatMap((line) => ENTERED.exec(line)?.[1] ?? []);
}

function isBusy({ session, sent }: Held): boolean {
  const { ended = 0, isBusy: isTaken = false } = session.state().frame ?? {};
  return isTaken || ended < sent;
}

function draw(held: Held): void {
  const next: Shown = { prompt: promptOf(held), text: held.line.text, cursor: held.line.cursor };
  held.screen.write(drawLine(held.shown, next, held.screen.cols));
  held.shown = next;
}

function plainPrompt({ session }: Held): string {
  return session.state().frame?.prompt ?? PROMPT;
}

function promptOf(held: Held): string {
  if (held.line.search !== null) return `(search) '${held.line.search.query}': `;
  if (held.before !== "") return MORE;
  return `\x1b[1m${plainPrompt(held).trimEnd()}\x1b[0m `;
}

/** Keys one by one, so that a pasted line is drawn before it runs, and what follows waits until it has run. */
function take(held: Held, data: string): void {
  const keys = keysOf(data);
  for (const [index, key] of keys.entries()) {
    if (isBusy(held) || held.isCompleting) {
      takeWhileBusy(held, keys.slice(index).join(""));
      return;
    }
    const edited = typed(held.line, key);
    if (edited.events.length > 0) draw(held);
    held.line = edited.line;
    for (const event of edited.events) happen(held, event);
  }
  if (!isBusy(held)) draw(held);
}

function takeWhileBusy(held: Held, data: string): void {
  // While Tab waits for its answer no command runs: Ctrl+C then ends the line, when its turn comes.
  if (data === "\x03" && !held.isCompleting) interrupt(held);
  else setAhead(held, held.ahead + data);
}

/** Keeps the keys for later, and says at once which lines they enter: a check that begins now counts them. */
function setAhead(held: Held, ahead: string): void {
  held.ahead = ahead;
  held.session.expect(linesIn(held, ahead));
}

function linesIn(held: Held, keys: string): readonly string[] {
  const lines: string[] = [];
  let before = "";
  for (const event of typed(held.line, keys).events) {
    if (event.kind !== "submit") continue;
    const whole = before + event.line;
    before = isComplete(whole) ? "" : `${whole}\n`;
    if (before === "" && whole.trim() !== "") lines.push(whole);
  }
  return lines;
}

function interrupt(held: Held): void {
  setAhead(held, "");
  print(held, "^C\n");
  held.session.interrupt();
}

function happen(held: Held, event: LineEvent): void {
  switch (event.kind) {
    case "submit":
      enter(held, event.line);
      break;
    case "complete":
      void complete(held, event);
      break;
    case "clear":
      clear(held);
      break;
    case "interrupt":
      held.screen.write("^C\r\n");
      held.before = "";
      held.shown = null;
      draw(held);
      break;
    case "leave":
      if (held.canLeave || held.session.state().frame?.prompt !== undefined) take(held, "exit\r");
      break;
  }
}

function enter(held: Held, line: string): void {
  const whole = held.before + line;
  keep(held.transcript, `${held.before === "" ? plainPrompt(held) : MORE}${line}\n`);
  held.screen.write("\r\n");
  held.shown = null;
  held.before = isComplete(whole) ? "" : `${whole}\n`;
  if (held.before !== "" || whole.trim() === "") draw(held);
  else if (whole.trim() === "clear") clear(held);
  else {
    print(held, lookalikeHint(whole, held.sentences));
    // The lines of a chapter's blocks end without having been sent from here.
    held.sent = (held.session.state().frame?.ended ?? 0) + 1;
    held.onBusy(true);
    held.session.command(whole);
  }
}

function wipe(held: Held): void {
  held.transcript.text = "";
  held.isMidLine = false;
  held.screen.write(CLEAR_SCREEN);
}

function clear(held: Held): void {
  wipe(held);
  held.screen.clear();
  held.shown = null;
  draw(held);
}

async function complete(
  held: Held,
  { text, cursor }: { readonly text: string; readonly cursor: number },
): Promise<void> {
  held.isCompleting = true;
  const { insert: added, options } = await held.session.complete(text, cursor);
  held.isCompleting = false;
  held.line = insert(held.line, added);
  if (added === "" && options.length > 0) {
    held.screen.write(`\r\n${options.join("  ")}\r\n`);
    held.shown = null;
  }
  draw(held);
  takeAhead(held);
}

/** When the last command has ended: the prompt comes back, and what was typed meanwhile is taken. */
function goOn(held: Held): void {
  if (isBusy(held) || held.shown !== null) return;
  held.onBusy(false);
  // The prompt takes a line of its own: else it would be drawn over what was printed last.
  if (held.isMidLine) print(held, "\n");
  draw(held);
  takeAhead(held);
}

function takeAhead(held: Held): void {
  const { ahead } = held;
  setAhead(held, "");
  if (ahead !== "") take(held, ahead);
}
