// What a class hands in, and the gradebook that must come out.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type ZipOptions, zipSync } from "fflate";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { exerciseFiles } from "../handout/exercise-files.ts";
import { exerciseNamed } from "../exercises/exercise.ts";
import type { GradeDocument } from "../results/grade-document.ts";

// The real tasks, in this thread, and each only once: the cases differ in their packaging, not in their answers.

type Files = Record<string, string | Uint8Array>;

const LAB = "probes/slow-starter";
const QUIZ = "probes/quiz";
const ALL = exerciseNamed(LAB).points + exerciseNamed(QUIZ).points;
const home = mkdtempSync(join(tmpdir(), "workbook-handed-in-"));
const LOCK = join(home, "week-1/workbook.lock.json");
beforeAll(() => runWorkbook(home, ["start", LAB, QUIZ, "--assignment", "week-1"]));
afterAll(() => rmSync(home, { recursive: true, force: true }));

const renamed = (files: Files, rename: (name: string) => string): Files =>
  Object.fromEntries(Object.entries(files).map(([name, content]) => [rename(name), content]));
const under = (prefix: string, files: Files): Files => renamed(files, (name) => prefix + name);
const work = (isSolved: boolean): Files =>
  Object.assign({}, ...[LAB, QUIZ].map((id) => under(`${id}/`, exerciseFiles(exerciseNamed(id), isSolved))));
const solved = work(true);
const untouched = work(false);
const APP = `${LAB}/app.yaml`;
const different = { ...solved, [APP]: String(solved[APP]).replace("failureThreshold: 21", "failureThreshold: 22") };
const loose = {
  "app.yaml": solved[APP]!,
  "answers.yaml": solved[`${LAB}/answers.yaml`]!,
  "answers-1.yaml": solved[`${QUIZ}/answers.yaml`]!,
};
const appleDouble = (files: Files): Files =>
  Object.fromEntries(
    Object.keys(files).map((name) => [`__MACOSX/${name.replace(/[^/]*$/, "._$&")}`, Uint8Array.of(0, 5, 22, 7)]),
  );

function zip(files: Files, options: ZipOptions = {}): Buffer {
  const entries = Object.entries(files).map(([name, content]) => [name, Buffer.from(content)]);
  return Buffer.from(zipSync(Object.fromEntries(entries), options));
}

/** Changes a field of every entry in the central directory. */
function patched(archive: Buffer, change: (header: Buffer) => unknown): Buffer {
  for (let at = 0; (at = archive.indexOf("PK\u0001\u0002", at + 1)) > 0;) change(archive.subarray(at));
  return archive;
}

const replaced = (archive: Buffer, from: string, to: string): Buffer =>
  Buffer.from(archive.toString("latin1").replaceAll(from, to), "latin1");

function directoryWith(files: Files): string {
  const directory = mkdtempSync(join(home, "case-"));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), content);
  }
  return directory;
}

async function graded(files: Files | string, line = "class --class") {
  const directory = typeof files === "string" ? files : directoryWith(files);
  const options = ["--locked", LOCK, "--seeds", "1", "--reporter", "json", "--reporter", "csv=book.csv"];
  const { code, out, error } = await runWorkbook(directory, ["grade", ...line.split(" "), ...options]);
  expect(out, error).not.toBe("");
  const document = JSON.parse(out) as GradeDocument;
  const points = Object.fromEntries((document.learners ?? []).map((one) => [one.name, one.points]));
  return { code, error, points, document, book: readFileSync(join(directory, "book.csv"), "utf8") };
}

describe("finished work gets full points", () => {
  const downloads = Object.fromEntries(
    [LAB, QUIZ].map((id) => [`${id.replace("/", ".")}.zip`, zip(exerciseFiles(exerciseNamed(id), true))]),
  );

  test.each<[string, Files]>([
    ["with the litter of macOS", { ...solved, ...appleDouble(solved), ".DS_Store": "x", [`${LAB}/Icon\r`]: "" }],
    ["beside the untouched assignment", { ...solved, ...under("week-1/", untouched) }],
    ["beside a worse answer", { ...solved, ...under("b/", different) }],
    ["beside a worse loose answer", { ...loose, "app-1.yaml": different[APP] }],
    ["beside an identical copy", { ...under("w/", solved), ...under("w - Copy/", solved) }],
    [
      "beside a copy that differs in line ends and notes",
      { ...solved, ...under("b/", { ...solved, [APP]: `${solved[APP]}\n`.replaceAll("\n", "\r\n"), "n.txt": "hi" }) },
    ],
    ["beside a recycle bin", { ...solved, ...under("$RECYCLE.BIN/", different) }],
    ["in a zip", { "work.zip": zip(solved) }],
    ["in a zip without compression", { "WORK.ZIP": zip(solved, { level: 0 }) }],
    ["in a zip made on a Mac", { "work.zip": zip({ ...under("w/", solved), ...appleDouble(under("w/", solved)) }) }],
    ["in a zip and unpacked", { "work.zip": zip(solved), ...under("work/", solved) }],
    ["in a zip in a zip", { "outer.zip": zip({ "inner.zip": zip(solved) }) }],
    ["in a zip with backslashes", { "w.zip": zip(renamed(solved, (name) => name.replaceAll("/", "\\"))) }],
    ["in a zip with ./ in its names", { "w.zip": zip(under("./", solved)) }],
    ["in a zip with names in GBK", { "w.zip": replaced(zip(under("QQQQ/", solved)), "QQQQ", "\xd7\xf7\xd2\xb5") }],
    ["in a zip named .zip.zip", { "w.zip.zip": zip(solved) }],
    ["beside an unrelated archive", { ...solved, "photos.rar": "Rar!", "old.zip": "broken" }],
    [
      "unpacked from a zip of another compression",
      { ...solved, "w.zip": patched(zip(solved), (one) => one.writeUInt16LE(14, 10)) },
    ],
    [
      "in a zip in which a video has another compression",
      {
        "w.zip": patched(
          zip({ ...solved, "a.mp4": "x" }),
          (one) => one.toString("latin1", 46, 51) === "a.mp4" && one.writeUInt16LE(9, 10),
        ),
      },
    ],
    [
      "in a renamed file beside an untouched one in another language",
      {
        ...solved,
        [`${QUIZ}/answers.yaml`]: String(untouched[`${QUIZ}/answers.yaml`]).replaceAll(/# .*/g, "# 问题"),
        [`${QUIZ}/answers (1).yaml`]: solved[`${QUIZ}/answers.yaml`]!,
      },
    ],
    ["as loose files", loose],
    [
      "in a renamed file beside the untouched one",
      { ...solved, [APP]: untouched[APP]!, [`${LAB}/app - Copy.yaml`]: solved[APP]! },
    ],
    ["as loose files beside the untouched assignment", { ...loose, ...under("week-1/", untouched) }],
    ["as loose files in a zip", { "w.zip": zip(loose) }],
    [
      "as loose files with two markers",
      { ...loose, "workbook.yaml": `lab: ${LAB}\n`, "workbook (1).yaml": `lab: ${QUIZ}\n` },
    ],
    ["beside a scratch file", { ...solved, "scratch/app.yaml": different[APP] }],
  ])("%s", async (_, files) => {
    expect(await graded(under("class/ada/", files))).toMatchObject({ code: 0, error: "", points: { ada: ALL } });
  });

  test("--lab finds its loose files in a zip", async () => {
    expect((await graded({ "w.zip": zip(under("w/", loose)) }, `w.zip --lab ${LAB}`)).code).toBe(0);
  });

  test("a zip in the 64-bit format, as Moodle streams it", async () => {
    const plain = zip({ "answers.yaml": loose["answers-1.yaml"] }, { comment: "\0".repeat(28) });
    const end = plain.length - 22;
    patched(plain, (header) => {
      // The comment's bytes become the extra field.
      header.writeUInt32LE(28, 30);
      header.writeUInt32LE(0x18_00_01, 46 + header.readUInt16LE(28));
      for (const [index, at] of [24, 20, 42].entries()) {
        header.writeUInt32LE(header.readUInt32LE(at), 46 + header.readUInt16LE(28) + 4 + index * 8);
        header.writeUInt32LE(0xff_ff_ff_ff, at);
      }
    });
    const records = Buffer.alloc(76);
    records.write("PK\u0006\u0006");
    plain.copy(records, 40, end + 12, end + 16);
    plain.copy(records, 48, end + 16, end + 20);
    records.write("PK\u0006\u0007", 56);
    records.writeUInt32LE(end, 64);
    const archive = Buffer.concat([plain.subarray(0, end), records, plain.subarray(end).fill(0xff, 8, 20)]);
    expect((await graded({ "class/ada.zip": archive })).points).toEqual({ ada: exerciseNamed(QUIZ).points });
  });

  test.each<[string, Files]>([
    ["a copy", { ...under("ada/w/", solved), ...under("ada/w - Copy/", solved) }],
    ["a zip", { "ada/w.zip": zip(solved), ...under("ada/w/", solved) }],
    ["a download", { ...under("ada/", downloads), ...under("ada/week-1/", untouched) }],
  ])("one learner with %s is not a class", async (_, files) => {
    const { code, document } = await graded(files, "ada");
    expect([code, document.learners, document.points]).toEqual([0, undefined, ALL]);
  });
});

describe("the gradebook says what was found instead", () => {
  const nested = (depth: number): Files => (depth === 0 ? solved : { "a.zip": zip(nested(depth - 1)) });
  const link = { os: 3, attrs: 0o120_777 * 0x1_00_00 };
  const big = new Uint8Array(2 ** 20);
  test.each<[string, () => Files, RegExp]>([
    ["a rar", () => ({ "work.rar": "Rar!" }), /invalid: .*work\.rar: .*Unpack/],
    ["a 7z beside the untouched assignment", () => ({ ...untouched, "w.7z": "7z" }), /w\.7z: .*Unpack/],
    ["a tar.gz", () => ({ "work.tar.gz": "x" }), /work\.tar\.gz: .*Unpack/],
    ["a truncated zip", () => ({ "w.zip": zip(solved).subarray(0, 900) }), /w\.zip: .*incomplete/],
    ["an empty file", () => ({ "w.zip": "" }), /w\.zip: .*incomplete/],
    ["a damaged zip", () => ({ "w.zip": replaced(zip(solved, { level: 0 }), "old: 21", "old: 22") }), /is damaged/],
    ["an encrypted zip", () => ({ "w.zip": patched(zip(solved), (one) => one.writeUInt16LE(1, 8)) }), /password/],
    ["another compression", () => ({ "w.zip": patched(zip(solved), (one) => one.writeUInt16LE(14, 10)) }), /method 14/],
    ["a false size", () => ({ "w.zip": patched(zip(solved), (one) => one.writeUInt32LE(5, 24)) }), /is damaged/],
    ["an entry outside", () => ({ "w.zip": zip(under("../ben/", solved)) }), /w\.zip: .*\.\.\/ben.* outside/],
    ["a link in a zip", () => ({ "w.zip": zip({ [APP]: "../other.yaml" }, link) }), /app\.yaml: is a link/],
    ["zips nested too deeply", () => nested(6), /more than 4 zip files/],
    ["a large file", () => ({ "w.zip": zip({ ...solved, [APP]: Buffer.concat([big, big]) }) }), /at most 1048576/],
    [
      "a zip that unpacks to too much",
      () => {
        const files = Object.fromEntries(Array.from({ length: 300 }, (_, index) => [`${index}/a`, ""]));
        return { "w.zip": patched(zip(files), (one) => one.writeUInt32LE(big.length, 24)) };
      },
      /more than 256 MiB/,
    ],
    ["a document", () => ({ "report.pdf": "%PDF" }), /missing: .*report\.pdf/],
    ["a manifest of another name", () => ({ "mine.yaml": solved[APP]! }), /missing: .*mine\.yaml.*workbook\.yaml/],
  ])("%s", async (_, files, note) => {
    const { code, book, points } = await graded({ ...under("class/ada/", files()), ...under("class/ben/", solved) });
    expect(book).toMatch(note);
    expect([code, points["ben"]]).toEqual([2, ALL]);
    expect(points["ada"]).toBeLessThan(ALL);
  });

  test("a link in place of a directory", async () => {
    const directory = directoryWith({ ...under("class/ben/", solved), "r.csv": "directory\nada\nben\n" });
    symlinkSync("ben", join(directory, "class/ada"));
    expect((await graded(directory, "class --roster r.csv")).book).toMatch(/^ada,0,.*is a link/m);
  });

  test("without an assignment, the error names the files", async () => {
    const { code, error } = await runWorkbook(directoryWith({ "w.rar": "", "app.yaml": "" }), ["grade"]);
    expect([code, error]).toEqual([2, expect.stringMatching(/no submission found[^]*w\.rar[^]*app\.yaml/)]);
  });
});

describe("the learners of a class", () => {
  const pair = { ...under("ada/", solved), ...under("ben/", untouched) };
  const zips = { "class/ada.zip": zip(solved), "class/ben.zip": zip(untouched) };
  const canvas = {
    "lovelaceada_LATE_101_9001_week-1-2.zip": zip(solved),
    ...under("okriben_102_9002_", loose),
    "weichen_103_text.html": "<p>Sorry</p>",
  };
  const moodle = {
    "Ada Lovelace_71_assignsubmission_file/week-1.zip": zip(solved),
    "Ada Lovelace_71_assignsubmission_onlinetext/onlinetext.html": "<p>Done</p>",
    ...under("Ben Okri_72_assignsubmission_file_/", loose),
    "陈伟_73_assignsubmission_file_week-1.zip": zip(solved),
  };
  const ofCanvas = { lovelaceada: ALL, okriben: ALL, weichen: 0 };
  const ofMoodle = { "Ada Lovelace": ALL, "Ben Okri": ALL, 陈伟: ALL };

  test.each<[string, Files, string, object]>([
    ["__MACOSX is none", under("class/", { ...pair, ...appleDouble(pair) }), "class --class", { ada: ALL, ben: 0 }],
    ["a zip each", { "c/ada.zip": zip(solved), "c/ben.rar": "" }, "c --class", { ada: ALL, ben: 0 }],
    ["a zipped class", { "class.zip": zip(under("class/", pair)) }, "class.zip --class", { ada: ALL, ben: 0 }],
    ["a zipped class of another name", { "all.zip": zip(zips) }, "all.zip --class", { ada: ALL, ben: 0 }],
    ["a zipped class in directories", { "c/all.zip": zip(under("a/", zips)) }, "c --class", { ada: ALL, ben: 0 }],
    [
      "a zipped class with loose files",
      { "all.zip": zip({ ...under("c/ada/", loose), ...under("c/ben/", loose) }) },
      "all.zip --class",
      { ada: ALL, ben: ALL },
    ],
    ["a zipped class of one", { "all.zip": zip(under("ada/", solved)) }, "all.zip --class", { ada: ALL }],
    ["Canvas", { "submissions.zip": zip(canvas) }, "submissions.zip", ofCanvas],
    ["Canvas, unpacked", under("class/", canvas), "class --class", ofCanvas],
    ["Canvas, in the class directory", { "class/submissions.zip": zip(canvas) }, "class --class", ofCanvas],
    ["Canvas, anonymous", { "c/LATE_anon_aB3xZ_77_w.zip": zip(solved) }, "c --class", { anon_aB3xZ: ALL }],
    [
      "Canvas, with one name twice",
      { "c/liwei_1_7_w.zip": zip(solved), "c/liwei_2_8_w.zip": zip(untouched) },
      "c --class",
      { liwei_1: ALL, liwei_2: 0 },
    ],
    [
      "directories that only resemble Canvas's names",
      { ...under("c/cs_1_1_ada/", solved), ...under("c/cs_1_2_ben/", untouched) },
      "c --class",
      { cs_1_1_ada: ALL, cs_1_2_ben: 0 },
    ],
    ["Moodle", { "K8S-Week 1-5.zip": zip(moodle), "m.zip": zip(moodle) }, "m.zip --class", ofMoodle],
    ["Moodle, unpacked into a directory", under("class/week/", moodle), "class --class", ofMoodle],
  ])("%s", async (_, files, line, points) => {
    expect((await graded(files, line)).points).toEqual(points);
  });

  test.each<[string, Files, string, number[]]>([
    ["letter case", pair, "directory\nADA\nBen\n", [ALL, 0]],
    ["case and normalization", under("E\u0301mile/", solved), "directory\némile\n", [ALL]],
    ["an exact name first", { ...pair, ...under("Ada/", untouched) }, "directory\nAda\nada\nben\n", [0, ALL, 0]],
    ["zeros that a spreadsheet dropped", under("00123/", solved), "directory\n123\n", [ALL]],
    ["a number with a point", under("1001/", solved), "directory\n1001.0\n", [ALL]],
    ["a wrapping directory", under("week-1/", pair), "directory\nada\nben\n", [ALL, 0]],
    ["Canvas's names and ids", canvas, 'directory\n"Lovelace, Ada"\n102\nweichen\n', [ALL, ALL, 0]],
    [
      "Moodle's directories",
      moodle,
      "directory\nAda Lovelace_71_assignsubmission_file\nBen Okri\n陈伟\n",
      [ALL, ALL, ALL],
    ],
    [
      "Canvas's gradebook",
      canvas,
      'Student,ID,Section,Week 1 (5)\n,,,Manual Posting\n    Points Possible,,,29\n"Okri, Ben",102,A,\n"Chen, Wei",103,A,\n"L, Ada",101,A,\n',
      [ALL, 0, ALL],
    ],
    [
      "Moodle's grading worksheet",
      moodle,
      'Identifier,"Full name",Grade\n"Participant 72",Okri Ben,\n"Participant 9",N,\n"Participant 71",Ada Lovelace,\n"Participant 73",陈 伟,\n',
      [ALL, 0, ALL, ALL],
    ],
  ])("a roster matches by %s", async (_, files, roster, points) => {
    const { document, error } = await graded({ ...under("class/", files), "r.csv": roster }, "class --roster r.csv");
    expect(document.learners?.map((one) => one.points)).toEqual(points);
    expect(error).not.toContain("not on the roster");
  });

  test.each([
    [under("c/", zips), "c --class", "c/class: may have the work of several people"],
    [under("c/all/", { ...solved, ...pair }), "c --class", "c/all: may have the work of several people"],
    [{ "all.zip": zip(zips) }, "all.zip", "may be the work of different people"],
  ])("a class that would be graded as one learner is refused", async (files, line, message) => {
    const refusal = await runWorkbook(directoryWith(files), ["grade", ...line.split(" "), "--locked", LOCK]);
    expect(refusal).toMatchObject({ code: 2, error: expect.stringContaining(message) });
  });

  test("a roster's name that fits two learners is not guessed", async () => {
    const files = { "c/liwei_1_7_w.zip": zip(solved), "c/liwei_2_8_w.zip": zip(solved), "r.csv": "directory\nliwei\n" };
    expect((await graded(files, "c --roster r.csv")).book).toMatch(/^liwei,0,.*liwei_1, liwei_2/m);
  });

  test("late work has a column, and a file that belongs to no learner is named", async () => {
    const { book, error } = await graded(under("class/", { ...canvas, "app.yaml": "" }));
    expect(book).toMatch(/^learner,late,.*\r\nlovelaceada,yes,.*\r\nokriben,,/);
    expect(error).toContain("class/app.yaml");
  });

  test("the suggested command repeats a learner's grade", async () => {
    const directory = directoryWith({ "s.zip": zip(canvas) });
    await runWorkbook(directory, ["start", LAB, QUIZ, "--assignment", "w", "--seed-per-learner"]);
    const typed = (line: string) => runWorkbook(directory, line.split(" "));
    const line = "grade s.zip --class --locked w/workbook.lock.json --seeds 1";
    const hint = /in full: workbook (.*)/.exec((await typed(line)).out)?.[1] ?? "";
    expect(hint).toContain("--locked w/workbook.lock.json");
    const labsOf = async (command: string) =>
      (JSON.parse((await typed(`${command} --reporter json`)).out) as GradeDocument).labs;
    const first = await labsOf(line);
    const again = await labsOf(hint);
    expect(again.map(({ digest }) => digest)).toEqual(first.slice(0, 2).map(({ digest }) => digest));
  });
});
