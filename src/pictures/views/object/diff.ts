export interface DiffLine {
  readonly change: "same" | "added" | "removed";
  readonly text: string;
}

/** Above this many comparisons, the changed middle is shown as removed and added in one piece. */
const CELLS_MAX = 4_000_000;

/** A line diff by the longest common subsequence. */
export function diffOf(beforeText: string, afterText: string): readonly DiffLine[] {
  const before = linesOf(beforeText);
  const after = linesOf(afterText);
  const commonFrom = commonLengths(before, after);
  const lines: DiffLine[] = [];
  let oldIndex = 0;
  let newIndex = 0;
  while (oldIndex < before.length || newIndex < after.length) {
    const isRemoved =
      newIndex === after.length ||
      (oldIndex < before.length && commonFrom(oldIndex + 1, newIndex) >= commonFrom(oldIndex, newIndex + 1));
    const edit = isRemoved ? "removed" : "added";
    const change = before[oldIndex] === after[newIndex] ? "same" : edit;
    lines.push({ change, text: (change === "added" ? after[newIndex] : before[oldIndex]) ?? "" });
    if (change !== "added") oldIndex++;
    if (change !== "removed") newIndex++;
  }
  return lines;
}

function linesOf(text: string): readonly string[] {
  return text === "" ? [] : text.trimEnd().split("\n");
}

/** How many lines the two texts have in common from any two positions on. */
function commonLengths(
  before: readonly string[],
  after: readonly string[],
): (oldIndex: number, newIndex: number) => number {
  const width = after.length + 1;
  const isSmall = before.length * after.length <= CELLS_MAX;
  const common = new Uint16Array(isSmall ? (before.length + 1) * width : 0);
  const at = (oldIndex: number, newIndex: number): number => common[oldIndex * width + newIndex] ?? 0;
  for (let oldIndex = isSmall ? before.length - 1 : -1; oldIndex >= 0; oldIndex--)
    for (let newIndex = after.length - 1; newIndex >= 0; newIndex--)
      common[oldIndex * width + newIndex] =
        before[oldIndex] === after[newIndex]
          ? at(oldIndex + 1, newIndex + 1) + 1
          : Math.max(at(oldIndex + 1, newIndex), at(oldIndex, newIndex + 1));
  return at;
}

/** The changed lines, the keys that they are nested in, and a `name` or `type` next to them. A number represents that many lines left out. */
export function foldUnchanged(lines: readonly DiffLine[]): readonly (DiffLine | number)[] {
  const isChanged = (index: number): boolean => (lines[index]?.change ?? "same") !== "same";
  const depthOf = (text: string): number => text.search(/\S/) + (/^\s*- /.test(text) ? 1 : 0);
  const result: (DiffLine | number)[] = [];
  let depth = 0;
  for (const [index, line] of [...lines.entries()].toReversed()) {
    const isParent = depthOf(line.text) < depth;
    if (isParent || isChanged(index)) depth = depthOf(line.text);
    const [first] = result;
    const namesChange = /^[ -]*(name|type):/.test(line.text) && (isChanged(index - 1) || isChanged(index + 1));
    if (isParent || isChanged(index) || namesChange) result.unshift(line);
    else if (typeof first === "number") result[0] = first + 1;
    else result.unshift(1);
  }
  return result;
}
