import { pgDump } from "../../applications/databases/pg-dump.ts";
import { createDb, dropDb, pgRestore } from "../../applications/databases/pg-restore.ts";
import { applications } from "../../applications/web/index.ts";
import type { Program } from "../processes/task.ts";

const mysql: Program = (call, context) => applications.mysqlClient(call, context);

/** The clients that come with the database images. */
export const DATABASE_APPLETS: Readonly<Record<string, Program>> = {
  "redis-cli": (call, context) => applications.redisCli(call, context),
  pg_dump: (call, context) => pgDump(call, context),
  pg_restore: (call, context) => pgRestore(call, context),
  createdb: (call, context) => createDb(call, context),
  dropdb: (call, context) => dropDb(call, context),
  pg_isready: (call, context) => applications.pgIsReady(call, context),
  psql: (call, context) => applications.psql(call, context),
  mysql,
  mysqladmin: mysql,
  mariadb: mysql,
  "mariadb-admin": mysql,
};
