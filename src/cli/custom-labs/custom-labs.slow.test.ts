// Follows docs/guide/write-a-lab.md, and makes the mistakes that a teacher can make with a lab's directory.
import {
  cpSync,
  existsSync,
  globSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { inThreadPool } from "../../../test/cli/in-thread-pool.ts";
import { type WorkbookResult, runWorkbook } from "../../../test/cli/run-workbook.ts";
import { ROOT } from "../root.ts";
import { servedLabsIn } from "./served-labs.ts";
import { cliText } from "../text.ts";
import { labFormatText } from "../../../labs/format/text/catalog.ts";

// The real tasks, in this thread: a worker would spend seconds loading the engine for each command.

const guide = readFileSync(join(ROOT, "docs/guide/write-a-lab.md"), "utf8");
const GRADE = "grade ada --locked week-1/workbook.lock.json";
let home = "";

const typed = (line: string): Promise<WorkbookResult> => runWorkbook(home, line.split(" "));

function write(name: string, text: string): void {
  mkdirSync(dirname(join(home, name)), { recursive: true });
  writeFileSync(join(home, name), text);
}

const read = (name: string): string => readFileSync(join(home, name), "utf8");
const edit = (name: string, from: string, to: string): void => write(name, read(name).replace(from, to));
const refusal = (message: string) => ({ code: 2, error: expect.stringContaining(message) });

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "workbook-custom-"));
  cpSync(join(ROOT, "test/released/lab-v1/run-a-pod"), join(home, "labs/pod"), { recursive: true });
});
afterEach(() => rmSync(home, { recursive: true, force: true }));

test("the default example verifies, and a mistake in it is reported as the guide shows", async () => {
  await typed("new labs/shop");
  expect(await typed("verify --labs labs/shop")).toMatchObject({ code: 0, out: expect.stringContaining("slow-probe") });
  edit("labs/shop/lab.yaml", "points: 2", "points: two");
  expect(await typed("verify --labs labs")).toMatchObject({ code: 2, error: /```text\n([^`]*)/.exec(guide)?.[1] });
});

test("the guide's files make a lab, which can be assigned and graded", async () => {
  const files: Record<string, string> = { "task.md": "# Scale the queue\n\nScale it to three replicas.\n" };
  for (const [, name = "", text] of guide.matchAll(/^```\w+ title="(.*)"\n([^]*?)^```/gm))
    files[name] = (files[name] ?? "") + text;
  for (const [name, text] of Object.entries(files)) write(`queue/${name}`, text);
  expect(await typed("verify --labs queue")).toMatchObject({ code: 0, out: expect.stringContaining("new-image") });
  await typed("start custom --labs queue --assignment week-1");
  await typed("start custom/queue ada --labs queue --solution");
  expect(await typed(GRADE)).toMatchObject({ code: 0 });
  write("ada/answers.yaml", "owner: deployment\n");
  expect(await typed(GRADE)).toMatchObject({ code: 0, out: expect.stringContaining("you answered The Deployment") });
});

test("steps and failure sentences reach the page, and change neither a lock nor a report", async () => {
  await typed("new own/greeter --example run-a-pod");
  const file = "own/greeter/text/en.yaml";
  const withSteps = read(file);
  write(file, withSteps.replace(/^steps:[^]*?(?=^checks:)/m, "").replaceAll(/^ +happened:.*\n/gm, ""));
  await typed("start custom --labs own --assignment week-1");
  await typed("start custom/greeter ada --labs own");
  const report = async (): Promise<string> => (await typed(`${GRADE} --labs own`)).out.replace(/ · [\d.,]+ m?s\n/, "");
  const before = await report();
  expect(before).toContain("no Pod named leftover");
  const served = (): string =>
    JSON.stringify(servedLabsIn("own", { environment: {}, workingDirectory: home, pool: inThreadPool }));
  expect(served()).not.toContain('"steps":{"running"');
  write(file, withSteps);
  expect(await report()).toBe(before);
  expect(served()).toContain('"steps":{"running"');
  expect(served()).toContain('"happened":"The Pod `leftover` still exists."');
});

test("a built-in lab is copied with its cases, and the reference's cluster starts", async () => {
  await typed("new mine/pod --example run-a-pod");
  expect(await typed("verify --labs mine")).toMatchObject({ code: 0, out: expect.stringContaining("keeps-leftover") });
  const [, reference] = readFileSync(join(ROOT, "docs/guide/lab-reference.md"), "utf8").split("## The cluster");
  write("mine/pod/lab.yaml", `${read("mine/pod/lab.yaml")}${/```yaml\n(cluster:[^`]*)/.exec(reference)?.[1]}`);
  expect(await typed("start custom/pod ada --labs mine --solution")).toMatchObject({ code: 0 });
  expect(await typed("grade ada --labs mine")).toMatchObject({ code: 0 });
});

test("verify reports a case that gets another message than it names", async () => {
  await typed("new other/pod --example run-a-pod");
  write("other/pod/cases.yaml", "wrong:\n  idle: { commands: [], fails: deleted, message: running }\n");
  expect(await typed("verify --labs other")).toMatchObject({
    code: 2,
    out: expect.stringContaining("got the message deleted instead of running"),
  });
});

test("verify reports a wrong solution, an accepted mistake and a check that cannot fail", async () => {
  write("labs/pod/mistakes/right/commands.sh", read("labs/pod/solution/commands.sh"));
  write("labs/pod/solution/commands.sh", "kubectl delete pod leftover\n");
  write("labs/pod/mistakes/keeps-leftover/mistake.yaml", "fails: running\n");
  const free = "  - { id: free, title: Free, conditions: [{ object: pod/shop, expected: it }] }\n";
  write("labs/pod/lab.yaml", read("labs/pod/lab.yaml") + free);
  const { code, out } = await typed("verify --labs labs");
  expect(code).toBe(2);
  expect(out.match(/(?<=^✗ .*?: ).*/gm)).toEqual([
    "was refused: running (pod/greeter does not exist)",
    labFormatText.needsGuard({ id: "free" }),
    "was not refused by running, but by: deleted (leftover still exists)",
    "was accepted",
  ]);
});

test.each([
  ["checks.ts", "", `checks.ts: ${cliText.codeInLab()}`],
  ["start/task.md", "text", "start/task.md: this name is reserved"],
  ["start/base/app.yaml", "a: b", "start/base: subdirectories are not supported"],
  ["mistakes/loose.sh", "true", "mistakes/loose.sh: each answer needs a directory"],
  ["mistakes/x/app.yaml", "a: b", "mistakes/x/app.yaml: is not listed under editable"],
  [
    "mistakes/x/mistake.yaml",
    "\nfails: runing",
    `mistake.yaml:2:1: ${cliText.invalidFails({ checks: ["running", "deleted"] })}`,
  ],
  ["../Second Lab/lab.yaml", "", "only lowercase letters"],
])("%s is refused", async (name, text, message) => {
  write(`labs/pod/${name}`, text);
  expect(await typed("verify --labs labs")).toMatchObject(refusal(message));
});

test("a field that is set twice is refused, because the second would hide the first", async () => {
  edit("labs/pod/lab.yaml", "answer: commands", "setUp: []\nanswer: commands");
  expect(await typed("verify --labs labs")).toMatchObject(refusal("lab.yaml:4:1: this field is set twice"));
});

test("a set-up command that fails is reported at its line", async () => {
  edit("labs/pod/lab.yaml", "kubectl run leftover", "kubectl run shop");
  const message = "labs/pod/lab.yaml:5:5: setUp[1]: the command ended with exit code 1";
  expect(await typed("verify --labs labs")).toMatchObject(refusal(message));
  expect(await typed("start custom/pod --labs labs")).toMatchObject(refusal(message));
});

test.each(["# Write the second ConfigMap here.\n", "apiVersion: v1\nkind: ConfigMap\n"])(
  "a starter file %j that cannot be applied hides neither an answer nor a check that cannot fail",
  async (starter) => {
    const map = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\n`;
    const check = (id: string, object: string): string =>
      `  - { id: ${id}, title: T, conditions: [{ object: ${object}, expected: it }] }\n`;
    const checks = check("a", "configmap/a") + check("b", "configmap/b") + check("free", "namespace/default");
    write("two/lab.yaml", `schema: workbook.lab/v1\nanswer: files\neditable: [a.yaml, b.yaml]\nchecks:\n${checks}`);
    write("two/task.md", "# Two\n\nWrite both.\n");
    for (const name of ["a", "b"]) write(`two/start/${name}.yaml`, starter);
    for (const name of ["a", "b"]) write(`two/solution/${name}.yaml`, map(name));
    expect((await typed("verify --labs two")).out).toContain(labFormatText.needsGuard({ id: "free" }));
    await typed("start custom/two half --labs two");
    write("half/b.yaml", map("b"));
    expect((await typed("grade half --labs two")).out).toMatch(/kubectl apply -f a\.yaml[^]*2 of 3 points/);
  },
);

test("verify does not count a check that the starter loses by changing a protected object", async () => {
  const map = (value: string): string =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata: { k: ${value} }\n`;
  const free = "{ id: free, title: T, conditions: [{ object: configmap/a, expected: it }] }";
  const setUp = "setUp: [kubectl create configmap a --from-literal=k=old]";
  write("one/lab.yaml", `schema: workbook.lab/v1\nanswer: files\neditable: [a.yaml]\n${setUp}\nchecks: [${free}]\n`);
  write("one/task.md", "# One\n\nWrite it.\n");
  write("one/start/a.yaml", map("new"));
  write("one/solution/a.yaml", map("old"));
  expect(await typed("verify --labs one")).toMatchObject({
    code: 2,
    out: expect.stringContaining("free fails for another reason"),
  });
});

test.each(["start", "solution", "mistakes"])("%s is refused if it is a link", async (name) => {
  mkdirSync(join(home, "labs/pod", name), { recursive: true });
  renameSync(join(home, "labs/pod", name), join(home, "private"));
  symlinkSync(join(home, "private"), join(home, "labs/pod", name));
  expect(await typed("verify --labs labs")).toMatchObject(refusal(`labs/pod/${name}: is a link`));
});

test("a lab and an assignment still work after a backup has made hard links to their files", async () => {
  await typed("start custom --labs labs --assignment week-1");
  await typed("start custom/pod ada --labs labs --solution");
  const files = globSync(["labs/**", "week-1/*.json", "week-1/.labs/**"], { cwd: home }).map((name) =>
    join(home, name),
  );
  for (const [index, file] of files.entries())
    if (statSync(file).isFile()) linkSync(file, join(home, `backup-${index}`));
  for (const line of ["verify --labs labs", "lock week-1/workbook.lock.json --labs labs", GRADE])
    expect(await typed(line)).toMatchObject({ code: 0, error: expect.not.stringContaining("link") });
});

test.each(["lab.yaml", "start"])("the refusal of a symbolic link as %s is not about submissions", async (name) => {
  rmSync(join(home, "labs/pod", name), { recursive: true, force: true });
  write("elsewhere", "");
  symlinkSync(join(home, "elsewhere"), join(home, "labs/pod", name));
  expect(await typed("verify --labs labs")).toMatchObject(refusal(`${name}: ${cliText.link()}`));
});

test("a set-up that computes too many replicas is stopped at its line", async () => {
  edit(
    "labs/pod/lab.yaml",
    "kubectl run leftover",
    "kubectl create deploy a --image=nginx --replicas=$((300+1)); kubectl run leftover",
  );
  expect(await typed("verify --labs labs")).toMatchObject(
    refusal(`lab.yaml:5:5: setUp[1]: ${labFormatText.tooManyPods({ limit: 300 })}`),
  );
});

test("an assignment pins a lab's rules, and contains no solution", async () => {
  await typed("start custom --labs labs --assignment week-1");
  expect(existsSync(join(home, "week-1/.labs/pod/solution"))).toBe(false);
  cpSync(join(home, "week-1"), join(home, "ada"), { recursive: true });
  write("ada/custom/pod/commands.sh", "kubectl run greeter --image=httpd:2.4\n");
  // The learner's copy of the lab is not the one that grades.
  edit("ada/.labs/pod/lab.yaml", "absent: true", "absent: false");
  expect(await typed(GRADE)).toMatchObject({ code: 1, out: expect.stringContaining("no Pod named leftover") });
  expect(await typed("grade ada")).toMatchObject(refusal("has changed since it was handed out"));

  edit("labs/pod/lab.yaml", "no Pod named leftover", "it is gone");
  expect(await typed(`${GRADE} --labs labs`)).toMatchObject({ code: 1, out: expect.stringContaining("it is gone") });
  edit("labs/pod/lab.yaml", "absent: true", "absent: false");
  expect(await typed(`${GRADE} --labs labs`)).toMatchObject(
    refusal("workbook lock week-1/workbook.lock.json --labs labs"),
  );
  await typed("lock week-1/workbook.lock.json --labs labs");
  expect((await typed(GRADE)).code).toBe(0);
});

test("the page is sent the grader's sentences in each language", () => {
  const [{ card, translated }] = servedLabsIn("labs", {
    environment: {},
    workingDirectory: home,
    pool: inThreadPool,
  }).labs;
  expect([card, translated["zh-Hans"]].map(({ phrases }) => phrases.notSure)).toEqual(["Not sure", "不确定"]);
});

test("the page is not sent the solution", () => {
  const terminal = { out: () => {}, error: () => {}, environment: {}, workingDirectory: home, pool: inThreadPool };
  const served = JSON.stringify(servedLabsIn("labs", terminal));
  expect(served).toContain("custom/pod");
  expect(served).not.toContain(read("labs/pod/solution/commands.sh").split("\n")[0]);
});
