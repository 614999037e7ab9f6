import { ignoreErrors } from "./ignore-errors.ts";
import { type Database, openDatabase } from "./database.ts";
import { type EditorDraft, isDraft } from "../protocol/draft.ts";
import { type LabMoment, parseMoment } from "../protocol/moment.ts";
import { requestPersistence } from "./persistence.ts";
import { type ProgressStore, progressStore } from "./progress-store.ts";
import { isRecord } from "../protocol/record.ts";
import { commandsOfFirstFormat, upgradeTabMoment } from "./upgrade/tab-moments.ts";

/** A lab as it was when the page was left: the cluster's history and the terminal's text. */
export interface SavedMoment {
  readonly moment: LabMoment;
  readonly transcript: string;
  /** The typed commands at that time, as `commands.sh` has them. */
  readonly commands: readonly string[];
  readonly draft?: EditorDraft | undefined;
}

/** A cluster with the time at which it was last used. */
export interface DatedMoment extends SavedMoment {
  readonly usedAt: number;
}

/** The clusters of this browser. IndexedDB holds them; a synchronous copy in the tab covers a reload that comes before the write ends. */
export interface MomentStore {
  /** Resolves to false when the moment will not outlive the tab. */
  readonly keep: (saved: SavedMoment) => Promise<boolean>;
  /** "unreadable": something is stored, but it is damaged or beyond the limits of a replay. */
  readonly find: (lab: string) => Promise<SavedMoment | "unreadable" | undefined>;
  readonly list: () => Promise<StoredClusters>;
  /** Like `keep`, for a cluster from a backup. It gets no copy in the tab, which has no room for a whole backup. */
  readonly restore: (cluster: DatedMoment) => Promise<boolean>;
  readonly forget: (lab: string) => void;
  readonly clear: () => void;
  /** Resolves when the moments in this tab have been upgraded. */
  readonly migrated: Promise<void>;
}

interface StoredClusters {
  readonly clusters: readonly DatedMoment[];
  /** The labs whose cluster is stored, but cannot be read. */
  readonly unreadable: readonly string[];
  /** False if the database could not be listed. */
  readonly isComplete: boolean;
}

type TabStorage = Pick<Storage, "getItem" | "setItem" | "removeItem" | "key" | "length">;

interface Stores {
  readonly tab: TabStorage | undefined;
  readonly database: Database;
  readonly progress: Pick<ProgressStore, "update">;
}

const PREFIX = "workbook.moment.";

let store: MomentStore | undefined;

export function momentStore(): MomentStore {
  store ??= createMomentStore({
    tab: ignoreErrors(() => sessionStorage),
    database: openDatabase(),
    progress: progressStore(),
  });
  return store;
}

export function createMomentStore(stores: Stores): MomentStore {
  const { tab, database } = stores;
  /** What the database has refused or not yet confirmed, so that it can still be exported. */
  const unsaved = new Map<string, string>();
  const dropCopy = (lab: string): void => {
    unsaved.delete(lab);
    ignoreErrors(() => tab?.removeItem(PREFIX + lab));
  };
  const migrated = migrate(stores);
  const write = async (saved: SavedMoment, copyIn: TabStorage | undefined): Promise<boolean> => {
    const { lab } = saved.moment;
    const text = JSON.stringify({ ...saved, savedAt: Date.now() });
    // Without room for the new copy, the old one must not stay: the cluster would go back in time.
    dropCopy(lab);
    ignoreErrors(() => copyIn?.setItem(PREFIX + lab, text));
    unsaved.set(lab, text);
    void requestPersistence();
    const isStored = await succeeds(database.put(lab, text));
    // Another tab that deletes the cluster could not reach the copy.
    if (isStored && unsaved.get(lab) === text) dropCopy(lab);
    return isStored;
  };
  const newestOf = async (lab: string): Promise<Entry | undefined> => {
    const copies = [unsaved.get(lab), ignoreErrors(() => tab?.getItem(PREFIX + lab))];
    return [...copies, await database.get(lab).catch(() => undefined)]
      .filter((text) => typeof text === "string")
      .map(parseEntry)
      .toSorted((a, b) => (b.savedAt ?? 0) - (a.savedAt ?? 0))[0];
  };
  return {
    migrated,
    keep: (saved) => write(saved, tab),
    restore: (cluster) => write(cluster, undefined),
    find: async (lab) => {
      await migrated;
      const newest = await newestOf(lab);
      if (newest === undefined) return undefined;
      return newest.kept?.moment.lab === lab ? newest.kept : "unreadable";
    },
    list: async () => {
      await migrated;
      const stored = await database.keys().catch(() => undefined);
      const labs = [...new Set([...(stored ?? []), ...labsIn(tab), ...unsaved.keys()])];
      const entries = await Promise.all(labs.map(newestOf));
      const clusters = entries.flatMap((entry) => (entry?.kept ? [{ ...entry.kept, usedAt: entry.usedAt }] : []));
      const unreadable = labs.filter((_, index) => entries[index]?.kept === undefined);
      return { clusters, unreadable, isComplete: stored !== undefined };
    },
    forget: (lab) => {
      dropCopy(lab);
      void succeeds(database.delete(lab));
    },
    clear: () => {
      unsaved.clear();
      for (const lab of labsIn(tab)) dropCopy(lab);
      void succeeds(database.clear());
    },
  };
}

/** A moment without a date exists only in this tab. */
async function migrate({ tab, database, progress }: Stores): Promise<void> {
  for (const id of labsIn(tab)) {
    const { kept, savedAt } = parseEntry(ignoreErrors(() => tab?.getItem(PREFIX + id)) ?? "");
    const text =
      kept === undefined || savedAt !== undefined ? undefined : await upgradeTabMoment(kept, database, progress);
    if (text !== undefined) ignoreErrors(() => tab?.setItem(PREFIX + id, text));
  }
}

function labsIn(tab: TabStorage | undefined): readonly string[] {
  const keys = ignoreErrors(() => Array.from({ length: tab?.length ?? 0 }, (_, index) => tab?.key(index) ?? "")) ?? [];
  return keys.filter((key) => key.startsWith(PREFIX)).map((key) => key.slice(PREFIX.length));
}

interface Entry {
  readonly kept: SavedMoment | undefined;
  /** When it was written, which decides between its copies. */
  readonly savedAt: number | undefined;
  /** Earlier than that if it came from a backup. */
  readonly usedAt: number;
}

function parseEntry(text: string): Entry {
  const parsed = ignoreErrors((): unknown => JSON.parse(text));
  const value = isRecord(parsed) ? parsed : {};
  const savedAt = typeof value["savedAt"] === "number" ? value["savedAt"] : undefined;
  const usedAt = typeof value["usedAt"] === "number" ? value["usedAt"] : (savedAt ?? 0);
  return { kept: parseSavedMoment(value), savedAt, usedAt };
}

function parseSavedMoment({
  moment: stored,
  transcript,
  commands,
  draft,
}: Readonly<Record<string, unknown>>): SavedMoment | undefined {
  const moment = parseMoment(stored);
  if (moment === undefined) return undefined;
  return {
    moment,
    transcript: typeof transcript === "string" ? transcript : "",
    commands: Array.isArray(commands) ? commands.map(String) : commandsOfFirstFormat(moment),
    draft: isDraft(draft) ? draft : undefined,
  };
}

function succeeds(write: Promise<unknown>): Promise<boolean> {
  return write.then(
    () => true,
    () => false,
  );
}
