// Nothing that a learner can get has a teacher's key, and their answers keep their meaning.
import { createHash } from "node:crypto";
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { desk } from "../../../test/cli/desk.ts";
import { LAB_ANSWERS, LAB_COMMAND, PLANTED_FILES, SECRET } from "../../../test/cli/planted-keys.ts";
import { exerciseNamed } from "../exercises/exercise.ts";
import { awaitingPointsOf } from "../results/grade-document.ts";
import type { Terminal } from "../terminal.ts";
import { keyPolicyOf } from "./key-paths.ts";
import { assignedLabFiles, loadCustomLabs } from "./loaded-labs.ts";
import { servedLabsIn } from "./served-labs.ts";

const LOCK = "week/workbook.lock.json";
const CLASS = `class --class --locked ${LOCK}`;
const QUIZ = "class/ada/custom/basics/answers.yaml";
const LAB = "class/ada/custom/owner/answers.yaml";
const WRONG = `owner: The Deployment
some: [Pears]
size: 1
name: guess
order: [Dusk, Dawn]
sort: { Thing: Outside }
grid: { top: { side: Starboard } }
seen: guess
`;

async function handedOut(ids: string, options = "") {
  const at = desk();
  for (const [name, text] of Object.entries(PLANTED_FILES)) at.write(`labs/${name}`, text);
  expect(await at.run(`start ${ids} --labs labs --assignment week${options}`)).toMatchObject({ code: 0 });
  at.copy("week", "class/ada");
  const terminal = { workingDirectory: at.home, environment: {} } as Terminal;
  const textsIn = (directory: string) =>
    readdirSync(join(at.home, directory), { recursive: true, encoding: "utf8" })
      .map((name) => `${directory}/${name}`)
      .filter((path) => statSync(join(at.home, path)).isFile() && /\.labs|custom|lock|reports/.test(path))
      .map(at.read);
  const letterOf = (label: string) => new RegExp(`(\\w)\\) ${label}\n`).exec(at.read(QUIZ))?.[1];
  return { ...at, terminal, textsIn, letterOf };
}

test("no hand-out, served data or report has a key, an explanation, an id, a salt or a solution", async () => {
  const { run, read, write, edit, grade, terminal, textsIn, letterOf } = await handedOut("custom/basics custom/owner");
  const answers = { pick: letterOf("Two"), many: letterOf("Blue"), count: 1, word: "guess", print: "kubectl get cm" };
  for (const [id, answer] of Object.entries(answers)) edit(QUIZ, new RegExp(`^${id}:`, "m"), `${id}: ${answer}`);
  edit(QUIZ, "state: old", "state: older");
  write(LAB, WRONG);
  write("canvas.csv", "Student,ID,SIS Login ID,Section,Week (1)\nPoints Possible,,,,17\nada,7,ada,A,\n");
  write("moodle.csv", "Identifier,Full name,Grade,Maximum Grade,Feedback comments\nParticipant 7,ada,,17,\n");
  const reporters = [
    ...["pretty", "json", "junit", "markdown", "html", "csv", "sarif", "github", "github-output", "feedback=reports"],
    ...["canvas", "moodle"].map((name) => `${name} --roster ${name}.csv`),
  ];
  const reports: string[] = [];
  for (const reporter of reporters) {
    const { out, error, code } = await run(`grade ${CLASS} --reporter ${reporter}`);
    expect(code, error).toBe(1);
    reports.push(out, error);
  }
  write("own/workbook.yaml", "lab: custom/owner\n");
  write("own/answers.yaml", WRONG);
  reports.push((await run("grade own --labs labs --reporter json")).out);
  const own = await run("grade class/ada --reporter html");
  expect([own.code, reports.join()]).toEqual([1, expect.stringContaining("Pick one.")]);
  reports.push(own.out);
  const served = JSON.stringify(servedLabsIn("labs", terminal));
  const plainHashes = [undefined, LOCK].flatMap((lock) => {
    loadCustomLabs("labs", terminal, lock);
    return ["custom/basics", "custom/owner"].map((id) => exerciseNamed(id).hash);
  });
  const hidden = [...["basics", "owner"].map((name) => read(`labs/${name}/salt.txt`).trim()), ...plainHashes];
  for (const text of [...textsIn("week"), served, ...reports, ...textsIn("reports")]) {
    expect(text).not.toMatch(SECRET);
    for (const one of hidden) expect(text).not.toContain(one);
  }
  // The checks, the first hint and an observed answer stay readable.
  expect(read("week/.labs/owner/lab.yaml")).toContain("equals: new");
  expect(read("week/custom/owner/hints.md")).toContain("Use kubectl create.");
  const checks = (await grade(CLASS)).labs.find(({ id }) => id === "custom/owner")?.checks;
  expect(checks?.map(({ expected }) => expected).slice(1)).toEqual([...Array(7).fill("the correct answer"), "visible"]);
});

test("a learner solves a lab whose stated answers await the teacher, who marks them", async () => {
  const { write, edit, grade, run, read } = await handedOut("custom/owner");
  write("class/ada/custom/owner/commands.sh", LAB_COMMAND);
  expect(awaitingPointsOf((await grade("class/ada")).labs[0])).toBe(0);
  write(LAB, LAB_ANSWERS);
  const own = await grade("class/ada");
  expect([own.code, own.points, awaitingPointsOf(own.labs[0])]).toEqual([0, 2, 7]);
  expect((await grade(CLASS)).points).toBe(9);
  // An alias also works without the lock file, and a guessed id does not work with it.
  const alias = /(\w+): A ReplicaSet/.exec(read("week/custom/owner/answers.yaml"))?.[1];
  edit(LAB, "A ReplicaSet", `${alias}`);
  write("own/workbook.yaml", "lab: custom/owner\n");
  write("own/answers.yaml", read(LAB));
  expect([(await grade(CLASS)).points, (await grade("own --labs labs")).points]).toEqual([9, 8]);
  edit("labs/owner/lab.yaml", "answer: planted-yes", "answer: planted-no");
  expect((await grade(CLASS)).error).toContain(`workbook lock ${LOCK} --labs labs`);
  await run(`lock ${LOCK} --labs labs`);
  expect((await grade(CLASS)).points).toBe(8);
  expect(read("week/.labs/owner/lab.yaml")).not.toMatch(SECRET);
  edit(LAB, `${alias}`, "planted-no");
  expect((await grade(CLASS)).points).toBe(8);
});

test("guessed ids do not predict the letters, unless an earlier release has handed those out", async () => {
  const { write, run, read, edit, editLock, grade } = desk();
  const ids = Array.from({ length: 24 }, (_, index) => `q${index}`);
  const words = "{ stem: Pick., options: { right: One, wrong: Two }, explanations: { right: A, wrong: B } }";
  const writeQuiz = (names: readonly string[]) => {
    write("labs/basics/quiz.yaml", names.map((id) => `${id}: { options: [right, wrong], right: right }\n`).join(""));
    write("labs/basics/text/en.yaml", `title: Basics\nquiz:\n${names.map((id) => `  ${id}: ${words}\n`).join("")}`);
  };
  const rank = (name: string) => createHash("sha256").update(name).digest("hex");
  const guess = (id: string) => `${id}: ${rank(`${id}/right`) < rank(`${id}/wrong`) ? "a" : "b"}\n`;
  writeQuiz(ids);
  await run("start custom/basics --labs labs --assignment week");
  write("class/ada/custom/basics/workbook.yaml", "lab: custom/basics\n");
  write(QUIZ, ids.map(guess).join(""));
  // All 24 are right by chance once in 17 million runs.
  expect((await grade(CLASS)).points).toBeLessThan(24);
  editLock("week", { letters: undefined });
  expect((await grade(CLASS)).points).toBe(24);
  writeQuiz([...ids, "added"]);
  await run(`lock ${LOCK} --labs labs`);
  expect((await grade(CLASS)).points).toBe(24);
  expect(Object.keys(JSON.parse(read(LOCK)).letters["custom/basics"].seeds)).toEqual(ids);
  edit("labs/basics/quiz.yaml", "[right, wrong]", "[right]");
  expect((await run(`lock ${LOCK} --labs labs`)).error).toMatch(/quiz.yaml:1.* q0 .* new id/);
});

test("handing the keys out later changes no answer's meaning", async () => {
  const { write, edit, read, grade, home, terminal, letterOf, run, editLock } =
    await handedOut("custom/basics custom/owner");
  edit(QUIZ, /^pick:/m, `pick: ${letterOf("One")}`);
  edit(QUIZ, /^many:/m, `many: [${letterOf("Red")}, ${letterOf("Green")}]`);
  write(LAB, `owner: ${/(\w+): A ReplicaSet/.exec(read(LAB))?.[1]}`);
  const ids = ["custom/basics", "custom/owner"];
  loadCustomLabs("labs", terminal);
  const policy = keyPolicyOf(ids, { withheld: [], assignment: join(home, "week"), previous: JSON.parse(read(LOCK)) });
  for (const [name, text] of Object.entries(assignedLabFiles(ids, policy))) write(`week/${name}`, text);
  editLock("week", { keys: undefined, ...policy });
  expect(await run(`lock ${LOCK}`)).toMatchObject({ code: 0 });
  expect([(await grade(CLASS)).points, (await grade(`${CLASS} --labs labs`)).points]).toEqual([3, 3]);
});

test("a lab that was handed out with its ids keeps them when its key is withheld", async () => {
  const { write, read, grade, home, terminal, run, editLock } = await handedOut("custom/owner", " --with-keys");
  write(LAB, "owner: planted-yes");
  expect((await grade("class/ada")).points).toBe(1);
  const ids = ["custom/owner"];
  loadCustomLabs("labs", terminal);
  editLock(
    "week",
    keyPolicyOf(ids, { withheld: ids, assignment: join(home, "week"), previous: JSON.parse(read(LOCK)) }),
  );
  await run(`lock ${LOCK} --labs labs`);
  expect(read("week/.labs/owner/lab.yaml")).not.toContain("answer: planted-yes");
  expect((await grade(CLASS)).points).toBe(1);
});

test("the served pin follows a check, and neither the wording nor a withheld key", async () => {
  const { edit, terminal } = await handedOut("custom/owner");
  const serve = () => {
    const { labs, quizzes = [] } = servedLabsIn("labs", terminal);
    return {
      pin: labs[0].card.pin,
      hashes: quizzes.flatMap((one) => ("withheld" in one ? one.withheld.map(({ hash }) => hash) : [])),
    };
  };
  const before = serve();
  expect(before.hashes).toHaveLength(8);
  edit("labs/owner/text/en.yaml", "Create it.", "Make it.");
  edit("labs/owner/task.md", "Create", "Make");
  edit("labs/owner/lab.yaml", "answer: planted-yes", "answer: planted-no");
  edit("labs/basics/quiz.yaml", "right: planted-yes", "right: planted-no");
  expect(serve()).toEqual(before);
  const changes = [
    ["equals: new", "equals: newer"],
    ["field: data.state", "field: data.mode"],
    ["id: made,", "id: made, points: 2,"],
    ["id: made,", "id: made, when: always,"],
    ["durationSeconds: 1", "durationSeconds: 2"],
    ["echo visible", "echo other"],
  ];
  const pins = changes.map(([from, to]) => (edit("labs/owner/lab.yaml", from, to), serve().pin));
  expect(new Set([before.pin, ...pins]).size).toBe(changes.length + 1);
});

test("an update may add an option to a lab's question, but not hand one out under another alias", async () => {
  const { write, run } = await handedOut("custom/owner");
  const lockWith = (change) => {
    for (const [name, text] of Object.entries(PLANTED_FILES)) write(`labs/${name}`, change(text));
    return run(`lock ${LOCK} --labs labs`);
  };
  expect(await lockWith((text) => text.replaceAll("planted-yes", "respelled"))).toMatchObject({
    code: 2,
    error: expect.stringContaining("Give the changed question a new id"),
  });
  const withOption = (text) =>
    text.replace("planted-no], answer: planted-yes", "planted-no, added], answer: planted-yes");
  expect(await lockWith(withOption)).toMatchObject({ code: 0, error: "" });
});
