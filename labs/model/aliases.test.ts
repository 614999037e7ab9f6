import { expect, test } from "vitest";
import { prepare } from "../grading/grade.ts";
import { compileLab } from "../format/compile.ts";
import { forEachCase } from "../format/each.ts";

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
  expect(compiled.lab.play.moves({}, start).map((move) => [move.faults(start), move.commands?.(start)])).toEqual([
    [[{ kind: "kill", process: expect.stringMatching(/^worker-\d\/kubelet$/) }], []],
    [[], ["kubectl label pod web-0 hit=yes"]],
  ]);
});

test.each(["sleep 5", "{ command: ls }", "{ path: a }"])("a fault cannot have the step %s", (step) => {
  expect(compile(`faults: [{ atSeconds: 0, steps: [${step}] }]`)).toMatchObject({ problem: { line: 7 } });
});

test("single brackets keep their released meaning", () => {
  const each = { h1: { port: 80, list: ["a", "<id>"] } };
  expect(forEachCase({ each, field: "<port>", "<id>": ["<list>", "<port>", "=<list>", "<<id>><p>"] })).toEqual([
    { field: "80", "<id>": ["a", "h1", 80, "=a,<id>", "<h1><p>"] },
  ]);
});

test("a number keeps its type in a run's step, and is text in a condition", () => {
  expect(forEachCase({ each: [3], steps: [{ apply: { replicas: "<<id>>" } }] })).toEqual([
    { steps: [{ apply: { replicas: 3 } }] },
  ]);
  expect(forEachCase({ each: [3], matches: "<<id>>" })).toEqual([{ matches: "3" }]);
});
