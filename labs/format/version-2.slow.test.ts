import { describe, expect, test } from "vitest";
import { podOn } from "../checks/network/node-commands.ts";

import { grade, startOf } from "../grading/grade.ts";
import { truthOf } from "../grading/truth.ts";
import type { Submission } from "../model/lab.ts";
import { trialGrader } from "../verify/trial-grader.ts";
import { sentenceOf, wordsWith } from "../text/lookup.ts";
import { CASES_SCHEMA, parseCases } from "./cases.ts";
import { compileLab } from "./compile.ts";
import { applyDiff, splitCommands } from "./edits.ts";
import { parseChapter } from "./parse-chapter.ts";
import { LAB_SCHEMA_V2, TEXT_SCHEMA } from "./schema/schema.ts";
import { labFormatText } from "./text/catalog.ts";

const DEFINITION = `schema: workbook.lab/v2
answer: commands
setUp: [kubectl create deployment web --image=nginx:1.27, sleep 20]
mayChange: [Deployment default/web]
predictions:
  - { id: owner, kind: choice, options: [deployment, replica-set], answer: replica-set }
  - { id: pods, kind: number, unit: count }
runs:
  - steps:
      - kubectl delete pods --all
      - kubectl get pods -o name
      - { observe: pods, cel: 'size(stdout.split("\\n"))' }
checks:
  - { id: owner, prediction: owner }
  - { id: pods, prediction: pods }
  - id: scaled
    conditions: [{ object: deploy/web, field: spec.replicas, equals: 3 }]
`;

const TEXT = `predictions:
  owner: { ask: "Which object owns the Pod?", options: { deployment: The Deployment, replica-set: A ReplicaSet } }
  pods: { ask: "How many Pods are there after you delete it?" }
checks:
  owner: { title: The owner }
  pods: { title: The number }
  scaled: { title: Three replicas }
messages:
  scaled: { expected: 3 replicas }
`;

const TASK = "# Scale\n\nScale web.";
const RIGHT = {
  files: {},
  answers: { owner: "replica-set", pods: 1 },
  commands: ["kubectl scale deploy web --replicas=3"],
};

function compiled(definition = DEFINITION, text = TEXT) {
  return compileLab({ name: "scale", definition, text, task: TASK, start: {} });
}

function custom() {
  const result = compiled();
  if ("problem" in result) throw new Error(result.problem.message);
  return result;
}

function failures(submission: Submission) {
  const lab = custom();
  const failed = grade(lab.lab, submission).findings.filter(({ passed }) => !passed);
  return failed
    .map((one) => sentenceOf(lab.lab.id, one, wordsWith([lab])))
    .map((one) => `${one.expected} | ${one.observed}`);
}

test("a teacher's predictions are compared with a stated answer and with a CEL expression", () => {
  expect(failures(RIGHT)).toEqual([]);
  expect(failures({ files: {}, answers: { owner: "deployment", pods: 0 }, commands: [] })).toEqual([
    "A ReplicaSet | you answered The Deployment",
    "1 | you answered 0",
    "3 replicas | 1",
  ]);
});

test.each([
  ["answer: replica-set", "answer: pod", 'lab.yaml:6: predictions[0].answer: unknown name "pod"'],
  [", answer: replica-set", "", `lab.yaml:6: predictions[0]: ${labFormatText.needsAnswer()}`],
  [", unit: count", "", "lab.yaml:7: predictions[1]: the field unit is required with number"],
  ["observe: pods", "observe: pod", 'lab.yaml:12: runs[0].steps[2].observe: unknown name "pod"'],
  ["size(stdout", "size(output", "lab.yaml:12: runs[0].steps[2].cel: CEL, at 1:6"],
  [
    "prediction: pods",
    "prediction: pods, accepted: [one]",
    "lab.yaml:15: checks[1].accepted: has no effect with number",
  ],
  ["prediction: pods", "code: true", "lab.yaml:7: predictions[1]: needs a check"],
  [
    "conditions: [{ object: deploy/web, field: spec.replicas, equals: 3 }]",
    "code: true",
    "lab.yaml:17: checks[2].code: needs a checks.ts",
  ],
  [", equals: 3", "", `lab.yaml:17: checks[2].conditions[0].field: ${labFormatText.needsOneTest()}`],
  ["equals: 3", "matches: '(3'", "lab.yaml:17: checks[2].conditions[0].matches: Invalid regular expression"],
  ["equals: 3", "equals: 3, cel: 'true'", "lab.yaml:17: checks[2].conditions[0].cel: has no effect with field"],
  ["equals: 3", "equals: 3, message: other", "text/en.yaml:8: messages: needs an entry for other"],
  [
    "answer: commands",
    "answer: commands\ncluster: { etcd: { members: 1000 } }",
    "lab.yaml:3: cluster.etcd.members: expected a number from 1 to 9",
  ],
  [
    "answer: commands",
    "answer: commands\ncluster: { nodeGroups: [{ name: a, min: 0, max: 5000 }] }",
    "lab.yaml:3: cluster.nodeGroups[0].max: expected a number from 1 to 20",
  ],
  [
    "  - steps:\n",
    `  - each: [${Array.from({ length: 50 }, (_, id) => `a${id}`).join()}]\n    steps:\n      - { observe: pods, cel: "1", each: [${"a,".repeat(49)}a] }\n`,
    "runs: repeat to 2650 steps; the limit is 2000",
  ],
  ["id: scaled", "id: three", 'text/en.yaml:7: checks.scaled: unknown name "scaled"'],
])("%s → %s is refused with its position", (from, to, expected) => {
  const result = compiled(DEFINITION.replace(from, to));
  const { file, line, message } = "problem" in result ? result.problem : { file: "", line: 0, message: "accepted" };
  expect(`${file}:${line}: ${message}`).toContain(expected);
});

describe("each", () => {
  const withRuns = (runs: string) =>
    DEFINITION.replace(/runs:[^]*checks:/, `runs:\n${runs}\nchecks:`)
      .replace("sleep 20]", "kubectl run a --image=busybox:1.37 -- sleep 99, sleep 20]")
      .replace("kind: number, unit: count", "kind: table, rows: [x, z], columns: [{ id: c, kind: text }]");

  function truth(runs: string) {
    const result = compiled(withRuns(runs));
    if ("problem" in result) return `${result.problem.line}: ${result.problem.message}`;
    return trialGrader(result.lab, []).prepared.truth["pods"];
  }

  test("repeats a run, with a value that stands for several steps or for none", () => {
    const runs = `  - each: { x: [echo <id>, { show: ls }, echo two], z: [] }
    steps: [echo one, <value>, { observe: pods/<id>/c, cel: 'results.map(r, r.stdout).join(" ")' }]`;
    expect(truth(runs)).toEqual({ x: { c: "one x two" }, z: { c: "one" } });
  });

  test("repeats an observation, which sees packets and the owners of their addresses", () => {
    const runs = `  - steps:
      - kubectl exec a -- ping -c 1 <node/worker-1>
      - observe: pods/<id>/c
        each: { x: { kind: echo-request }, z: { kind: echo-reply } }
        cel: packets.filter(p, p.kind == "<kind>")[0].to`;
    expect(truth(runs)).toEqual({ x: { c: "node/worker-1" }, z: { c: "pod/a" } });
  });

  test.each([
    ["{ each: { x: { a: ls }, z: {} }, steps: [<a>] }", "9: runs[0].steps[0]: every case needs this value"],
    ["{ each: { x: [{ sow: ls }] }, steps: [<value>] }", "9: runs[0].steps[0]: "],
    ["{ each: { x: '1 +' }, steps: [{ observe: pods, cel: <value> }] }", "9: runs[0].steps[0].cel: CEL"],
    ["{ steps: [{ show: ls, each: [x] }] }", "9: runs[0].steps[0].each: needs the field observe"],
  ])("%s is refused", (run, expected) => {
    expect(truth(`  - ${run}`)).toContain(expected);
  });

  test("repeats a condition, and reports the first case that fails", () => {
    const result = compiled(
      DEFINITION.replace(/conditions: .*/, "conditions: [{ each: [3, 4, 5], command: echo <id>, contains: '3' }]"),
    );
    if ("problem" in result) throw new Error(result.problem.message);
    expect(grade(result.lab, RIGHT).findings.at(-1)?.facts).toMatchObject({ found: "4" });
  });
});

test.each([
  ["routers: 2, without: [nat, vxlan]", [], []],
  ["routers: 0", [], ["3 replicas | the ping from a to b has a TTL of 62"]],
  [
    "without: [nat]",
    ["-t nat -I POSTROUTING -p icmp -j MASQUERADE"],
    ["3 replicas | worker-1 rewrites an address of the ping from a"],
  ],
  ["without: []", ["-I FORWARD -p icmp -j DROP"], ["3 replicas | a ping from a does not reach b"]],
])("a ping with %s, after the rules %j", (fields, rules, expected) => {
  const pods = [podOn("worker-1", "a"), podOn("worker-2", "b"), "sleep 20"];
  const after = [...pods, ...rules.map((rule) => `ssh worker-1 iptables ${rule}`)];
  const condition = `{ ping: { from: default/a, to: default/b, ${fields} }, after: ${JSON.stringify(after)} }`;
  const lab = compiled(DEFINITION.replace(/conditions: .*/, `conditions: [${condition}]`));
  if ("problem" in lab) throw new Error(lab.problem.message);
  const failed = grade(lab.lab, RIGHT).findings.filter(({ passed }) => !passed);
  const sentences = failed.map((one) => sentenceOf(lab.lab.id, one, wordsWith([lab])));
  expect(sentences.map((one) => `${one.expected} | ${one.observed}`)).toEqual(expected);
});

describe("a lab about the whole cluster", () => {
  const definition = `schema: workbook.lab/v2
answer: commands
reducedCluster: true
setUp: [kubectl create deployment web --image=nginx:1.27 --replicas=2, sleep 20]
mayChange: anything
settleSeconds: 30
settledWhen: ready.web == 2
predictions:
  - { id: steps, kind: order, steps: [bound, created] }
  - { id: time, kind: number, unit: s }
  - id: facts
    kind: table
    rows: [who, old, unbound, stated]
    columns: [{ id: is, kind: text }]
    answer: { stated: { is: given } }
runs:
  - steps:
      - kubectl delete pod <podOf/web> --wait=false
      - { observe: time, timeUntil: '!cluster.pods.exists(p, p.metadata.name == "<podOf/web>") && ready.web == 2' }
      - observe: steps
        order: { bound: event.facts.verb == "create binding", created: event.verb == "create" && event.kind == "Pod" }
      - { observe: facts/who/is, last: event.verb == "create binding", cel: event.user }
  - start: [kubectl scale deployment web --replicas=1, sleep 10]
    steps:
      - stop: [control-plane/kube-scheduler]
      - kubectl scale deployment web --replicas=3
      - { until: size(cluster.pods) == 3, limitSeconds: 10 }
      - { observe: facts/old/is, cel: size(before.pods) }
      - { observe: facts/unbound/is, cel: 'size(cluster.pods.filter(p, !has(p.spec.nodeName)))' }
checks:
  - { id: steps, prediction: steps }
  - { id: time, prediction: time }
  - { id: facts, prediction: facts }
  - id: served
    conditions:
      - { holds: 'commands.exists(c, c.stdout.contains("exposed"))', observed: size(commands), phrase: typed }
      - endpoints: { service: web, pods: 2 }
      - unexposed: web
diagnoses:
  - { checks: [served], message: deleted, holds: 'events.exists(e, e.verb == "delete" && e.kind == "Deployment")' }
`;
  const text = `checks: { steps: { title: A }, time: { title: B }, facts: { title: C }, served: { title: D } }
predictions: { steps: { ask: A }, time: { ask: B }, facts: { ask: C } }
messages: { served: { expected: a Service }, deleted: { expected: web, observed: it was deleted } }
phrases: { typed: "none of {found} commands" }
`;
  const lab = () => {
    const result = compiled(definition, text);
    if ("problem" in result) throw new Error(result.problem.message);
    return result;
  };

  test("observes events, objects and times", () => {
    expect(truthOf(lab().lab, startOf(lab().lab))).toEqual({
      steps: ["created", "bound"],
      time: expect.toSatisfy((seconds) => seconds > 0 && seconds < 5),
      facts: { who: { is: "system:kube-scheduler" }, old: { is: 1 }, unbound: { is: 2 }, stated: { is: "given" } },
    });
  });

  test.each([
    ["kubectl expose deployment web --port=80", ""],
    ["kubectl get pods", "none of 1 commands"],
    ["kubectl expose deployment web --port=80 --selector=app=other", "no endpoints"],
    ["kubectl expose deployment web --port=80 --type=NodePort", "web"],
    ["kubectl delete deployment web", "it was deleted"],
  ])("%s", (command, observed) => {
    const own = lab();
    const finding = grade(own.lab, { files: {}, answers: {}, commands: [`${command}; sleep 1`] }).findings.at(-1)!;
    expect(sentenceOf(own.lab.id, finding, wordsWith([own])).observed).toBe(observed);
  });

  test.each([
    ["size(before.pods)", "size(before.pots)", 'unknown resource type "pots"'],
    ['last: event.verb == "create binding", ', "", "CEL, at 1:1"],
    [", limitSeconds: 10", "", labFormatText.untilAndLimit()],
    ["phrase: typed", "phrase: other", "needs an entry for other"],
    ["checks: [served]", "checks: [serve]", 'unknown name "serve"'],
    ["settleSeconds: 30\n", "", "needs the field settleSeconds"],
  ])("%s → %s is refused", (from, to, message) => {
    expect(compiled(definition.replace(from, to), text)).toMatchObject({
      problem: { message: expect.stringContaining(message) },
    });
  });
});

describe("cases.yaml", () => {
  const lab = () => ({ ...custom().lab, solution: RIGHT });

  test("changes only what it names", () => {
    const source = `wrong:
  two:
    edits:
      commands.sh: |
        +kubectl scale deploy web --replicas=2
    answers: { pods: null }
    fails: scaled
`;
    expect(parseCases(lab(), source)).toMatchObject({
      cases: {
        mistakes: [
          {
            refusedBy: "scaled",
            reason: "scaled",
            submission: {
              answers: { owner: "replica-set" },
              commands: [...RIGHT.commands, expect.stringMatching(/=2$/)],
            },
          },
        ],
      },
    });
  });

  test("an edit that no longer fits the solution is an error", () => {
    const source = "right:\n  other:\n    edits:\n      commands.sh: |\n        -kubectl get pods\n";
    expect(parseCases(lab(), source)).toMatchObject({
      problem: { line: 4, message: expect.stringContaining("does not have") },
    });
  });
});

test.each([
  ["-b\n+x\n", { text: "a\nx\nc\na\n" }],
  ["@@\n c\n-a\n@@\n-b\n", { text: "a\nc\n" }],
  ["+d\n", { text: "a\nb\nc\na\nd\n" }],
  ["-a\n", { message: expect.stringContaining("twice") }],
  ["b\n", { message: expect.stringContaining("expected -, + or a space") }],
])("the diff %j", (diff, result) => {
  expect(applyDiff("a\nb\nc\na\n", diff)).toEqual(result);
});

test("a script is split into whole commands", () => {
  const commands = ["cat > a <<EOF\n# kept\nEOF", "for n in 1; do\n  echo $n\ndone", "ls"];
  expect(splitCommands(`# left out\n\n${commands.join("\n")}\n`)).toEqual(commands);
});

describe("a chapter's directory", () => {
  const files = {
    "quiz.yaml": "first: { source: https://kubernetes.io/, options: [a, b], right: a }",
    "misconceptions.yaml": "{}",
    "text/en.yaml": "{ title: One, quiz: {}, misconceptions: {} }",
    "scale/lab.yaml": DEFINITION,
    "scale/task.md": TASK,
    "scale/text/en.yaml": TEXT,
    "scale/solution/commands.sh": `${RIGHT.commands[0]}\n`,
    "scale/solution/answers.yaml": "{ owner: replica-set, pods: 1 }",
  };

  test("has the labs that are in it", () => {
    expect(parseChapter("one", files).definition.labs).toMatchObject([{ id: "one/scale", solution: RIGHT }]);
  });

  test.each([
    ["quiz.yaml", files["quiz.yaml"].replace("right: a", "right: c"), 'one/quiz.yaml:1:1: first: unknown name "c"'],
    ["scale/solution/web.yaml", "", "one/scale/solution/web.yaml:1:1: is not listed under editable"],
    ["other/task.md", TASK, "one/other/lab.yaml:1:1: this file is missing"],
  ])("names a mistake in %s", (file, text, message) => {
    expect(() => parseChapter("one", { ...files, [file]: text })).toThrow(message);
  });
});

test.each([
  [
    "workbook.lab.v2",
    { ...LAB_SCHEMA_V2, allOf: [{ properties: { picture: { $ref: "workbook.lab.v2.picture.json" } } }] },
  ],
  ["workbook.lab.v2.text", TEXT_SCHEMA],
  ["workbook.lab.v2.cases", CASES_SCHEMA],
])("static/schema/%s.json is the schema in the code", async (name, schema) => {
  const text = `${JSON.stringify({ $schema: "http://json-schema.org/draft-07/schema#", title: name, ...schema })}\n`;
  await expect(text).toMatchFileSnapshot(`../../static/schema/${name}.json`);
});

test("a flow of the cluster waits for its Service, and counts the requests that the answer's commands lose", () => {
  const definition = `schema: workbook.lab/v2
answer: commands
cluster:
  workers: 1
  flows:
    - name: users
      to: { serviceIp: 10.96.0.80 }
      exchange: { kind: http, port: 80, path: / }
      ratePerSecond: 20
      waitsForBackends: true
setUp:
  - kubectl create deployment web --image=nginx:1.27
  - sleep 20
  - kubectl create service clusterip web --tcp=80 --clusterip=10.96.0.80
  - sleep 2
checks:
  - { id: served, conditions: [{ traffic: users, cel: requests > 0 && failed == 0 }] }
`;
  const text = "checks: { served: { title: Served } }\nmessages: { served: { expected: no failure } }\n";
  const passes = (source: string, ...commands: string[]) => {
    const result = compiled(source, text);
    if ("problem" in result) throw new Error(result.problem.message);
    return grade(result.lab, { files: {}, answers: {}, commands }).passed;
  };
  expect(passes(definition)).toBe(true);
  expect(passes(definition, "kubectl delete pods --all", "sleep 10")).toBe(false);
  expect(passes(definition.replace("waitsForBackends: true", ""))).toBe(false);
});
