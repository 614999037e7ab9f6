// What CONFIG SET and REPLICAOF have changed in a running Redis server. That is a file in the container's own root, so
// a restart brings back the settings of the command line.
import type { DatabaseView } from "../../../network/stack/exchange.ts";
import { type Disk, fileAt } from "../../os/files/file-system.ts";

export type Database = Omit<DatabaseView, "text">;

export const LIVE_SETTINGS_PATH = "/run/redis-settings";

/** Where a server without persistence keeps its data. */
export const MEMORY_PATH = "/run/redis-memory";

export function liveDatabase(configured: Database, disk: Disk): Database {
  const text = configured.server === "redis-server" ? fileAt(disk, LIVE_SETTINGS_PATH)?.text : undefined;
  return { ...configured, ...parseMemory<Database>(text) };
}

/** A user may have overwritten the file, which then counts as empty. */
export function parseMemory<Value>(text: string | undefined): Partial<Value> {
  try {
    return text === undefined ? {} : { ...(JSON.parse(text) as Partial<Value>) };
  } catch {
    return {};
  }
}

/** The host and the port that a replica follows. Undefined for a leader. */
export function leaderOf({ replicaof, slaveof = "" }: Database["settings"]): readonly [string, string] | undefined {
  const [host = "", port = ""] = (replicaof ?? slaveof).split(/\s+/);
  return host === "" || `${host} ${port}`.toLowerCase() === "no one" ? undefined : [host, port];
}

export function isPersistent(settings: Database["settings"]): boolean {
  return settings["appendonly"] === "yes" || settings["save"] !== "";
}

export function isReadOnly(settings: Database["settings"]): boolean {
  return leaderOf(settings) !== undefined && (settings["replica-read-only"] ?? settings["slave-read-only"]) !== "no";
}
