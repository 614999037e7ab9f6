// What the browsers of all releases stored or exported opens whole, and a tab that still runs one of them destroys nothing.
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { readBackup } from "../../src/backup/read-backup.ts";
import { otherCopyStore } from "../../src/backup/other-copies.ts";
import { withWork } from "../../src/runtime/storage/lab-versions.ts";
import { createProgressStore } from "../../src/runtime/storage/progress-store.ts";
import { readProgress } from "../../src/runtime/storage/read-progress.ts";
import { storeMakingRoom } from "../../src/runtime/storage/storage-room.ts";
import { markOf } from "../../src/runtime/storage/work/quiz-progress.ts";

const RELEASED = `${import.meta.dirname}/../released`;
const RELEASES = readdirSync(RELEASED).filter((name) => name.startsWith("stored"));
const OLD_KEY = "workbook.progress";
const read = (file: string) => readFileSync(`${RELEASED}/${file}`, "utf8");
const oldTextOf = (release: string): string => JSON.parse(read(`${release}/local-storage.json`))[OLD_KEY];

/** Holds at most `room` characters. */
function storageWith(old: string, room = Infinity) {
  const texts = new Map([[OLD_KEY, old]]);
  return {
    texts,
    length: 0,
    key: () => null,
    getItem: (key: string) => texts.get(key) ?? null,
    removeItem: (key: string) => void texts.delete(key),
    setItem: (key: string, text: string) => {
      if ([...new Map(texts).set(key, text).values()].join("").length > room)
        throw new DOMException("", "QuotaExceededError");
      texts.set(key, text);
    },
  };
}

async function visit(storage: ReturnType<typeof storageWith>) {
  const store = createProgressStore(storage);
  await store.upgrade();
  return store;
}

function expectWhole(progress, old): void {
  expect(progress.labs).toEqual(old.labs);
  for (const [id, { isRight, wasRightFirst, savedAt, history }] of Object.entries(old.items)) {
    if (id.startsWith("finished-chapter/")) {
      expect(progress.completed).toContain(id.split("/")[1]);
      continue;
    }
    const answers = progress.items[id.replace("series-termination", "pod-termination")];
    expect(markOf(answers), id).toBe(wasRightFirst ? "right" : isRight ? "corrected" : "wrong");
    expect(answers.filter(({ at }) => at !== null)).toMatchObject(
      (history ?? [{ at: savedAt, isRight }]).map((one) => ({ at: one.at, isRight: one.isRight })),
    );
  }
}

test("each release has samples", () => expect(RELEASES).toHaveLength(10));

describe.each(RELEASES)("%s", (release) => {
  test("opens whole from the browser, before and after its record is stored", async () => {
    const storage = storageWith(oldTextOf(release));
    const old = JSON.parse(oldTextOf(release));
    expectWhole(createProgressStore(storage).state().progress, old);
    await visit(storage);
    expectWhole(readProgress(storage.getItem("workbook.record")).progress, old);
  });

  test("opens whole from its export", () => {
    const text = read(`${release}/kube-workbook-progress.json`);
    const { schema: _, labs, items, ...others } = JSON.parse(text);
    const { backup } = readBackup(text);
    expectWhole(backup, { labs, items });
    expect(backup).toMatchObject(others);
  });
});

test.each([
  ["a mistake that was corrected without a history", { isRight: true, wasRightFirst: false }, "corrected"],
  ["a right first answer that was missed later", { isRight: false, wasRightFirst: true }, "right"],
  [
    "a correction in another browser",
    { isRight: true, wasRightFirst: false, history: [{ at: 1, isRight: false }] },
    "corrected",
  ],
  [
    "a history with damaged entries",
    { isRight: false, wasRightFirst: false, history: [null, { at: 9e15, isRight: true }] },
    "wrong",
  ],
])("%s keeps its result", (_, item, mark) => {
  const text = JSON.stringify({ schema: "workbook.progress/v1", items: { q: { ...item, attempts: 2, savedAt: 5 } } });
  expect(markOf(readProgress(text).progress.items["q"])).toBe(mark);
});

describe("the data of 0.10.0", () => {
  const text = oldTextOf("stored-0.10.0");
  const old = JSON.parse(text);
  const solve = (id: string) => (progress) => withWork(progress, { id, version: 1, points: 1 }, { passed: true });

  test("stays readable for a tab of that release, whose further work is added to the new work", async () => {
    const storage = storageWith(text);
    const store = await visit(storage);
    store.update(solve("new/lab"));
    expect(JSON.parse(storage.getItem(OLD_KEY))).toMatchObject(old);
    storage.setItem(OLD_KEY, JSON.stringify(solve("packet/whole-trip")(old)));
    store.update(solve("new/other"));
    const { labs, completed } = (await visit(storage)).state().progress;
    expect(Object.keys(labs)).toEqual(expect.arrayContaining(["new/lab", "new/other", "packet/whole-trip"]));
    expect(completed).toEqual(["packet"]);
    // That release removes its key when it is told to delete everything, or cannot read it.
    storage.removeItem(OLD_KEY);
    expect((await visit(storage)).state().progress.labs).toEqual(labs);
  });

  test("sets newer work aside when a tab of that release edits the same lab, but not that tab's own drafts", async () => {
    const storage = storageWith(text);
    const store = await visit(storage);
    const edit = (draft: string, savedAt: number) => (progress) =>
      withWork(progress, { id: "both/lab", version: 1, points: 1 }, { files: { "a.yaml": draft }, savedAt });
    store.update(edit("in the new tab", 10));
    for (const savedAt of [20, 30, 40]) {
      storage.setItem(OLD_KEY, JSON.stringify(edit(`old tab at ${savedAt}`, savedAt)(old)));
      // A screen can write before the upgrade has loaded.
      store.update(solve("new/lab"));
      await store.upgrade();
    }
    expect(store.state().progress.labs["both/lab"].files).toEqual({ "a.yaml": "old tab at 40" });
    const copies = [...storage.texts]
      .filter(([key]) => key.startsWith("workbook.copy."))
      .map(([, copy]) => otherCopyStore.parse(JSON.parse(copy)));
    expect(copies).toMatchObject([{ copy: { id: "both/lab", lab: { files: { "a.yaml": "in the new tab" } } } }]);
  });

  test("is upgraded once, so it does not undo a later choice", async () => {
    const storage = storageWith(text);
    (await visit(storage)).update((progress) => ({ ...progress, labs: {} }));
    expect((await visit(storage)).state().progress.labs).toEqual({});
  });

  test("stays if the record cannot be stored", async () => {
    const storage = storageWith(text, 0);
    storage.setItem = (key, value) => {
      if (key !== OLD_KEY) throw new DOMException("", "QuotaExceededError");
      storage.texts.set(key, value);
    };
    const { progress, storageError } = (await visit(storage)).state();
    expectWhole(progress, old);
    expect([storageError, [...storage.texts]]).toEqual(["full", [[OLD_KEY, text]]]);
  });

  test("gives up its room to the record, or to other work once it is upgraded", async () => {
    const tight = storageWith(text, 1.2 * text.length);
    expect((await visit(tight)).state().storageError).toBeUndefined();
    expectWhole((await visit(tight)).state().progress, old);
    const roomy = storageWith(text, 2.2 * text.length);
    expect(storeMakingRoom(roomy, "other", text.repeat(2))).toBe(false);
    await visit(roomy);
    expect([storeMakingRoom(roomy, "other", text), roomy.getItem(OLD_KEY)]).toEqual([true, null]);
  });
});
