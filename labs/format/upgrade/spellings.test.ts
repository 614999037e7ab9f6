import { expect, test } from "vitest";
import { record } from "@workbook/engine";
import { prepare } from "../../grading/grade.ts";
import { moved } from "../../grading/timeline.ts";
import { compileLab } from "../compile.ts";
import { forEachCase } from "../each.ts";
import { parseQuiz } from "../parse-quiz.ts";
import { upgradeLab } from "./spellings.ts";

function compile(scenario: string) {
  const definition = `schema: workbook.lab/v2
answer: predictions
setUp: [kubectl run web-0 --image=nginx:1.27 --labels=app=web, sleep 20]
durationSeconds: 3
predictions: [{ id: seen, kind: text }]
checks: [{ id: seen, prediction: seen }]
${scenario}`;
  const text = "predictions: { seen: { ask: What } }\nchecks: { seen: { title: Seen } }";
  return compileLab({ name: "a", definition, text, task: "# A\n\nPredict.", start: {} });
}

const RELEASED = `faults:
  - { atSeconds: 0, inject: [{ kind: kill, process: <nodeOf/web>/kubelet }] }
  - { atSeconds: 1, command: kubectl label pod <podOf/web> hit=yes }
runs:
  - each: { hit: [{ play: scenario }, { stop: [worker-1/kube-proxy] }] }
    steps:
      - <value>
      - echo <pod/<podOf/web>> $(kubectl get pods -l <id> -o name)
      - { observe: seen, cel: stdout }`;

const CURRENT = `faults:
  - { atSeconds: 0, steps: [{ stop: [<<nodeOf/web>>/kube*t] }] }
  - { atSeconds: 1, steps: [{ background: kubectl label pod <<podOf/web>> hit=yes }] }
runs:
  - each: { hit: [{ play: scenario }, { restart: ["*/kubelet"] }, { waitMillis: 5 }] }
    steps:
      - <<value>>
      - command: echo <<pod/<<podOf/web>>>> $(kubectl get pods -l <<id>> -o name)
      - { observe: seen, cel: stdout }`;

test.each(Object.entries({ RELEASED, CURRENT }))("a teacher's lab can use the %s spellings", (_, scenario) => {
  const compiled = compile(scenario);
  if ("problem" in compiled) throw new Error(compiled.problem.message);
  const { start, truth } = prepare(compiled.lab);
  expect(truth["seen"]).toMatch(/^10\.[\d.]+ pod\/web-0$/);
  const inputsOf = (move) => record(moved(start, move)).inputs.slice(record(start).inputs.length);
  expect(compiled.lab.play.moves({}, start).map(inputsOf)).toMatchObject([
    [{ fault: { kind: "kill", process: expect.stringMatching(/^worker-\d\/kubelet$/) } }],
    [{ line: "kubectl label pod web-0 hit=yes" }],
  ]);
});

test.each(["sleep 5", "{ command: ls }", "{ path: a }"])("a fault cannot have the step %s", (step) => {
  expect(compile(`faults: [{ atSeconds: 0, steps: [${step}] }]`)).toMatchObject({ problem: { line: 7 } });
});

test("single brackets keep their released meaning", () => {
  const each = { h1: { port: 80, list: ["a", "<id>"] } };
  const conditions = [{ each, field: "<port>", "<id>": ["<list>", "<port>", "=<list>", "<<id>><p>"] }];
  expect(upgradeLab({ checks: [{ conditions }] }).checks[0].conditions).toEqual([
    { field: "80", "<id>": ["a", "h1", 80, "=a,<id>", "<h1><p>"] },
  ]);
});

test.each([
  [{ steps: ["ping <node/a> <<pod/b>> <b>", "cat <<podOf/a>"] }, ["ping <<node/a>> <<pod/b>> <b>", "cat <<<podOf/a>>"]],
  [{ steps: ["<pod/<podOf/a>>", "<<pod/<podOf/a>>>", "<<pod/<<podOf/a>>>>"] }, Array(3).fill("<<pod/<<podOf/a>>>>")],
  [{ steps: [{ command: "echo <pod/a> <podOf/a/1>" }] }, [{ command: "echo <pod/a> <<podOf/a/1>>" }]],
  [{ each: ["pod/a"], steps: ["echo <id>", "ping <<id>>"] }, ["echo pod/a", "ping <<pod/a>>"]],
  [{ each: ["a"], steps: ["ping <pod/<<id>>>"] }, ["ping <<pod/a>>"]],
  [{ each: { a: "<pod/a>" }, steps: ["ping <<value>>"] }, ["ping <<pod/a>>"]],
])("the run %j has the steps %j", (run, steps) => {
  expect(upgradeLab({ runs: [run] }).runs.flatMap(forEachCase)).toEqual([{ steps }]);
});

test("the pin of a lab covers it as it is written", () => {
  expect(compile(RELEASED).lab.rules).toMatchObject({
    faults: [{ inject: [{ process: "<nodeOf/web>/kubelet" }] }, { command: expect.stringContaining(" <podOf/web> ") }],
    runs: [{ each: { hit: expect.any(Array) } }],
  });
});

test("an error after a run with single brackets names its own line", () => {
  const runs = `runs:
  - { each: [a, b, c], steps: [echo <id>] }
  - steps: [{ observe: seen }]`;
  expect(compile(runs)).toMatchObject({ problem: { line: 9, message: expect.stringContaining("runs[1].steps[0]") } });
});

test("an older option of a picture becomes a fact, or an error if it has the wrong type", () => {
  const withLook = (look: string) =>
    compile(`picture: { view: trials, diagnosis: true, trials: [{ command: "false", look: ${look} }] }
runs: [{ steps: [date, { observe: seen, cel: stdout }] }]`);
  expect(withLook("date").lab.picture).toEqual({
    view: "trials",
    trials: [{ command: "false" }],
    facts: { 0: expect.objectContaining({ look: "date", hides: ["trial 1"] }) },
  });
  expect(withLook("5")).toMatchObject({ problem: { line: 7, message: expect.stringContaining("trials[0].look") } });
});

test("a teacher's quiz is converted too, and its pin covers it as it is written", () => {
  const definition =
    "q: { kind: command, run: { setup: [echo <pod/a>] }, prints: [a], right: [echo <podOf/a>], wrong: [ls] }";
  const text = "title: T\nquiz: { q: { stem: Q., explanations: { right: R., wrong: W. } } }";
  expect(parseQuiz("custom/a", { definition, text }).quiz).toMatchObject({
    runs: { q: { setup: ["echo <<pod/a>>"], task: { right: ["echo <<podOf/a>>"] } } },
    writtenRuns: { q: { setup: ["echo <pod/a>"], task: { right: ["echo <podOf/a>"] } } },
  });
});

test("a number keeps its type in a run's step, and is text in a condition", () => {
  expect(forEachCase({ each: [3], steps: [{ apply: { replicas: "<<id>>" } }] })).toEqual([
    { steps: [{ apply: { replicas: 3 } }] },
  ]);
  expect(forEachCase({ each: [3], matches: "<<id>>" })).toEqual([{ matches: "3" }]);
});
