// The lines that were entered in a terminal, and that its stored cluster does not have yet: the engine is still loading,
// or another command is running. They are stored at once, and the next terminal on that cluster enters them.
import { isLines } from "../protocol/record.ts";
import { ignoreErrors } from "./ignore-errors.ts";
import { storeMakingRoom } from "./storage-room.ts";

export interface CommandQueue {
  readonly read: () => readonly string[];
  readonly write: (lines: readonly string[]) => void;
}

const PREFIX = "workbook.queue.";

/** The queues that the browser has refused to store, by their keys. */
const unsaved = new Map<string, readonly string[]>();

export function storedQueue(id: string): CommandQueue {
  const key = PREFIX + id;
  return {
    read: () => {
      const lines = unsaved.get(key) ?? ignoreErrors((): unknown => JSON.parse(localStorage.getItem(key) ?? "[]"));
      return isLines(lines) ? lines : [];
    },
    write: (lines) => {
      unsaved.delete(key);
      ignoreErrors(() => localStorage.removeItem(key));
      if (lines.length === 0) return;
      if (ignoreErrors(() => storeMakingRoom(localStorage, key, JSON.stringify(lines))) !== true)
        unsaved.set(key, lines);
    },
  };
}

/** The ids of the clusters that have a queue. */
export function queuedIds(): readonly string[] {
  const keys = [...(ignoreErrors(() => Object.keys(localStorage)) ?? []), ...unsaved.keys()];
  return keys.filter((key) => key.startsWith(PREFIX)).map((key) => key.slice(PREFIX.length));
}
