import { expect, test } from "vitest";
import { chooseCopies, withAnswerOf } from "../../backup/backup-merge.ts";
import { BEST_LENGTH_MAX, findBest, withBest } from "./best-work.ts";
import { withWork } from "./lab-versions.ts";
import { createProgressStore } from "./progress-store.ts";
import { type BestWork, mergeProgress, noProgress, type Progress } from "./progress.ts";
import { readProgress } from "./read-progress.ts";
import type { WorkStorage } from "./storage-room.ts";

const LAB = { id: "a/b", version: 1, points: 5 };

function graded(points: number, ...commands: string[]): BestWork {
  return { passed: points === 5, points, maxPoints: 5, files: {}, answers: {}, commands };
}

const SOLVED = graded(5, "repair");
const BROKEN = graded(2, "repair", "break");

const after = (...works: BestWork[]): Progress =>
  works.reduce((progress, work) => withBest(withWork(progress, LAB, { ...work, savedAt: 1 }), LAB, work), noProgress);

function storageOf(room: number): WorkStorage {
  const texts = new Map<string, string>();
  return {
    length: 0,
    key: () => null,
    getItem: (key) => texts.get(key) ?? null,
    removeItem: (key) => void texts.delete(key),
    setItem: (key, text) => {
      if (text.length > room) throw new DOMException("", "QuotaExceededError");
      texts.set(key, text);
    },
  };
}

test.each([
  ["an experiment", [SOLVED, BROKEN], SOLVED],
  ["a look", [SOLVED, graded(5, "repair", "look")], SOLVED],
  ["starting over", [SOLVED, graded(0)], SOLVED],
  ["answering questions in a broken lab", [{ ...BROKEN, passed: true }, graded(3)], { ...BROKEN, passed: true }],
  ["another attempt with equal points", [BROKEN, graded(2, "other")], graded(2, "other")],
  ["better work", [BROKEN, SOLVED], SOLVED],
  ["better work that is too large", [BROKEN, graded(5, "a".repeat(BEST_LENGTH_MAX))], BROKEN],
  ["a corrected grade", [SOLVED, graded(3, "repair")], graded(3, "repair")],
])("the best work after %s", (_, works, best) => expect(findBest(after(...works), LAB)).toMatchObject(best));

test("a tab that has not seen the best work does not overwrite it", () => {
  const storage = storageOf(Infinity);
  const [one, other] = [createProgressStore(storage), createProgressStore(storage)];
  other.update(() => after(BROKEN));
  one.update((progress) => withBest(progress, LAB, SOLVED));
  other.update((progress) => withWork(progress, LAB, { commands: [], savedAt: 9 }));
  expect(findBest(createProgressStore(storage).state().progress, LAB)).toMatchObject(SOLVED);
});

test("an import keeps the best work of either copy, whichever is chosen", () => {
  const copies = [after(SOLVED, BROKEN), after(graded(3, "other"))] as const;
  const merged = mergeProgress(...copies);
  expect(mergeProgress(copies[1], copies[0])).toEqual(merged);
  for (const { labs } of [...copies, noProgress])
    expect(withAnswerOf(merged.labs[LAB.id]!, labs[LAB.id]).best).toEqual(SOLVED);
});

test("without a best work, an import lets the learner choose between solved commands and their continuation", () => {
  const backupOf = (progress: Progress) => ({ ...progress, clusters: [], papers: [], incidents: [], projects: [] });
  const exported = withWork(noProgress, LAB, SOLVED);
  const conflictsOf = (local: Progress) => chooseCopies(backupOf(local), backupOf(exported))[0]?.isConflict;
  expect([withWork(exported, LAB, BROKEN), after(SOLVED, BROKEN), exported].map(conflictsOf)).toEqual([
    true,
    false,
    false,
  ]);
});

test("a new version of the lab offers the earlier best work until it is solved", () => {
  const next = { ...LAB, version: 2 };
  const begun = withBest(after(SOLVED, BROKEN), next, BROKEN);
  expect(findBest(begun, next)).toEqual({ ...SOLVED, version: 1 });
  expect(findBest(withBest(begun, next, { ...graded(4, "new"), passed: true }), next)?.version).toBe(2);
});

test("in full storage, only a copy of the present work makes room", () => {
  const large = graded(5, "a".repeat(1000));
  const store = createProgressStore(storageOf(1500));
  store.update(() => after(large));
  expect(store.state().storageError).toBeUndefined();
  store.update(() => after(large, graded(2, "b".repeat(1000))));
  expect([store.state().storageError, findBest(store.state().progress, LAB)?.points]).toEqual(["full", 5]);
});

test("a damaged best work leaves the present work readable", () => {
  const read = readProgress(JSON.stringify(after(SOLVED, BROKEN)).replace('["repair"]', "7"));
  expect(read).toMatchObject({ lost: [], progress: { labs: { [LAB.id]: { commands: BROKEN.commands } } } });
});
