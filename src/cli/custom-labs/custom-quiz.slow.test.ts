// A teacher writes, assigns and grades the quiz that the manual shows.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import type { GradeDocument } from "../results/grade-document.ts";
import { ROOT } from "../root.ts";

const QUIZ = "labs/basics/quiz.yaml";
const TEXTS = "labs/basics/text/en.yaml";
const ANSWERS = "work/custom/basics/answers.yaml";
const START = "start custom/basics --labs labs --assignment work --with-keys";
const GRADE = "grade work --locked work/workbook.lock.json";
const GREET = `greet:
  kind: command
  run: { steps: [kubectl describe configmap site], marks: [欢迎，请进。] }
  mayChange: [ConfigMap default/site]
  right: [kubectl create configmap site --from-literal=greeting=欢迎，请进。]
  wrong: [kubectl create configmap site]`;

function teacher() {
  const home = mkdtempSync(join(tmpdir(), "workbook-quiz-"));
  onTestFinished(() => rmSync(home, { recursive: true }));
  mkdirSync(join(home, "labs/basics/text"), { recursive: true });
  const manual = readFileSync(join(ROOT, "docs/guide/write-a-quiz.md"), "utf8");
  for (const [, name, text] of manual.matchAll(/```yaml title="(.+)"\n([^]*?)```/g))
    writeFileSync(join(home, "labs/basics", name), text);
  const run = (line: string) => runWorkbook(home, line.split(" "));
  const read = (path: string) => readFileSync(join(home, path), "utf8");
  const edit = (path: string, from: string, to: string) =>
    writeFileSync(join(home, path), read(path).replace(from, to));
  const grade = async () => (JSON.parse((await run(`${GRADE} --reporter json`)).out) as GradeDocument).labs[0];
  return { run, read, edit, grade };
}

test("verify accepts the quiz, and notices a misjudged sample", async () => {
  const { run, edit } = teacher();
  expect(await run("verify --labs labs")).toMatchObject({ code: 0, out: expect.stringContaining("3 of 3") });
  edit(QUIZ, "prints: [<<color>>]", "prints: [theme]");
  expect((await run("verify --labs labs --json")).out).toMatch(/get configmap theme.* was accepted/);
});

test("typed answers are graded by their result", async () => {
  const { run, read, edit, grade } = teacher();
  await run(START);
  expect(read(ANSWERS)).toContain("app=web");
  expect(await grade()).toMatchObject({ attempted: false, points: 0, maxPoints: 3 });
  edit(ANSWERS, "app: shop", "app: 'web'");
  edit(ANSWERS, "read-a-setting:", "read-a-setting: kubectl get cm them -o json");
  expect((await grade()).checks).toMatchObject([
    { points: 0 },
    { points: 0, observed: expect.stringContaining("NotFound") },
    { points: 1 },
  ]);
  edit(ANSWERS, "them ", "theme ");
  expect((await run(`${GRADE} --reporter csv`)).out).toContain(",2,2,3");
  edit(ANSWERS, "kubectl get cm theme", "ssh worker-1 strace ls");
  expect((await grade()).notSimulated).toHaveLength(1);
});

test("an answer that goes too far is shown the limit that it broke, and not the hint", async () => {
  const { run, edit, grade } = teacher();
  edit(QUIZ, "mustKeep: [spec.ports]", "limits: [{ object: service/web, field: spec.type, equals: ClusterIP }]");
  await run(START);
  edit(ANSWERS, "app: shop }", "app: web }\n    type: NodePort");
  expect((await grade()).checks[2]).toMatchObject({
    expected: expect.stringContaining("`  selector: { app: web }`"),
    observed: "`spec.type` of service/web is `NodePort`",
    message: "That does the job, but it goes further than the question allows.",
  });
});

test("hidden answers stay hidden", async () => {
  const { run, edit, grade } = teacher();
  await run(`${START} --hide-answers`);
  edit(ANSWERS, "read-a-setting:", "read-a-setting: not-sure");
  expect(JSON.stringify(await grade())).not.toMatch(/teal|describe/);
});

test("a changed condition is refused until the lock file accepts it", async () => {
  const { run, edit, grade } = teacher();
  await run(`${START} --solution`);
  expect(await grade()).toMatchObject({ points: 3 });
  edit(QUIZ, "pods: 1", "pods: 2");
  expect(await run(`${GRADE} --labs labs`)).toMatchObject({ code: 2 });
  expect((await run("lock work/workbook.lock.json --labs labs")).out).toContain("Still 3 points");
  expect(await grade()).toMatchObject({ points: 2 });
});

test.each([
  [QUIZ, "prints: [<<color>>]", "prints: [<<hue>>]", /quiz.yaml:\d+.*placeholder hue/],
  [QUIZ, "prints: [<<color>>]", "prints: [(]", /quiz.yaml:15.*regular expression/],
  [QUIZ, "  prints: [<<color>>]\n", "", /quiz.yaml:10.*every answer would pass/],
  [QUIZ, '"app: shop": "app: web"', "absent: web", /quiz.yaml:35.*exactly once/],
  [QUIZ, "prints: [<<color>>]", "prints: [a]\n  sends: [(]", /quiz.yaml:16.*regular expression/],
  [
    QUIZ,
    "prints: [<<color>>]",
    "prints: [a]\n  again: { after: [date], prints: [(] }",
    /quiz.yaml:16.*regular expression/,
  ],
  [QUIZ, "mustKeep", "omits", /quiz.yaml:34.*no effect/],
  [QUIZ, "[spec.ports]", "[Pod default/a spec]", /quiz.yaml:34.*Service default\/web/],
  [QUIZ, "create configmap", "create nothing", /quiz.yaml:13.*failed in the setup/],
  [TEXTS, ", gone: No Pod is left", "", /en.yaml:5.*gone/],
])("in %s, replacing %j with %j is reported", async (file, from, to, message) => {
  const { run, edit } = teacher();
  edit(file, from, to);
  expect(await run(START)).toMatchObject({ code: 2, error: expect.stringMatching(message) });
});

test("a solution with Chinese punctuation earns its points", async () => {
  const { run, edit, grade } = teacher();
  edit(QUIZ, "deleted-pod:", `${GREET}\ndeleted-pod:`);
  edit(TEXTS, "quiz:", "quiz:\n  greet: { stem: Greet., explanations: { right: Good., wrong: Bad. } }");
  await run(`${START} --solution`);
  expect(await grade()).toMatchObject({ points: 4, warnings: [] });
});

test("the title stays text in the assignment's README", async () => {
  const { run, read, edit } = teacher();
  edit(TEXTS, /^title:.*/.exec(read(TEXTS))![0], String.raw`title: "<b>[a](b)</b> |\n*c*"`);
  await run(START);
  expect(read("work/README.md")).toContain(String.raw`| \<b\>\[a\](b)\</b\> \| \*c\* | 3 | 3 |`);
});

test("a quiz with too many questions is told the limit", async () => {
  const { run, edit } = teacher();
  const more = Array.from({ length: 198 }, (_, index) => `q${index}: { options: [a, b], right: a }\n`);
  edit(QUIZ, "deleted-pod:", `${more.join("")}deleted-pod:`);
  expect((await run(START)).error).toContain("at most 200 questions, and this one has 201");
});

test("without the key, an unchanged file is no answer, and a typed answer is neither run nor revealed", async () => {
  const { run, read, edit, grade } = teacher();
  await run(START.replace(" --with-keys", ""));
  expect(read("work/.labs/basics/form.json")).not.toMatch(/teal|describe|app: web|replaced/);
  expect(await grade()).toMatchObject({ attempted: false, passed: false });
  edit(ANSWERS, "app: shop", "app: wrong");
  edit(ANSWERS, "read-a-setting:", "read-a-setting: kubectl get cm");
  edit(ANSWERS, "deleted-pod:", "deleted-pod: b");
  expect(await grade()).toMatchObject({ formOnly: true, passed: true, points: 0 });
});
