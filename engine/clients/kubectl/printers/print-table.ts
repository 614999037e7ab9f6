// After cli-runtime pkg/printers/tableprinter.go.
import { fields, fieldsAt, list, number, rowsAt, sameJson, text, textAt, type Fields } from "../../library/json.ts";
import { joinLabels } from "../../library/labels.ts";
import { goValue } from "./go-value.ts";

export interface TableOptions {
  readonly noHeaders: boolean;
  readonly wide: boolean;
  readonly withNamespace: boolean;
  readonly showLabels: boolean;
  readonly labelColumns: readonly string[];
  /** Printed with a slash before each name, unless it is empty. */
  readonly kindPrefix: string;
}

/** Remembers whether headers were printed, and for which columns. */
export interface TablePrinter {
  readonly options: TableOptions;
  lastColumns: readonly Fields[] | undefined;
  /** Whether headers were printed. A table without rows prints none. */
  hasHeaders: boolean;
}

interface Table {
  readonly columns: readonly Fields[];
  readonly rows: readonly Row[];
}

interface Row {
  readonly cells: readonly unknown[];
  readonly object: Fields;
}

/** Formats a table as tab-separated rows. A watch `event` type becomes the first column. */
export function printTable(printer: TablePrinter, table: Fields, event: string = ""): string {
  const definitions = rowsAt(table, "columnDefinitions");
  const previous = printer.lastColumns;
  const hasSameColumns = previous !== undefined && (definitions.length === 0 || sameJson(definitions, previous));
  const hideHeaders = printer.options.noHeaders || (hasSameColumns && printer.hasHeaders);
  const columns = definitions.length === 0 ? (previous ?? []) : definitions;
  const rows = rowsAt(table, "rows").map((row) => ({ cells: list(row["cells"]), object: fields(row["object"]) }));
  printer.lastColumns = columns;
  printer.hasHeaders = (hasSameColumns && printer.hasHeaders) || rows.length > 0;
  const decorated = withEvent(decorate({ columns, rows }, printer.options), event);
  return formatRows(decorated, { ...printer.options, noHeaders: hideHeaders });
}

function decorate(table: Table, options: TableOptions): Table {
  let { columns } = table;
  let rows = table.rows;
  if (options.kindPrefix !== "") {
    const nameColumn = columns.findIndex((column) => column["format"] === "name" && column["type"] === "string");
    rows = rows.map((row) => ({
      ...row,
      cells: row.cells.map((cell, index) => (index === nameColumn ? `${options.kindPrefix}/${text(cell)}` : cell)),
    }));
  }
  if (options.withNamespace) {
    columns = [{ name: "Namespace", type: "string", priority: 0 }, ...columns];
    rows = rows.map((row) => ({ ...row, cells: [textAt(row.object, "metadata", "namespace"), ...row.cells] }));
  }
  if (options.labelColumns.length > 0) {
    const headers = options.labelColumns.map((label) => ({
      name: label.split("/").at(-1).toUpperCase(),
      type: "string",
      priority: 0,
    }));
    columns = [...columns, ...headers];
    rows = rows.map((row) => ({
      ...row,
      cells: [...row.cells, ...options.labelColumns.map((label) => textAt(row.object, "metadata", "labels", label))],
    }));
  }
  if (!options.showLabels) return { columns, rows };
  return {
    columns: [...columns, { name: "Labels", type: "string", priority: 0 }],
    rows: rows.map((row) => ({
      ...row,
      cells: [...row.cells, joinLabels(fieldsAt(row.object, "metadata", "labels")) || "<none>"],
    })),
  };
}

/** Source: formatEventType: as wide as MODIFIED. */
const EVENT_WIDTH = 8;

function withEvent(table: Table, event: string): Table {
  if (event === "") return table;
  const label = event.padEnd(EVENT_WIDTH);
  return {
    columns: [{ name: "Event", type: "string", priority: 0 }, ...table.columns],
    rows: table.rows.map((row) => ({ ...row, cells: [label, ...row.cells] })),
  };
}

function formatRows(table: Table, options: TableOptions): string {
  if (table.rows.length === 0) return "";
  const isVisible = table.columns.map((column) => options.wide || number(column["priority"]) === 0);
  const line = (cells: readonly string[]): string =>
    `${cells.filter((_, index) => isVisible[index] === true).join("\t")}\n`;
  const header = options.noHeaders ? "" : line(table.columns.map((column) => text(column["name"]).toUpperCase()));
  return header + table.rows.map((row) => line(table.columns.map((_, index) => cellText(row.cells[index])))).join("");
}

function cellText(cell: unknown): string {
  if (cell === null || cell === undefined) return "";
  if (typeof cell !== "string") return goValue(cell);
  const lineBreakAt = cell.search(/[\f\n\r]/);
  return escapeTerminal(lineBreakAt < 0 ? cell : `${cell.slice(0, lineBreakAt)}...`);
}

/** Escapes terminal control characters. Source: cli-runtime pkg/printers/terminal.go. */
export function escapeTerminal(line: string): string {
  return line.replaceAll("\x1b", "^[").replaceAll("\r", "\\r");
}
