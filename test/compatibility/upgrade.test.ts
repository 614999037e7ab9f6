// What the browsers of all releases stored or exported opens whole.
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { readBackup } from "../../src/backup/read-backup.ts";
import { withWork } from "../../src/runtime/storage/lab-versions.ts";
import { createProgressStore } from "../../src/runtime/storage/progress-store.ts";
import { readProgress } from "../../src/runtime/storage/read-progress.ts";
import { importOldProgress } from "../../src/runtime/storage/upgrade/old-progress.ts";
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
  await importOldProgress(storage, store);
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

test("each release has samples", () => expect(RELEASES).toHaveLength(11));

describe.each(RELEASES.filter((name) => name !== "stored-0.11.0"))("%s", (release) => {
  test("opens whole from the browser, at once and from the stored record", async () => {
    const storage = storageWith(oldTextOf(release));
    const old = JSON.parse(oldTextOf(release));
    const store = createProgressStore(storage);
    const imported = importOldProgress(storage, store);
    expectWhole(store.state().progress, old);
    await imported;
    expect([...storage.texts.keys()]).toEqual(["workbook.record"]);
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

  test("joins a record that exists already", async () => {
    const storage = storageWith(text);
    createProgressStore(storage).update(solve("new/lab"));
    const { labs } = (await visit(storage)).state().progress;
    expect(labs).toEqual({ ...old.labs, "new/lab": expect.objectContaining({ passed: true }) });
  });

  test("completes its pages on the next visit, if the first was left too early", async () => {
    const first = storageWith(JSON.stringify(solve("packet/whole-trip")(old)));
    void visit(first);
    const next = storageWith("");
    next.texts.clear();
    for (const entry of first.texts) next.texts.set(...entry);
    expect(createProgressStore(next).state().progress.completed).toEqual([]);
    expect((await visit(next)).state().progress.completed).toEqual(["packet"]);
  });

  test("is kept for export if it is damaged", async () => {
    const storage = storageWith(text.slice(0, -9));
    await visit(storage);
    const store = await visit(storage);
    expect([store.state().storageError, store.damaged()]).toEqual(["damaged", text.slice(0, -9)]);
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

  test("gives up its room to the record", async () => {
    const tight = storageWith(text, 1.2 * text.length);
    expect((await visit(tight)).state().storageError).toBeUndefined();
    expectWhole((await visit(tight)).state().progress, old);
  });
});

test("the record of 0.11.0 opens unchanged, without what its upgrade left behind", async () => {
  const stored = JSON.parse(read("stored-0.11.0/local-storage.json"));
  const storage = storageWith("");
  for (const [key, text] of Object.entries(stored)) storage.texts.set(key, text);
  expect((await visit(storage)).state().progress).toEqual(JSON.parse(stored["workbook.record"]));
  expect([...storage.texts.keys()].filter((key) => key.startsWith(OLD_KEY))).toEqual([]);
  const { backup } = readBackup(read("stored-0.11.0/kube-workbook-progress.json"));
  expect(backup).toMatchObject(JSON.parse(stored["workbook.record"]));
});
