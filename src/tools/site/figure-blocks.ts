import { hash } from "node:crypto";
import { createRequire } from "node:module";
import type * as Engine from "@workbook/engine";
import type { SchemaObject } from "ajv";
import { layOut } from "../../pictures/diagrams/layout.ts";
import type { FigureSpec } from "../../pictures/diagrams/spec.ts";
import { BOOLEAN, byName, list, mapping, NUMBER, schemaProblems, TEXT, TONE } from "./block-schema.ts";

interface Node {
  readonly type: string;
  readonly lang?: string | null;
  readonly value?: string;
  readonly position?: { readonly start: { readonly line: number } };
  children?: Node[];
  readonly [key: string]: unknown;
}

/** An attribute whose value is null is true. */
type Attributes = Readonly<Record<string, string | null>>;

/** A remark plugin: each fenced `figure` block, which is YAML, becomes a `<Figure>` element, and each `explorable` block an `<Explorable>`. */
export function placeFigures(): (tree: Node, file: { readonly path: string }) => void {
  return (tree, file) => {
    // The opening figure stands before the first section.
    const opening = tree.children?.find(({ lang, depth }) => lang === "explorable" || depth === 2);
    const convert = (node: Node): Node => {
      if (node.children !== undefined) node.children = node.children.map(convert);
      if (node.type === "code" && node.lang === "explorable")
        return explorableElement(node.value ?? "", node === opening ? { isOpening: null } : {});
      if (node.type !== "code" || node.lang !== "figure") return node;
      const { spec, problems } = readFigure(node.value ?? "");
      if (spec === undefined) throw new Error(`${file.path}:${node.position?.start.line ?? 1}: ${problems.join("; ")}`);
      const json = JSON.stringify(spec);
      return elementOf("Figure", { name: hash("sha256", json).slice(0, 12), spec: json });
    };
    convert(tree);
  };
}

function explorableElement(block: string, attributes: Attributes): Node {
  const id = /^id: ["']?([\w-]+)/m.exec(block)?.[1] ?? "";
  return elementOf(/^inline: true/m.test(block) ? "InlineExplorable" : "Explorable", { id, ...attributes });
}

function elementOf(name: string, values: Attributes): Node {
  const attributes = Object.entries(values).map(([key, value]) => ({ type: "mdxJsxAttribute", name: key, value }));
  return { type: "mdxJsxFlowElement", name, attributes, children: [] };
}

const COMMON = { kind: TEXT, caption: TEXT, alt: TEXT };
const BOX = { label: TEXT, note: TEXT, tone: TONE };
const LINE = { from: TEXT, to: TEXT, label: TEXT, dashed: BOOLEAN, tone: TONE };
const SPAN = mapping(["from", "to"], { from: NUMBER, to: NUMBER, label: TEXT, tone: TONE });
const MARK = mapping(["at"], { at: NUMBER, step: TEXT, tone: TONE });

const schemas: Readonly<Record<string, SchemaObject>> = {
  diagram: mapping(["caption", "alt", "grid", "boxes"], {
    ...COMMON,
    grid: list(TEXT),
    boxes: byName(mapping(["label"], BOX)),
    groups: byName(mapping(["label", "around"], { label: TEXT, around: list(TEXT), tone: TONE })),
    arrows: list(mapping(["from", "to"], { ...LINE, step: TEXT, heads: { enum: [0, 1, 2] } })),
  }),
  sequence: mapping(["caption", "alt", "lanes", "messages"], {
    ...COMMON,
    lanes: list(TEXT),
    messages: list(mapping(["from", "label"], LINE)),
  }),
  timeline: mapping(["caption", "alt", "unit", "ticks", "rows"], {
    ...COMMON,
    unit: TEXT,
    ticks: list(NUMBER),
    rows: list(mapping(["label"], { label: TEXT, spans: list(SPAN), marks: list(MARK) })),
  }),
  fields: mapping(["caption", "alt", "rows"], {
    ...COMMON,
    rows: list(mapping(["fields"], { label: TEXT, fields: list(mapping(["label"], { ...BOX, size: NUMBER })) })),
  }),
};

/** The figure, unless it cannot be drawn, and everything that is wrong with it or makes it hard to read. */
export function readFigure(text: string): { readonly spec?: FigureSpec; readonly problems: readonly string[] } {
  const { parseYaml } = createRequire(import.meta.url)("@workbook/engine") as typeof Engine; // See site-plugin.ts.
  const parsed = parseYaml(text);
  if (parsed.kind !== "documents")
    return { problems: [`line ${parsed.error.line} of the figure: ${parsed.error.message}`] };
  const spec = (parsed.documents[0]?.value ?? {}) as FigureSpec;
  const schema = schemas[spec.kind];
  if (schema === undefined) return { problems: [`kind must be one of ${Object.keys(schemas).join(", ")}`] };
  const problems = schemaProblems(spec, schema, "figure");
  if (problems.length > 0) return { problems };
  try {
    const { narrow, wide } = layOut(spec);
    return { spec, problems: [...narrow.problems.map((problem) => `on a phone, ${problem}`), ...wide.problems] };
  } catch (error) {
    return { problems: [error instanceof Error ? error.message : String(error)] };
  }
}
