// What a dump contains, and the SQL that restores it, for the tables that the simulation has. Source: pg_dump 18.
import type { Line } from "../../../foundations/formats/grammar.ts";
import type { Column, Value } from "./sql-parse.ts";
import type { Table } from "./sql.ts";

const HEAD = `--
-- PostgreSQL database dump
--
-- workbook: not simulated: the SET commands, owners and sequences of a dump, and its separate constraints

`;
const FOOT = "--\n-- PostgreSQL database dump complete\n--\n\n";

/** An archive begins as a real one does, but the rest is a `Dump` in JSON. */
export const ARCHIVE_MAGIC = "PGDMP";
export const ARCHIVE_HEAD: string = `${ARCHIVE_MAGIC} workbook: not simulated: the binary format of an archive\n`;

export interface Dump {
  readonly database: string;
  readonly entries: readonly DumpEntry[];
}

export interface DumpEntry {
  readonly kind: "TABLE" | "TABLE DATA";
  readonly table: string;
  readonly sql: string;
}

export interface RestoreStep {
  readonly sql: string;
  /** What `pg_restore --verbose` prints. */
  readonly progress: string;
}

export function entriesOf(table: string, { columns, rows }: Table): readonly DumpEntry[] {
  const definitions = columns.map((column) => `    ${definitionOf(column)}`).join(",\n");
  const copy = `COPY public.${table} (${columns.map(({ name }) => name).join(", ")}) FROM stdin;`;
  return [
    { kind: "TABLE", table, sql: `CREATE TABLE public.${table} (\n${definitions}\n);\n\n` },
    { kind: "TABLE DATA", table, sql: [copy, ...rows.map((row) => row.map(cellOf).join("\t")), "\\.\n\n"].join("\n") },
  ];
}

/** Applies `--data-only` and `--schema-only`. */
export function isWanted({ kind }: DumpEntry, { has }: Line): boolean {
  return !has(kind === "TABLE" ? "a" : "s");
}

/** Applies `--clean`, `--if-exists` and `--create`. */
export function restoreSteps({ database, entries }: Dump, { has }: Line): readonly RestoreStep[] {
  const drop = (kind: string, name: string, schema = ""): RestoreStep => ({
    sql: `DROP ${kind} ${has("if-exists") ? "IF EXISTS " : ""}${schema}${name};\n`,
    progress: `dropping ${kind} ${name}`,
  });
  const quoted = /^[a-z_][a-z\d_]*$/.test(database) ? database : `"${database}"`;
  const drops = has("C")
    ? [drop("DATABASE", quoted)]
    : entries.flatMap(({ kind, table }) => (kind === "TABLE" ? [drop(kind, table, "public.")] : []));
  const creation = [
    { sql: `CREATE DATABASE ${quoted};\n`, progress: `creating DATABASE "${database}"` },
    { sql: `\\connect ${database}\n`, progress: `connecting to new database "${database}"` },
  ];
  const contents = entries.map(({ kind, table, sql }) => ({
    sql,
    progress: `${kind === "TABLE" ? "creating TABLE" : "processing data for table"} "public.${table}"`,
  }));
  return [...(has("c") ? drops : []), ...(has("C") ? creation : []), ...contents];
}

/** The plain format. */
export function scriptOf(dump: Dump, line: Line): string {
  return [HEAD, ...restoreSteps(dump, line).map(({ sql }) => sql), FOOT].join("");
}

function definitionOf({ name, isNumber, length, isGenerated, isUnique, isRequired, isPrimary }: Column): string {
  const numberType = isGenerated ? "serial" : "integer";
  const textType = length === undefined ? "text" : `varchar(${length})`;
  const constraints = `${isRequired ? " NOT NULL" : ""}${isUnique ? " UNIQUE" : ""}`;
  return `${name} ${isNumber ? numberType : textType}${isPrimary === true ? " PRIMARY KEY" : constraints}`;
}

/** The simulation's texts have no backslashes. */
function cellOf(value: Value): string {
  return value === null
    ? String.raw`\N`
    : String(value)
        .replaceAll("\t", String.raw`\t`)
        .replaceAll("\n", String.raw`\n`);
}

const COPY = /^COPY ([\w.]+ \([\w, ]+\)) FROM stdin;\n([^]*?)^\\\.$/gm;

/** Replaces each `COPY … FROM stdin` and its data with one INSERT. One without data is left out. */
export function copiesAsInserts(text: string): { readonly script: string; readonly inserts: ReadonlySet<string> } {
  const inserts = new Set<string>();
  const script = text.replaceAll(COPY, (_, target: string, data: string) => {
    const lines = data.split("\n").slice(0, -1);
    const rows = lines.map((line) => `(${line.split("\t").map(literalOf).join(", ")})`);
    const insert = `INSERT INTO ${target} VALUES ${rows.join(", ")}`;
    inserts.add(insert);
    return rows.length === 0 ? "" : `${insert};`;
  });
  return { script, inserts };
}

function literalOf(cell: string): string {
  if (cell === String.raw`\N`) return "NULL";
  if (/^(?:0|-?[1-9]\d{0,8})$/.test(cell)) return cell;
  return `'${cell
    .replaceAll("'", "''")
    .replaceAll(String.raw`\t`, "\t")
    .replaceAll(String.raw`\n`, "\n")}'`;
}
