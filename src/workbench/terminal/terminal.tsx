import "@xterm/xterm/css/xterm.css";
import { Terminal as Xterm } from "@xterm/xterm";
import { type ReactNode, type RefObject, useEffect, useRef, useState } from "react";
import type { Session } from "../../session/session.ts";
import { words } from "../../words/workbench.ts";
import { type Console, type ConsoleOptions, createConsole, type Transcript } from "../../console/console.ts";
import { useRegionLabel } from "../region-label.ts";
import { fitted } from "./fit.ts";
import { acceptTextInput, isProcessKey } from "./text-input.ts";

interface Props {
  readonly session: Session;
  /** What stood in it before the page was left. */
  readonly transcript: Transcript;
  /** Hands out a way to type a line, for buttons that act as if the learner had typed it. */
  readonly onReady: (type: (line: string) => void) => void;
}

/** The learner's terminal. It reads aloud: xterm mirrors its text for screen readers. */
export function Terminal({ session, transcript, onReady }: Props): ReactNode {
  const place = useRef<HTMLDivElement>(null);
  const shown = useRef<Shown | undefined>(undefined);
  const [isBusy, setBusy] = useState(false);
  useEffect(() => {
    if (place.current === null) return undefined;
    const opened = openTerminal(place.current, { session, transcript, onBusy: setBusy });
    shown.current = opened;
    onReady(opened.console.type);
    return opened.close;
    // One terminal per session; `onReady` is only told once.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
  }, [session]);
  return (
    <section className="wb-panel wb-terminal" aria-label={useRegionLabel(words.terminal())}>
      <header className="wb-panel-head">
        <h3>{words.terminal()}</h3>
        <p className="wb-help">{words.terminalHelp()}</p>
        <KeyButtons shown={shown} />
      </header>
      <div ref={place} className="wb-xterm" data-terminal data-busy={isBusy} />
    </section>
  );
}

const keys: readonly (readonly [string, string])[] = [
  ["Tab", "\t"],
  ["↑", "\x1b[A"],
  ["↓", "\x1b[B"],
  ["Ctrl+C", "\x03"],
];

/** Keys that a phone does not have. */
function KeyButtons({ shown }: { readonly shown: RefObject<Shown | undefined> }): ReactNode {
  return (
    <span className="wb-keys">
      {keys.map(([name, data]) => (
        <button key={name} type="button" aria-label={words.key(name)} onClick={() => shown.current?.xterm.input(data)}>
          {name}
        </button>
      ))}
    </span>
  );
}

interface Shown {
  readonly xterm: Xterm;
  readonly console: Console;
  readonly close: () => void;
}

function openTerminal(place: HTMLElement, given: ConsoleOptions): Shown {
  const xterm = new Xterm({
    screenReaderMode: true,
    // A blinking cursor makes the browser compute 60 frames a second for as long as the terminal has the focus.
    cursorBlink: false,
    fontSize: place.clientWidth < 480 ? 11 : 13,
    fontFamily: getComputedStyle(place).fontFamily,
    scrollback: 5_000,
    theme,
    lineHeight: 1.15,
    minimumContrastRatio: 4.5,
  });
  xterm.open(place);
  const { sight, stop } = fitted(xterm, place);
  listenToKeys(xterm);
  // xterm reads the clipboard itself. The browser would also lay the text out in xterm's hidden field, which freezes the tab on a huge paste.
  xterm.element?.addEventListener("paste", (event) => event.preventDefault(), true);
  acceptTextInput(xterm);
  const opened = createConsole(xterm, { ...given, sight });
  if (matchMedia("(pointer: fine)").matches) xterm.focus();
  return {
    xterm,
    console: opened,
    close: () => {
      stop();
      opened.close();
      xterm.dispose();
    },
  };
}

/**
 * Tab completes; Esc and then Tab goes on to the next thing on the page, so that nobody is trapped. Ctrl+C copies where something is
 * selected, and stops the command where nothing is; Ctrl+V pastes, as everywhere else on the page.
 */
function listenToKeys(xterm: Xterm): void {
  let isLeaving = false;
  xterm.attachCustomKeyEventHandler((event) => {
    if (event.type !== "keydown") return true;
    if (isProcessKey(event)) return false;
    if (event.key === "c" && (event.ctrlKey || event.metaKey) && xterm.hasSelection()) return false;
    if (event.key === "v" && event.ctrlKey) return false;
    if (event.key === "Tab" && (isLeaving || event.shiftKey)) return false;
    isLeaving = event.key === "Escape";
    return true;
  });
}

/** Dark on every page: it is the machine, the rest is the book. */
const theme: NonNullable<Xterm["options"]["theme"]> = {
  background: "#171a21",
  foreground: "#e6e5df",
  cursor: "#f0b35a",
  cursorAccent: "#171a21",
  selectionBackground: "#3d4663",
  green: "#8fd19e",
  red: "#ff9d94",
  yellow: "#f0c674",
  blue: "#9db4ff",
  magenta: "#d0b3ff",
  cyan: "#8bd5ca",
};
