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

/** The terminal, and a way to type in it. */
export function useTerminal({ id, resetCount, ...props }: Options): readonly [ReactNode, (line: string) => void] {
  const terminal = useRef<Console>(undefined);
  const attach = (console: Console, focus: () => void): void => {
    terminal.current = console;
    const early = takeEarlyKeys(id);
    console.press(early.keys);
    if (early.hasFocus) focus();
  };
  return [<Terminal key={resetCount} {...props} onReady={attach} />, (line) => terminal.current?.type(line)];
}
