import { type ComponentProps, type ReactNode, useRef } from "react";
import { takeEarlyKeys } from "./early-prompt.tsx";
import { CLEAR_LINE, type Console } from "../../runtime/console/console.ts";
import { Terminal } from "./terminal.tsx";

interface Options extends Omit<ComponentProps<typeof Terminal>, "onReady"> {
  /** The lab or chapter whose early prompt it takes over. */
  readonly id: string;
  /** Counts the times that the cluster was started over. */
  readonly resetCount: number;
}

type Typist = (line: string) => void;

/** The terminal, a way to enter a line in it, and a way to leave one at its prompt. */
export function useTerminal({
  id,
  resetCount,
  ...props
}: Options): readonly [terminal: ReactNode, type: Typist, offer: Typist] {
  const terminal = useRef<{ readonly console: Console; readonly focus: () => void }>(undefined);
  const attach = (console: Console, focus: () => void): void => {
    terminal.current = { console, focus };
    const early = takeEarlyKeys(id);
    console.press(early.keys);
    if (early.hasFocus) focus();
  };
  const offer = (line: string): void => {
    terminal.current?.console.press(CLEAR_LINE + line);
    terminal.current?.focus();
  };
  return [
    <Terminal key={resetCount} {...props} onReady={attach} />,
    (line) => terminal.current?.console.type(line),
    offer,
  ];
}
