import { type ComponentProps, type ReactNode, useRef } from "react";
import { takeEarlyKeys } from "./early-prompt.tsx";
import type { Console } from "../../runtime/console/console.ts";
import { Terminal } from "./terminal.tsx";

interface Options extends Omit<ComponentProps<typeof Terminal>, "onReady"> {
  /** The lab or chapter whose early prompt it takes over. */
  readonly id: string;
  /** Counts the times that the cluster was started over. */
  readonly resetCount: number;
}

/** The terminal, a way to enter a line in it, and a way to leave one at its prompt. */
export function useTerminal({
  id,
  resetCount,
  ...props
}: Options): readonly [terminal: ReactNode, type: Console["type"], offer: Console["offer"]] {
  const terminal = useRef<{ readonly console: Console; readonly focus: () => void }>(undefined);
  const attach = (console: Console, focus: () => void): void => {
    terminal.current = { console, focus };
    const early = takeEarlyKeys(id);
    console.press(early.keys);
    if (early.hasFocus) focus();
  };
  const offer: Console["offer"] = (line, selected) => {
    terminal.current?.console.offer(line, selected);
    terminal.current?.focus();
  };
  return [
    <Terminal key={resetCount} {...props} onReady={attach} />,
    (line) => terminal.current?.console.type(line),
    offer,
  ];
}
