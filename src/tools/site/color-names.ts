import { createRequire } from "node:module";
import type * as Engine from "@workbook/engine";
import type { Explorable, NameColors } from "../../runtime/protocol/explorable.ts";

interface Node {
  readonly type: string;
  readonly depth?: number;
  readonly lang?: string | null;
  readonly value?: string;
  readonly children?: readonly Node[];
  data?: object;
}

/** A remark plugin: within a section, inline code gets the color that the `names` of the section's explorables give it. */
export function colorNames(): (tree: Node) => void {
  return (tree) => {
    const sections: Node[][] = [[]];
    for (const node of tree.children ?? []) {
      if (node.type === "heading" && node.depth === 2) sections.push([]);
      sections.at(-1)?.push(node);
    }
    for (const section of sections) {
      const colors = new Map(section.flatMap((node) => Object.entries(namesIn(node))));
      for (const node of section) paint(node, colors);
    }
  };
}

function namesIn({ type, lang, value = "" }: Node): NameColors {
  if (type !== "code" || lang !== "explorable") return {};
  const { parseYaml } = createRequire(import.meta.url)("@workbook/engine") as typeof Engine; // See site-plugin.ts.
  const parsed = parseYaml(value);
  // readExplorables reports a malformed block.
  if (parsed.kind !== "documents") return {};
  return (parsed.documents[0]?.value as Partial<Explorable> | undefined)?.names ?? {};
}

function paint(node: Node, colors: ReadonlyMap<string, string>): void {
  if (node.type === "heading" || node.type === "link") return;
  const color = node.type === "inlineCode" ? colors.get(node.value ?? "") : undefined;
  if (color !== undefined) node.data = { ...node.data, hProperties: { "data-color": color } };
  for (const child of node.children ?? []) paint(child, colors);
}
