// Plays random sequences of a learner's actions in two browsers, with the page's own stores.
import { readdirSync, readFileSync } from "node:fs";
import * as fc from "fast-check";
import { afterAll, expect, test, vi } from "vitest";
import { MOMENT_SCHEMA, packMoment } from "../../runtime/protocol/moment.ts";
import { writeBackup } from "../../backup/backup-file.ts";
import { deleteAllWork, importBackup } from "../../backup/backup.ts";
import { collectBackup } from "../../backup/collect-backup.ts";
import { readBackup } from "../../backup/read-backup.ts";
import { withBest } from "../../runtime/storage/best-work.ts";
import { importOldProgress } from "../../runtime/storage/upgrade/old-progress.ts";
import { createProgressStore, progressStore } from "../../runtime/storage/progress-store.ts";
import { noProgress, type Progress, scoreOf, versionsOf } from "../../runtime/storage/progress.ts";
import {
  reviewedItems,
  ticksOf,
  toggled,
  withInterviewMark,
  withTicks,
} from "../../runtime/storage/work/interview-marks.ts";
import { markOf, withAnswer } from "../../runtime/storage/work/quiz-progress.ts";
import { book } from "../../ui/contents/contents.ts";
import { course, labItems } from "../../ui/contents/course.ts";
import { hasSolved } from "../../ui/contents/series.ts";
import { loadStartState } from "../../workbench/session/load-start-state.ts";
import { saveLab } from "../../workbench/session/save-lab.ts";
import { browserWorkStore, type WorkStore } from "../../workbench/session/work-store.ts";
import { countPart } from "./counts.ts";
import { resultOfPage } from "./page-result.ts";

vi.mock(
  "@generated/workbook/default/book.json",
  async () => (await import("../../../test/site/generated-data.ts")).book,
);
vi.mock(
  "@generated/workbook/default/labs.json",
  async () => (await import("../../../test/site/generated-data.ts")).course,
);
vi.mock(
  "@generated/workbook/default/questions.json",
  async () => (await import("../../../test/site/generated-data.ts")).questions,
);
vi.mock(
  "@generated/workbook/default/subjects.json",
  async () => (await import("../../../test/site/generated-data.ts")).subjects,
);
vi.mock("../../runtime/storage/database.ts", () => ({
  openDatabase: () => ({
    get: async (key) => browser.database.get(key),
    keys: async () => [...browser.database.keys()],
    put: async (key, text) => browser.database.set(key, text),
    delete: async (key) => browser.database.delete(key),
    clear: async () => browser.database.clear(),
  }),
}));

const newBrowser = () => ({ local: new Map<string, string>(), database: new Map<string, string>() });
let browser = newBrowser();
vi.stubGlobal("addEventListener", () => {});
vi.stubGlobal("localStorage", {
  getItem: (key) => browser.local.get(key) ?? null,
  setItem: (key, text) => browser.local.set(key, text),
  removeItem: (key) => browser.local.delete(key),
  key: (index) => [...browser.local.keys()][index],
  get length() {
    return browser.local.size;
  },
});
afterAll(() => vi.unstubAllGlobals());

function enter(next: typeof browser): void {
  browser = next;
  progressStore().reread();
}

const progress = (): Progress => progressStore().state().progress;
const subjects = book.parts[1];
const QUESTIONS = course.questions["termination"];
const POINTS = ["race", "drain", "signals"];
const LABS = course.labs.filter(({ level }) => level?.series === "termination" || level?.finale === true);
const RELEASED = `${import.meta.dirname}/../../../test/released`;
const OLD_TEXTS = readdirSync(RELEASED)
  .filter((name) => name.startsWith("stored") && name !== "stored-0.11.0")
  .map((name) => JSON.parse(readFileSync(`${RELEASED}/${name}/local-storage.json`, "utf8"))["workbook.progress"]);

/** Stores a grade as a lab's screen does. */
function grade(store: WorkStore, lab: (typeof LABS)[number], points: number, text: string): void {
  const work = {
    passed: points === 3,
    points,
    maxPoints: 3,
    files: { "web.yaml": text },
    answers: {},
    commands: [text],
  };
  saveLab(store.progress, lab, work);
  store.progress.update((before) => withBest(before, lab, work));
  void store.moments.keep({ moment: momentOf(lab), transcript: text, commands: [text] });
}

function momentOf({ id, version }: (typeof LABS)[number]) {
  return { schema: MOMENT_SCHEMA, lab: id, version, inputs: [], steps: 0, now: 0, typed: [] };
}

async function exportText(): Promise<string> {
  return writeBackup((await collectBackup()).backup).text;
}

/** Every number that the learner has earned, by name. */
function earnedIn(record: Progress): Map<string, number> {
  const MARKS = [undefined, "wrong", "corrected", "right"];
  const pages = subjects.chapters.map(
    ({ id }) =>
      [
        id,
        resultOfPage(
          record,
          id,
          labItems.filter(({ page }) => page === id),
        ),
      ] as const,
  );
  return new Map([
    ...Object.entries(record.items).map(([id, answers]) => [id, MARKS.indexOf(markOf(answers))]),
    ...Object.entries(record.labs).flatMap(([id, lab]) =>
      versionsOf(lab).flatMap(({ version, passed, points, best }) => [
        [`${id}@${version} solved`, Number(passed)],
        [`${id}@${version} points`, points],
        [`${id}@${version} best`, best ? scoreOf(best) : 0],
      ]),
    ),
    ...pages.flatMap(([id, { done, isComplete, quiz }]) => [
      [`${id} done`, done],
      [`${id} complete`, Number(isComplete)],
      [`${id} quiz`, quiz.right],
    ]),
  ]);
}

function expectKept(before: Progress): void {
  const now = earnedIn(progress());
  expect([...earnedIn(before)].filter(([name, earned]) => (now.get(name) ?? 0) < earned)).toEqual([]);
}

const lab = fc.constantFrom(...LABS);
// Clocks differ between devices, and can be set back.
const time = fc.nat(20);
const answer = (ids: readonly string[], isRight: boolean, at: number, occasion: "quiz" | "review") =>
  progressStore().update((before) =>
    ids.reduce((record, id) => withAnswer(record, { id, hash: null }, { at, isRight }, occasion), before),
  );

const ACTIONS = {
  answer: [fc.tuple(fc.subarray(QUESTIONS), fc.boolean(), time), (args) => answer(...args, "quiz")],
  review: [fc.tuple(fc.subarray(QUESTIONS), fc.boolean(), time), (args) => answer(...args, "review")],
  win: [lab, (one) => grade(browserWorkStore(), one, 3, "solved")],
  fail: [fc.tuple(lab, fc.nat(2)), ([one, points]) => grade(browserWorkStore(), one, points, `try ${points}`)],
  tick: [
    fc.tuple(fc.constantFrom(...POINTS), fc.boolean(), time),
    ([point, isSaved, at]) => {
      const shown = ticksOf(progress(), "q", POINTS);
      const points = { ...shown.points, [point]: !shown.points[point] };
      const before = progress();
      const changed = { ...toggled(shown, point), isSaved: isSaved || shown.isSaved };
      progressStore().update((record) => withTicks(record, "q", changed, at));
      expect(ticksOf(progress(), "q", POINTS)).toMatchObject({ points, isSaved: changed.isSaved });
      if (!shown.isSaved) return;
      // A change to saved ticks takes no other point out of the review, and undoes none of its answers.
      for (const other of POINTS.filter((id) => id !== point)) {
        const id = `interview/q.${other}`;
        if (id in reviewedItems(before)) expect(reviewedItems(progress())).toHaveProperty([id]);
        if (shown.begunAt === undefined) expect(reviewedItems(progress())[id]).toEqual(reviewedItems(before)[id]);
      }
    },
  ],
  "review a point": [
    fc.tuple(fc.constantFrom(...POINTS), fc.constantFrom("knew", "again"), time),
    ([point, mark, at]) => {
      if (!(`interview/q.${point}` in reviewedItems(progress()))) return;
      const { points } = ticksOf(progress(), "q", POINTS);
      progressStore().update((before) => withInterviewMark(before, `q.${point}`, mark, at));
      expect(ticksOf(progress(), "q", POINTS).points).toEqual(points);
    },
  ],
  "visit a link": [
    lab,
    async (one) => {
      const before = structuredClone([browser, progress()]);
      const { store } = await loadStartState(one, await packMoment({ ...momentOf(one), answers: { a: "theirs" } }));
      grade(store, one, 3, "theirs");
      store.moments.forget(one.id);
      expect(hasSolved(store.progress.state().progress, one.id)).toBe(true);
      expect([browser, progress()]).toEqual(before);
    },
  ],
  "start over": [
    lab,
    (one) => {
      browserWorkStore().moments.forget(one.id);
      saveLab(progressStore(), one, { files: {}, answers: {}, commands: [] });
    },
  ],
  reload: [fc.constant(0), () => expect(createProgressStore(localStorage).state()).toEqual(progressStore().state())],
  upgrade: [
    fc.constantFrom(...OLD_TEXTS),
    async (text) => {
      localStorage.setItem("workbook.progress", text);
      await importOldProgress(localStorage, progressStore());
      expectKept(readBackup(text).backup);
    },
  ],
  "import in both directions": [
    fc.constant(0),
    async (_, other) => {
      const own = browser;
      const ownFile = readBackup(await exportText()).backup;
      enter(other);
      const otherFile = readBackup(await exportText()).backup;
      await importBackup(ownFile);
      const there = progress();
      enter(own);
      await importBackup(otherFile);
      expectKept(otherFile);
      expect(earnedIn(progress())).toEqual(earnedIn(there));
      expect({ ...progress(), labs: {} }).toEqual({ ...there, labs: {} });
      const once = progress();
      await importBackup(otherFile);
      expect(progress()).toEqual(once);
    },
  ],
  delete: [
    fc.constant(0),
    () => {
      deleteAllWork();
      expect(createProgressStore(localStorage).state().progress).toEqual(noProgress);
      expect([...browser.local.keys(), ...browser.database.keys()]).toEqual(["workbook.deleted"]);
    },
  ],
};

const step = fc.oneof(
  ...Object.entries(ACTIONS).map(([name, [args]]) => ({
    weight: name === "delete" ? 1 : 3,
    arbitrary: fc.record({ name: fc.constant(name), args, inBrowser: fc.nat(1) }),
  })),
);

test("only Delete lowers what was earned, a guest changes nothing, and the count is the sum of its details", async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 8, maxLength: 20 }), async (steps) => {
      const browsers = [newBrowser(), newBrowser()];
      for (const { name, args, inBrowser } of steps) {
        enter(browsers[inBrowser]);
        const before = progress();
        await ACTIONS[name][1](args, browsers[1 - inBrowser]);
        if (name !== "delete") expectKept(before);
        const pages = subjects.chapters.map(({ id }) => id);
        const solved = course.labs.filter(
          ({ id, page, placement }) => pages.includes(page) && placement === "lesson" && hasSolved(progress(), id),
        );
        const quizzes = pages.filter((page) =>
          course.questions[page].every((id) => progress().items[id]?.some(({ isRight }) => isRight)),
        );
        expect(countPart(progress(), subjects).done).toBe(solved.length + quizzes.length);
      }
    }),
    { numRuns: 60 },
  );
});
