import { markLines } from "./code-lines.ts";

interface Node {
  readonly lang?: string | null;
  value?: string;
  readonly children?: readonly Node[];
}

const HEADINGS = /^ *[A-Z][^a-z]* {2}[A-Z][^a-z]*$/;
const COLUMN_GAP = /\S {2,}\S/;

/** A remark plugin that marks the rows of tables in output. If they wrapped like other lines, headings and values would interleave. */
export function markOutputTables(): (tree: Node) => void {
  return function visit(node) {
    node.children?.forEach(visit);
    if (node.lang === "text" && node.value !== undefined)
      node.value = markLines(node.value, tableRowsIn(node.value), "table-row");
  };
}

/** A table that ends in messages is read for those, so it still wraps. */
export function tableRowsIn(output: string): readonly number[] {
  let isInTable = false;
  return output.split("\n").flatMap((line, index) => {
    if (HEADINGS.test(line)) isInTable = !line.endsWith("MESSAGE");
    else isInTable &&= COLUMN_GAP.test(line) || line.trim() === "…";
    return isInTable ? [index] : [];
  });
}
