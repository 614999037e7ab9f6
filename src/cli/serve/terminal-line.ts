import { drawLine, type DisplayedLine } from "../../runtime/console/draw.ts";
import { emptyLine, keysOf, type Line, type LineEvent, applyInput } from "../../runtime/console/line-editor.ts";

interface TerminalCallbacks {
  /** Writes to the client's screen. */
  readonly show: (text: string) => void;
  /** Receives a complete line, or Ctrl-C. */
  readonly take: (text: string) => void;
  /** The input is over: Ctrl-D on an empty line. */
  readonly end: () => void;
}

/** Clears the screen, for Ctrl-L. */
const CLEAR = "\u001B[H\u001B[2J";

/**
 * Line editing for a command in a container. The client sends raw keys, and this class echoes them as the kernel's TTY
 * and a shell would.
 * Not modeled: completion, and programs that read single keys.
 */
export class TerminalLine {
  readonly #callbacks: TerminalCallbacks;
  #line: Line = emptyLine();
  #shown: DisplayedLine | null = null;
  /** The output since the last line break, which is usually the shell's prompt. */
  #prompt = "";
  #columns = 80;

  constructor(callbacks: TerminalCallbacks) {
    this.#callbacks = callbacks;
  }

  /** A client without a real terminal reports a width of 0 or 1. */
  resize(columns: number): void {
    if (columns > 1) this.#columns = columns;
  }

  type(data: string): void {
    for (const key of keysOf(data)) {
      const { line, events } = applyInput(this.#line, key);
      const [event] = events;
      this.#line = line;
      if (event === undefined) this.#draw();
      else this.#handleEvent(event);
    }
  }

  /** Shows a program's output, with LF converted to CRLF. Source: termios(3), ONLCR. */
  print(text: string): void {
    const whole = this.#prompt + text;
    this.#prompt = whole.slice(whole.lastIndexOf("\n") + 1);
    this.#callbacks.show(text.replace(/\r?\n/g, "\r\n"));
    this.#shown = { prompt: this.#prompt, text: "", cursor: 0 };
    if (this.#line.text !== "") this.#draw();
  }

  #draw(): void {
    const { text, cursor } = this.#line;
    const next = { prompt: this.#prompt, text, cursor };
    this.#callbacks.show(drawLine(this.#shown, next, this.#columns));
    this.#shown = next;
  }

  #handleEvent(event: LineEvent): void {
    if (event.kind === "complete") return;
    if (event.kind === "leave") return this.#callbacks.end();
    if (event.kind === "clear") {
      this.#callbacks.show(CLEAR);
      this.#shown = null;
      return this.#draw();
    }
    this.#callbacks.show(event.kind === "interrupt" ? "^C\r\n" : "\r\n");
    this.#prompt = "";
    this.#shown = null;
    this.#callbacks.take(event.kind === "interrupt" ? "\u0003" : `${event.line}\n`);
  }
}
