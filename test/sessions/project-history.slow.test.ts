// A project's files through the page's stores, the worker's host, and exports between two browsers.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { labs, words } from "@workbook/labs";
import * as fc from "fast-check";
import { unzipSync } from "fflate";
import { afterAll, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { servedLabsIn } from "../../src/cli/custom-labs/served-labs.ts";
import { saveLab } from "../../src/workbench/session/save-lab.ts";
import { writeBackup } from "../../src/backup/backup-file.ts";
import { readBackup } from "../../src/backup/read-backup.ts";
import { deleteAllWork, importBackup } from "../../src/backup/backup.ts";
import { collectBackup } from "../../src/backup/collect-backup.ts";
import { createAttemptStore } from "../../src/runtime/storage/attempt-store.ts";
import { startLocal } from "../../src/worker/local.ts";
import { momentStore } from "../../src/runtime/storage/moment-store.ts";
import { packMoment } from "../../src/runtime/protocol/moment.ts";
import { progressStore } from "../../src/runtime/storage/progress-store.ts";
import { importOldProgress } from "../../src/runtime/storage/upgrade/old-progress.ts";
import { furtherVersionOf, versionsIn, withKept, withoutGitData } from "../../src/kinds/project/project-history.ts";
import { projectStore } from "../../src/kinds/project/project-store.ts";
import { savedSetsIn } from "../../src/kinds/project/saved-files.ts";
import { benchCard } from "../../src/cards/lab-cards.ts";
import { zipOf } from "../../src/features/drill/zip.ts";
import { loadStartState } from "../../src/workbench/session/load-start-state.ts";
import { readSources } from "../../src/workbench/files/read-sources.ts";
import { downloadedFiles } from "../../src/features/project/stage/downloaded-files.ts";
import { filesAt, ownFilesIn, readProject, startOf } from "../../src/workbench/files/stage-files.ts";
import { openStageWork } from "../../src/features/project/stage/stage-work.ts";
import { readUpload } from "../../src/features/project/stage/upload.ts";
import { workArchive } from "../../src/workbench/files/work-archive.ts";
import { yearRequestOf } from "../../src/features/project/year/request.ts";
import { findLab } from "../../src/runtime/simulation/labs/labs.ts";

/** `quota` is in characters. With `isFull`, no entry can grow, whatever else is removed. */
const newBrowser = (quota = Infinity) => ({
  local: new Map<string, string>(),
  database: new Map<string, string>(),
  isFull: false,
  quota,
});
let browser = newBrowser();
const used = (): number => [...browser.local.values()].reduce((sum, text) => sum + text.length, 0);

vi.mock("../../src/runtime/storage/database.ts", () => ({
  openDatabase: () => ({
    get: async (key) => browser.database.get(key),
    keys: async () => [...browser.database.keys()],
    put: async (key, text) => browser.database.set(key, text),
    delete: async (key) => browser.database.delete(key),
    clear: async () => browser.database.clear(),
  }),
}));

const served = servedLabsIn("../../static/example-labs/small-project", { workingDirectory: import.meta.dirname });
const cards = served.labs.map(({ card }) => card).toSorted((a, b) => a.stage.number - b.stage.number);
const [ONE, TWO, THREE] = cards;
const FILE = "deploy/service.yaml";
const KEY = "workbook.project.custom/cafe";

beforeAll(() => {
  let now = Date.UTC(2030, 0);
  vi.spyOn(Date, "now").mockImplementation(() => (now += 10));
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
    getItem: (key) => browser.local.get(key) ?? null,
    setItem: (key, text) => {
      const growth = text.length - (browser.local.get(key)?.length ?? 0);
      if (growth > 0 && (browser.isFull || used() + growth > browser.quota))
        throw new DOMException("", "QuotaExceededError");
      browser.local.set(key, text);
    },
    removeItem: (key) => browser.local.delete(key),
    key: (index) => [...browser.local.keys()][index],
    get length() {
      return browser.local.size;
    },
  });
});
afterAll(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});
beforeEach(() => switchTo(newBrowser()));

/** The stores forget what they have only in memory, as they do in a new page. */
function switchTo(next: typeof browser): void {
  browser = newBrowser();
  deleteAllWork();
  browser = next;
  // A page does both as it opens.
  progressStore().reread();
  void importOldProgress(localStorage, progressStore());
}

/** Opens a stage as src/workbench/session/use-managed-session.ts and use-attempt.ts do. */
async function open(card, link?: string) {
  const start = await loadStartState(card, link);
  const session = startLocal(card.id, filesAt(card, start.store.readProject(card).current), start.moment);
  const work = openStageWork(card, session, start);
  work.sync.connect();
  const run = (line: string): string => {
    let output = "";
    const stop = session.listen((text) => (output += text));
    session.command(line);
    while (session.state().frame.isBusy) session.pass(1000);
    stop();
    return output;
  };
  const save = async () => momentStore().keep({ moment: await session.moment(), transcript: "", commands: [] });
  return { ...work, session, run, save, write: work.sync.write, files: () => ownFilesIn(card, work.sync.files()) };
}

function startOver(card) {
  momentStore().forget(card.id);
  return open(card);
}

const exported = async () => writeBackup((await collectBackup()).backup).text;
const importText = (text: string) => importBackup(readBackup(text).backup);
const currentFiles = (card = ONE) => readProject(card).current.files;
const keptFiles = (card = ONE) => versionsIn(readProject(card)).map(({ files }) => files);
const storedFiles = () => JSON.parse(browser.local.get(KEY)).current.files;
const saveOtherLab = (length: number) =>
  saveLab(
    progressStore(),
    { id: "probes/other", version: 1, points: 1 },
    { files: { "app.yaml": "x".repeat(length) } },
  );

/** Writing one of these over another keeps a version. */
const dumpOf = (name: number | string, length: number): string => `${name}\n`.repeat(3).padEnd(length, "x");

const ACTIONS =
  "edit edit note delete rename commit stage checkpoint restore solve over rewind export import import switch";

test("the latest files are always current or in the history", async () => {
  const step = fc.tuple(fc.constantFrom(...ACTIONS.split(" ")), fc.nat(11));
  expect.hasAssertions();
  const property = fc.property(fc.array(step, { minLength: 30, maxLength: 40 }), (steps) => play(steps));
  await fc.assert(property, { seed: 1, numRuns: 12, endOnFailure: true });
});

test("in a storage that fills up, the latest files, the solved ones and other work are always stored", async () => {
  const step = fc.tuple(fc.constantFrom(...`${ACTIONS} dump dump dump lab lab solve tab`.split(" ")), fc.nat(11));
  let thinnedRuns = 0;
  const property = fc.property(fc.array(step, { minLength: 30, maxLength: 40 }), async (steps) => {
    await play(steps, 60_000);
    thinnedRuns += Number(readProject(ONE).thinned === "automatic");
  });
  await fc.assert(property, { seed: 1, numRuns: 8, endOnFailure: true });
  expect(thinnedRuns).toBeGreaterThan(4);
});

/** For each browser, `latest` is what the last edit left, and `owed` has every set that anything but an edit replaced. */
async function play(steps, quota = Infinity): Promise<void> {
  const unusedBrowser = () => ({
    storage: newBrowser(quota),
    latest: undefined,
    editedIn: -1,
    owed: [],
    solved: [],
  });
  let here = unusedBrowser();
  let there = unusedBrowser();
  const exports = [];
  switchTo(here.storage);
  let page = await open(ONE);
  for (const [index, [action, choice]] of steps.entries()) {
    const pick = (list) => list[choice % list.length];
    const before = page.files();
    const path = pick(Object.keys(withoutGitData(before))) ?? FILE;
    const take = (offer) => {
      here.owed.push(here.latest);
      page.take(offer);
      expect(page.files()).toMatchObject(offer.files);
    };
    const edits = {
      edit: () => page.write(pick([path, "deploy/.env"]), `# ${index}\n`),
      note: () => page.run(`echo ${index} > ${pick(["notes.md", ".gitignore"])}`),
      delete: () => page.run(`rm ${path}; echo ${index} > deleted`),
      rename: () => page.run(`mv ${path} ${path}.${index} || touch ${index}`),
      commit: () => page.run(`git init -q . && echo ${index} > log && git add .`),
      dump: () => {
        for (let run = 0; run < 8 + choice; run++) page.write("all.yaml", dumpOf(`${index}.${run}`, 4000));
        page.write("all.yaml", `${index}`);
      },
      tab: async () => {
        (await open(page.card)).write(FILE, `# other tab ${index}\n`);
        here.owed.push(currentFiles());
        page.write(FILE, `# ${index}\n`);
      },
      checkpoint: () => take(startOf(page.card)),
      restore: () => take(pick(versionsIn(page.project())) ?? startOf(page.card)),
    };
    const others = {
      stage: async () => (page = await open(pick(cards))),
      solve: () => {
        page.keepSolved(page.sync.files());
        here.solved.push(before);
      },
      lab: () => saveOtherLab(choice * 2000),
      over: async () => (page = await startOver(page.card)),
      rewind: () => page.session.seek(0),
      export: async () =>
        exports.push({ ...here, owed: [...here.owed], solved: [...here.solved], text: await exported() }),
      import: async () => {
        const file = pick(exports);
        if (file === undefined) return;
        expect((await importText(file.text)).isStored).toBe(true);
        here.solved.push(...file.solved);
        const [older, newer] = file.editedIn > here.editedIn ? [here, file] : [file, here];
        here.owed.push(...file.owed, older.editedIn === newer.editedIn ? undefined : older.latest);
        Object.assign(here, { latest: newer.latest, editedIn: newer.editedIn });
        page = await open(page.card);
      },
      switch: async () => {
        await others.export();
        [here, there] = [there, here];
        switchTo(here.storage);
        page = await open(page.card);
      },
    };
    await { ...edits, ...others }[action]();
    page.run("sleep 0.2");
    await page.save();
    if (action in edits) Object.assign(here, { latest: page.files(), editedIn: index });
    if (["solve", "over", "rewind", "export"].includes(action)) expect(page.files()).toEqual(before);
    expect(currentFiles()).toEqual(here.latest ?? startOf(ONE).files);
    expect(page.files()).toMatchObject(here.latest ?? {});
    expect(
      page
        .run("find . -type f | grep -v .kube/")
        .match(/(?<=^\.\/).+/gm)
        .toSorted(),
    ).toEqual(Object.keys(page.sync.files()).toSorted());
    const kept = [currentFiles(), ...keptFiles()].map(withoutGitData);
    const mayLack = quota < Infinity && page.project().thinned === "automatic";
    for (const files of [...here.solved, ...(mayLack ? [] : here.owed.filter(Boolean))])
      expect(kept).toContainEqual(withoutGitData(files));
    if (here.latest !== undefined) expect(storedFiles()).toEqual(here.latest);
    expect([projectStore.isUnsaved("custom/cafe"), progressStore().state().storageError]).toEqual([false, undefined]);
  }
}

test("notes and a repository survive Start over, a checkpoint and a change of stage", async () => {
  (await open(TWO)).run(
    "git config --global user.name A; git config --global user.email a@b; echo mine > notes.md; mv deploy k8s; git init -q .; git add k8s; git commit -qm First",
  );
  const again = await startOver(TWO);
  expect(again.run("ls; git log --format=%s")).toMatch(/^k8s\s+notes.md\nFirst\n$/);
  again.take(startOf(TWO));
  expect((await open(THREE)).run("cat notes.md; git log --format=%s; git config user.name")).toBe("mine\nFirst\nA\n");
});

test("rewinding brings no file back", async () => {
  const page = await open(ONE);
  page.run(`sleep 1; mv ${FILE} deploy/front.yaml; sleep 1`);
  page.session.seek(0);
  expect(page.run("ls deploy")).toBe("front.yaml\n");
});

test("a keystroke that is undone in a later stage changes nothing", async () => {
  const touch = async (card) => {
    const { files, write } = await open(card);
    for (const text of [`${files()[FILE]} `, files()[FILE]]) write(FILE, text);
  };
  await touch(TWO);
  (await open(ONE)).write(FILE, "first");
  (await open(TWO)).write(FILE, "second");
  await touch(THREE);
  expect(yearRequestOf(readProject(ONE), ONE, THREE).sides.map(({ stage, files }) => [stage, files])).toEqual([
    [1, { [FILE]: "first" }],
    [2, { [FILE]: "second" }],
  ]);
});

test("the year of the first stage has only the learner's files, and only that stage's days", async () => {
  (await open(ONE)).write(FILE, "first");
  const own = { source: "own", stage: 1, isUnsolved: true, files: { [FILE]: "first" } };
  expect(yearRequestOf(readProject(ONE), ONE, THREE)).toMatchObject({ days: 1, sides: [own, own] });
});

test("beyond the complete stage, the year's rival is the version that solved it", async () => {
  (await open(THREE)).write(FILE, "third");
  const project = readProject(ONE);
  const solved = { ...project.current, stage: 2, files: { [FILE]: "second" }, reason: "solved" } as const;
  const [rival] = yearRequestOf(withKept(project, [solved]), ONE, THREE, TWO).sides;
  expect(rival).toMatchObject({ source: "own", stage: 2, files: solved.files });
});

test("a directory's saved set is the year's rival too, and a download ends its stage with the page's rival", async () => {
  const page = await open(THREE);
  const uploaded = { [FILE]: "third", [`saved/1-stage-2/${FILE}`]: "begun", [`saved/2-stage-2/${FILE}`]: "second" };
  const { set, versions } = readUpload(THREE.stage, uploaded);
  page.store(withKept(page.project(), versions));
  page.take(set);
  (await open(TWO)).write(FILE, "revisited");
  const later = await open(THREE);
  later.write(FILE, "latest");
  const [rival] = yearRequestOf(later.project(), ONE, THREE, TWO).sides;
  expect(rival).toMatchObject({ source: "own", stage: 2, files: { [FILE]: "second" } });
  expect(savedSetsIn(downloadedFiles(later)).findLast(({ stage }) => stage === 2).files).toEqual(rival.files);
});

test("binary files keep every byte in a download, an upload, an export and a link", async () => {
  const page = await open(ONE);
  page.run(String.raw`tar czf backup.tgz deploy; cp backup.tgz deploy; printf '\xff\xfe\x00\x01' > mark.bin`);
  page.run(String.raw`printf '\x01\xff\r\n' > key.txt; printf '\x00\x80\xff\x01' > zero.txt`);
  const files = page.files();
  const zip = workArchive(ONE, { files: downloadedFiles(page), answers: {}, commands: [] });
  expect(gunzipSync(unzipSync(zip)[`${ONE.id}/backup.tgz`]).toString()).toContain(files[FILE]);
  expect(unzipSync(zipOf("a", files))["a/mark.bin"]).toEqual(Uint8Array.of(0xff, 0xfe, 0, 1));
  const { set, versions } = readUpload(ONE.stage, (await readSources([new File([zip], "work.zip")])).files);
  expect([set.files, versions[0].files["deploy/backup.tgz"]]).toEqual([files, files["backup.tgz"]]);
  const text = await exported();
  const link = await packMoment(await page.session.moment({ isShared: true }));
  switchTo(newBrowser());
  expect((await open(ONE, link)).files()).toEqual(files);
  await importText(await new Blob([text]).text());
  expect((await open(TWO)).run("tar tzf backup.tgz")).toContain(FILE);
});

test("a deleted starter file stays deleted, and is in the history", async () => {
  (await open(ONE)).write(FILE, "mine");
  const page = await open(THREE);
  page.write("deploy/budget.yaml", "budget");
  page.run("rm deploy/budget.yaml");
  (await open(ONE)).write(FILE, "better");
  expect((await open(THREE)).files()).toEqual({ [FILE]: "better" });
  expect(keptFiles()).toContainEqual({ [FILE]: "mine", "deploy/budget.yaml": "budget" });
});

test.each([`echo other > ${FILE}`, `echo other > new; mv new ${FILE}`])(
  "%s keeps a version, and typing does not",
  async (line) => {
    const page = await open(ONE);
    for (const text of ["a\nb\nc\nd\n", "a\nb\ncd\n"]) page.write(FILE, text);
    expect(keptFiles()).toEqual([]);
    page.run(line);
    expect(keptFiles()).toMatchObject([{ [FILE]: "a\nb\ncd\n" }]);
  },
);

test("one file can be restored alone", async () => {
  const page = await open(ONE);
  page.run(`echo new > ${FILE}; echo new > deploy/other.yaml`);
  const before = page.files();
  page.takeFile(FILE, "old");
  expect([page.files(), ...keptFiles()]).toEqual([{ ...before, [FILE]: "old" }, before]);
});

test("imported work that a newer keystroke has displaced is offered", async () => {
  (await open(THREE)).write(FILE, "weeks of work");
  expect(furtherVersionOf(readProject(ONE))).toBeUndefined();
  const text = await exported();
  switchTo(newBrowser());
  (await open(ONE)).write(FILE, " ");
  await importText(text);
  expect(furtherVersionOf(readProject(ONE)).files[FILE]).toBe("weeks of work");
});

test("many deletions do not push a solved version out of the download", async () => {
  const page = await open(TWO);
  page.write(FILE, "solved");
  page.keepSolved(page.files());
  for (let index = 0; index < 25; index++) for (const line of [`echo ${index} > ${FILE}`, `rm ${FILE}`]) page.run(line);
  expect(savedSetsIn(downloadedFiles(page)).map(({ files }) => files[FILE])).toContain("solved");
});

test("a tab that has missed another one's edit keeps it", async () => {
  const tabs = [await open(ONE), await open(ONE)];
  for (const [index, tab] of tabs.entries()) tab.write(FILE, `tab ${index}`);
  expect([...keptFiles(), currentFiles()]).toEqual([{ [FILE]: "tab 0" }, { [FILE]: "tab 1" }]);
});

test("a friend's link changes nothing in the browser", async () => {
  const friend = await open(ONE);
  friend.write(FILE, "theirs");
  const link = await packMoment(await friend.session.moment({ isShared: true }));
  switchTo(newBrowser());
  (await open(ONE)).write("deploy/mine.yaml", "mine");
  const stored = [...browser.local];
  const guest = await open(ONE, link);
  guest.take(startOf(ONE));
  expect(versionsIn(guest.project()).map(({ files }) => files)).toEqual([{ [FILE]: "theirs" }]);
  expect([...browser.local]).toEqual(stored);
});

test("full storage keeps the stored files, and an export has the newer ones", async () => {
  saveLab(progressStore(), ONE, { files: { [FILE]: "stored" } });
  browser.isFull = true;
  (await open(ONE)).write(FILE, "unsaved");
  expect(projectStore.isUnsaved("custom/cafe")).toBe(true);
  const text = await exported();
  switchTo({ ...browser, isFull: false });
  expect(currentFiles()).toEqual({ [FILE]: "stored" });
  await importText(text);
  expect(currentFiles()).toEqual({ [FILE]: "unsaved" });
});

test("files that did not fit do not overwrite what another tab has stored since", async () => {
  const page = await open(ONE);
  page.write(FILE, "mine");
  browser.isFull = true;
  page.write(FILE, "too long to fit");
  browser.isFull = false;
  browser.local.set(KEY, browser.local.get(KEY).replace("mine", "other tab"));
  page.write(FILE, "fits again");
  expect(keptFiles()).toEqual([{ [FILE]: "other tab" }]);
});

describe("a history that has filled the storage", () => {
  const SOLVED = { [FILE]: dumpOf("solved", 3000) };
  const SMALL = { [FILE]: dumpOf("small", 30) };
  let page;

  beforeEach(async () => {
    page = await open(ONE);
    page.write(FILE, SOLVED[FILE]);
    page.keepSolved(page.files());
    page.write(FILE, SMALL[FILE]);
    for (let run = 0; run < 10; run++) page.write(FILE, dumpOf(run, 5000));
    browser.quota = used();
  });

  test("gives up its oldest large version for an edit, and no other", () => {
    const before = keptFiles();
    page.write("notes.md", "mine");
    expect([storedFiles(), page.project().thinned]).toEqual([page.files(), "automatic"]);
    expect(keptFiles()).toEqual([SOLVED, SMALL, ...before.slice(3)]);
  });

  test("makes room for a lab and for an attempt", () => {
    saveOtherLab(10_000);
    const store = createAttemptStore({ prefix: "paper.", schema: "paper", isValid: () => true });
    store.put({ schema: "paper", id: "a", savedAt: 0, text: "x".repeat(20_000) });
    expect([progressStore().state().storageError, store.isUnsaved("a")]).toEqual([undefined, false]);
    expect([storedFiles(), keptFiles()[0]]).toEqual([page.files(), SOLVED]);
  });

  test("loses nothing to work that would not fit anyway", () => {
    const stored = [...browser.local];
    saveOtherLab(browser.quota - 7000);
    page.write("huge", "x".repeat(browser.quota));
    expect([progressStore().state().storageError, projectStore.isUnsaved("custom/cafe")]).toEqual(["full", true]);
    expect([...browser.local]).toEqual(stored);
  });

  test("is imported into a smaller storage, which keeps the files that it had", async () => {
    page.write("notes.md", "mine");
    const latest = page.files();
    const text = await exported();
    switchTo(newBrowser(20_000));
    const own = { [FILE]: dumpOf("own", 6000) };
    projectStore.put({ ...readProject(ONE), current: { ...startOf(ONE), files: own, editedAt: 1 } });
    expect(await importText(text)).toMatchObject({ isStored: true, isHistoryThinned: true });
    expect([storedFiles(), ...keptFiles().slice(0, 2)]).toEqual([latest, own, SOLVED]);
  });

  test("stores the files even before a solved version, which the page holds until there is room", async () => {
    page.write("huge", "x".repeat(browser.quota - 7000));
    expect([storedFiles(), projectStore.isUnsaved("custom/cafe")]).toEqual([page.files(), true]);
    expect(JSON.parse(browser.local.get(KEY)).thinned).toBe("milestones");
    expect(versionsIn(readBackup(await exported()).backup.projects[0])[0].files).toEqual(SOLVED);
    page.run("rm huge");
    switchTo(browser);
    expect([keptFiles()[0], readProject(ONE).thinned]).toEqual([SOLVED, "automatic"]);
  });
});

test("automatic versions leave most of a browser's 5 MB to other work", async () => {
  const page = await open(ONE);
  for (let run = 0; run < 12; run++) page.write(FILE, dumpOf(run, 300_000));
  expect(keptFiles().map((files) => Number.parseInt(files[FILE], 10))).toEqual([5, 6, 7, 8, 9, 10]);
});

test("unreadable files are kept, and a damaged export is refused", async () => {
  browser.local.set(KEY, "{ weeks of work");
  (await open(ONE)).write(FILE, "new");
  expect(keptFiles()).toEqual([{ "unreadable.txt": "{ weeks of work" }]);
  const text = (await exported()).replace('"unreadable.txt": 0', '"unreadable.txt": 1');
  expect(readBackup(text).why).toContain("projects[0]");
  deleteAllWork();
  expect([...browser.local.keys()]).toEqual(["workbook.deleted"]);
});

test("a download has hidden files, notes and the first files, and can be read again in any stage", async () => {
  (await open(ONE)).write(FILE, "first");
  (await open(TWO)).run("echo A=1 > deploy/.env; echo mine > notes.md; git init -q .");
  (await open(ONE)).write(FILE, "revisited");
  const page = await open(TWO);
  page.write(FILE, "latest");
  const files = downloadedFiles(page);
  expect(savedSetsIn(files).findLast(({ stage }) => stage === 1).files).toEqual({ [FILE]: "first" });
  const { set } = readUpload(ONE.stage, { ...files, "workbook.yaml": `lab: ${TWO.id}\n` });
  expect([set.stage, set.files]).toEqual([2, { [FILE]: "latest", "deploy/.env": "A=1\n", "notes.md": "mine\n" }]);
});

describe("the stages' copies of 0.5.0", () => {
  const read = (name: string) => readFileSync(join(import.meta.dirname, "../released/stored-0.5.0", name), "utf8");
  const orders = benchCard(findLab("project/orders"), words, 0, labs);
  const released = JSON.parse(read("kube-workbook-progress.json")).labs;
  const { "saved/1-stage-2/deploy/web.yaml": savedText, ...latest } = released["project/orders"].files;
  const savedSet = expect.objectContaining({ stage: 2, files: { "deploy/web.yaml": savedText } });

  test.each(["storage", "export"])("open whole from the %s", async (source) => {
    const local = new Map(Object.entries(JSON.parse(read("local-storage.json"))));
    const database = new Map(Object.entries(JSON.parse(read("indexed-db.json")).workbook.stores.moments));
    if (source === "storage") switchTo({ ...newBrowser(), local, database });
    else await importText(read("kube-workbook-progress.json"));
    const page = await open(orders);
    expect(page.files()).toEqual(latest);
    expect(versionsIn(page.project())).toContainEqual(savedSet);
    expect(yearRequestOf(page.project(), orders, orders).sides[0].files).toEqual(released["project/open"].files);
    expect(progressStore().state().progress.labs[orders.id]).toEqual({ ...released[orders.id], files: {} });
    expect(projectStore.list()).toHaveLength(1);
  });

  test("open whole from a link", async () => {
    const page = await open(orders, read("project-link.txt").trim().split("#at=")[1]);
    expect([page.files(), ...versionsIn(page.project())]).toEqual([latest, savedSet]);
  });

  test.each([0, 1])("are all kept when browser %i imports the other's, and the last edit decides", async (into) => {
    const copies = [];
    for (const text of ["old", "new"]) {
      switchTo(newBrowser());
      saveLab(progressStore(), ONE, { files: { [FILE]: text, [`saved/1-stage-1/${FILE}`]: `${text} set` } });
      copies.push({ storage: browser, text: await exported() });
    }
    switchTo(copies[into].storage);
    await importText(copies[1 - into].text);
    expect((await open(ONE)).files()).toEqual({ [FILE]: "new" });
    expect(keptFiles().map((files) => files[FILE])).toEqual(["old set", "old", "new set", "new"]);
  });

  test("continue from the furthest solved stage, although an earlier one was edited later", () => {
    saveLab(progressStore(), THREE, { files: { [FILE]: "keystroke" } });
    saveLab(progressStore(), TWO, { files: { [FILE]: "solved" }, passed: true });
    saveLab(progressStore(), ONE, { files: { [FILE]: "revisited" } });
    expect([currentFiles(), keptFiles().length]).toEqual([{ [FILE]: "solved" }, 3]);
  });

  test("get the notes that only their cluster had", async () => {
    const old = await open(ONE);
    old.run("echo mine > notes.md; git init -q -b trunk .");
    const moment = { ...(await old.session.moment()), project: undefined };
    switchTo(newBrowser());
    saveLab(progressStore(), ONE, { files: { [FILE]: "answer\n" } });
    await momentStore().keep({ moment, transcript: "", commands: [] });
    await open(ONE);
    expect((await startOver(ONE)).run(`cat ${FILE} notes.md; git branch --show-current`)).toBe("answer\nmine\ntrunk\n");
  });
});
