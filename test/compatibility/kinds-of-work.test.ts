// Every kind of work, freshly made, against every way to keep it. A new kind of work is one more row of `KINDS`.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { labs, quizOfChapter, referenceAnswerOf, runOf, words } from "@workbook/labs";
import { zipSync } from "fflate";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { handInOf } from "../../src/assignment/hand-in.ts";
import { ownWorkIn } from "../../src/features/progress/hand-in/own-work.ts";
import { withWork } from "../../src/runtime/storage/lab-versions.ts";
import type { GradeDocument } from "../../src/cli/results/grade-document.ts";
import { servedLabsIn } from "../../src/cli/custom-labs/served-labs.ts";
import { startAutosave } from "../../src/runtime/storage/autosave.ts";
import { trackDraft } from "../../src/runtime/protocol/draft.ts";
import { ETCD_CLUSTER, FREE_CLUSTER } from "../../src/runtime/protocol/free-cluster.ts";
import { packMoment } from "../../src/runtime/protocol/moment.ts";
import { playgroundOf } from "../../src/runtime/protocol/playground.ts";
import { interviewMarkOf, withInterviewMark } from "../../src/runtime/storage/work/interview-marks.ts";
import { markOf, storedAnswers, withAnswer } from "../../src/runtime/storage/work/quiz-progress.ts";
import { serveJudge } from "../../src/features/quiz/worker/serve.ts";
import { benchCard } from "../../src/cards/lab-cards.ts";
import { storedHashesOf } from "../../src/cards/stored-hashes.ts";
import { workArchive } from "../../src/workbench/files/work-archive.ts";
import { choosePaper, openSheet } from "../../src/features/exam/worker/exams.ts";
import { chooseIncident } from "../../src/features/incident/worker/incidents.ts";
import { findLab } from "../../src/runtime/simulation/labs/labs.ts";
import { run, startQueued } from "../sessions/queued-session.ts";
import { runWorkbook } from "../cli/run-workbook.ts";

const database = vi.hoisted(() => new Map<string, string>());
vi.mock("../../src/runtime/storage/database.ts", () => ({
  openDatabase: () => ({
    get: async (key) => database.get(key),
    keys: async () => [...database.keys()],
    put: async (key, text) => database.set(key, text),
    delete: async (key) => database.delete(key),
    clear: async () => database.clear(),
  }),
}));

/** A cell is a test, or the reason why the product has nothing to test there. */
type Cell = ((work: Work) => Promise<void>) | string;

interface Kind extends Record<(typeof WAYS)[number], Cell> {
  /** Draws the work as its page does, and returns its id. */
  readonly draw: () => string;
  /** Does some of it as a learner would, and lets the page store that. */
  readonly begin: (work: Pick<Work, "id" | "open">) => Promise<void>;
  /** Absent if the work has no cluster that is kept. */
  readonly open?: typeof openLab;
}

const WAYS = ["reload", "export and import", "link", "recording", "download or directory", "hand-in"] as const;
const KEPT = { begin: typeAndEdit, reload: survivesReload, "export and import": afterImport(survivesReload) };
const CLUSTER = { ...KEPT, open: openLab, link: travelsInLink, recording: replaysFromRecording };
const NOT_GRADED = { "download or directory": "nothing in it is graded", "hand-in": "nothing in it is graded" };
const UNGRADED = { ...CLUSTER, ...NOT_GRADED };
const QUESTION = {
  begin: answerQuestion,
  reload: keepsItsMark,
  "export and import": afterImport(keepsItsMark),
  link: "the page keeps only the verdict, and not the cluster",
  recording: "the page keeps only the verdict, and not the cluster",
  "download or directory": isGradedFromAnswers,
  "hand-in": handsInAnswer,
};
const MARK = {
  link: "it is only a mark",
  recording: "it is only a mark",
  ...NOT_GRADED,
};

const KINDS: Readonly<Record<string, Kind>> = {
  lab: {
    ...CLUSTER,
    draw: () => "first-steps/run-a-pod",
    "download or directory": isGradedFromDownload,
    "hand-in": handsInCommands,
  },
  dock: { ...UNGRADED, draw: () => playgroundOf("first-steps") },
  playground: { ...UNGRADED, draw: () => FREE_CLUSTER },
  "playground with three etcd members": { ...UNGRADED, draw: () => ETCD_CLUSTER },
  outage: {
    ...CLUSTER,
    draw: () => "outages/shop-down",
    "download or directory": isGradedFromDownload,
    "hand-in": handsInCommands,
  },
  "stage of a project": {
    ...CLUSTER,
    draw: () => "custom/cafe-hang",
    open: openStage,
    "download or directory": isGradedAsStage,
    "hand-in": (work) => handsInFiles(work, "--labs", PROJECT),
  },
  "stage of the book's project": {
    ...CLUSTER,
    draw: () => "project/orders",
    open: openStage,
    "download or directory": isGradedThroughCanvas,
    "hand-in": handsInFiles,
  },
  "command question": { ...QUESTION, draw: () => "termination/find-pid-one" },
  "fix question": { ...QUESTION, draw: () => "termination/save-cut-short" },
  "finished chapter": {
    ...MARK,
    draw: () => "real-cluster",
    begin: finishChapter,
    reload: staysFinished,
    "export and import": afterImport(staysFinished),
  },
  "interview question": {
    ...MARK,
    draw: () => "etcd",
    begin: knowAndForget,
    reload: staysMissed,
    "export and import": afterImport(staysMissed),
  },
  incident: {
    ...KEPT,
    draw: () => chooseIncident({ kind: "draw", seed: 1, level: 1 }),
    open: openLab,
    link: opensWithoutWork,
    recording: "its page offers none, because a recording would show the set-up, and so the cause",
    "download or directory": (work) => isGradedFromShell(work, ["start", work.id]),
    "hand-in": handsInCommands,
  },
  paper: {
    ...KEPT,
    draw: () => choosePaper({ exam: "cka", domain: "storage", seed: 1 }),
    open: openPaper,
    link: opensWithoutWork,
    recording: "its page offers none, because each task has a cluster of its own",
    "download or directory": (work) => isGradedFromShell(work, "exam --domain storage --seed 1 cka".split(" ")),
    "hand-in": "an assigned paper is taken in the terminal",
  },
};

const CREATE = "kubectl create configmap mine";
const LIST = "kubectl get configmap mine -o name";

interface Work {
  readonly id: string;
  readonly open: (link?: string) => ReturnType<typeof openLab>;
  /** Has the browser store what it stored when the learner left this work, and nothing else. */
  readonly restoreStorage: () => void;
}

const home = mkdtempSync(join(tmpdir(), "workbook-kinds-"));
const local = new Map<string, string>();
const stops: (() => void)[] = [];

const PROJECT = join(import.meta.dirname, "../../static/example-labs/small-project");
const served = servedLabsIn(PROJECT, { workingDirectory: home });

beforeAll(() => {
  vi.stubGlobal(
    "XMLHttpRequest",
    class {
      status = 200;
      responseText = JSON.stringify(served);
      open = () => {};
      send = () => {};
    },
  );
  vi.stubGlobal("addEventListener", () => {});
  vi.stubGlobal("localStorage", {
    getItem: (key) => local.get(key) ?? null,
    setItem: (key, text) => local.set(key, text),
    removeItem: (key) => local.delete(key),
    key: (index) => [...local.keys()][index],
    get length() {
      return local.size;
    },
  });
});

afterAll(() => {
  leavePage();
  vi.unstubAllGlobals();
  rmSync(home, { recursive: true });
});

describe.each(Object.entries(KINDS))("%s", (_, kind) => {
  let work: Work;

  beforeAll(async () => {
    const id = kind.draw();
    clearBrowser();
    const open: Work["open"] = (link) => kind.open(id, link);
    await kind.begin({ id, open });
    const stored = [local, database].map((store) => [store, [...store]] as const);
    const restoreStorage = (): void => {
      clearBrowser();
      for (const [store, entries] of stored) for (const [key, text] of entries) store.set(key, text);
    };
    work = { id, restoreStorage, open };
  });

  for (const way of WAYS) {
    const cell = kind[way];
    if (typeof cell === "string") continue;
    test(way, async () => {
      expect.hasAssertions();
      work.restoreStorage();
      await cell(work);
    });
  }
});

test("a question's cluster opens with the names of its variant", async () => {
  const session = startQueued({ lab: "play/quiz/termination/find-pid-one/1", files: {} });
  await session.deliver();
  expect(await run(session, "kubectl get pods -o name")).toBe("pod/search\n");
});

test("the unfinished incident that 0.4.0 stored opens with its output and its editor", async () => {
  const { workbook } = JSON.parse(
    readFileSync(join(import.meta.dirname, "../released/stored-0.4.0/indexed-db.json"), "utf8"),
  );
  clearBrowser();
  for (const [id, text] of Object.entries(workbook.stores.moments)) database.set(id, text);
  const { backup } = await (await import("../../src/backup/collect-backup.ts")).collectBackup();
  expect(backup.clusters.map(({ moment }) => moment.lab)).toEqual([...database.keys()]);
  const { session, drafts, transcript } = await openLab("incident/0x58b0p4f8k8fhqbq5a4");
  expect(transcript.text).toContain("configmap/seen created");
  expect(drafts.current()?.text).toBe("unsaved in nano\n");
  await run(session, "nano notes", "");
  expect(await run(session, "kubectl get configmap seen -o name")).toBe("configmap/seen\n");
});

test("an export names the stored work that it cannot read", async () => {
  clearBrowser();
  database.set("play/free", "{");
  for (const key of ["incident.incident/a", "exam.paper/b", "progress"]) local.set(`workbook.${key}`, "{");
  expect(await (await import("../../src/backup/collect-backup.ts")).collectBackup()).toMatchObject({
    unreadable: ["play/free", "incident/a", "paper/b"],
    hasDamagedProgress: true,
  });
});

async function typeAndEdit({ open }: Pick<Work, "open">): Promise<void> {
  const { session, drafts, transcript, save } = await open();
  for (const line of [CREATE, "vi note"]) transcript.text += await run(session, line);
  drafts.set({ text: "unsaved\n", written: "" });
  save();
}

async function survivesReload({ open }: Work): Promise<void> {
  // The second visit opens what the first one stored.
  (await open()).save();
  const { session, drafts, transcript } = await open();
  expect(transcript.text).toContain("configmap/mine created");
  expect(drafts.current()).toMatchObject({ line: "vi note", text: "unsaved\n" });
  await run(session, "vi note", "unsaved\n");
  expect(await run(session, `cat note; ${LIST}`)).toBe("unsaved\nconfigmap/mine\n");
}

async function finishChapter({ id }: Pick<Work, "id">): Promise<void> {
  const { progressStore } = await import("../../src/runtime/storage/progress-store.ts");
  progressStore().update((progress) => ({ ...progress, completed: [id] }));
}

async function staysFinished({ id }: Work): Promise<void> {
  const { progress } = (await import("../../src/runtime/storage/progress-store.ts")).progressStore().state();
  expect(progress.completed).toEqual([id]);
}

async function knowAndForget({ id }: Pick<Work, "id">): Promise<void> {
  const { progressStore } = await import("../../src/runtime/storage/progress-store.ts");
  for (const mark of ["knew", "again"]) progressStore().update((progress) => withInterviewMark(progress, id, mark, 1));
}

async function staysMissed({ id }: Work): Promise<void> {
  const { progress } = (await import("../../src/runtime/storage/progress-store.ts")).progressStore().state();
  expect([interviewMarkOf(progress, id), interviewMarkOf(progress, "pods")]).toEqual(["again", undefined]);
}

function afterImport(check: (work: Work) => Promise<void>): Cell {
  return (work) => exportAndImport().then(() => check(work));
}

async function exportAndImport(): Promise<void> {
  const { readBackup } = await import("../../src/backup/read-backup.ts");
  const { writeBackup } = await import("../../src/backup/backup-file.ts");
  const collected = await (await import("../../src/backup/collect-backup.ts")).collectBackup();
  const { text, omitted } = writeBackup(collected.backup);
  expect({ ...collected, omitted }).toMatchObject({ isComplete: true, unreadable: [], omitted: [] });
  clearBrowser();
  const { importBackup } = await import("../../src/backup/backup.ts");
  expect(await importBackup(readBackup(text).backup)).toEqual({
    conflicts: [],
    skipped: [],
    isStored: true,
    hasMergedProject: false,
    isHistoryThinned: false,
  });
}

async function travelsInLink({ open }: Work): Promise<void> {
  const sender = await open();
  const [moment] = await Promise.all([sender.session.moment({ isShared: true }), sender.session.deliver()]);
  clearBrowser();
  const { session, transcript } = await open(await packMoment(moment));
  expect(session.state().frame?.isReplayDifferent).toBe(false);
  expect(transcript.text).toContain("configmap/mine created");
  expect(await run(session, LIST)).toBe("configmap/mine\n");
}

/** The link of an incident or a paper has only its id. */
async function opensWithoutWork({ open }: Work): Promise<void> {
  const names = "kubectl get namespaces,deployments,pv -A -o name";
  const sender = await open();
  await run(sender.session, "vi note", "");
  const expected = await run(sender.session, names);
  clearBrowser();
  const { session } = await open();
  expect(await run(session, names)).toBe(expected);
  expect(await run(session, LIST)).toContain("NotFound");
}

async function replaysFromRecording({ open }: Work): Promise<void> {
  const { session } = await open();
  const [recording] = await Promise.all([session.recording(), session.deliver()]);
  writeFileSync(join(home, "recording.json"), recording);
  expect(recording).toContain(CREATE);
  const out = `${JSON.parse(recording).digest}\n`;
  expect(await runWorkbook(home, ["replay", "recording.json"])).toEqual({ code: 0, out, error: "" });
}

async function isGradedFromDownload({ id, open }: Work): Promise<void> {
  const lab = findLab(id);
  const first = await open();
  await run(first.session, "vi note", "");
  for (const line of lab.solution.commands) await runToEnd(first.session, line);
  const commands = (await open()).session.state().frame?.typed;
  expect(commands).toContain(CREATE);
  writeFileSync(join(home, "work.zip"), workArchive(lab, { ...lab.solution, commands }));
  expect(await gradeOf("work.zip")).toMatchObject({ id, passed: true });
}

/** On the command line, the learner's name decides what is drawn. */
async function isGradedFromShell({ id }: Work, command: readonly string[]): Promise<void> {
  const directory = mkdtempSync(join(home, "work-"));
  expect(await runWorkbook(home, [...command, directory])).toMatchObject({ code: 0 });
  const [task] = id.startsWith("paper/") ? sheetOf(id).tasks : [];
  const logIn = task === undefined ? [] : [`ssh ${task.host}`];
  const shell = async (lines: readonly string[]): Promise<string> => {
    const input = vi.spyOn(process, "stdin", "get").mockReturnValue(Readable.from([[...logIn, ...lines].join("\n")]));
    return (await runWorkbook(home, ["shell", directory, "--save"]).finally(() => input.mockRestore())).out;
  };
  await shell([CREATE]);
  expect(await shell([LIST, ...findLab(task?.id ?? id).solution.commands])).toContain("configmap/mine\n");
  const grade = await gradeOf(directory);
  const { points, maxPoints } = grade.paper?.tasks[0] ?? grade;
  expect([grade.paper?.id ?? grade.id, points, points > 0]).toEqual([id, maxPoints, true]);
}

/** The files pass the stage before, from which they were carried. */
async function isGradedAsStage({ id, open }: Work): Promise<void> {
  const { files } = (await open()).session.state().frame;
  writeFileSync(join(home, "stage.zip"), workArchive(findLab(id), { files, answers: {}, commands: [] }));
  const { checks } = await gradeOf("stage.zip", "--labs", PROJECT);
  expect(checks.map((check) => `${check.id} ${check.passed}`)).toEqual(["open true", "restarted false"]);
}

/** The assignment goes up to stage 3, and the download has the files of stage 1 at stage 2. */
async function isGradedThroughCanvas({ id, open }: Work): Promise<void> {
  const { files } = (await open()).session.state().frame;
  await runWorkbook(home, "start project --stage 3 --assignment term".split(" "));
  expect(readFileSync(join(home, "term/project/app/Dockerfile"), "utf8")).toContain("FROM ");
  const upload = workArchive(findLab(id), { files, answers: {}, commands: [] });
  writeFileSync(join(home, "submissions.zip"), zipSync({ "ada_101_901_work.zip": upload }));
  const graded = await gradeOf("submissions.zip", "--class", "--locked", "term/workbook.lock.json");
  const passed = Object.fromEntries(graded.checks.map((check) => [check.id, check.passed]));
  expect([graded.id, graded.project?.stage]).toEqual(["project/receipts", 2]);
  expect(passed).toMatchObject({ open: true, "pod-deleted": true, orders: false, receipts: false });
}

/** Saves all work as the progress page does, and opens the file in an empty browser. */
async function handInAndOpen(): Promise<void> {
  const { backup } = await (await import("../../src/backup/collect-backup.ts")).collectBackup();
  const text = JSON.stringify(handInOf(backup, ownWorkIn(backup), { about: "", of: "all", savedAt: 1 }));
  writeFileSync(join(home, "hand-in.json"), text);
  clearBrowser();
  const { readBackup } = await import("../../src/backup/read-backup.ts");
  await (await import("../../src/backup/backup.ts")).importBackup(readBackup(text).backup);
}

async function handsInCommands({ id }: Work): Promise<void> {
  const lab = findLab(id);
  const work = { ...lab.solution, commands: [CREATE, ...lab.solution.commands] };
  const stores = () => import("../../src/runtime/storage/progress-store.ts");
  (await stores())
    .progressStore()
    .update((progress) => withWork(progress, { id, version: lab.version, points: 0 }, work));
  await handInAndOpen();
  expect(await gradeOf("hand-in.json")).toMatchObject({ id, passed: true });
  expect((await stores()).progressStore().state().progress.labs[id]).toMatchObject(work);
}

/** The files are those that solve the first stage. */
async function handsInFiles({ id }: Work, ...options: readonly string[]): Promise<void> {
  await handInAndOpen();
  expect((await gradeOf("hand-in.json", ...options)).checks[0]).toMatchObject({ id: "open", passed: true });
  const { readProject } = await import("../../src/workbench/files/stage-files.ts");
  expect(readProject(stageCardOf(id)).current.files).toMatchObject({ "notes.md": "mine\n" });
}

async function handsInAnswer(work: Work): Promise<void> {
  await handInAndOpen();
  const { checks } = await gradeOf("hand-in.json");
  expect(checks.filter(({ passed }) => passed)).toMatchObject([{ id: questionOf(work.id).name }]);
  await keepsItsMark(work);
}

function questionOf(id: string) {
  const [chapter, name] = id.split("/");
  const quiz = quizOfChapter(chapter);
  const item = quiz.items.find((one) => one.id === name);
  return { chapter, name, version: { id, hash: storedHashesOf(quiz)[name] }, scenario: runOf(quiz, item) };
}

async function answerQuestion({ id }: Pick<Work, "id">): Promise<void> {
  const { version, scenario } = questionOf(id);
  const isRight = serveJudge(scenario, referenceAnswerOf(scenario)).kind === "right";
  const { progressStore } = await import("../../src/runtime/storage/progress-store.ts");
  progressStore().update((progress) =>
    withAnswer(progress, version, { isRight, at: Date.now(), answer: referenceAnswerOf(scenario), variant: 0 }, "quiz"),
  );
}

async function keepsItsMark({ id }: Work): Promise<void> {
  leavePage();
  const { progressStore } = await import("../../src/runtime/storage/progress-store.ts");
  expect(markOf(storedAnswers(progressStore().state().progress, questionOf(id).version))).toBe("right");
}

async function isGradedFromAnswers({ id }: Work): Promise<void> {
  const { chapter, name, scenario } = questionOf(id);
  const files = {
    "workbook.yaml": Buffer.from(`lab: ${chapter}/quiz`),
    "answers.yaml": Buffer.from(`${name}: ${JSON.stringify(referenceAnswerOf(scenario))}`),
  };
  writeFileSync(join(home, "quiz.zip"), zipSync(files));
  expect((await gradeOf("quiz.zip")).checks.filter(({ passed }) => passed)).toMatchObject([{ id: name }]);
}

async function gradeOf(path: string, ...options: readonly string[]): Promise<GradeDocument["labs"][number]> {
  const { out, error } = await runWorkbook(home, ["grade", path, "--reporter", "json", ...options]);
  expect(out, error).not.toBe("");
  return JSON.parse(out).labs[0];
}

async function runToEnd(session, line: string): Promise<void> {
  await run(session, line);
  while (session.state().frame.isBusy) session.pass(1000);
}

/** The page's stores are modules with state, so the next page gets new ones. */
function leavePage(): void {
  for (const stop of stops.splice(0)) stop();
  vi.resetModules();
}

function clearBrowser(): void {
  leavePage();
  local.clear();
  database.clear();
}

/** Loads a page with this lab, as src/workbench/session/use-managed-session.ts does. */
async function openLab(id: string, link?: string, files = {}) {
  leavePage();
  const { loadStartState } = await import("../../src/workbench/session/load-start-state.ts");
  const { moment, draft, isFromLink, ...state } = await loadStartState({ id }, link);
  expect([state.isClusterUnreadable, state.isLinkUnreadable]).not.toContain(true);
  const session = startQueued({ lab: id, files, moment, editing: draft?.editing, isEchoed: isFromLink });
  const transcript = { text: state.transcript };
  const drafts = trackDraft(session, draft);
  const store = (saved) => void state.store.moments.keep(saved);
  stops.push(startAutosave({ session, moment: session.moment, transcript, drafts, store }).stop);
  const stopRecording = session.listen((text) => (transcript.text += text));
  await session.deliver();
  stopRecording();
  return { session, drafts, transcript, save: () => {} };
}

/** In a browser without any work, the learner first solves the stage before. Every later visit must find those files. */
async function openStage(id: string, link?: string) {
  leavePage();
  const { filesAt, readProject, withEdit, writeProject } = await import("../../src/workbench/files/stage-files.ts");
  const card = stageCardOf(id);
  const before = stageCardOf(card.stage.scorecard[0].id);
  const own = {
    "deploy/own/all.yaml": Object.values(card.stage.checkpoint).join("---\n"),
    "notes.md": "mine\n",
  };
  if (link === undefined && database.size === 0) writeProject(before, withEdit(before, readProject(before), own));
  const stored = link === undefined ? filesAt(card, readProject(card).current) : undefined;
  const page = await openLab(id, link, stored);
  expect(stored ?? own).toEqual(own);
  expect(page.session.state().frame.files).toMatchObject(own);
  return page;
}

function stageCardOf(id: string) {
  return served.labs.find(({ card }) => card.id === id)?.card ?? benchCard(findLab(id), words, 0, labs);
}

function sheetOf(paper: string) {
  return openSheet(paper).sheet;
}

/** Loads a page with this paper, logged in to the host of its first task. */
async function openPaper(id: string) {
  leavePage();
  const { examStore, newAttempt } = await import("../../src/kinds/exam/exam-attempt.ts");
  const { startSitting } = await import("../../src/features/exam/exam-sitting.ts");
  const sheet = sheetOf(id);
  const isNew = examStore.find(id) === undefined;
  if (isNew) examStore.put(newAttempt(sheet, ""));
  expect(examStore.find(id)).not.toHaveProperty("damaged");
  const sitting = startSitting(sheet, examStore.find(id), startQueued);
  stops.push(sitting.stop);
  await sitting.session.deliver();
  if (isNew) await run(sitting.session, `ssh ${sheet.tasks[0].host}`);
  return sitting;
}
