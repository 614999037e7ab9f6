// What a database's data directory lists beside the one file that holds the simulated data.
// cspell:ignore dynshmem multixact replslot subtrans tblspc twophase xact ibdata
import { fileAt, withFile } from "../../os/files/file-system.ts";
import type { TaskContext } from "../../os/processes/task.ts";

/** The text of each file whose real contents are left out. */
export const OMITTED_TEXT = "# workbook: not simulated: the contents of this file\n";

/** It stands for the files that a directory would have. */
const OTHERS = "workbook: not simulated: the other files";

/** Source: initdb 15, and the two files that the running server adds. */
const POSTGRES: readonly string[] = [
  ...["base", "global", "pg_wal", "pg_xact"].map((name) => `${name}/${OTHERS}`),
  ..."pg_commit_ts/ pg_dynshmem/ pg_logical/ pg_multixact/ pg_notify/ pg_replslot/ pg_serial/ pg_snapshots/".split(" "),
  ..."pg_stat/ pg_stat_tmp/ pg_subtrans/ pg_tblspc/ pg_twophase/".split(" "),
  ..."pg_hba.conf pg_ident.conf postgresql.auto.conf postgresql.conf postmaster.opts postmaster.pid".split(" "),
];

/** `version` is the image's, such as `16.4`. */
export function fillPostgresDirectory(context: TaskContext, directory: string, version = ""): void {
  const major = majorOf(version);
  create(context, `${directory}/PG_VERSION`, major === undefined ? OMITTED_TEXT : `${major}\n`);
  for (const entry of POSTGRES) create(context, `${directory}/${entry}`);
}

function majorOf(version: string): string | undefined {
  return /^(?:9\.\d|\d+)/.exec(version)?.[0];
}

/** PostgreSQL refuses the data of any other major version. Source: src/backend/utils/init/miscinit.c, ValidatePgVersion. */
export function versionProblem({ disk }: TaskContext, directory: string, version = ""): string | undefined {
  const stored = majorOf(fileAt(disk, `${directory}/PG_VERSION`)?.text ?? "");
  if (stored === undefined || stored === (majorOf(version) ?? stored)) return undefined;
  return `FATAL:  database files are incompatible with server
DETAIL:  The data directory was initialized by PostgreSQL version ${stored}, which is not compatible with this version ${version}.\n`;
}

/** MySQL and MariaDB have a directory for each database. Their other files depend on the version. */
export function fillMysqlDirectory(context: TaskContext, directory: string, databases: readonly string[]): void {
  const directories = databases.filter((name) => name !== "information_schema").map((name) => `${name}/${OTHERS}`);
  for (const entry of ["ibdata1", OTHERS, ...directories]) create(context, `${directory}/${entry}`);
}

/** Redis keeps its simulated data in the snapshot, even with `appendonly`. */
export function fillAppendOnlyDirectory(context: TaskContext, directory: string): void {
  create(context, `${directory}/appendonlydir/`);
  create(context, `${directory}/appendonlydir/workbook: not simulated: the data is in dump.rdb`);
}

/** A path that ends with a slash is a directory. */
function create(context: TaskContext, path: string, text = OMITTED_TEXT): void {
  const isDirectory = path.endsWith("/");
  const content = isDirectory ? "" : text;
  const file = { text: content, sizeBytes: content.length, modifiedAt: context.now, isDirectory };
  context.disk = withFile(context.disk, isDirectory ? path.slice(0, -1) : path, file);
}
