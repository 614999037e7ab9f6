// The page's grader and the command line get the same unusual files: as a directory, as a download and in a class.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type FileTexts, grade, type Prepared, prepare } from "@workbook/labs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { workArchive } from "../../workbench/files/work-archive.ts";
import type { GradeDocument } from "../results/grade-document.ts";
import { ROOT } from "../root.ts";
import { type StageLab, stageNumbered } from "../exercises/stages.ts";

const LABS = join(ROOT, "static/example-labs/small-project");
const MANIFESTS = ["solution/deploy/cafe.yaml", "start/deploy/service.yaml"]
  .map((name) => readFileSync(join(LABS, "cafe-open", name), "utf8"))
  .join("---\n");
const PLAIN = { "all.yaml": MANIFESTS };
const RESOURCES = "resources: [all.yaml]\n";
const WITH_ENV = `${RESOURCES}configMapGenerator: [{ name: shop, envs: [.env] }]\n`;
const CHART = { "Chart.yaml": "apiVersion: v2\nname: cafe\nversion: 1.0.0\n", "templates/all.yaml": MANIFESTS };
const notes = (count: number): FileTexts =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`${index}.txt`, ""]));

const home = mkdtempSync(join(tmpdir(), "workbook-unusual-"));
const typed = (line: string) => runWorkbook(home, [...line.split(" "), "--labs", LABS]);
const graded = async (line: string): Promise<GradeDocument> =>
  JSON.parse((await typed(`grade ${line} --seeds 1 --reporter json`)).out) as GradeDocument;

let lab: StageLab;
let prepared: Prepared;
beforeAll(async () => {
  await typed("start custom/cafe class/ada --solution --stage 1");
  await typed("start custom/cafe --stage 1 --assignment term");
  lab = stageNumbered("custom/cafe", "1");
  prepared = prepare(lab);
});
afterAll(() => rmSync(home, { recursive: true }));

/** Ada has the files in her repository and Ben in his download. Returns the page's report. */
function handIn(inDeploy: FileTexts) {
  const files = Object.fromEntries(Object.entries(inDeploy).map(([name, text]) => [`deploy/${name}`, text]));
  rmSync(join(home, "class/ada/deploy"), { recursive: true });
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(home, "class/ada", name)), { recursive: true });
    writeFileSync(join(home, "class/ada", name), text);
  }
  const submission = { files, answers: {}, commands: [] };
  writeFileSync(join(home, "class/ben.zip"), workArchive(lab, submission));
  return grade(lab, submission, { count: 1, prepared });
}

test.each<[string, { readonly used: FileTexts; readonly skipped?: FileTexts; readonly passed?: boolean }]>([
  ["a kustomization's .env", { used: { ...PLAIN, "kustomization.yaml": WITH_ENV, ".env": "A=b\n" } }],
  ["kustomization.yml", { used: { ...PLAIN, "kustomization.yml": RESOURCES } }],
  [
    "a hidden base with a hidden file",
    {
      used: {
        Kustomization: "resources:\n  - ./.base\n",
        ".base/Kustomization": WITH_ENV,
        ".base/.env": "A=b\n",
        ".base/all.yaml": MANIFESTS,
        "unused.yaml": "{",
      },
    },
  ],
  [
    "a chart's hidden files",
    {
      used: {
        ...CHART,
        ".helmignore": "draft.yaml\n",
        "templates/draft.yaml": "{",
        "templates/all.yaml": '{{ .Files.Get ".all" }}',
        ".all": MANIFESTS,
      },
      skipped: { "templates/all.yaml~": "{", "templates/#all.yaml#": "{" },
    },
  ],
  [
    "the files of other tools",
    {
      used: { ...PLAIN, "README.md": "See .sops.yaml for the keys.\n" },
      skipped: { ".sops.yaml": "a: b", ".#all.yaml": "{", "._all.yaml": "{", "~$all.yaml": "{", "Thumbs.db": "" },
    },
  ],
  [
    "Windows line ends and byte-order marks",
    { used: { ...PLAIN, "kustomization.yaml": `\ufeff${WITH_ENV.replaceAll("\n", "\r\n")}`, ".env": "\ufeffA=b\r\n" } },
  ],
  ["binary and large files", { used: PLAIN, skipped: { "a.json": "\0\0\0", "b.yaml": "茶".repeat(400_000) } }],
  [
    "bytes that are not UTF-8",
    { used: { ...PLAIN, "session.key": "a\udcff\udc80" }, skipped: { "a.tgz": "\u001F\udc8b\b\0" } },
  ],
  ["200 files", { used: { ...PLAIN, ...notes(199) }, skipped: { ".DS_Store": "" } }],
  ["only a hidden manifest", { used: {}, skipped: { ".all.yaml": MANIFESTS }, passed: false }],
])("%s", async (_name, { used, skipped = {}, passed = true }) => {
  const page = handIn({ ...used, ...skipped });
  const results = [
    await graded("class/ada"),
    await graded("class/ben.zip"),
    await graded("class --class --locked term"),
  ];
  const labs = results.flatMap((result) => result.labs);
  expect(page.passed).toBe(passed);
  expect(labs).toMatchObject(Array.from({ length: 4 }, () => ({ passed, points: page.points, digest: page.digest })));
  for (const remarks of [page.notes ?? [], ...labs.map(({ warnings }) => warnings)]) {
    const named = JSON.stringify(remarks).match(/(?<=deploy\/)[^\s",]+/g) ?? [];
    expect(named.toSorted()).toEqual(Object.keys(skipped).toSorted());
  }
});

test("both refuse 201 files, which a checkpoint can still replace", async () => {
  expect(handIn({ ...PLAIN, ...notes(200) })).toMatchObject({ points: 0, notes: [{ facts: { count: 201 } }] });
  const refusal = { message: expect.stringMatching(/200 files.* 201/) };
  expect((await graded("class --class --locked term")).invalid).toMatchObject([refusal, refusal]);
  expect(await typed("checkpoint class/ada --take")).toMatchObject({ code: 0 });
});

test("a link is refused only if it would be graded", async () => {
  handIn({ ...PLAIN, "kustomization.yaml": RESOURCES });
  for (const name of [".#task.md", "notes.md", "deploy/.#all.yaml", "deploy/.env"])
    symlinkSync("ada@laptop.4711", join(home, "class/ada", name));
  expect((await graded("class/ada")).labs).toMatchObject([{ passed: true }]);
  writeFileSync(join(home, "class/ada/deploy/kustomization.yaml"), WITH_ENV);
  expect((await graded("class/ada")).invalid).toMatchObject([{ file: "class/ada/deploy/.env" }]);
});

test("an editor's lock link is ignored in an ordinary lab too", async () => {
  await typed("start probes/slow-starter lab --solution");
  symlinkSync("ada@laptop.4711", join(home, "lab/.#app.yaml"));
  expect(await graded("lab")).toMatchObject({ labs: [{ passed: true }], invalid: [] });
});
