// After kubectl pkg/cmd/get/customcolumn.go.
import { failureOf, messageOf, commandError, failureError } from "../../library/failure.ts";
import type { Fields } from "../../library/json.ts";
import { findResults, jsonPathOf, relaxedExpression, type JsonPath } from "./json-path.ts";
import { TABLE_LAYOUT, tabulate } from "../../../foundations/formats/tabwriter.ts";
import { goValue } from "./go-value.ts";
import { escapeTerminal } from "./print-table.ts";

export interface CustomColumn {
  readonly header: string;
  readonly path: string;
}

/** Reads `NAME:.metadata.name,IMAGE:.spec.containers[0].image`. */
export function customColumnsOf(spec: string): readonly CustomColumn[] {
  return spec.split(",").map((part) => {
    const colon = part.indexOf(":");
    if (colon < 0) throw commandError(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`);
    return columnOf(part.slice(0, colon), part.slice(colon + 1));
  });
}

/** Reads a template file: a line of headers, a line of paths. */
export function customColumnsOfFile(text: string): readonly CustomColumn[] {
  const [headers, paths = ""] = text.split("\n");
  if (!/\n./s.test(text))
    throw commandError(
      `invalid template, missing ${text === "" ? "header" : "spec"} line. Expected format is one line of space separated headers, one line of space separated column specs.`,
    );
  const names = headers.trim().split(/\s+/);
  const specs = paths.split(/\s+/).filter((spec) => spec !== "");
  if (names.length !== specs.length)
    throw commandError(`number of headers (${names.length}) and field specifications (${specs.length}) don't match`);
  return names.map((name, index) => columnOf(name, specs[index] ?? ""));
}

function columnOf(header: string, spec: string): CustomColumn {
  return { header, path: relaxedExpression(spec) };
}

/** Formats the table. As upstream, an invalid path fails only after the headers are printed. */
export function columnText(columns: readonly CustomColumn[], objects: readonly Fields[], withHeaders: boolean): string {
  let out = withHeaders ? `${columns.map((column) => column.header).join("\t")}\n` : "";
  try {
    const paths = columns.map((column) => jsonPathOf(column.path, true));
    for (const object of objects) out += `${paths.map((path) => cellOf(path, object)).join("\t")}\n`;
  } catch (caught) {
    throw failureError({ kind: "text", message: messageOf(failureOf(caught)), printed: tabulate(out, TABLE_LAYOUT) });
  }
  return tabulate(out, TABLE_LAYOUT);
}

function cellOf(path: JsonPath, object: Fields): string {
  const found = findResults(path, object);
  const values = found.flat().map((value) => escapeTerminal(goValue(value)));
  return ((found[0] ?? []).length === 0 ? ["<none>", ...values] : values).join(",");
}
