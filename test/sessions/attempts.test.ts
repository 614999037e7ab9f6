import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import {
  withElapsedTime,
  examStore,
  withExtraTime,
  millisLeft,
  newAttempt,
  withFlagToggled,
  withLogin,
  withoutClock,
} from "../../src/kinds/exam/exam-attempt.ts";
import { startSitting } from "../../src/features/exam/exam-sitting.ts";
import { dueCauses, withCauses } from "../../src/kinds/incident/incident-attempt.ts";
import { noProgress } from "../../src/runtime/storage/progress.ts";
import { readProgress } from "../../src/runtime/storage/read-progress.ts";
import { createSchedule } from "../../src/runtime/storage/work/review-queue.ts";
import { runWhileUsed } from "../../src/features/incident/run-while-used.ts";
import { PART_NOT_LOADED } from "../../src/runtime/protocol/load-failure.ts";
import { createStore } from "../../src/runtime/client/store.ts";

const sheet = {
  id: "paper/x",
  title: "Drill",
  minutes: 10,
  tasks: [1, 2].map((number) => ({ number, host: `host${number}` })),
};
const KEY = "workbook.exam.paper/x";
const fresh = newAttempt(sheet, "");
const moment = {
  schema: "workbook.moment/v1",
  lab: "exam/x",
  version: 1,
  engineVersion: "0.3.0",
  steps: 0,
  now: 0,
  inputs: [],
  typed: [],
};
const texts = new Map<string, string>();
const storage = {
  getItem: (key) => texts.get(key) ?? null,
  setItem: (key, text) => texts.set(key, text),
  removeItem: (key) => texts.delete(key),
  key: (index) => [...texts.keys()][index],
  get length() {
    return texts.size;
  },
};

beforeEach(() => {
  texts.clear();
  vi.stubGlobal("localStorage", storage);
});
afterEach(() => {
  examStore.clear();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

/** A session whose frames the test posts. */
function fakeSession() {
  const store = createStore();
  let frame = { latest: 0, pace: 1, ended: 0, typed: [], files: {} };
  const post = (change) => {
    frame = { ...frame, ...change };
    store.dispatch({ kind: "frame", frame, logKept: 0, logAdded: [], output: "", sideOutput: {} });
  };
  const hostState = () => Promise.resolve([null, { moment, commands: frame.typed }]);
  return { ...store, post, hostState, command: vi.fn(), setPace: vi.fn(), close: vi.fn() };
}

describe("the clock of an exam", () => {
  test("counts for the task that is shown, and stops at the limit", () => {
    const attempt = withElapsedTime(withLogin(withElapsedTime(fresh, 200_000), 2), 900_000);
    expect(attempt.tasks.map(({ millis }) => millis)).toEqual([200_000, 400_000]);
    expect(millisLeft(attempt)).toBe(0);
    expect(millisLeft(withElapsedTime(withExtraTime(attempt, 5), 1000))).toBe(299_000);
    expect(withElapsedTime(withoutClock(attempt), 900_000).tasks[1].millis).toBe(1_300_000);
  });

  test("never runs backwards", () => {
    expect(millisLeft(withElapsedTime(fresh, -5000))).toBe(600_000);
  });
});

describe("the store of attempts", () => {
  test("opens the first format", () => {
    const task = { millis: 1500, isFlagged: true, commands: ["ls"], moment };
    const stored = {
      schema: "workbook.exam/v1",
      id: "paper/x",
      savedAt: 1,
      title: "Drill",
      limitMillis: null,
      shown: 1,
      login: 1,
      tasks: [task],
      transcript: "",
      draft: { line: "vi a", text: "b" },
      isFinished: false,
      percent: null,
    };
    texts.set(KEY, JSON.stringify(stored)).set("workbook.progress", "{}");
    expect(examStore.list()).toEqual([{ ...stored, pending: [{ line: "vi a" }] }]);
    examStore.clear();
    expect([...texts.keys()]).toEqual(["workbook.progress"]);
  });

  test.each([
    "{",
    "null",
    ...[
      { schema: "workbook.exam/v2" },
      { id: "paper/y" },
      { shown: 3 },
      { login: "1" },
      { tasks: [{}] },
      { draft: {} },
      { draft: { line: "vi a", text: "", editing: {} } },
      { pending: ["ls"] },
    ].map((change) => JSON.stringify({ ...fresh, ...change })),
  ])("reports damaged text %#, and does not overwrite it", (text) => {
    texts.set(KEY, text);
    examStore.change(sheet.id, withFlagToggled);
    expect([examStore.find(sheet.id), examStore.list(), texts.get(KEY)]).toEqual([{ damaged: text }, [], text]);
  });

  test("keeps the work in memory while the storage is full", () => {
    examStore.put(fresh);
    vi.spyOn(storage, "setItem").mockImplementationOnce(() => {
      throw new DOMException("", "QuotaExceededError");
    });
    examStore.change(sheet.id, withFlagToggled);
    expect(examStore.isUnsaved(sheet.id)).toBe(true);
    examStore.change(sheet.id, withoutClock);
    expect(examStore.isUnsaved(sheet.id)).toBe(false);
    expect(JSON.parse(texts.get(KEY)).tasks[0].isFlagged).toBe(true);
  });
});

test("a sitting stores its work, returns to its host and its editor, and counts only the time in which it is open", async () => {
  vi.useFakeTimers();
  const stored = () => JSON.parse(texts.get(KEY));
  const editing = { line: "vi a", path: "a", text: "" };
  examStore.put(fresh);
  const one = fakeSession();
  const two = fakeSession();
  const first = startSitting(sheet, stored(), () => one);
  await vi.advanceTimersByTimeAsync(3000);
  one.post({});
  one.post({ ended: 2, extra: 2, typed: ["ls"], editing });
  first.drafts.set({ text: "unsaved", written: "" });
  await vi.advanceTimersByTimeAsync(2000);
  vi.setSystemTime(Date.now() + 3_600_000);
  first.save();
  first.stop();
  await vi.advanceTimersByTimeAsync(60_000);
  expect(millisLeft(stored())).toBe(598_000);

  const start = vi.fn(() => two);
  const second = startSitting(sheet, stored(), start);
  expect(start.mock.calls[0][0].hostState).toEqual([null, { moment, commands: ["ls"], editing }]);
  expect(two.command.mock.calls).toEqual([["ssh host2"]]);
  two.post({});
  // Finishing now would discard the editor's text too.
  expect([second.isReady(), second.hasDraft()]).toEqual([false, true]);
  two.post({ ended: 1, extra: 2, typed: ["ls"], editing });
  expect([second.isReady(), second.drafts.current().text]).toEqual([true, "unsaved"]);
  two.post({ editing: undefined, ended: 2, typed: ["ls", "pwd"] });
  expect([second.drafts.current(), second.hasDraft()]).toEqual([undefined, false]);
  await second.finish();
  await vi.advanceTimersByTimeAsync(10_000);
  second.stop();
  expect(stored()).toMatchObject({
    isFinished: true,
    tasks: [{}, { commands: ["ls", "pwd"], moment: null, millis: 2000 }],
  });
});

test("a sitting stores each edit at once, because another tab may take the paper over", () => {
  examStore.put(fresh);
  const session = fakeSession();
  const sitting = startSitting(sheet, fresh, () => session);
  session.post({ editing: { line: "vi a", path: "a", text: "" } });
  sitting.drafts.set({ text: "typed last", written: "" });
  sitting.stop();
  expect(JSON.parse(texts.get(KEY)).draft).toMatchObject({ text: "typed last" });
});

describe("a pending command, while the terminal is opening", () => {
  const pending = [{ line: "vi a", edited: "text" }];
  const open = () => {
    const session = fakeSession();
    const attempt = { ...fresh, login: 2, pending };
    examStore.put(attempt);
    return { session, sitting: startSitting(sheet, attempt, () => session) };
  };

  test.each([
    ["stays if the learner leaves", undefined, pending],
    ["stays if a file fails to load", PART_NOT_LOADED, pending],
    ["is dropped if it stops the simulation", "out of memory", []],
  ])("%s", (_, message, kept) => {
    const { session, sitting } = open();
    if (message !== undefined) session.dispatch({ kind: "failed", message });
    sitting.save();
    sitting.stop();
    expect(JSON.parse(texts.get(KEY)).pending).toEqual(kept);
  });

  test("is graded if the learner finishes", async () => {
    const { session, sitting } = open();
    session.hostState = () => Promise.resolve([null, { moment, commands: ["echo text > a"] }]);
    await sitting.finish();
    sitting.stop();
    expect(JSON.parse(texts.get(KEY))).toMatchObject({
      isFinished: true,
      tasks: [{}, { commands: ["echo text > a"] }],
    });
  });
});

test("an incident's cluster pauses after three idle minutes, until the next command", () => {
  const session = fakeSession();
  const paces = () => session.setPace.mock.calls.flat();
  session.post({});
  runWhileUsed(session);
  session.post({ latest: 100_000, ended: 1 });
  session.post({ latest: 279_000 });
  expect(paces()).toEqual([1]);
  session.post({ latest: 280_000 });
  session.post({ pace: 0 });
  session.post({ ended: 2 });
  expect(paces()).toEqual([1, 0, 1]);
  session.post({ pace: 1 });
  // The learner's own pause lasts.
  session.post({ pace: 0 });
  session.post({ ended: 3 });
  expect(paces()).toEqual([1, 0, 1]);
});

test("only a missed cause is reviewed, at once, and after a success some days later", async () => {
  const schedule = await createSchedule();
  const at = new Date(2027, 0, 9, 8).getTime();
  const day = 86_400_000;
  const missed = withCauses(withCauses(noProgress, [3], { at, isRight: true }), [7], { at, isRight: false });
  expect(dueCauses(missed.items, schedule, at)).toEqual([7]);
  const { progress } = readProgress(JSON.stringify(withCauses(missed, [7], { at: at + 1000, isRight: true })));
  expect(dueCauses(progress.items, schedule, at + day / 2)).toEqual([]);
  expect(dueCauses(progress.items, schedule, at + 30 * day)).toEqual([7]);
});
