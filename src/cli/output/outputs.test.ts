// What the commands may replace.
import { linkSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { inThreadPool } from "../../../test/cli/in-thread-pool.ts";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { HARDENED } from "../../../test/drill/applications.ts";
import { directoryWith } from "../../../test/drill/directory.ts";
import { patchFile, withChecksum } from "../drill/drill-outputs.ts";
import { earlierExport } from "../drill/export-directory.ts";

const CANVAS =
  "Student,ID,SIS User ID,SIS Login ID,Section,work (7)\r\nPoints Possible,,,,,10\r\nada,1,s1,ada,K8s,\r\n";
const MOODLE =
  "Identifier,Full name,Status,Grade,Maximum Grade,Last modified (grade)\nParticipant 1,ada,Submitted,,10,-\n";
const CLASS = "grade class --locked work/workbook.lock.json";
const QUIZ = "first-steps/quiz";
const ANSWER = `class/ada/${QUIZ}/answers.yaml`;

vi.mock(import("../exercises/quiz-situation.ts"), () => ({ situationText: () => [] }));

/** A class of one learner, whose quiz is graded without a simulation. */
async function setUp() {
  const home = directoryWith({
    "roster.csv": "directory\nada\n",
    "canvas.csv": CANVAS,
    "export.csv": CANVAS.replace("Points", "    Points"),
    "moodle.csv": MOODLE,
    "notes/ada.txt": "Ask her about the probes.\n",
    "app/web.yaml": HARDENED,
    "fixes.yaml": "# My own patch\n",
  });
  const workbook = (line: string, environment = {}) => runWorkbook(home, line.split(" "), environment);
  for (const directory of ["work", "class/ada"]) await workbook(`start ${QUIZ} --assignment ${directory}`);
  const read = (name: string) => readFileSync(join(home, name), "utf8");
  const write = (name: string, text: string) => writeFileSync(join(home, name), text);
  return { home, workbook, read, write };
}

test("an output replaces neither an input nor a person's own file, under any name", async () => {
  const { home, workbook, read } = await setUp();
  symlinkSync("canvas.csv", join(home, "soft.csv"));
  linkSync(join(home, "canvas.csv"), join(home, "hard.csv"));
  for (const [line, file] of [
    [`${CLASS} --roster roster.csv --reporter csv=roster.csv`, "roster.csv"],
    [`${CLASS} --roster canvas.csv --reporter canvas=canvas.csv`, "canvas.csv"],
    [`${CLASS} --roster canvas.csv --reporter canvas=soft.csv`, "canvas.csv"],
    [`${CLASS} --roster canvas.csv --reporter canvas=hard.csv`, "canvas.csv"],
    [`${CLASS} --roster canvas.csv --reporter canvas=export.csv`, "export.csv"],
    [`${CLASS} --class --reporter json=work/workbook.lock.json`, "work/workbook.lock.json"],
    [`${CLASS} --class --reporter feedback=notes`, "notes/ada.txt"],
    [`${CLASS} --class --reporter github-output=roster.csv`, "roster.csv"],
    [`grade class/ada --output ${ANSWER}`, ANSWER],
    ["drill app --save-patch fixes.yaml", "fixes.yaml"],
    ["drill app --save-baseline fixes.yaml", "fixes.yaml"],
    ["drill app --output moodle.csv", "moodle.csv"],
    ["verify --lab first-steps/run-a-pod --report fixes.yaml", "fixes.yaml"],
    ["verify --lab first-steps/run-a-pod --digests fixes.yaml", "fixes.yaml"],
  ] as const) {
    const before = read(file);
    const { code, error } = await workbook(line);
    expect([code, read(file)], line).toEqual([2, before]);
    expect(error, line).toContain("choose another name");
  }
  const twice = await workbook("grade class/ada --reporter json=one --reporter junit=one");
  expect(twice).toMatchObject({ code: 2, error: expect.stringContaining("two outputs") });
});

test.each([
  ["grade class/ada", "pretty json csv junit sarif markdown github"],
  [`${CLASS} --roster canvas.csv`, "pretty csv junit markdown canvas feedback"],
  [`${CLASS} --roster moodle.csv`, "moodle"],
  ["drill app --drill bad-release", "pretty json junit sarif markdown github"],
])("`%s` rewrites its earlier reports, also those in another language", async (command, reporters) => {
  const { workbook } = await setUp();
  const options = reporters.replaceAll(/\S+/g, "--reporter $&=out/$&");
  const first = await workbook(`${command} ${options} --lang zh-Hans`);
  for (let run = 0; run < 2; run++) {
    const { code, error } = await workbook(`${command} ${options}`);
    expect([code, error]).toEqual([first.code, expect.not.stringContaining("overwritten")]);
  }
  expect(first.code).toBeLessThan(2);
});

test("a report that a teacher has edited is not replaced, by any reporter", async () => {
  const { workbook, read, write } = await setUp();
  for (const [roster, reporter, file] of [
    ["canvas", "csv=book.csv", "book.csv"],
    ["canvas", "canvas=import.csv", "import.csv"],
    ["moodle", "moodle=sheet.csv", "sheet.csv"],
    ["canvas", "markdown=report.md", "report.md"],
    ["roster", "feedback=feedback", "feedback/ada.txt"],
  ] as const) {
    const command = `${CLASS} --roster ${roster}.csv --reporter`;
    await workbook(`${command} ${reporter}`);
    const edited = `${read(file)}Ada gets 3 more points.\r\n`;
    write(file, edited);
    for (const line of [`${command} ${reporter}`, `grade class/ada --reporter json=${file}`]) {
      const { code, error } = await workbook(line);
      expect([code, read(file)], line).toEqual([2, edited]);
      expect(error, line).toContain("has been edited");
    }
  }
});

test("the drill leaves out its earlier reports, but no file that only reads like one", async () => {
  const { workbook, read, write } = await setUp();
  const line = "drill app --drill bad-release --reporter json --reporter pretty=app/report.yaml --lang zh-Hans";
  const first = await workbook(line);
  expect(await workbook(line)).toEqual(first);
  write("app/notes.md", `## kube-workbook drill: what we learned\n${read("app/report.yaml")}`);
  expect((await workbook(line)).out).toContain("app/notes.md");
});

test("GitHub's files are appended to, and /dev/stdout is standard output", async () => {
  const { home, workbook, read, write } = await setUp();
  write("output", "mine=1");
  write("summary", "# My step\n");
  const options = "--reporter github-output=output --reporter markdown=summary --reporter json=/dev/stdout";
  const { out } = await workbook(`grade class/ada ${options}`, { GITHUB_STEP_SUMMARY: join(home, "summary") });
  expect(read("output")).toMatch(/^mine=1\npoints=0\n/);
  expect(read("summary")).toMatch(/^# My step\n## \S/);
  expect(JSON.parse(out)).toMatchObject({ points: 0 });
});

test("a saved patch is replaced until someone edits it, and then only by its update", () => {
  const home = directoryWith({});
  const terminal = { out: () => {}, error: () => {}, environment: {}, workingDirectory: home, pool: inThreadPool };
  const file = join(home, "fixes.yaml");
  for (const text of ["replicas: 2\n", "replicas: 3\n"]) patchFile("fixes.yaml", [], terminal)(text);
  const edited = readFileSync(file, "utf8").replace("replicas: 3", "replicas: 5");
  writeFileSync(file, edited);
  expect(() => patchFile("fixes.yaml", [], terminal)).toThrow("--patch");
  patchFile("fixes.yaml", ["./fixes.yaml"], terminal)(`${edited}---\nmore: 1\n`);
  expect(readFileSync(file, "utf8")).toBe("replicas: 5\n---\nmore: 1\n");
});

test("an export that someone has edited is not replaced", () => {
  const exported = withChecksum("# workbook.drill/export\nreplicas: 2\n");
  const home = directoryWith({ "kept/patch.yaml": exported, "edited/patch.yaml": exported.replace(": 2", ": 3") });
  const terminal = { out: () => {}, error: () => {}, environment: {}, workingDirectory: home, pool: inThreadPool };
  expect(earlierExport("kept", terminal)).toHaveLength(1);
  expect(() => earlierExport("edited", terminal)).toThrow("has been edited");
});

test("a baseline that is saved without --keep-alive keeps the entries that need it", async () => {
  const entry = (cause: string) => `  - { subject: deployment/web, drill: rollout, causes: [${cause}], reason: old }\n`;
  const home = directoryWith({
    "web.yaml": HARDENED,
    known: `accepted:\n${entry("kept-connections")}${entry("gone")}`,
  });
  await runWorkbook(home, "drill web.yaml --drill rollout --baseline known --save-baseline known".split(" "));
  expect(readFileSync(join(home, "known"), "utf8").match(/kept-connections|gone/g)).toEqual(["kept-connections"]);
});
