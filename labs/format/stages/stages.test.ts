// Projects in the lab format, built as a chapter of the book so that code and references are covered too.
import { expect, test } from "vitest";
import { drawParameters } from "../../grading/draw.ts";
import { grade } from "../../grading/grade.ts";
import { starterOf } from "../../grading/stage.ts";
import { atTheEnd } from "../../checks/temporal.ts";
import type { Lab, Submission } from "../../model/lab.ts";
import { handInFor } from "../../model/project.ts";
import { scorecardOf } from "../../text/scorecard.ts";
import { referenceTrials } from "../../verify/lab-trials.ts";
import { trialGrader } from "../../verify/trial-grader.ts";
import { buildChapter, type ChapterSource } from "../build-chapter.ts";
import { parseChapter } from "../parse-chapter.ts";
import { labFormatText } from "../text/catalog.ts";

type Files = Readonly<Record<string, string>>;

const configMap = (name: string): string => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`;
const exists = (id: string, name = id, more = ""): string =>
  `  - { id: ${id}, ${more}conditions: [{ object: configmap/${name} }] }\n`;
const deletion = (id: string, name: string): string =>
  `{ id: ${id}, atSeconds: 1, jitterSeconds: 2, steps: [{ background: kubectl delete configmap ${name} }] }`;

function stage(name: string, definition: string, checks: readonly string[], more: Files = {}): Files {
  const entries = (value: string): string => `{ ${checks.map((id) => `${id}: ${value}`).join(", ")} }`;
  const story = "story: { lose-a: a is deleted, lose-b: b is deleted }\n";
  const files = {
    "lab.yaml": `schema: workbook.lab/v2\nanswer: files\n${definition}`,
    "task.md": `# Stage ${name}\n\nDo it.\n`,
    "text/en.yaml": `checks: ${entries(`{ title: From ${name} }`)}\nmessages: ${entries("{ expected: it }")}\n${story}`,
    ...more,
  };
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [`${name}/${path}`, text]));
}

/** The first stage deletes `a` and needs `b`, and the second deletes `b` and needs `a` and `c`. One run could not pass both. */
const PROJECT: Files = {
  ...stage(
    "one",
    `project: maps\neditable: [deploy/]\nreducedCluster: true\nsetUp: [kubectl create configmap given]\ndurationSeconds: 5\nschedules: 2\nfaults: [${deletion("lose-a", "a")}]\nchecks:\n${exists("b")}${exists("given", "given", "guard: true, ")}`,
    ["b", "given"],
    { "start/deploy/a.yaml": configMap("a"), "start/app/main.js": "one\n", "solution/deploy/b.yaml": configMap("b") },
  ),
  ...stage(
    "two",
    `continues: one\ndays:\n  second:\n    durationSeconds: 5\n    schedules: 25\n    faults: [${deletion("lose-b", "b")}]\nchecks:\n${exists("a", "a", "day: second, guard: true, ")}${exists("c", "c", "day: second, ")}`,
    ["a", "c"],
    {
      "start/deploy/more/c.yaml": configMap("wrong"),
      "solution/changes.yaml": "edits:\n  deploy/more/c.yaml: |\n    -  name: wrong\n    +  name: c\n",
    },
  ),
  ...stage(
    "zero",
    `continues: two\nsetUp: []\nretires: [given]\namends: [b]\nchecks:\n${exists("b", "d")}${exists("e")}`,
    ["b", "e"],
    {
      "solution/deploy/d.yaml": `${configMap("d")}---\n${configMap("e")}`,
      "solution/changes.yaml": "deletes: [deploy/b.yaml]\n",
    },
  ),
};

const CHAPTER: Files = {
  "quiz.yaml": "{}\n",
  "misconceptions.yaml": "{}\n",
  "text/en.yaml": "title: Maps\nquiz: {}\nmisconceptions: {}\n",
};

function build(files: Files = PROJECT, code: ChapterSource["labs"] = {}) {
  const { definition, text } = parseChapter("test", { ...CHAPTER, ...files });
  // The build stores a chapter as JSON.
  const { labs } = buildChapter({ definition: JSON.parse(JSON.stringify(definition)), code: {}, labs: code });
  return { labs: labs as readonly [Lab, Lab, Lab], text };
}

const { labs, text } = build();
const [one, two, three] = labs;

const failed = (lab: Lab, files: Submission["files"], count?: number): readonly string[] =>
  grade(lab, { ...lab.solution, files }, count === undefined ? {} : { count })
    .findings.filter(({ passed }) => !passed)
    .map(({ id }) => id);
const without = (files: Files, ...paths: readonly string[]): Files =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !paths.includes(path)));

test("a stage starts from the reference before it, and its own reference is a difference", () => {
  expect(starterOf(two).files).toEqual({ ...one.solution.files, "deploy/more/c.yaml": configMap("wrong") });
  expect(Object.keys(three.solution.files).toSorted()).toEqual([
    "deploy/a.yaml",
    "deploy/d.yaml",
    "deploy/more/c.yaml",
  ]);
  expect(three.files.filter(({ isEditable }) => !isEditable).map(({ path }) => path)).toEqual(["app/main.js"]);
});

test("each reference passes, and each checkpoint fails only what it should", () => {
  const trials = labs.flatMap((lab) => referenceTrials(trialGrader(lab)).map((trial) => trial()));
  expect(trials.filter(({ isRight }) => !isRight)).toEqual([]);
});

test("an earlier bad day is tested again, even after many failures or with one schedule", () => {
  const files = without(two.solution.files, "deploy/b.yaml", "deploy/more/c.yaml");
  expect(failed(two, files)).toEqual(["b", "c"]);
  expect(failed(two, files, 1)).toEqual(["b", "c"]);
  const report = grade(two, { ...two.solution, files });
  expect(report.findings[0]?.facts).toMatchObject({ failedSchedules: 2, schedules: 2 });
});

test("a deleted starter file is not applied, and a file outside the directories is ignored", () => {
  expect(failed(two, without(two.solution.files, "deploy/a.yaml"), 1)).toEqual(["a"]);
  expect(failed(two, { ...two.solution.files, "saved/1-stage-1/deploy/a.yaml": "{" }, 1)).toEqual([]);
});

test("an answer may be a chart or a kustomization", () => {
  const all = ["a", "b", "c"].map(configMap).join("---\n");
  const chart = { "deploy/Chart.yaml": "apiVersion: v2\nname: x\nversion: 1.0.0\n", "deploy/templates/all.yaml": all };
  expect(failed(two, chart, 1)).toEqual([]);
  const kustomization = { "deploy/kustomization.yaml": "resources: [x/all.yaml]\n", "deploy/x/all.yaml": all };
  expect(failed(two, { ...kustomization, "deploy/unused.yaml": "{" }, 1)).toEqual([]);
});

test("the learner sees only the command that applies their kind of directory", () => {
  const lines = ["a.yaml", "kustomization.yaml", "Chart.yaml"].map((name) =>
    handInFor(one, { [`deploy/${name}`]: "" }),
  );
  expect(lines).toEqual([
    ["kubectl apply -R -f deploy"],
    ["kubectl apply -k deploy"],
    ["helm upgrade --install deploy ./deploy --force-conflicts"],
  ]);
});

test("a new bad day comes first, and an earlier one keeps its timings", () => {
  expect(drawParameters(two, 1, 0)).toHaveProperty("lose-b");
  expect(drawParameters(two, 1, 1)["lose-a"]).toBe(drawParameters(one, 1, 0)["lose-a"]);
});

test("the scorecard has every stage, with amended checks and without retired ones", () => {
  const rows = (lab: Lab) =>
    scorecardOf(lab, labs, (id) => text.labs[id]).map(({ checks }) => checks.map(({ id, title }) => `${id} ${title}`));
  expect(rows(one)).toEqual([["b From one", "given From one"], ["a From two", "c From two"], ["e From zero"]]);
  expect(rows(three)[0]).toEqual(["b From zero"]);
});

test("a later stage runs the code of an earlier one", () => {
  const files = { ...PROJECT, "one/checks.ts": "" };
  const definition = files["one/lab.yaml" as keyof typeof files].replace(exists("b"), "  - { id: b, code: true }\n");
  const checks = { b: atTheEnd(() => ({ kind: "failed", reason: "b", facts: {} })) };
  const coded = build({ ...files, "one/lab.yaml": definition }, { "test/one": { code: { checks } } }).labs;
  expect(coded.map((lab) => failed(lab, lab.solution.files, 1))).toEqual([["b"], ["b"], []]);
});

test.each([
  ["two/lab.yaml", "continues: one", "continues: on", 'two/lab.yaml:3:1: continues: unknown name "on"'],
  [
    "one/lab.yaml",
    "project: maps",
    "continues: zero",
    "one/lab.yaml:3:1: continues: the stages form a cycle: one → zero → two → one",
  ],
  [
    "two/lab.yaml",
    "continues: one",
    "continues: two",
    "two/lab.yaml:3:1: continues: the stages form a cycle: two → two",
  ],
  ["zero/lab.yaml", "continues: two", "continues: one", "zero/lab.yaml:3:1: continues: two already continues one"],
  ["one/lab.yaml", "project: maps", "seed: 1", "two/lab.yaml:3:1: continues: one is not a stage"],
  [
    "one/lab.yaml",
    "project: maps",
    "project: two",
    `one/lab.yaml:3:1: project: ${labFormatText.projectTaken({ name: "two" })}`,
  ],
  ["one/lab.yaml", "[deploy/]", "[a.yaml]", `one/lab.yaml:4:12: editable[0]: ${labFormatText.notDirectory()}`],
  ["zero/lab.yaml", "setUp: []", "editable: [other/]", "zero/lab.yaml:4:1: editable: must still list deploy/"],
  ["zero/lab.yaml", "amends: [b]", "seed: 1", "zero/lab.yaml:8:7: checks[0].id: an earlier stage defines b"],
  ["zero/lab.yaml", "[given]", "[gone]", 'zero/lab.yaml:5:11: retires[0]: unknown name "gone"'],
  [
    "zero/lab.yaml",
    "setUp: []",
    "durationSeconds: 5\nfaults: [{ atSeconds: 9, crashNode: worker-1 }]",
    "zero/lab.yaml:5:12: faults[0].atSeconds: needs a durationSeconds",
  ],
  ["two/lab.yaml", "id: lose-b", "id: lose-a", "two/lab.yaml:8:16: days.second.faults[0].id: another bad day"],
  [
    "two/lab.yaml",
    "day: second, guard",
    "day: third, guard",
    'two/lab.yaml:10:14: checks[0].day: unknown name "third"',
  ],
  [
    "two/lab.yaml",
    "configmap/c",
    "confmap/c",
    "two/lab.yaml:11:42: checks[1].conditions[0].object: unknown resource type",
  ],
  [
    "two/text/en.yaml",
    "messages: { a",
    "messages: { b: { expected: x }, a",
    `two/text/en.yaml:2:13: messages.b: ${labFormatText.messageTaken()}`,
  ],
  [
    "two/solution/changes.yaml",
    "name: wrong",
    "name: x",
    "two/solution/changes.yaml:2:3: edits.deploy/more/c.yaml: the file does not have",
  ],
  ["two/text/en.yaml", "messages:", "steps: { a: Go. }\nmessages:", "two/text/en.yaml:2:1: steps: is not supported"],
  ["two/start/deploy/a.yaml", "", "", `two/start/deploy/a.yaml:1:1: ${labFormatText.starterRepeated()}`],
  ["two/solution/app/main.js", "", "", "two/solution/app/main.js:1:1: is outside the editable directories"],
])("%s with %j as %j is refused", (file, from, to, message) => {
  expect(() => build({ ...PROJECT, [file]: (PROJECT[file] ?? "").replace(from, to) })).toThrow(message);
});

test("a bad day has the stage's customers unless it has its own", () => {
  const withCustomers = (own: string): Files => ({
    ...PROJECT,
    "one/lab.yaml": `${PROJECT["one/lab.yaml"]}customers: [{ name: regular, service: web }]\n`,
    "two/lab.yaml": PROJECT["two/lab.yaml"]!.replace("    schedules: 25", `    customers: [${own}]`),
  });
  const { play } = build(withCustomers("{ name: crowd, service: web }")).labs[2];
  const namesOn = (index: number) =>
    JSON.stringify(play.moves({ $day: index }, undefined as never)).match(/regular|crowd/g);
  expect(Object.fromEntries(play.days!.map(({ id }, index) => [id, namesOn(index)]))).toEqual({
    one: ["regular"],
    second: ["crowd"],
    zero: null,
  });
  expect(() => build(withCustomers("{ name: crowd, service: web, node: x }"))).toThrow(
    /two\/lab.yaml:7:\d+: days.second.customers\[0\].node/,
  );
});

test("a trial can play only some of the days", () => {
  const submission = { ...two.solution, files: without(two.solution.files, "deploy/b.yaml", "deploy/more/c.yaml") };
  const { findings, schedules } = trialGrader(two, undefined, () => ["one"]).grade(submission);
  expect([findings.filter(({ passed }) => !passed).map(({ id }) => id), schedules.run]).toEqual([["b"], 2]);
});

test("an inherited bad day must fit the stage's cluster", () => {
  const files = {
    ...PROJECT,
    "one/lab.yaml": PROJECT["one/lab.yaml"]!.replace("faults: [", "faults: [{ atSeconds: 1, crashNode: worker-2 }, "),
    "two/lab.yaml": `${PROJECT["two/lab.yaml"]}cluster: { workers: 1 }\n`,
  };
  expect(() => build(files)).toThrow(/two\/lab.yaml:3:1: continues: the inherited one does not fit .*"worker-2"/);
});
