// The data of a simulated database: one JSON file in its data directory, so that it lasts exactly as long as that directory.
import { withFile } from "../../os/files/file-system.ts";
import type { TaskContext } from "../../os/processes/task.ts";

/** Redis keeps its keys here. The SQL servers keep `user NAME` with a password, `database NAME`, `grant USER` and `table DATABASE.NAME`. */
export type DatabaseStore = ReadonlyMap<string, string>;

/** Text that is not a store counts as an empty one. */
export function parseStore(text: string): DatabaseStore {
  try {
    return new Map(
      (JSON.parse(text) as readonly (readonly [unknown, unknown])[]).map(([key, value]) => [
        String(key),
        String(value),
      ]),
    );
  } catch {
    return new Map();
  }
}

/** Each write stores the whole text again, so a database must stay small. */
export const STORE_LIMIT = "more than 200,000 characters of data in one database server";

export function isTooLarge(store: DatabaseStore): boolean {
  return [...store].reduce((sum, [key, value]) => sum + key.length + value.length, 0) > 200_000;
}

export function saveStore(context: TaskContext, path: string, store: DatabaseStore): void {
  saveText(context, path, JSON.stringify([...store]));
}

export function saveText(context: TaskContext, path: string, text: string): void {
  context.disk = withFile(context.disk, path, {
    text,
    sizeBytes: text.length,
    modifiedAt: context.now,
    isDirectory: false,
  });
}

export function variableOf({ environment }: Pick<TaskContext, "environment">, name: string): string | undefined {
  return environment.findLast(([key]) => key === name)?.[1] || undefined;
}
