// The SQL that is simulated: enough to create a table, fill it, and see whether its rows have survived.

export type Value = string | number | null;

export interface Column {
  readonly name: string;
  readonly isNumber: boolean;
  readonly length?: number;
  readonly isGenerated: boolean;
  readonly isUnique: boolean;
  readonly isRequired: boolean;
  readonly isPrimary?: true;
}

type Equality = readonly [column: string, value: Value];

export type Statement =
  | { readonly kind: "show"; readonly what: "databases" | "tables" }
  | { readonly kind: "constant"; readonly value: number }
  | { readonly kind: "is-in-recovery" }
  | { readonly kind: "use"; readonly name: string }
  | {
      readonly kind: "create-database" | "drop-database" | "drop-table";
      readonly name: string;
      readonly isLenient: boolean;
    }
  | {
      readonly kind: "create-table";
      readonly name: string;
      readonly isLenient: boolean;
      readonly columns: readonly Column[];
    }
  | { readonly kind: "set-password"; readonly user: string; readonly password: Value }
  | AddColumn
  | RowStatement;

export interface AddColumn {
  readonly kind: "add-column";
  readonly name: string;
  readonly mayExist: boolean;
  readonly column: Column;
}

export type RowStatement = { readonly name: string; readonly where?: Equality | undefined } & (
  | {
      readonly kind: "insert";
      readonly columns: readonly string[];
      readonly rows: readonly (readonly Value[])[];
      readonly skipsConflicts: boolean;
    }
  | { readonly kind: "select"; readonly columns: readonly string[] | "all" | "count" }
  | { readonly kind: "update"; readonly changes: readonly Equality[] }
  | { readonly kind: "delete" }
);

/** Matches a comment, a backslash command, a string, a quoted identifier, a word or number, or any other character. */
const TOKEN = /--[^\n]*|\\[^\n]*|'(?:[^']|'')*'?|"[^"]*"?|`[^`]*`?|-?[\w.]+|\S/g;

/** Splits text into complete statements and an unfinished rest. A backslash command ends with its line. */
export function splitStatements(text: string): { readonly complete: readonly string[]; readonly rest: string } {
  const complete: string[] = [];
  let start: number | undefined;
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if (token.startsWith("\\") && start === undefined) complete.push(token.replace(/;\s*$/, "").trim());
    else if (token === ";") {
      if (start !== undefined) complete.push(text.slice(start, index).trim());
      start = undefined;
    } else if (!token.startsWith("--")) start ??= index;
  }
  return { complete, rest: start === undefined ? "" : text.slice(start) };
}

interface Reader {
  readonly tokens: readonly string[];
  readonly isMysql: boolean;
  at: number;
  hasFailed: boolean;
}

/** Consumes a sequence of keywords if all of them come next. */
function accept(reader: Reader, phrase: string): boolean {
  const words = phrase.split(" ");
  const isNext = words.every((word, offset) => reader.tokens[reader.at + offset]?.toLowerCase() === word);
  if (isNext) reader.at += words.length;
  return isNext;
}

function expect(reader: Reader, phrase: string): void {
  if (!accept(reader, phrase)) reader.hasFailed = true;
}

function identifier(reader: Reader): string {
  const token = reader.tokens[reader.at++] ?? "";
  const quoted = (reader.isMysql ? /^`([\w-]+)`$/ : /^"([\w-]+)"$/).exec(token)?.[1];
  if (quoted === undefined && !/^[a-z_][\w.]*$/i.test(token)) reader.hasFailed = true;
  return quoted ?? (reader.isMysql ? token : token.toLowerCase());
}

function literal(reader: Reader): Value {
  const token = reader.tokens[reader.at++] ?? "";
  if (/^-?\d{1,9}$/.test(token)) return Number(token);
  const isString = /^'[^\\]*'$/s.test(token) || (reader.isMysql && /^"[^\\]*"$/s.test(token));
  if (!isString && token.toLowerCase() !== "null") reader.hasFailed = true;
  return isString ? token.slice(1, -1).replaceAll("''", "'") : null;
}

function listOf<Item>(reader: Reader, item: (reader: Reader) => Item): readonly Item[] {
  const items = [item(reader)];
  while (accept(reader, ",")) items.push(item(reader));
  return items;
}

function bracketed<Item>(reader: Reader, item: (reader: Reader) => Item): readonly Item[] {
  expect(reader, "(");
  const items = listOf(reader, item);
  expect(reader, ")");
  return items;
}

function equality(reader: Reader): Equality {
  const column = identifier(reader);
  expect(reader, "=");
  return [column, literal(reader)];
}

function whereClause(reader: Reader): Equality | undefined {
  return accept(reader, "where") ? equality(reader) : undefined;
}

function column(reader: Reader): Column {
  const name = identifier(reader);
  const type = identifier(reader).toLowerCase();
  const isNumber = /^(?:(?:big|small)?(?:int|serial)|integer)$/.test(type);
  if (!isNumber && !["text", "varchar", "char"].includes(type)) reader.hasFailed = true;
  const [length] = reader.tokens[reader.at] === "(" ? bracketed(reader, literal) : [];
  const phrases = ["primary key", "not null", "unique", ...(reader.isMysql ? ["auto_increment"] : [])];
  // Constraints come in any order, so the list is tried once for each of them.
  const found = phrases.flatMap(() => phrases.filter((phrase) => accept(reader, phrase)));
  return {
    name,
    isNumber,
    ...(typeof length === "number" && !isNumber ? { length } : {}),
    isGenerated: type.endsWith("serial") || found.includes("auto_increment"),
    isUnique: found.includes("primary key") || found.includes("unique"),
    isRequired: found.includes("primary key") || found.includes("not null"),
    ...(found.includes("primary key") ? { isPrimary: true } : {}),
  };
}

function select(reader: Reader): Statement {
  if (/^\d/.test(reader.tokens[reader.at] ?? "")) return { kind: "constant", value: Number(literal(reader)) };
  if (!reader.isMysql && accept(reader, "datname from pg_database")) return { kind: "show", what: "databases" };
  if (!reader.isMysql && accept(reader, "pg_is_in_recovery ( )")) return { kind: "is-in-recovery" };
  const all = accept(reader, "*") ? "all" : undefined;
  const columns = all ?? (accept(reader, "count ( * )") ? "count" : listOf(reader, identifier));
  expect(reader, "from");
  return { kind: "select", columns, name: identifier(reader), where: whereClause(reader) };
}

function insert(reader: Reader): Statement {
  const name = identifier(reader);
  const columns = reader.tokens[reader.at] === "(" ? bracketed(reader, identifier) : [];
  expect(reader, "values");
  const rows = listOf(reader, () => bracketed(reader, literal));
  const skipsConflicts = !reader.isMysql && accept(reader, "on conflict do nothing");
  return { kind: "insert", name, columns, rows, skipsConflicts };
}

function update(reader: Reader): Statement {
  const name = identifier(reader);
  expect(reader, "set");
  return { kind: "update", name, changes: listOf(reader, equality), where: whereClause(reader) };
}

function setPassword(reader: Reader): Statement {
  const user = identifier(reader);
  accept(reader, "with");
  expect(reader, "password");
  return { kind: "set-password", user, password: literal(reader) };
}

function addColumn(reader: Reader): Statement {
  const name = identifier(reader);
  expect(reader, "add");
  accept(reader, "column");
  return { kind: "add-column", name, mayExist: accept(reader, "if not exists"), column: column(reader) };
}

type Rules = Readonly<Record<string, (reader: Reader) => Statement>>;

/** By the keywords that begin the statement. */
const RULES: Rules = {
  select,
  "insert into": insert,
  update,
  "delete from": (reader) => ({ kind: "delete", name: identifier(reader), where: whereClause(reader) }),
  "create database": (reader) => ({
    kind: "create-database",
    isLenient: reader.isMysql && accept(reader, "if not exists"),
    name: identifier(reader),
  }),
  "drop database": (reader) => ({
    kind: "drop-database",
    isLenient: accept(reader, "if exists"),
    name: identifier(reader),
  }),
  "drop table": (reader) => ({ kind: "drop-table", isLenient: accept(reader, "if exists"), name: identifier(reader) }),
  "create table": (reader) => ({
    kind: "create-table",
    isLenient: accept(reader, "if not exists"),
    name: identifier(reader),
    columns: bracketed(reader, column),
  }),
};

const POSTGRES_RULES: Rules = {
  ...RULES,
  "alter user": setPassword,
  "alter role": setPassword,
  "alter table": addColumn,
};

const MYSQL_RULES: Rules = {
  ...RULES,
  use: (reader) => ({ kind: "use", name: identifier(reader) }),
  "show databases": () => ({ kind: "show", what: "databases" }),
  "show tables": () => ({ kind: "show", what: "tables" }),
};

function backslashCommand(text: string): Statement | undefined {
  const [, name] = /^\\(?:c|connect) +([\w-]+)$/.exec(text) ?? [];
  if (name !== undefined) return { kind: "use", name };
  if (/^\\l(?:ist)?$/.test(text)) return { kind: "show", what: "databases" };
  return text === String.raw`\dt` ? { kind: "show", what: "tables" } : undefined;
}

/** Undefined for a statement that is not simulated, which may well be valid. */
export function parseStatement(text: string, isMysql: boolean): Statement | undefined {
  if (text.startsWith("\\")) return isMysql ? undefined : backslashCommand(text);
  const tokens = (text.match(TOKEN) ?? []).filter((token) => !token.startsWith("--"));
  const reader: Reader = { tokens, isMysql, at: 0, hasFailed: false };
  const rules = isMysql ? MYSQL_RULES : POSTGRES_RULES;
  const statement = Object.entries(rules).find(([start]) => accept(reader, start))?.[1](reader);
  return reader.hasFailed || reader.at !== tokens.length ? undefined : statement;
}
