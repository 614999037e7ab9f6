import { commandLines } from "../console/typed.ts";
import { type Database, openDatabase } from "./database.ts";
import { type Draft, isDraft } from "./draft.ts";
import { withWork } from "./lab-versions.ts";
import { type Moment, readMoment } from "./moment.ts";
import { type ProgressStore, progressStore } from "./progress-store.ts";

/** A lab as it was when the page was left: the cluster's history and the terminal's text. */
export interface KeptMoment {
  readonly moment: Moment;
  readonly transcript: string;
  /** The typed commands at that time, as `commands.sh` has them. */
  readonly commands: readonly string[];
  readonly draft?: Draft | undefined;
}

/** The clusters of this browser. IndexedDB holds them; a synchronous copy in the tab covers a reload that comes before the write ends. */
export interface MomentStore {
  /** Resolves to false when the moment will not outlive the tab. */
  readonly keep: (kept: KeptMoment) => Promise<boolean>;
  /** "unreadable": something is stored, but it is damaged or beyond the limits of a replay. */
  readonly find: (lab: string) => Promise<KeptMoment | "unreadable" | undefined>;
  readonly forget: (lab: string) => void;
  readonly clear: () => void;
  /** Resolves when the moments that version 0.1.0 left in this tab have been copied. */
  readonly migrated: Promise<void>;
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
    tab: attempt(() => sessionStorage),
    database: openDatabase(),
    progress: progressStore(),
  });
  return store;
}

export function createMomentStore(stores: Stores): MomentStore {
  const { tab, database } = stores;
  const dropCopy = (lab: string): void => attempt(() => tab?.removeItem(PREFIX + lab));
  const migrated = migrate(stores);
  return {
    migrated,
    keep: (kept) => {
      const text = JSON.stringify({ ...kept, savedAt: Date.now() });
      // Without room for the new copy, the old one must not stay: the cluster would go back in time.
      dropCopy(kept.moment.lab);
      attempt(() => tab?.setItem(PREFIX + kept.moment.lab, text));
      return succeeds(database.put(kept.moment.lab, text));
    },
    find: async (lab) => {
      await migrated;
      const texts = [attempt(() => tab?.getItem(PREFIX + lab)), await database.get(lab).catch(() => undefined)];
      const [newest] = texts
        .filter((text) => typeof text === "string")
        .map(read)
        .toSorted((one, other) => (other.savedAt ?? 0) - (one.savedAt ?? 0));
      if (newest === undefined) return undefined;
      return newest.kept?.moment.lab === lab ? newest.kept : "unreadable";
    },
    forget: (lab) => {
      dropCopy(lab);
      void succeeds(database.delete(lab));
    },
    clear: () => {
      for (const lab of labsIn(tab)) dropCopy(lab);
      void succeeds(database.clear());
    },
  };
}

/** Version 0.1.0 kept moments in the tab only, without `savedAt`. Newer work on the same lab takes precedence. */
async function migrate({ tab, database, progress }: Stores): Promise<void> {
  for (const id of labsIn(tab)) {
    const { kept, savedAt } = read(attempt(() => tab?.getItem(PREFIX + id)) ?? "");
    if (kept === undefined || savedAt !== undefined) continue;
    const { commands, moment } = kept;
    const lab = { id, version: moment.version, points: 0 };
    if (commands.length > 0)
      progress.update((all) => (all.labs[id]?.commands === undefined ? withWork(all, lab, { commands }) : all));
    const text = JSON.stringify({ ...kept, savedAt: 0 });
    const isKnown = (await database.get(id).catch(() => undefined)) !== undefined;
    if (isKnown || (await succeeds(database.put(id, text)))) attempt(() => tab?.setItem(PREFIX + id, text));
  }
}

function labsIn(tab: TabStorage | undefined): readonly string[] {
  const keys = attempt(() => Array.from({ length: tab?.length ?? 0 }, (_, index) => tab?.key(index) ?? "")) ?? [];
  return keys.filter((key) => key.startsWith(PREFIX)).map((key) => key.slice(PREFIX.length));
}

function read(text: string): { readonly kept: KeptMoment | undefined; readonly savedAt: number | undefined } {
  const value = attempt(() => JSON.parse(text) as Readonly<Record<string, unknown>> | null) ?? {};
  const { transcript, commands } = value;
  const savedAt = typeof value["savedAt"] === "number" ? value["savedAt"] : undefined;
  const moment = readMoment(JSON.stringify(value["moment"] ?? null));
  if (moment === undefined) return { kept: undefined, savedAt };
  const lines = Array.isArray(commands) ? commands.map(String) : commandLines(moment.typed, moment.typed[0]?.from ?? 0);
  const draft = isDraft(value["draft"]) ? value["draft"] : undefined;
  return {
    kept: { moment, draft, transcript: typeof transcript === "string" ? transcript : "", commands: lines },
    savedAt,
  };
}

function succeeds(write: Promise<unknown>): Promise<boolean> {
  return write.then(
    () => true,
    () => false,
  );
}

/** The tab's copy is only a safeguard, so the page goes on without it. */
function attempt<Value>(body: () => Value): Value | undefined {
  try {
    return body();
  } catch {
    return undefined;
  }
}
