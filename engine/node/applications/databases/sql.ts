// Executes SQL on the data of a MySQL or PostgreSQL server. Not simulated: joins, transactions, and privileges beyond MYSQL_USER's one database.
import {
  type AddColumn,
  type Column,
  parseStatement,
  type RowStatement,
  type Statement,
  type Value,
} from "./sql-parse.ts";
import { systemViewOf } from "./sql-views.ts";
import { isTooLarge, type DatabaseStore, STORE_LIMIT } from "./store.ts";

export interface SqlRequest {
  readonly text: string;
  readonly user: string;
  /** Empty if none is selected. */
  readonly database: string;
}

export interface Rows {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly Value[])[];
}

export type SqlReply =
  | Rows
  /** `tag` is what psql prints. */
  | { readonly tag: string; readonly count: number }
  | { readonly database: string }
  /** `code` is MySQL's: `1146 (42S02)`. */
  | { readonly error: string; readonly code: string }
  | { readonly notSimulated: string };

export interface Table {
  readonly columns: readonly Column[];
  readonly rows: Rows["rows"];
  readonly lastId: number;
}

interface Server extends SqlRequest {
  readonly data: Map<string, string>;
  readonly isMysql: boolean;
}

/** MySQL's code and message, and PostgreSQL's message. */
const ERRORS = {
  databaseExists: ["1007 (HY000)", "Can't create database '%'; database exists", 'database "%" already exists'],
  noDatabaseToDrop: ["1008 (HY000)", "Can't drop database '%'; database doesn't exist", 'database "%" does not exist'],
  unknownDatabase: ["1049 (42000)", "Unknown database '%'", 'database "%" does not exist'],
  noneSelected: ["1046 (3D000)", "No database selected", ""],
  tableExists: ["1050 (42S01)", "Table '%' already exists", 'relation "%" already exists'],
  noTableToDrop: ["1051 (42S02)", "Unknown table '%'", 'table "%" does not exist'],
  unknownTable: ["1146 (42S02)", "Table '%' doesn't exist", 'relation "%" does not exist'],
} as const;

function failure({ isMysql }: Server, name: keyof typeof ERRORS, subject = ""): SqlReply {
  const [code, mysql, postgres] = ERRORS[name];
  return { code, error: (isMysql ? mysql : postgres).replace("%", subject) };
}

/** Executes one statement and changes `data` in place. */
export function executeSql(data: Map<string, string>, isMysql: boolean, request: SqlRequest): SqlReply {
  const statement = parseStatement(request.text, isMysql);
  const reply = statement === undefined ? undefined : execute({ ...request, data, isMysql }, statement);
  if (isTooLarge(data)) return { notSimulated: STORE_LIMIT };
  return reply ?? { notSimulated: request.text };
}

function execute(server: Server, statement: Statement): SqlReply | undefined {
  switch (statement.kind) {
    case "constant":
      return { columns: [server.isMysql ? String(statement.value) : "?column?"], rows: [[statement.value]] };
    case "is-in-recovery":
      return { columns: ["pg_is_in_recovery"], rows: [["f"]] };
    case "show":
      return statement.what === "databases" ? listDatabases(server) : listTables(server);
    case "use":
      return accessProblem(server, statement.name) ?? { database: statement.name };
    case "create-database":
    case "drop-database":
      return accessDenied(server, statement.name) ?? changeDatabase(server, statement);
    case "set-password":
      return setPassword(server, statement);
    default:
      return executeOnTable(server, statement);
  }
}

function setPassword(
  { data }: Server,
  { user, password }: Extract<Statement, { kind: "set-password" }>,
): SqlReply | undefined {
  const current = data.get(`user ${user}`);
  if (current === undefined) return { code: "", error: `role "${user}" does not exist` };
  if (typeof password !== "string" || password === "") return undefined;
  // A server that trusts everyone keeps doing so.
  if (current !== "") data.set(`user ${user}`, password);
  return { tag: "ALTER ROLE", count: 0 };
}

function namesAfter(data: DatabaseStore, prefix: string): readonly string[] {
  return [...data.keys()].flatMap((key) => (key.startsWith(prefix) ? [key.slice(prefix.length)] : [])).toSorted();
}

function listDatabases(server: Server): Rows {
  const names = namesAfter(server.data, "database ").filter((name) => accessDenied(server, name) === undefined);
  if (server.isMysql) return { columns: ["Database"], rows: names.map((name) => [name]) };
  return { columns: ["datname"], rows: [...names, "template0", "template1"].toSorted().map((name) => [name]) };
}

const SYSTEM_CATALOGS = /^(?:information_schema|mysql|performance_schema|sys)\.|\.pg_/;

function listTables(server: Server): SqlReply | undefined {
  const { data, database, isMysql, user } = server;
  if (database === "") return failure(server, "noneSelected");
  if (SYSTEM_CATALOGS.test(`${database}.`)) return undefined;
  const names = namesAfter(data, `table ${database}.`);
  if (isMysql) return { columns: [`Tables_in_${database}`], rows: names.map((name) => [name]) };
  return { columns: ["Schema", "Name", "Type", "Owner"], rows: names.map((name) => ["public", name, "table", user]) };
}

function accessDenied({ data, user }: Server, database: string): SqlReply | undefined {
  const granted = data.get(`grant ${user}`);
  if (granted === undefined || [granted, "information_schema", "performance_schema"].includes(database))
    return undefined;
  return { code: "1044 (42000)", error: `Access denied for user '${user}'@'%' to database '${database}'` };
}

function accessProblem(server: Server, database: string): SqlReply | undefined {
  if (database === "") return failure(server, "noneSelected");
  const isKnown = server.data.has(`database ${database}`);
  return accessDenied(server, database) ?? (isKnown ? undefined : failure(server, "unknownDatabase", database));
}

type SchemaChange = Extract<Statement, { readonly isLenient: boolean }>;

function changeDatabase(server: Server, { kind, name, isLenient }: SchemaChange): SqlReply {
  const { data } = server;
  const exists = data.has(`database ${name}`);
  if (kind === "create-database") {
    if (exists && !isLenient) return failure(server, "databaseExists", name);
    data.set(`database ${name}`, "");
    return { tag: "CREATE DATABASE", count: 1 };
  }
  if (!exists && !isLenient) return failure(server, "noDatabaseToDrop", name);
  if (!server.isMysql && name === server.database)
    return { code: "", error: "cannot drop the currently open database" };
  data.delete(`database ${name}`);
  const dropped = namesAfter(data, `table ${name}.`).filter((table) => data.delete(`table ${name}.${table}`));
  return { tag: "DROP DATABASE", count: dropped.length };
}

/** `DATABASE.TABLE`. In PostgreSQL, a qualifier is a schema, and only `public` is simulated. */
function fullName({ isMysql, database }: Server, name: string): string | undefined {
  const plain = isMysql ? name : name.replace(/^public\./, "");
  if (!plain.includes(".")) return `${database}.${plain}`;
  return isMysql ? plain : undefined;
}

function executeOnTable(server: Server, statement: SchemaChange | AddColumn | RowStatement): SqlReply | undefined {
  const { data, isMysql } = server;
  const full = fullName(server, statement.name);
  if (full === undefined) return undefined;
  const problem = accessProblem(server, full.split(".")[0]);
  if (problem !== undefined) return problem;
  const key = `table ${full}`;
  const stored = data.get(key) ?? (isMysql ? undefined : systemViewOf(statement));
  const shown = isMysql ? full : statement.name;
  if (stored === undefined && statement.kind !== "create-table" && SYSTEM_CATALOGS.test(full)) return undefined;
  if ("isLenient" in statement) return changeTable(server, statement, { key, shown });
  if (stored === undefined) return failure(server, "unknownTable", shown);
  const found = { key, table: JSON.parse(stored) as Table };
  return statement.kind === "add-column"
    ? addColumn(server, statement, found)
    : executeOnRows(server, statement, found);
}

interface StoredTable {
  readonly key: string;
  readonly table: Table;
}

function addColumn(
  { data }: Server,
  { name, column, mayExist }: AddColumn,
  { key, table }: StoredTable,
): SqlReply | undefined {
  const done = { tag: "ALTER TABLE", count: 0 };
  if (indexOf(table, column.name) >= 0)
    return mayExist ? done : { code: "", error: `${columnText(column.name, name)} already exists` };
  const next = { ...table, columns: [...table.columns, column], rows: table.rows.map((row) => [...row, null]) };
  if (column.isGenerated || !isValid(next)) return undefined;
  data.set(key, JSON.stringify(next));
  return done;
}

function columnText(column: string, table: string): string {
  return `column "${column}" of relation "${table.replace(/^public\./, "")}"`;
}

function changeTable(
  server: Server,
  statement: SchemaChange,
  { key, shown }: Readonly<Record<"key" | "shown", string>>,
): SqlReply {
  const { data } = server;
  if (statement.kind !== "create-table")
    return data.delete(key) || statement.isLenient
      ? { tag: "DROP TABLE", count: 0 }
      : failure(server, "noTableToDrop", shown.replace(/^public\./, ""));
  if (data.has(key) && !statement.isLenient)
    return failure(server, "tableExists", statement.name.replace(/^public\./, ""));
  if (!data.has(key)) data.set(key, JSON.stringify({ columns: statement.columns, rows: [], lastId: 0 }));
  return { tag: "CREATE TABLE", count: 0 };
}

function namesUsedBy(statement: RowStatement): readonly string[] {
  const listed = "columns" in statement && typeof statement.columns !== "string" ? statement.columns : [];
  const changed = statement.kind === "update" ? statement.changes.map(([name]) => name) : [];
  return [...listed, ...changed, ...(statement.where === undefined ? [] : [statement.where[0]])];
}

function indexOf({ columns }: Table, name: string): number {
  return columns.findIndex((column) => column.name.toLowerCase() === name.toLowerCase());
}

function executeOnRows(server: Server, statement: RowStatement, { key, table }: StoredTable): SqlReply {
  const { data, isMysql, text } = server;
  const unknown = namesUsedBy(statement).find((name) => indexOf(table, name) < 0);
  if (unknown !== undefined && statement.kind === "insert" && !isMysql)
    return { code: "", error: `${columnText(unknown, statement.name)} does not exist` };
  if (unknown !== undefined) return { notSimulated: `${text} (the table has no column ${unknown})` };
  const { where } = statement;
  // MySQL's default collation ignores case.
  const collationKey = (value: Value | undefined): string => (isMysql ? String(value).toLowerCase() : String(value));
  const matched = table.rows.filter(
    (row) =>
      where === undefined ||
      (where[1] !== null && collationKey(row[indexOf(table, where[0])]) === collationKey(where[1])),
  );
  if (statement.kind === "select") return selectRows(table, matched, { columns: statement.columns, isMysql });
  const next =
    statement.kind === "insert" ? insertRows(table, statement) : updateOrDeleteRows(table, new Set(matched), statement);
  if (!isValid(next)) return violation(server, statement.name, next);
  data.set(key, JSON.stringify(next));
  const count = statement.kind === "insert" ? next.rows.length - table.rows.length : matched.length;
  return { tag: `${statement.kind === "insert" ? "INSERT 0" : statement.kind.toUpperCase()} ${count}`, count };
}

/** Of the errors for invalid rows, only PostgreSQL's for a duplicate key is simulated. */
function violation({ isMysql, text }: Server, table: string, { columns, rows }: Table): SqlReply {
  for (const [at, { name, isUnique, isPrimary }] of columns.entries()) {
    const values = isUnique && !isMysql ? rows.flatMap((row) => row[at] ?? []) : [];
    const repeated = values.find((value, index) => values.indexOf(value) < index);
    if (repeated === undefined) continue;
    const constraint = `${table.replace(/^public\./, "")}_${isPrimary === true ? "pkey" : `${name}_key`}`;
    const detail = `DETAIL:  Key (${name})=(${repeated}) already exists.`;
    return { code: "", error: `duplicate key value violates unique constraint "${constraint}"\n${detail}` };
  }
  return { notSimulated: `${text} (the values do not fit the table's columns or constraints)` };
}

function selectRows(
  table: Table,
  rows: Rows["rows"],
  { columns, isMysql }: { readonly columns: readonly string[] | "all" | "count"; readonly isMysql: boolean },
): Rows {
  if (columns === "count") return { columns: [isMysql ? "COUNT(*)" : "count"], rows: [[rows.length]] };
  const names = columns === "all" ? table.columns.map(({ name }) => name) : columns;
  return { columns: names, rows: rows.map((row) => names.map((name) => row[indexOf(table, name)] ?? null)) };
}

function insertRows(table: Table, statement: Extract<RowStatement, { readonly kind: "insert" }>): Table {
  const { columns, rows, skipsConflicts } = statement;
  const columnIndexes = columns.length === 0 ? [...table.columns.keys()] : columns.map((name) => indexOf(table, name));
  let { lastId } = table;
  const cell = (row: readonly Value[], { isGenerated }: Column, at: number): Value => {
    const value = row[columnIndexes.indexOf(at)] ?? (isGenerated ? lastId + 1 : null);
    if (isGenerated && typeof value === "number") lastId = Math.max(lastId, value);
    return value;
  };
  // A row of the wrong length becomes an empty one, which is not valid.
  const added = rows.map((row) =>
    row.length === columnIndexes.length ? table.columns.map((column, at) => cell(row, column, at)) : [],
  );
  const all = [...table.rows];
  for (const row of added) if (!skipsConflicts || !all.some((other) => conflict(table, row, other))) all.push(row);
  return { ...table, rows: all, lastId };
}

function conflict({ columns }: Table, row: readonly Value[], other: readonly Value[]): boolean {
  return columns.some(({ isUnique }, at) => isUnique && row[at] !== null && row[at] === other[at]);
}

function updateOrDeleteRows(table: Table, matched: ReadonlySet<readonly Value[]>, statement: RowStatement): Table {
  if (statement.kind !== "update") return { ...table, rows: table.rows.filter((row) => !matched.has(row)) };
  const changed = (row: readonly Value[]): readonly Value[] =>
    statement.changes.reduce((next, [name, value]) => next.with(indexOf(table, name), value), row);
  return { ...table, rows: table.rows.map((row) => (matched.has(row) ? changed(row) : row)) };
}

function isValid({ columns, rows }: Table): boolean {
  return columns.every(({ isNumber, isRequired, isUnique, length = Number.POSITIVE_INFINITY }, at) => {
    const values = rows.map((row) => row[at]).filter((value) => value !== null);
    const fits = (value: Value | undefined): boolean =>
      value !== undefined && (isNumber ? typeof value === "number" : String(value).length <= length);
    const isComplete = !isRequired || values.length === rows.length;
    return values.every(fits) && isComplete && (!isUnique || new Set(values).size === values.length);
  });
}
