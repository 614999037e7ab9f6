import { editsBetween } from "@workbook/engine";
import type { ReactNode } from "react";

interface Props {
  readonly before: string;
  readonly after: string;
  /** How many unchanged lines are shown around a change. */
  readonly context?: number;
}

export function Diff({ before, after, context = 3 }: Props): ReactNode {
  const lines = editsBetween(withOneLineEnd(before), withOneLineEnd(after));
  const isNear = (index: number): boolean =>
    lines.slice(Math.max(0, index - context), index + context + 1).some(({ kind }) => kind !== " ");
  return (
    <pre tabIndex={0}>
      {lines.map(({ kind, line }, index) => {
        if (kind === "+") return <ins key={index}>{`+ ${line}`}</ins>;
        if (kind === "-") return <del key={index}>{`- ${line}`}</del>;
        if (isNear(index)) return <span key={index}>{`  ${line}`}</span>;
        return index === 0 || isNear(index - 1) ? <span key={index}>{"  …\n"}</span> : null;
      })}
    </pre>
  );
}

/** White space at the end of a file is no change. */
function withOneLineEnd(text: string): string {
  return text === "" ? "" : `${text.trimEnd()}\n`;
}
