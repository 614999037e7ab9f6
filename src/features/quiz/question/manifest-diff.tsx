import type { ReactNode } from "react";
import type { GivenFile } from "../../../runtime/protocol/card.ts";

const CONTEXT_LINES = 2;
const SIGNS = { del: "−", ins: "+", span: "" };

/** The lines from the first change to the last, with a little context. */
export function ManifestDiff({ file, changed }: { readonly file: GivenFile; readonly changed: string }): ReactNode {
  const before = file.text.trimEnd().split("\n");
  const after = changed.trimEnd().split("\n");
  const head = equalLines(before, after);
  const tail = equalLines(before.slice(head).toReversed(), after.slice(head).toReversed());
  const end = before.length - tail;
  return (
    <div className="quiz-file">
      <p>
        <code>{file.path}</code>
      </p>
      <div role="group" aria-label={file.path} tabIndex={0}>
        {renderLines("span", before.slice(0, head).slice(-CONTEXT_LINES))}
        {renderLines("del", before.slice(head, end))}
        {renderLines("ins", after.slice(head, after.length - tail))}
        {renderLines("span", before.slice(end, end + CONTEXT_LINES))}
      </div>
    </div>
  );
}

function equalLines(a: readonly string[], b: readonly string[]): number {
  const index = a.findIndex((line, number) => line !== b[number]);
  return index === -1 ? a.length : index;
}

function renderLines(Tag: keyof typeof SIGNS, lines: readonly string[]): ReactNode {
  return lines.map((line, index) => (
    <Tag key={index} data-line={SIGNS[Tag]}>
      {line}
    </Tag>
  ));
}
