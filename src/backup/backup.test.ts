// Node.js has no IndexedDB, so the stores work from memory here. test/e2e/backup.e2e.ts uses a browser's.
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { type Backup, writeBackup } from "./backup-file.ts";
import { readBackup } from "./read-backup.ts";
import { deleteAllWork, importBackup, openOtherCopy } from "./backup.ts";
import { collectBackup } from "./collect-backup.ts";
import { NO_BOOKMARK, readBookmark, storeBookmark } from "../runtime/storage/bookmark.ts";
import { claimLab } from "../runtime/storage/claim-lab.ts";
import { finishAttempt, newAttempt, withWork } from "../kinds/exam/exam-attempt.ts";
import { incidentStore, newIncident } from "../kinds/incident/incident-attempt.ts";
import { MOMENT_SCHEMA } from "../runtime/protocol/moment.ts";
import { createProgressStore } from "../runtime/storage/progress-store.ts";
import { noProgress } from "../runtime/storage/progress.ts";

const LAB = "backup/lab";
const empty: Backup = {
  ...noProgress,
  incidents: [],
  papers: [],
  clusters: [],
  projects: [],
  otherCopies: [],
  place: undefined,
  queues: {},
};
const incident = newIncident({ id: "incident/x", title: "Outage", level: 1 }, undefined);
const collect = async () => (await collectBackup()).backup;
/** The present work. */
const stored = async () => ({ ...(await collect()), otherCopies: [] });
const otherCommands = async () => (await collect()).otherCopies.map(({ copy }) => copy.cluster?.commands);

function clusterOf(lab: string, commands: string[], usedAt: number) {
  const inputs = commands.map((line) => ({ kind: "command", line, at: 0, step: 0 }));
  const moment = {
    schema: MOMENT_SCHEMA,
    lab,
    version: 1,
    engineVersion: "0.10.0",
    inputs,
    steps: 0,
    now: 0,
    typed: [],
  };
  return { moment, transcript: "", commands, usedAt };
}

/** The same commands in a lab, the playground and a paper. */
function backupOf(commands: string[], savedAt: number, points = 0): Backup {
  const score = { passed: points === 5, points, maxPoints: 5, attempts: 0, hints: 0 };
  const paper = newAttempt({ id: "paper/x", title: "Drill", minutes: 10, tasks: [{}] }, "");
  return {
    ...empty,
    labs: { [LAB]: { ...score, version: 1, files: {}, answers: {}, commands, savedAt } },
    papers: [{ ...withWork(paper, [{ commands }]), savedAt }],
    clusters: [LAB, "play/free"].map((lab) => clusterOf(lab, commands, savedAt)),
  };
}

beforeEach(() => void vi.stubGlobal("addEventListener", () => {}));
afterEach(() => {
  deleteAllWork();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

test("an export brings back everything that was deleted, even where nothing can be stored", async () => {
  const items = { "probes/q": [{ at: 1, isRight: true, isFirst: true, hash: "h" }] };
  const work = { ...backupOf(["ls"], 1), items, incidents: [incident], queues: { "play/free": ["pwd"] } };
  await importBackup(work);
  const { text } = writeBackup(await stored());
  deleteAllWork();
  expect(await stored()).toEqual(empty);
  expect(await importBackup(readBackup(text).backup)).toEqual({
    conflicts: [],
    skipped: [],
    isStored: false,
    hasMergedProject: false,
    isHistoryThinned: false,
  });
  expect(await stored()).toEqual(work);
});

describe.each(["browser", "file"])("the copy in the %s", (place) => {
  async function merge(copy: Backup, other: Backup) {
    await importBackup(place === "browser" ? copy : other);
    return (await importBackup(place === "browser" ? other : copy)).conflicts;
  }

  test("wins if its files were edited last, although the other cluster was opened later", async () => {
    const edited = (text: string, savedAt: number, usedAt: number): Backup => ({
      ...empty,
      labs: { [LAB]: { ...backupOf([], savedAt).labs[LAB], files: { "app.yaml": text } } },
      clusters: [clusterOf(LAB, [], usedAt)],
    });
    await merge(edited("new", 2, 2), edited("old", 1, 3));
    expect((await stored()).labs[LAB].files).toEqual({ "app.yaml": "new" });
  });

  test.each([[[]], [["ls"]]])("wins if it continues %j, although that was opened later", async (begun) => {
    expect(await merge(backupOf(["ls", "pwd"], 1), backupOf(begun, 2))).toEqual([]);
    expect(await stored()).toEqual(backupOf(["ls", "pwd"], 1));
  });

  test("wins a conflict if it is newer, gets the better score, and can be exchanged", async () => {
    const conflicts = await merge(backupOf(["new"], 2), backupOf(["old"], 1, 5));
    expect(conflicts).toMatchObject([LAB, "play/free", "paper/x"].map((id) => ({ id, chosen: place })));
    expect(await stored()).toEqual(backupOf(["new"], 2, 5));
    vi.setSystemTime(3);
    for (const other of (await collect()).otherCopies) await openOtherCopy(other);
    const { labs, clusters, papers } = await stored();
    expect(labs).toEqual(backupOf(["old"], 3, 5).labs);
    expect(clusters).toMatchObject([{ commands: ["old"] }, { commands: ["old"] }]);
    expect(papers).toEqual(backupOf(["old"], 1).papers);
    expect(await otherCommands()).toEqual([["new"], ["new"], undefined]);
  });

  test("is kept once if it loses, also by an export, until everything is deleted", async () => {
    const only = (commands: string[], at: number): Backup => ({ ...empty, clusters: [clusterOf(LAB, commands, at)] });
    await merge(only(["old"], 1), only(["new"], 2));
    for (const again of [only(["old"], 1), only(["newest"], 3)]) await importBackup(again);
    expect(await otherCommands()).toEqual([["new"], ["old"]]);
    const { text } = writeBackup(await collect());
    deleteAllWork();
    expect(await collect()).toEqual(empty);
    for (let round = 0; round < 2; round++) await importBackup(readBackup(text).backup);
    expect(await otherCommands()).toEqual([["new"], ["old"]]);
  });

  test("is in conflict if it has only an open editor, or is a second attempt at a paper", async () => {
    const old = backupOf(["ls"], 1);
    const clusters = [{ ...clusterOf(LAB, [], 2), draft: { line: "vi a", text: "unsaved" } }];
    const copy = { ...backupOf([], 2), labs: {}, clusters };
    const conflicts = await merge(copy, { ...old, papers: old.papers.map(finishAttempt) });
    expect(conflicts).toMatchObject([LAB, "paper/x"].map((id) => ({ id, chosen: place })));
    expect((await stored()).labs[LAB].commands).toBeUndefined();
  });

  test("keeps an incident solved", async () => {
    await merge(
      { ...empty, incidents: [{ ...incident, isSolved: true }] },
      { ...empty, incidents: [{ ...incident, savedAt: 2 }] },
    );
    expect((await stored()).incidents).toMatchObject([{ isSolved: true, savedAt: 2 }]);
  });
});

test("an import pauses a tab that runs the same work", async () => {
  const onLost = vi.fn();
  const now = vi.spyOn(Date, "now").mockReturnValue(0);
  const withdraw = claimLab(LAB, onLost);
  now.mockRestore();
  await importBackup(backupOf(["ls"], 1));
  await vi.waitFor(() => expect(onLost).toHaveBeenCalled());
  withdraw();
});

test("Delete all pauses a tab whose work is not stored yet", async () => {
  const onLost = vi.fn();
  const withdraw = claimLab("play/probes", onLost);
  deleteAllWork();
  await vi.waitFor(() => expect(onLost).toHaveBeenCalled());
  withdraw();
});

describe("Delete all reaches what another tab has", () => {
  function newStorage() {
    const texts = new Map<string, string>();
    return {
      isFull: false,
      getItem: (key: string) => texts.get(key) ?? null,
      removeItem: (key: string) => texts.delete(key),
      setItem(key: string, text: string) {
        if (this.isFull) throw new DOMException("full", "QuotaExceededError");
        texts.set(key, text);
      },
    };
  }

  beforeEach(() => {
    for (const name of ["localStorage", "sessionStorage"]) vi.stubGlobal(name, newStorage());
  });

  /** The deleting tab has stores of its own, and only `localStorage` in common with this one. */
  function deleteElsewhere() {
    localStorage.isFull = false;
    createProgressStore(localStorage).clear();
  }

  test("in its bookmarks, although it runs no lab", () => {
    const lab = { id: LAB, version: 1 };
    for (const step of ["first", "second"]) {
      storeBookmark(lab, { skipped: [step], drafts: {} });
      expect(readBookmark(lab).skipped).toEqual([step]);
      deleteElsewhere();
      expect(readBookmark(lab)).toBe(NO_BOOKMARK);
    }
  });

  test.each([
    ["is told, and could not store it", true, (store) => store.reread()],
    ["has slept, and writes again", false, (store) => store.update((progress) => progress)],
  ])("in its record, if it %s", (_, isFull, wake) => {
    const store = createProgressStore(localStorage);
    localStorage.isFull = isFull;
    store.update((progress) => ({ ...progress, labs: backupOf(["ls"], 1).labs }));
    deleteElsewhere();
    wake(store);
    expect(store.state().progress.labs).toEqual({});
    expect(store.state().storageError).toBeUndefined();
  });

  test("in an attempt that it could not store", () => {
    localStorage.isFull = true;
    incidentStore.put(incident);
    expect(incidentStore.list()).toHaveLength(1);
    deleteElsewhere();
    expect(incidentStore.list()).toEqual([]);
  });
});

test("an import leaves a paper of a newer release in place", async () => {
  await stored();
  const setItem = vi.fn();
  vi.stubGlobal("localStorage", { getItem: () => '{"schema":"workbook.exam/v2"}', setItem });
  expect(await importBackup(backupOf(["ls"], 1))).toMatchObject({ skipped: ["Drill"] });
  expect(setItem).not.toHaveBeenCalled();
});

test.each([
  ["labs", { labs: 5 }],
  ["a/b", { labs: { "a/b": { passed: "yes" } } }],
  ["constructor", { labs: { constructor: backupOf([], 1).labs[LAB] } }],
  ["probes/q", { items: { "probes/q": [{ at: "today" }] } }],
  ["place", { place: "probes" }],
  ["otherCopies[0]", { otherCopies: [{ schema: "workbook.copy/v1", id: "a", savedAt: 1, copy: { id: "a", lab: 1 } }] }],
  ["papers", { papers: {} }],
  ["papers[0]", { papers: [incident] }],
  ["incidents[1]", { incidents: [incident, null] }],
  ["clusters[0]", { clusters: [{ ...clusterOf(LAB, [], 1), draft: { text: 1 } }] }],
])("damage at %s is named, and refuses the file", (place, change) => {
  const text = JSON.stringify({ ...backupOf(["ls"], 1), ...change });
  expect(readBackup(text)).toEqual({ kind: "damaged", why: `it is damaged at ${place}` });
});

test("an export that could not be imported omits its largest cluster, and names it", () => {
  const small = clusterOf(LAB, ["ls"], 1);
  const { text, omitted } = writeBackup(
    { ...empty, clusters: [small, clusterOf("play/free", ["字".repeat(500)], 1)] },
    3000,
  );
  expect(omitted).toEqual(["play/free"]);
  expect(readBackup(text).backup.clusters).toEqual([small]);
});
