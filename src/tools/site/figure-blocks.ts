import { hash } from "node:crypto";
import { createRequire } from "node:module";
import type * as Engine from "@workbook/engine";
import { layOut } from "../../components/figure/layout.ts";
import type { FigureSpec } from "../../components/figure/spec.ts";

interface Node {
  readonly type: string;
  readonly lang?: string | null;
  readonly value?: string;
  readonly position?: { readonly start: { readonly line: number } };
  children?: Node[];
  readonly [key: string]: unknown;
}

/** A remark plugin: each fenced `figure` block, which is YAML, becomes a `<Figure>` element, and each `explorable` block an `<Explorable>`. */
export function placeFigures(): (tree: Node, file: { readonly path: string }) => void {
  return (tree, file) => {
    const convert = (node: Node): Node => {
      if (node.children !== undefined) node.children = node.children.map(convert);
      if (node.type === "code" && node.lang === "explorable") return explorableElement(node.value ?? "");
      if (node.type !== "code" || node.lang !== "figure") return node;
      const { spec, problems } = readFigure(node.value ?? "");
      if (spec === undefined) throw new Error(`${file.path}:${node.position?.start.line ?? 1}: ${problems.join("; ")}`);
      const json = JSON.stringify(spec);
      return elementOf("Figure", { name: hash("sha256", json).slice(0, 12), spec: json });
    };
    convert(tree);
  };
}

function explorableElement(block: string): Node {
  const id = /^id: ["']?([\w-]+)/m.exec(block)?.[1] ?? "";
  return elementOf(/^inline: true/m.test(block) ? "InlineExplorable" : "Explorable", { id });
}

function elementOf(name: string, values: Readonly<Record<string, string>>): Node {
  const attributes = Object.entries(values).map(([key, value]) => ({ type: "mdxJsxAttribute", name: key, value }));
  return { type: "mdxJsxFlowElement", name, attributes, children: [] };
}

/** The fields that a figure may have. A list has one shape for all of its items, and `*` is any key. */
export type Schema =
  | "any"
  | "text"
  | "text?"
  | "number"
  | "number?"
  | "boolean?"
  | "tone?"
  | readonly [Schema]
  | { readonly [key: string]: Schema };

const TONES = ["plain", "focus", "good", "bad", "wait", "leave"];
const labeled = { label: "text", note: "text?", tone: "tone?" } as const;
const line = { from: "text", dashed: "boolean?", tone: "tone?" } as const;

const schemas: Readonly<Record<string, Readonly<Record<string, Schema>>>> = {
  diagram: {
    grid: ["text"],
    boxes: { "*": labeled },
    groups: { "*": { label: "text", around: ["text"], tone: "tone?" } },
    arrows: [{ ...line, to: "text", label: "text?", step: "text?", heads: "number?" }],
  },
  sequence: { lanes: ["text"], messages: [{ ...line, to: "text?", label: "text" }] },
  timeline: {
    unit: "text",
    ticks: ["number"],
    rows: [
      {
        label: "text",
        spans: [{ from: "number", to: "number", label: "text?", tone: "tone?" }],
        marks: [{ at: "number", step: "text?", tone: "tone?" }],
      },
    ],
  },
  fields: { rows: [{ label: "text?", fields: [{ ...labeled, size: "number?" }] }] },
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
  const problems = mismatches(spec, { kind: "text", caption: "text", alt: "text", ...schema }, "figure");
  if (problems.length > 0) return { problems };
  try {
    const { narrow, wide } = layOut(spec);
    return { spec, problems: [...narrow.problems.map((problem) => `on a phone, ${problem}`), ...wide.problems] };
  } catch (error) {
    return { problems: [error instanceof Error ? error.message : String(error)] };
  }
}

export function mismatches(value: unknown, schema: Schema, path: string): readonly string[] {
  if (typeof schema === "string") return matchesType(value, schema) ? [] : [`${path} must be ${describeType(schema)}`];
  if (value === undefined) return [];
  if (Array.isArray(schema))
    return Array.isArray(value)
      ? value.flatMap((item, index) => mismatches(item, schema[0], `${path}[${index}]`))
      : [`${path} must be a list`];
  if (typeof value !== "object" || value === null) return [`${path} must be a mapping`];
  const fields = schema as Readonly<Record<string, Schema>>;
  const keys = new Set([...Object.keys(value), ...Object.keys(fields).filter((key) => key !== "*")]);
  return [...keys].flatMap((key) => {
    const field = fields[key] ?? fields["*"];
    if (field === undefined) return [`${path} has the unknown field "${key}" (quote a text that contains a comma)`];
    return mismatches(Reflect.get(value, key), field, `${path}.${key}`);
  });
}

function matchesType(value: unknown, schema: string): boolean {
  if (schema === "any") return true;
  if (value === undefined) return schema.endsWith("?");
  if (schema === "tone?") return TONES.some((tone) => tone === value);
  return typeof value === schema.replace("?", "").replace("text", "string");
}

function describeType(schema: string): string {
  if (schema === "tone?") return `one of ${TONES.join(", ")}`;
  return schema.startsWith("text") ? "text (quote a number)" : `a ${schema.replace("?", "")}`;
}
