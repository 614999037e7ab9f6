// Hand-ins and exports, alone and beside other copies of a learner's work.
import { labOf, quizOfChapter } from "@workbook/labs";
import { zipSync } from "fflate";
import { describe, expect, test, vi } from "vitest";
import { desk } from "../../../test/cli/desk.ts";
import { answered, backupOf, handInText, recordOf, solved, worked } from "../../../test/cli/records.ts";
import { correctAnswer } from "../exercises/quiz-file.ts";

vi.mock(import("../exercises/quiz-situation.ts"), () => ({ situationText: () => [] }));

const LAB = "first-steps/run-a-pod";
const LEVEL = "termination/save-the-requests";
const QUIZ = "probes/quiz";
const lab = labOf(LAB)!;
const half = { ...lab.solution, commands: lab.solution.commands.slice(0, 1) };
const [first, second] = quizOfChapter("probes")!.items.filter((item) => item.kind === "single");
const optionOf = (item: typeof first, isRight: boolean) => item!.options.find((one) => one.isRight === isRight)!.id;
const answer = (item: typeof first, isRight: boolean, at: number) =>
  answered("probes", item!, optionOf(item, isRight), { at });
const EXPORT = "Student,ID,SIS User ID,SIS Login ID,Section,week (501)\n    Points Possible,,,,,100\nada,1,,ada,S1,\n";

async function assigned(ids: string) {
  const at = desk();
  await at.run(`start ${ids} --assignment week`);
  at.write("export.csv", EXPORT);
  const grade = (path = "class/ada") => at.grade(`${path} --locked week/workbook.lock.json`);
  const toCanvas = () => at.run("grade class --roster export.csv --locked week --reporter canvas");
  return { ...at, grade, toCanvas };
}

describe("a hand-in", () => {
  test("is graded as it is, in a repository, and in a download from Canvas", async () => {
    const { write, copy, grade } = await assigned(`${LAB} ${LEVEL}`);
    const text = handInText(recordOf(solved(LEVEL, 86_400_000), solved(LAB), solved("probes/slow-starter")));
    write("renamed.json", text);
    copy("week", "repository");
    write("repository/first-steps/run-a-pod/hand-in-week-1.json", text);
    write(
      "submissions.zip",
      zipSync({ "ada_1_7_hand-in-week-1.json": Buffer.from(text), "ben_2_8_notes.txt": Buffer.from("?") }),
    );
    for (const path of ["renamed.json", "repository"]) expect(await grade(path)).toMatchObject({ code: 0, error: "" });
    const { learners, labs } = await grade("submissions.zip");
    expect(learners).toMatchObject([
      { name: "ada", passedLabs: 2 },
      { name: "ben", points: 0 },
    ]);
    expect(labs.slice(0, 2)).toMatchObject([
      { id: LAB, isHandIn: true },
      { id: LEVEL, selfReport: { attempts: 1, hints: 0, lastActivity: "1970-01-02T00:00:00.000Z" } },
    ]);
  });

  test("earns nothing by its scores", async () => {
    const { write, grade } = await assigned(`${LAB} ${QUIZ}`);
    const honest = handInText(recordOf(worked(lab, half, { passed: false, points: 1 }), answer(first, false, 1)));
    write("class/ada/hand-in-1.json", honest);
    const { points } = await grade();
    write(
      "class/ada/hand-in-1.json",
      honest.replaceAll(/"(passed|isRight)": false/g, '"$1": true').replaceAll('"points": 1', '"points": 99'),
    );
    expect(await grade()).toMatchObject({ code: 1, points, labs: [{ passed: false }, { points: 0 }] });
  });

  test.each([
    ["cut off", (text: string) => text.slice(0, 300), /hand-in-2.json:\d+: this hand-in is cut off/],
    ["from a later release", (text: string) => text.replace("progress/v2", "progress/v9"), /later release/],
    [
      "damaged in one entry",
      (text: string) => text.replace('"attempts": 1', '"attempts": "x"'),
      /run-a-pod is damaged/,
    ],
    ["too large", (text: string) => text.padEnd(33 * 2 ** 20), /at most 33554432/],
  ])("that is %s is refused by name, and the others keep their points", async (_, damage, message) => {
    const { write, grade } = await assigned(LAB);
    write("class/ada/hand-in-1.json", handInText(recordOf(solved(LAB))));
    write("class/ada/hand-in-2.json", damage(handInText(recordOf(solved(LAB)))));
    expect(await grade()).toMatchObject({ code: 2, error: expect.stringMatching(message), labs: [{ passed: true }] });
  });

  test("with a byte-order mark and Windows line ends is the same hand-in", async () => {
    const { write, grade } = await assigned(LAB);
    write(
      "class/ada/work.json.txt",
      Buffer.from(`\ufeff${handInText(recordOf(solved(LAB))).replaceAll("\n", "\r\n")}`, "utf16le"),
    );
    expect((await grade()).code).toBe(0);
  });
});

describe("of several copies", () => {
  test.each([1, 2])("the best work on a lab counts, also as hand-in %i, and the report names it", async (number) => {
    const { write, grade, run } = await assigned(LAB);
    write(`class/ada/hand-in-${number}.json`, handInText(recordOf(solved(LAB, number))));
    write(
      `class/ada/hand-in-${3 - number}.json`,
      handInText(recordOf(worked(lab, half, { passed: false, points: 1 }, 3 - number))),
    );
    expect(await grade()).toMatchObject({ code: 0, labs: [{ path: `class/ada/hand-in-${number}.json` }] });
    expect((await run("grade class/ada")).out).toContain(
      `class/ada/hand-in-${number}.json counts, because no other copy earns more`,
    );
  });

  test("the newest answer to each question counts, so guesses cannot be stacked", async () => {
    const { write, grade } = await assigned(QUIZ);
    write("class/ada/hand-in-2.json", handInText(recordOf(answer(first, true, 1), answer(second, true, 1))));
    write("class/ada/hand-in-1.json", handInText(recordOf(answer(first, false, 2))));
    const passed = async () => (await grade()).labs[0]!.checks.filter((check) => check.passed).map(({ id }) => id);
    expect(await passed()).toEqual([second!.id]);
    // A browser that has opened both has the right answer, as its page says.
    const review = answered("probes", first!, optionOf(first, false), { at: 2, occasion: "review" });
    write("class/ada/hand-in-3.json", handInText(recordOf(answer(first, true, 1), review)));
    expect(await passed()).toEqual([first!.id, second!.id]);
  });

  test("answers in an unknown order earn nothing, and write no row for an LMS", async () => {
    const { write, copy, edit, grade, toCanvas } = await assigned(QUIZ);
    copy("week", "class/ada");
    for (const item of [first!, second!])
      edit("class/ada/probes/quiz/answers.yaml", `\n${item.id}:`, `\n${item.id}: ${String(correctAnswer(item))}`);
    write("class/ada/hand-in-1.json", handInText(recordOf(answer(second, true, 1))));
    expect(await toCanvas()).toMatchObject({ out: expect.stringContaining("\nada,") });
    write("class/ada/hand-in-2.json", handInText(recordOf(answer(first, false, 1))));
    expect(await grade()).toMatchObject({ points: 1, error: expect.stringContaining("nothing shows which is newer") });
    const { out, error } = await toCanvas();
    expect([out, error]).toEqual([expect.not.stringContaining("\nada,"), expect.stringContaining("no row for ada")]);
  });

  test("`list` and `next` count a lab once, and as solved if any copy is", async () => {
    const { write, copy, run } = await assigned(`${LAB} ${LEVEL}`);
    copy("week/first-steps", "week/backup/first-steps");
    write("week/hand-in-1.json", handInText(recordOf(solved(LAB))));
    const { out } = await run("list week");
    expect(out.match(/run-a-pod/g)).toHaveLength(1);
    expect(out).toMatch(/✓ 1 .*run-a-pod/);
    expect((await run("next week")).out).toContain("save-the-requests");
  });
});

test("an answer to a question that has changed since is named, and writes no 0 for an LMS", async () => {
  const { write, toCanvas } = await assigned(QUIZ);
  write(
    "class/ada/hand-in-1.json",
    handInText(recordOf(answer(first, true, 1))).replace(/"hash": "\w+"/, '"hash": "earlier"'),
  );
  expect(await toCanvas()).toMatchObject({
    out: expect.not.stringContaining("\nada,"),
    error: expect.stringContaining(`${first!.id} changed`),
  });
});

test("answers that were written into .updates are named, and write no 0 for an LMS", async () => {
  const { copy, edit, toCanvas } = await assigned(QUIZ);
  copy("week", "class/ada");
  copy("week/probes", "class/ada/.updates/probes");
  expect((await toCanvas()).out).toContain("\nada,");
  edit("class/ada/.updates/probes/quiz/answers.yaml", `\n${first!.id}:`, "$& a");
  expect(await toCanvas()).toMatchObject({
    out: expect.not.stringContaining("\nada,"),
    error: expect.stringContaining(".updates/probes/quiz/answers.yaml"),
  });
});

describe("an export", () => {
  test("is graded without an assignment, on the work that was begun", async () => {
    const { write, grade } = desk();
    const opened = worked(labOf(LEVEL)!, { files: {}, answers: {}, commands: [] }, { passed: false, points: 0 });
    write("kube-workbook-progress.json", JSON.stringify(backupOf(recordOf(solved(LAB), opened))));
    expect(await grade("kube-workbook-progress.json")).toMatchObject({ code: 0, labs: [{ id: LAB }] });
  });

  test("with results but no answers does not hand in its quiz, which writes no 0 for an LMS", async () => {
    const { write, grade, toCanvas } = await assigned(`${LAB} ${QUIZ}`);
    const record = recordOf(solved(LAB), answer(first, true, 1));
    const older = JSON.stringify(backupOf(record), (key, value: unknown) => (key === "answer" ? undefined : value));
    write("class/ada/kube-workbook-progress.json", older);
    expect((await grade()).labs).toMatchObject([{ passed: true }, { notGraded: "missing" }]);
    expect(await toCanvas()).toMatchObject({
      out: expect.not.stringContaining("\nada,"),
      error: expect.stringContaining("without its answer"),
    });
    write("class/ada/hand-in-1.json", handInText(record));
    expect((await toCanvas()).out).toContain("\nada,");
  });
});
