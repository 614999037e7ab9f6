import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import Ajv from "ajv";
import { parseYaml } from "@workbook/engine";
import { expect, test } from "vitest";
import { grade } from "../grading/grade.ts";
import { compileLab, type CustomLab } from "./compile.ts";
import { LAB_SCHEMA_V1 } from "./upgrade/schema-v1.ts";
import { labFormatText } from "./text/catalog.ts";

const HEAD = "schema: workbook.lab/v1\nanswer: commands\n";
const PUBLISHED = new URL("../../static/schema/workbook.lab.v1.json", import.meta.url);

function checks(condition: string, more = ""): string {
  return `checks:\n  - id: one\n    title: One\n    conditions:\n      - { expected: it, ${condition} }\n${more}`;
}

const ANY = checks("object: pod/web");
const compiled = (text: string, task = "# Title\n\nDo it.\n") =>
  compileLab({ name: "test", definition: HEAD + text, task, start: {} });

function problem(text: string, task?: string): string {
  const result = compiled(text, task);
  return "problem" in result ? Object.values(result.problem).join(":") : "";
}

test("the published schema is current", async () => {
  const schema = { $schema: "http://json-schema.org/draft-07/schema#", title: "workbook.lab/v1", ...LAB_SCHEMA_V1 };
  await expect(`${JSON.stringify(schema, null, 2)}\n`).toMatchFileSnapshot(fileURLToPath(PUBLISHED));
});

test.each([
  [ANY, ""],
  ["", "lab.yaml:1:1:the field checks is required"],
  [`${ANY}    points: two\n`, 'lab.yaml:8:5:checks[0].points: expected a whole number, found "two"'],
  [`${ANY}    constructor: 1\n`, "lab.yaml:8:5:checks[0].constructor: unknown field; the fields are id, points"],
  [`${ANY}    when: soon\n`, "lab.yaml:8:5:checks[0].when: expected one of end, always"],
  [`${ANY}cluster: { workers: 5000 }\n`, "lab.yaml:8:12:cluster.workers: expected a number from 1 to 20"],
  [`${ANY}hints:\n`, "lab.yaml:8:1:hints: expected a list, found nothing"],
  ["checks: []\n", "lab.yaml:3:1:checks: expected 1 to 50 items"],
  [checks("object: web"), "lab.yaml:7:25:checks[0].conditions[0].object: expected a value such as deployment/web"],
  [checks("object: pod/web, command: ls"), "lab.yaml:7:9:checks[0].conditions[0]: expected exactly one of the fields"],
])("the compiler and a JSON Schema validator agree on %j", (text, message) => {
  expect(problem(text).slice(0, message.length || undefined)).toBe(message);
  const parsed = parseYaml(HEAD + text);
  const value = parsed.kind === "documents" ? parsed.documents[0]?.value : undefined;
  expect(new Ajv().validate(JSON.parse(readFileSync(PUBLISHED, "utf8")), value)).toBe(message === "");
});

const TIMED = `${ANY}durationSeconds: 20\n`;

test.each([
  [`${ANY}\tseed: 1\n`, /^lab.yaml:\d+:\d+:YAML does not parse/],
  [`${ANY}---\nseed: 1\n`, /expected one document/],
  [checks("object: deploymnt/web"), /^lab.yaml:7:25:.*unknown resource type "deploymnt"/],
  [checks("object: pod/web, cel: 'object.spec =='"), /^lab.yaml:7:42:.*CEL, at 1:\d+ of the expression/],
  [checks("object: pod/web, cel: 'stdout == 1'"), /undeclared reference to 'stdout'/],
  [checks("object: pod/web, cel: '1 + 1'"), /must evaluate to bool but got int/],
  [checks("object: pod/web, observed: 'the image'"), /observed: CEL/],
  [checks("object: pod/web, contains: x"), /contains: has no effect with object/],
  [checks("object: node/worker-1, namespace: shop"), /namespace: node has none/],
  [checks("objects: pods"), /needs the field cel/],
  [checks("traffic: users"), /unknown name "users"/],
  [`${ANY}    guard: true\n`, labFormatText.onlyGuards()],
  [`${ANY}    when: always\n`, /durationSeconds is required/],
  [`${ANY}    when: eventually\ndurationSeconds: 20\n`, /needs the field withinSeconds/],
  [`${ANY}${ANY.replace("checks:\n", "")}`, /^lab.yaml:8:5:checks\[1\].id: one is used twice/],
  [`${ANY}editable: [app.yaml]\n`, /there is no file start\/app.yaml/],
  [`${ANY}schedules: 3\n`, /needs a fault with jitterSeconds/],
  [`${TIMED}faults: [{ atSeconds: 1, says: x, crashNode: worker-3 }]\n`, /expected one of worker-1, worker-2/],
  [`${TIMED}faults: [{ atSeconds: 20, says: x, command: ls }]\n`, /durationSeconds of at least 21/],
])("%j is refused", (text, message) => {
  expect(problem(text)).toMatch(message);
});

test("the task needs a title", () => {
  expect(problem(ANY, "Do it.\n")).toMatch(/^task.md:1:1:expected a heading/);
});

/** Whether each check passes. */
function verdicts(text: string, rows: readonly string[], commands: readonly string[] = []): readonly boolean[] {
  const list = rows.map((row, index) => `  - { id: c${index}, title: C, ${row.replace("[{", "[{ expected: it,")} }\n`);
  expect(problem(`${text}checks:\n${list.join("")}`)).toBe("");
  const { lab } = compiled(`${text}checks:\n${list.join("")}`) as CustomLab;
  return grade(lab, { files: {}, answers: {}, commands }).findings.map(({ passed }) => passed);
}

test("always, eventually and never follow a node that crashes and returns", () => {
  const ready = `object: node/worker-1, cel: "object.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')"`;
  const run = "durationSeconds: 150\nfaults: [{ atSeconds: 1, forSeconds: 90, says: x, crashNode: worker-1 }]\n";
  const rows = [
    [`conditions: [{ ${ready} }]`, true],
    [`when: always, conditions: [{ ${ready} }]`, false],
    [`when: always, conditions: [{ ${ready.replace("worker-1", "worker-2")} }]`, true],
    [`when: eventually, withinSeconds: 10, conditions: [{ ${ready} }]`, false],
    [`when: eventually, withinSeconds: 140, conditions: [{ ${ready} }]`, true],
    [`when: never, conditions: [{ object: node/worker-1, cel: "has(object.spec.taints)" }]`, false],
    [`when: never, conditions: [{ object: node/worker-2, cel: "has(object.spec.taints)" }]`, true],
    [`when: never, conditions: [{ object: node/worker-2, cel: "object.spec.misspelled" }]`, false],
  ] as const;
  expect(
    verdicts(
      run,
      rows.map(([row]) => row),
    ),
  ).toEqual(rows.map(([, passes]) => passes));
});

test("cut and outside faults take effect", () => {
  const run = `cluster: { outside: [{ name: db, ip: 192.0.2.10, ports: [80] }] }
setUp:
  - kubectl run client --overrides='{"spec":{"nodeName":"worker-1"}}' --image=busybox:1.37 -- sleep 9999
durationSeconds: 70
faults:
  - { atSeconds: 1, says: x, cut: { from: worker-2/kubelet, to: control-plane } }
  - { atSeconds: 60, says: x, outside: { name: db, condition: down } }
`;
  const connects = "command: kubectl exec client -- nc -z -w 1 192.0.2.10 80";
  const rows = [
    `conditions: [{ object: node/worker-2, cel: "has(object.spec.taints)" }]`,
    `conditions: [{ ${connects} }]`,
  ];
  expect(verdicts(run, rows)).toEqual([true, false]);
  expect(verdicts(run.replace(/faults:[^]*/, ""), rows)).toEqual([false, true]);
});

test("a condition can expect a command to fail, and its commands leave the cluster alone", () => {
  const rows = [
    "conditions: [{ command: kubectl get pod web, fails: true, contains: NotFound }]",
    "conditions: [{ command: kubectl get nodes, fails: true }]",
    "conditions: [{ object: ns/shop, after: [kubectl create namespace shop] }]",
    "conditions: [{ object: ns/shop }]",
  ];
  expect(verdicts("", rows)).toEqual([true, false, true, false]);
});

test("a command that is missing or not simulated does not count as failing", () => {
  const rows = [
    "conditions: [{ command: kubctl get pod web, fails: true }]",
    "conditions: [{ command: kubctl get pods | grep web, fails: true }]",
    "conditions: [{ command: pushd /tmp, fails: true }]",
    "conditions: [{ command: kubctl, fails: true, contains: not found }]",
    "conditions: [{ command: kubectl get pod web, fails: true }]",
  ];
  expect(verdicts("", rows)).toEqual([false, false, false, true, true]);
});

test("an answer may grant only the privileges in mayUse", () => {
  const binding = ["kubectl create clusterrolebinding extra --clusterrole=cluster-admin --user=extra"];
  const rows = ["conditions: [{ object: clusterrolebinding/extra }]"];
  expect(verdicts("", rows, binding)).toEqual([false]);
  expect(verdicts("mayUse: [cluster-admin]\n", rows, binding)).toEqual([true]);
});

const keys = (count: number): string => Array.from({ length: count }, (_, index) => `k${index}: v`).join(", ");

test.each([
  [
    "50,000 keys",
    `${ANY}cluster: { nodes: { worker-1: { labels: { ${keys(50_000)} } } } }\n`,
    /^lab.yaml:8:\d+:.*100000 characters/,
  ],
  ["101 keys", checks(`objects: pods, cel: 'true', selector: { ${keys(101)} }`), /^lab.yaml:7:.*at most 100 fields/],
  ["20,000 replicas", `${ANY}setUp: [kubectl create deploy a --replicas=20000]\n`, /^lab.yaml:8:\d+:.*at most 300/],
  ["nested CEL", checks(`object: pod/a, cel: '${"(".repeat(900)}true${")".repeat(900)}'`), /^lab.yaml:7:.*32 levels/],
  ["long CEL", checks(`object: pod/a, cel: '${"!".repeat(20_000)}true'`), /^lab.yaml:7:.*2000 characters/],
  ["a long chain in CEL", checks(`object: pod/a, cel: '${"!".repeat(1900)}true'`), /^lab.yaml:7:.*32 levels/],
])("%s: refused with the position and the limit", (_, text, message) => {
  expect(problem(text)).toMatch(message);
});

test("too many replicas in a file of the lab are refused there", () => {
  const source = {
    name: "a",
    definition: HEAD + ANY,
    task: "# A\n\nB",
    start: { "a.yaml": "spec:\n  replicas: 20000\n" },
  };
  expect(compileLab(source)).toMatchObject({ problem: { file: "start/a.yaml", line: 2, column: 3 } });
});

test("an error of the apply is quoted by the first failed check only", () => {
  const second = checks("object: pod/other").replace("checks:\n", "").replace("id: one", "id: two");
  const definition = `schema: workbook.lab/v1\nanswer: files\neditable: [a.yaml]\n${ANY}${second}`;
  const files = { "a.yaml": "a: [" };
  const { lab } = compileLab({ name: "a", definition, task: "# A\n\nB", start: files }) as CustomLab;
  const { findings } = grade(lab, { files, answers: {}, commands: [] });
  expect(findings.map(({ facts }) => JSON.stringify(facts).includes("error parsing"))).toEqual([true, false]);
});
