import { parseScript } from "@workbook/engine";

type Syntax = Exclude<ReturnType<typeof parseScript>, { readonly problem: string }>;

/**
 * Counts the commands as they are written, so that joining them on one line saves nothing. A pipeline is one command,
 * a substitution is part of its command, and `sleep` and `clear` are none. A line that does not parse, such as some SQL, is one.
 */
export function countCommands(lines: readonly string[]): number {
  return lines
    .map((line) => parseScript(line))
    .reduce((sum, script) => sum + ("problem" in script ? 1 : countIn(script)), 0);
}

function countIn(node: Syntax): number {
  if (node.kind === "simple") {
    const [name] = node.words[0] ?? [];
    return name?.kind === "text" && ["sleep", "clear"].includes(name.text) ? 0 : 1;
  }
  // A group in a pipeline would otherwise hide any number of commands.
  if (node.kind === "pipeline") return Math.max(...node.commands.map(countIn));
  return childrenOf(node)?.reduce((sum, child) => sum + countIn(child), 0) ?? 1;
}

function childrenOf(node: Syntax): readonly Syntax[] | undefined {
  if (node.kind === "condition") return undefined;
  if (node.kind === "list") return node.items;
  if (node.kind === "and" || node.kind === "or") return [node.left, node.right];
  if (node.kind === "loop") return [node.condition, node.body];
  if (node.kind === "case") return node.arms.map(({ body }) => body);
  if (node.kind === "if")
    return [
      ...node.branches.flatMap(({ condition, body }) => [condition, body]),
      ...(node.otherwise ? [node.otherwise] : []),
    ];
  return "body" in node ? [node.body] : undefined;
}
