import type { ReactNode } from "react";
import type { DrawingProps } from "../../contract.ts";

const DEFAULT_LINES = 6;

interface Options {
  readonly lines?: number;
  /** The share of the run at which the command appears. */
  readonly from?: number;
}

/** The latest command, and the last `lines` of its output. */
export function Drawing({ snapshot, options, share }: DrawingProps<null, Options>): ReactNode {
  const { lines = DEFAULT_LINES, from = 0 } = options;
  const { line = "", output = "", exitCode = 0 } = (share < from ? undefined : snapshot.commands.at(-1)) ?? {};
  return (
    <div className="explore-terminal" style={{ minHeight: `calc(${lines + 1}lh + 0.6rem)` }}>
      <div>$ {line}</div>
      <div data-failed={exitCode === 0 ? undefined : ""}>{output.trimEnd().split("\n").slice(-lines).join("\n")}</div>
    </div>
  );
}
