import "@xterm/xterm/css/xterm.css";
import { Terminal as Xterm } from "@xterm/xterm";
import { type ReactNode, type RefObject, useEffect, useEffectEvent, useMemo, useRef, useState } from "react";
import type { Session } from "../../runtime/protocol/session.ts";
import { workbenchText } from "../text/workbench.ts";
import {
  type Console,
  type ConsoleOptions,
  createConsole,
  type ConsoleSession,
  type Transcript,
} from "../../runtime/console/console.ts";
import { useRegionLabel } from "../../ui/region-label.ts";
import { useSession } from "../session/use-session.ts";
import { consoleByInput } from "./consoles.ts";
import { keepFitted } from "./fit.ts";
import { acceptTextInput, isProcessKey } from "./text-input.ts";
import { WaitNote } from "./wait-note.tsx";

interface Props {
  readonly session: Session;
  /** The terminal's text from the last visit. */
  readonly transcript: Transcript;
  /** Hands out a way to type, for buttons that act as if the learner had typed. */
  readonly onReady: (console: Console, focus: () => void) => void;
  /** Whether it takes the focus when it opens, where there is a keyboard. */
  readonly takesFocus?: boolean;
  readonly onFocus?: () => void;
  readonly canSplit?: boolean;
  /** Whether a wide table scrolls sideways. Otherwise its last columns continue below it. */
  readonly keepsTables?: boolean;
}

const EXTRA_TERMINALS = [1, 2];

/** The learner's terminals, which share one cluster. xterm mirrors their text for screen readers. */
export function Terminal(props: Props): ReactNode {
  const { session, transcript, onReady, takesFocus = true, onFocus, canSplit = true, keepsTables = false } = props;
  const active = useRef<Xterm>(undefined);
  const [extras, setExtras] = useState<readonly number[]>([]);
  const free = EXTRA_TERMINALS.find((number) => !extras.includes(number));
  const isEditing = useSession(session, (state) => state.frame?.editing !== undefined);
  // An editor that was reopened after a reload has no element to return the focus to.
  useEffect(() => (isEditing ? () => active.current?.focus() : undefined), [isEditing]);
  return (
    <section className="wb-panel wb-terminal" aria-label={useRegionLabel(workbenchText.terminal())}>
      <header className="wb-panel-head">
        <h3>{workbenchText.terminal()}</h3>
        <TerminalNote session={session} />
        <KeyButtons active={active} />
        <button
          type="button"
          hidden={!canSplit}
          disabled={free === undefined}
          onClick={() => setExtras(free === undefined ? extras : [...extras, free])}
        >
          {workbenchText.splitTerminal()}
        </button>
      </header>
      <div className="wb-screens" onFocus={onFocus}>
        <Screen
          session={session}
          transcript={transcript}
          onReady={onReady}
          takesFocus={takesFocus}
          keepsTables={keepsTables}
          onActive={(xterm) => (active.current = xterm)}
        />
        <p className="wb-sideways">{workbenchText.sideways()}</p>
        {extras.map((number) => (
          <div key={number} className="wb-further">
            <ExtraScreen session={session} number={number} onActive={(xterm) => (active.current = xterm)} />
            <button
              type="button"
              aria-label={workbenchText.closeTerminal({ number: number + 1 })}
              onClick={() => setExtras(extras.filter((other) => other !== number))}
            >
              ✕
            </button>
          </div>
        ))}
      </div>
      <WaitNote session={session} says="reason" />
    </section>
  );
}

/** The terminal's keys, or why the clock runs fast. */
function TerminalNote({ session }: Pick<Props, "session">): ReactNode {
  const reason = useSession(session, (state) => state.frame?.fastForward);
  return (
    <>
      <p className="wb-fast-forward" role="status">
        {reason === undefined ? null : workbenchText[`fastForward.${reason}`]()}
      </p>
      {reason === undefined ? <p className="wb-help">{workbenchText.terminalHelp()}</p> : null}
    </>
  );
}

interface ScreenProps extends Partial<Pick<Props, "transcript" | "onReady" | "takesFocus" | "keepsTables">> {
  readonly session: ConsoleSession;
  /** Called with the terminal that the key buttons should go to. */
  readonly onActive: (xterm: Xterm) => void;
}

function Screen(props: ScreenProps): ReactNode {
  const { session, transcript = { text: "" }, onReady, takesFocus = true, keepsTables = false, onActive } = props;
  const container = useRef<HTMLDivElement>(null);
  const [isBusy, setBusy] = useState(false);
  const open = useEffectEvent((element: HTMLElement) => {
    const { xterm, console, close } = openTerminal(element, { session, transcript, onBusy: setBusy, keepsTables });
    onActive(xterm);
    xterm.textarea?.addEventListener("focus", () => onActive(xterm));
    if (takesFocus && matchMedia("(pointer: fine)").matches) xterm.focus();
    // The rows do not fill the pane.
    element.onclick = ({ target }) => (target === element ? xterm.focus() : undefined);
    onReady?.(console, () => xterm.focus());
    return close;
  });
  useEffect(() => (container.current === null ? undefined : open(container.current)), [session]);
  return <div ref={container} className="wb-xterm" data-terminal data-busy={isBusy} />;
}

function ExtraScreen(
  props: Pick<Props, "session"> & Pick<ScreenProps, "onActive"> & { readonly number: number },
): ReactNode {
  const { session, number, onActive } = props;
  const listener = useMemo(
    (): ConsoleSession => ({
      state: () => ({ frame: session.state().frame?.sides?.[number] }),
      subscribe: session.subscribe,
      listen: (onOutput) => session.listen((output, terminal) => (terminal === number ? onOutput(output) : undefined)),
      command: (line) => session.command(line, undefined, number),
      interrupt: () => session.interrupt(number),
      expect: () => undefined,
      complete: session.complete,
    }),
    [session, number],
  );
  useEffect(() => () => listener.interrupt(), [listener]);
  return <Screen session={listener} onActive={onActive} />;
}

const TOUCH_KEYS: readonly (readonly [string, string])[] = [
  ["Tab", "\t"],
  ["↑", "\x1b[A"],
  ["↓", "\x1b[B"],
  ["Ctrl+C", "\x03"],
];

/** Keys that a phone does not have. */
function KeyButtons({ active }: { readonly active: RefObject<Xterm | undefined> }): ReactNode {
  return (
    <span className="wb-keys">
      {TOUCH_KEYS.map(([name, data]) => (
        <button
          key={name}
          type="button"
          aria-label={workbenchText.key({ name })}
          onClick={() => active.current?.input(data)}
        >
          {name}
        </button>
      ))}
    </span>
  );
}

interface TerminalHandle {
  readonly xterm: Xterm;
  readonly console: Console;
  readonly close: () => void;
}

function openTerminal(
  container: HTMLElement,
  { keepsTables, ...options }: ConsoleOptions & Pick<Props, "keepsTables">,
): TerminalHandle {
  const xterm = new Xterm({
    screenReaderMode: true,
    // A blinking cursor makes the browser compute 60 frames a second for as long as the terminal has the focus.
    cursorBlink: false,
    fontSize: container.clientWidth < 640 ? 12 : 13,
    fontFamily: getComputedStyle(container).fontFamily,
    scrollback: 5_000,
    theme,
    minimumContrastRatio: 4.5,
  });
  xterm.open(container);
  const fitting = keepFitted(xterm, container);
  listenToKeys(xterm);
  // xterm reads the clipboard itself. The browser would also lay the text out in xterm's hidden field, which freezes the tab on a huge paste.
  xterm.element?.addEventListener("paste", (event) => event.preventDefault(), true);
  acceptTextInput(xterm);
  const opened = createConsole(xterm, {
    ...options,
    wrapsWords: true,
    sideways: keepsTables === true ? fitting : undefined,
  });
  if (xterm.textarea !== undefined) consoleByInput.set(xterm.textarea, opened);
  return {
    xterm,
    console: opened,
    close: () => {
      fitting.stop();
      opened.close();
      xterm.dispose();
    },
  };
}

/**
 * Tab completes, but Esc and then Tab moves the focus, so that the terminal is not a keyboard trap. Ctrl+C copies a
 * selection, and otherwise interrupts the command. Ctrl+V pastes.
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

/** The terminal is dark in both color schemes. */
const theme: NonNullable<Xterm["options"]["theme"]> = {
  background: "#0b0d12",
  foreground: "#e6e5df",
  cursor: "#f0b35a",
  cursorAccent: "#0b0d12",
  selectionBackground: "#3d4663",
  green: "#8fd19e",
  red: "#ff9d94",
  yellow: "#f0c674",
  blue: "#9db4ff",
  magenta: "#d0b3ff",
  cyan: "#8bd5ca",
};
