import { afterEach, describe, expect, test, vi } from "vitest";
import { deleteAllWork } from "../../../backup/backup.ts";
import { createProgressStore, progressStore } from "../progress-store.ts";
import { mergeProgress, noProgress } from "../progress.ts";
import {
  interviewMarkOf,
  missedItemsOf,
  reviewedItems,
  ticksOf,
  toggled,
  withInterviewMark,
  withTicks,
} from "./interview-marks.ts";
import { storedRound, storeRound } from "./review-rounds.ts";

vi.mock("../database.ts", () => ({ openDatabase: () => ({ clear: async () => {} }) }));

function newStorage() {
  const entries = new Map<string, string>();
  return {
    getItem: (key: string) => entries.get(key) ?? null,
    setItem: (key: string, text: string) => entries.set(key, text),
    removeItem: (key: string) => entries.delete(key),
    key: () => null,
    length: 0,
  };
}

afterEach(() => vi.unstubAllGlobals());

test("importing an older export does not undo a miss", () => {
  const exported = withInterviewMark(noProgress, "etcd", "knew", 1);
  const today = withInterviewMark(exported, "etcd", "again", 2);
  expect(interviewMarkOf(mergeProgress(today, exported), "etcd")).toBe("again");
});

describe("the ticks of a question", () => {
  const POINTS = ["a", "b", "c"];
  const shown = (progress) => ticksOf(progress, "q", POINTS);
  const tick = (progress, said: string, isSaved = false) =>
    withTicks(
      progress,
      "q",
      { ...shown(progress), points: Object.fromEntries(POINTS.map((id) => [id, said.includes(id)])), isSaved },
      1,
    );
  const returning = (progress) => Object.keys(reviewedItems(progress));

  test("can be corrected, also after they were saved and exported", () => {
    const saved = tick(tick(noProgress, "a"), "a", true);
    const corrected = tick(saved, "ab", true);
    expect(returning(saved)).toEqual(["interview/q.b", "interview/q.c"]);
    for (const progress of [corrected, mergeProgress(corrected, saved)])
      expect(returning(progress)).toEqual(["interview/q.c"]);
  });

  test("add nothing to the review once they are all taken back", () => {
    expect(returning(tick(tick(noProgress, "a"), ""))).toEqual([]);
  });

  test("keep their misses in the review once they were saved, also if they are taken back in another browser", () => {
    const ticked = tick(noProgress, "a");
    const saved = tick(ticked, "a", true);
    const elsewhere = tick(tick(ticked, "ab"), "");
    for (const progress of [tick(saved, ""), mergeProgress(saved, elsewhere), mergeProgress(elsewhere, saved)])
      expect(returning(progress).toSorted()).toEqual(["interview/q.a", "interview/q.b", "interview/q.c"]);
  });

  test("do not include what was only known in the review", () => {
    const reviewed = withInterviewMark(tick(noProgress, "a", true), "q.b", "knew", 1);
    expect(shown(reviewed)).toMatchObject({ points: { a: true, b: false, c: false }, isSaved: true });
  });

  test("undo no answer of the review when others are changed", () => {
    const toggle = (progress, point: string) => withTicks(progress, "q", toggled(shown(progress), point), 1);
    const reviewed = withInterviewMark(tick(noProgress, "a", true), "q.b", "knew", 1);
    const changed = ["c", "a", "a"].reduce(toggle, reviewed);
    expect(shown(changed).points).toEqual({ a: true, b: false, c: true });
    expect([missedItemsOf(changed), returning(changed)]).toEqual([[], ["interview/q.b", "interview/q.c"]]);
    expect(missedItemsOf(["b", "b"].reduce(toggle, changed))).toEqual(["interview/q.b"]);
  });

  test("of release 0.10.0 are the marks that were last stored together", () => {
    const stored = (progress, said: string, at: number) =>
      POINTS.reduce((all, id) => withInterviewMark(all, `q.${id}`, said.includes(id) ? "knew" : "again", at), progress);
    const reviewed = withInterviewMark(stored(stored(noProgress, "c", 10), "a", 20), "q.b", "knew", 30);
    expect(shown(reviewed)).toMatchObject({ points: { a: true, b: false, c: false }, isSaved: true });
  });
});

test("two tabs keep each other's marks, and the later one counts", () => {
  const storage = newStorage();
  const one = createProgressStore(storage);
  const other = createProgressStore(storage);
  one.update((progress) => withInterviewMark(progress, "etcd", "knew", 1));
  other.update((progress) => withInterviewMark(progress, "etcd", "again", 2));
  one.update((progress) => withInterviewMark(progress, "pods", "knew", 3));
  const { progress } = createProgressStore(storage).state();
  expect(["etcd", "pods"].map((id) => interviewMarkOf(progress, id))).toEqual(["again", "knew"]);
});

test("deleting all work removes the marks and the rounds", () => {
  vi.stubGlobal("addEventListener", () => {});
  for (const name of ["localStorage", "sessionStorage"]) vi.stubGlobal(name, newStorage());
  const round = { deck: "due", visit: "a", ids: ["interview/etcd"], outcomes: [], earlier: [] };
  const stored = () => [
    interviewMarkOf(createProgressStore(localStorage).state().progress, "etcd"),
    storedRound("due"),
  ];
  progressStore().update((progress) => withInterviewMark(progress, "etcd", "again", 1));
  storeRound(round);
  expect(stored()).toEqual(["again", round]);
  deleteAllWork();
  expect(stored()).toEqual([undefined, undefined]);
});

test("a round with a series' card goes on with that subject's question", () => {
  vi.stubGlobal("sessionStorage", newStorage());
  storeRound({ deck: "due", visit: "a", ids: ["interview/series-termination"], outcomes: [], earlier: [] });
  expect(storedRound("due")?.ids).toEqual(["interview/pod-termination"]);
});

test.each(["{", "[null]", '[{"deck":"due","ids":7}]'])("a damaged round is dropped: %s", (text) => {
  vi.stubGlobal("sessionStorage", { getItem: () => text });
  expect(storedRound("due")).toBeUndefined();
});
