import type { Edit } from "@workbook/engine";

/** The changed lines, the keys that they are nested in, and a `name` or `type` next to them. A number represents that many lines left out. */
export function foldUnchanged(lines: readonly Edit[]): readonly (Edit | number)[] {
  const isChanged = (index: number): boolean => (lines[index]?.kind ?? " ") !== " ";
  const depthOf = (text: string): number => text.search(/\S/) + (/^\s*- /.test(text) ? 1 : 0);
  const result: (Edit | number)[] = [];
  let depth = 0;
  for (const [index, edit] of [...lines.entries()].toReversed()) {
    const isParent = depthOf(edit.line) < depth;
    if (isParent || isChanged(index)) depth = depthOf(edit.line);
    const [first] = result;
    const namesChange = /^[ -]*(name|type):/.test(edit.line) && (isChanged(index - 1) || isChanged(index + 1));
    if (isParent || isChanged(index) || namesChange) result.unshift(edit);
    else if (typeof first === "number") result[0] = first + 1;
    else result.unshift(1);
  }
  return result;
}
