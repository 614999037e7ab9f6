import { readFileSync } from "node:fs";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { chooseStartState } from "../../src/runtime/storage/start-state.ts";
import { claimLab } from "../../src/runtime/storage/claim-lab.ts";
import type { Database } from "../../src/runtime/storage/database.ts";
import { createMomentStore, type SavedMoment } from "../../src/runtime/storage/moment-store.ts";
import { earlierWork, resultOf, withWork, workOn } from "../../src/runtime/storage/lab-versions.ts";
import { type LabMoment, MOMENT_SCHEMA, packMoment } from "../../src/runtime/protocol/moment.ts";
import { createProgressStore } from "../../src/runtime/storage/progress-store.ts";
import { mergeProgress, noProgress } from "../../src/runtime/storage/progress.ts";
import { readProgress } from "../../src/runtime/storage/read-progress.ts";
import { importOldProgress } from "../../src/runtime/storage/upgrade/old-progress.ts";

const id = "probes/slow-starter";
const moment: LabMoment = {
  schema: MOMENT_SCHEMA,
  lab: id,
  version: 1,
  engineVersion: "0.10.0",
  inputs: [],
  steps: 1,
  now: 1,
  typed: [],
};
const kept: SavedMoment = { moment, transcript: "$ ls\n", commands: ["ls"] };

/** Web storage that starts with the entries of a released file. */
function storageOf(file?: string): Storage & { isFull: boolean } {
  const text =
    file === undefined ? "{}" : readFileSync(`${import.meta.dirname}/../../test/released/stored/${file}`, "utf8");
  const texts = new Map(Object.entries(JSON.parse(text) as Record<string, string>));
  const storage = {
    isFull: false,
    get length() {
      return texts.size;
    },
    key: (index: number) => [...texts.keys()][index] ?? null,
    getItem: (key: string) => texts.get(key) ?? null,
    removeItem: (key: string) => void texts.delete(key),
    clear: () => texts.clear(),
    setItem: (key: string, value: string) => {
      if (storage.isFull) throw new DOMException("full", "QuotaExceededError");
      texts.set(key, value);
    },
  };
  return storage;
}

function databaseOf(texts = new Map<string, string>()): Database {
  return {
    get: (key) => Promise.resolve(texts.get(key)),
    keys: () => Promise.resolve([...texts.keys()]),
    put: (key, text) => Promise.resolve(texts.set(key, text)),
    delete: (key) => Promise.resolve(texts.delete(key)),
    clear: () => Promise.resolve(texts.clear()),
  };
}

describe("a lab whose version rises", () => {
  const first = { id, version: 1, points: 9 };
  const second = { id, version: 2, points: 12 };
  const work = { files: { "app.yaml": "mine" }, commands: ["ls"], answers: { restarts: "never" } };
  const solved = withWork(noProgress, first, { ...work, passed: true, points: 9, savedAt: 1 });
  const edited = withWork(solved, second, { files: { "app.yaml": "new" }, points: 3, savedAt: 2 });

  test("starts from the earlier work, without its score", () => {
    expect(workOn(solved, second)).toMatchObject({ ...work, version: 2, passed: false, points: 0 });
  });

  test("keeps that work through an edit, an export and an import of the older export", () => {
    const read = readProgress(JSON.stringify(edited));
    const merged = mergeProgress(read.kind === "read" ? read.progress : noProgress, solved);
    expect(earlierWork(merged, second)).toMatchObject([{ ...work, passed: true, points: 9 }]);
    expect(workOn(merged, second)?.files).toEqual({ "app.yaml": "new" });
  });

  test("counts as solved until the new version is", () => {
    expect(resultOf(edited, second)).toEqual({ passed: true, points: 9, maxPoints: 9, isEarlier: true });
    const again = withWork(edited, second, { passed: true, points: 12 });
    expect(resultOf(again, second)).toEqual({ passed: true, points: 12, maxPoints: 12, isEarlier: false });
  });

  test("is not overwritten by a tab that still runs the old version", () => {
    expect(workOn(withWork(edited, first, { files: {}, savedAt: 3 }), second)).toEqual(workOn(edited, second));
  });
});

describe("full storage", () => {
  test("an unsaved edit survives another tab's write", () => {
    const storage = storageOf("local-storage.json");
    const store = createProgressStore(storage);
    storage.isFull = true;
    store.update((progress) => withWork(progress, { id: "a/b", version: 1, points: 1 }, { commands: ["ls"] }));
    store.reread();
    expect(store.state()).toMatchObject({ storageError: "full", progress: { labs: { "a/b": { commands: ["ls"] } } } });
  });

  test("damaged progress is not deleted when there is no room for its copy", () => {
    const storage = storageOf();
    storage.setItem("workbook.record", "{broken");
    storage.isFull = true;
    expect(createProgressStore(storage).damaged()).toBe("{broken");
  });
});

describe("stored clusters", () => {
  const inTab = (database: Database, tab = storageOf(), progress = createProgressStore(storageOf())) =>
    createMomentStore({ tab, database, progress });

  test("outlive their tab, and the newest wins over a tab's own copy", async () => {
    const database = databaseOf();
    const tab = storageOf("session-storage.json");
    await inTab(database).keep(kept);
    expect(await inTab(database).find(id)).toEqual(kept);
    expect(await inTab(database, tab).find(id)).toEqual(kept);
  });

  test("that another tab has deleted do not return from this tab's copy", async () => {
    const database = databaseOf();
    const store = inTab(database);
    await store.keep(kept);
    inTab(database).forget(id);
    expect(await store.find(id)).toBeUndefined();
  });

  test("that 0.1.0 left in the tab move to the database, and their commands to the progress", async () => {
    const database = databaseOf();
    const storage = storageOf("local-storage.json");
    const progress = createProgressStore(storage);
    await importOldProgress(storage, progress);
    await inTab(database, storageOf("session-storage.json"), progress).migrated;
    const commands = ["kubectl apply -f app.yaml", "sleep 3.174", "sleep 3; kubectl get pods"];
    expect(await inTab(database).find(id)).toMatchObject({ commands, moment: { now: 6939 } });
    expect(progress.state().progress.labs[id]).toMatchObject({ commands, passed: true, points: 9 });
  });

  test("a refused write is reported, and a reload still finds the cluster", async () => {
    const store = inTab({ ...databaseOf(), put: () => Promise.reject(new Error("full")) });
    expect(await store.keep(kept)).toBe(false);
    expect(await store.find(id)).toEqual(kept);
  });

  test("are listed from the database and the tab, and an imported one keeps its date", async () => {
    const database = databaseOf(new Map([["a/damaged", "{broken"]]));
    const tab = storageOf("session-storage.json");
    await inTab(database).restore({ ...kept, usedAt: 7 });
    expect(await inTab(database, tab).list()).toMatchObject({
      isComplete: true,
      clusters: [{ ...kept, usedAt: 7 }, { moment: { lab: "probes/database-down" } }],
    });
  });

  test("damage is reported", async () => {
    expect(await inTab(databaseOf(new Map([[id, "{broken"]]))).find(id)).toBe("unreadable");
  });
});

describe("a lab starts from", () => {
  const sources = { lab: id, link: undefined, kept, commands: undefined };

  test("a link of any version", async () => {
    const link = await packMoment({ ...moment, version: 99 });
    expect(await chooseStartState({ ...sources, link })).toMatchObject({ isFromLink: true, moment: { version: 99 } });
  });

  test("the learner's own cluster, with a notice, when the link is damaged or for another lab", async () => {
    for (const link of ["damaged", await packMoment({ ...moment, lab: "a/b" })])
      expect(await chooseStartState({ ...sources, link })).toMatchObject({
        isFromLink: false,
        isLinkUnreadable: true,
        moment,
      });
  });

  test("imported commands that the stored cluster does not have", async () => {
    expect(await chooseStartState({ ...sources, commands: ["ls"] })).toMatchObject({ moment });
    const imported = await chooseStartState({ ...sources, commands: ["pwd"] });
    expect([imported.moment, imported.commands]).toEqual([undefined, ["pwd"]]);
  });
});

function stubPage(): EventTarget {
  const page = new EventTarget();
  vi.stubGlobal("addEventListener", page.addEventListener.bind(page));
  onTestFinished(() => void vi.unstubAllGlobals());
  return page;
}

test("a page that Back restores loses its claim, but a page that has just loaded does not", () => {
  const page = stubPage();
  const onLost = vi.fn();
  const show = (persisted: boolean) => page.dispatchEvent(Object.assign(new Event("pageshow"), { persisted }));
  const withdraw = claimLab(id, onLost);
  show(false);
  show(true);
  withdraw();
  show(true);
  expect(onLost.mock.calls).toEqual([["restored"]]);
});

test("of two tabs that claim a lab at once, exactly one loses it", async () => {
  stubPage();
  const lost: string[] = [];
  const claims = ["first", "second"].map((tab) => claimLab(id, () => lost.push(tab)));
  const other = claimLab("a/b", () => lost.push("other lab"));
  await vi.waitFor(() => expect(new Set(lost).size).toBe(1));
  for (const withdraw of [...claims, other]) withdraw();
  expect(lost).not.toContain("other lab");
});
