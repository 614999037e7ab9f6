import type { ReactNode } from "react";
import { EXPERIMENTS } from "../../session/free-cluster.ts";
import { playgroundText } from "../../text/playground.ts";

/** Buttons that type a few commands, for a visitor who does not know what to try. */
export function Experiments({ onRun }: { readonly onRun: (lines: readonly string[]) => void }): ReactNode {
  return (
    <fieldset className="pg-experiments">
      <legend>{playgroundText.experiments()}</legend>
      {Object.entries(EXPERIMENTS).map(([name, lines]) => (
        <button key={name} type="button" title={lines.join("\n")} onClick={() => onRun(lines)}>
          {playgroundText[name as keyof typeof EXPERIMENTS]()}
        </button>
      ))}
      <small>{playgroundText.faultHelp()}</small>
    </fieldset>
  );
}
