import { exec, view, type World } from "@workbook/engine";
import { compileLab, grade, type Lab, labOf, prepare, starterOf, type Submission } from "@workbook/labs";
import { describe, expect, test } from "vitest";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import { startLocal } from "../../../worker/local.ts";
import { checkedDrawing } from "./checked.ts";
import { beginIn, requestFor } from "../../../../test/labs/drawn-report.ts";
import { liveDrawing } from "./live.ts";
import type { RequestsContent } from "../../drawings/traffic/requests/model.ts";
import type { TrialsContent } from "../../drawings/security/trials/model.ts";

const dataOf = (drawing: LabDrawing | undefined) => drawing?.snapshot.pictures[0] as TrialsContent;
const typed = (...commands: string[]): Submission => ({ files: {}, answers: {}, commands });

function checked(lab: Lab, submission: Submission) {
  const prepared = prepare(lab);
  const request = (answer: Submission) => requestFor(lab, answer, grade(lab, answer, { prepared }));
  const own = request(submission);
  const starterFailure = own.failure === undefined ? request(starterOf(lab)).failure : undefined;
  return checkedDrawing(lab, beginIn(lab, prepared), { ...own, starterFailure });
}

function compiled(conditions: string, more = "") {
  const definition = `schema: workbook.lab/v2\nanswer: commands\n${more}\nchecks:\n  - id: one\n    conditions: [${conditions}]\n`;
  const text = "checks: { one: { title: One } }\nmessages: { one: { expected: it } }\n";
  return compileLab({ name: "test", definition, text, task: "# A\n\nB", start: {} });
}

function teachersLab(conditions: string, more = ""): Lab {
  const result = compiled(conditions, more);
  if ("problem" in result) throw new Error(result.problem.message);
  return result.lab;
}

describe("a teacher's lab", () => {
  const WEB = "setUp: [kubectl create deployment web --image=nginx:1.27, sleep 20]\ndurationSeconds: 5";

  test("gets links from endpoints, and a request from curl", () => {
    const request =
      "{ command: 'ssh worker-1 curl -s -m 1 $(kubectl get service web -o jsonpath={.spec.clusterIP})', contains: Welcome }";
    const lab = teachersLab(`{ endpoints: { service: web, pods: 1 } }, ${request}`, WEB);
    const result = checked(lab, typed("kubectl expose deployment web --port=80"));
    if (result?.kind !== "passed") throw new Error("the repair is not drawn");
    const [before, after] = [result.before, result.after].map(
      ({ snapshot }) => snapshot.pictures[0] as RequestsContent,
    );
    expect(before.lanes).toMatchObject([{ fault: { kind: "noService", at: "web" } }]);
    expect(after.services).toMatchObject([{ links: [{ backend: "web", percent: 100, isListening: true }] }]);
    expect(after.lanes).toMatchObject([{ reply: { hasPassed: true, text: "Welcome to nginx!" } }]);
    expect([result.before.measure?.count, result.after.measure?.count]).toEqual([0, 1]);
  });

  test("gets a stream from traffic, with the engine's count", () => {
    const lab = teachersLab(
      "{ traffic: users }",
      "setUp: [kubectl create deployment web --image=nginx:1.27, kubectl expose deployment web --port=80 --target-port=81, sleep 20]\ndurationSeconds: 5\ntraffic: [{ name: users, service: web, port: 80 }]",
    );
    const result = checked(lab, typed());
    const measure = result?.kind === "failed" ? result.drawing.measure : undefined;
    expect(measure).toMatchObject({ kind: "lost", count: measure?.total });
    expect(measure?.total).toBeGreaterThan(40);
  });

  const ROLLOUT = "[kubectl rollout restart deployment/web, sleep 20]";

  test.each([
    ["its check", `{ after: ${ROLLOUT}, endpoints: { service: web, pods: 1 } }`, ""],
    [
      "its check, beside the older `rehearsals`",
      `{ after: ${ROLLOUT}, endpoints: { service: web, pods: 1 } }`,
      ", rehearsals: [[date]]",
    ],
  ])("draws the rollout of %s", (_, condition, option) => {
    const picture = `picture: { view: requests, apps: [{ name: web }], requests: [{ service: web, to: web }]${option} }`;
    const lab = teachersLab(
      condition,
      `${WEB}
${picture}`,
    );
    const result = checked(lab, typed("kubectl expose $(kubectl get replicasets -o name) --name=web --port=80"));
    expect(result?.kind === "failed" && result.drawing.snapshot.pictures[0]).toMatchObject({
      rehearsal: "kubectl rollout restart deployment/web",
      lanes: [{ fault: { kind: "selector", at: "web" } }],
    });
  });

  test("can ask for an outage, whose picture is that of a pass", () => {
    const lab = teachersLab(
      "{ object: deployment/web, absent: true }",
      `${WEB}\nmayChange: anything\npicture: { view: apps, apps: [{ name: web }] }`,
    );
    expect(checked(lab, typed())).toMatchObject({ kind: "failed", drawing: { showsTrouble: false } });
    expect(checked(lab, typed("kubectl delete deployment web"))).toMatchObject({
      before: { measure: { count: 1 } },
      after: { showsTrouble: true, measure: { count: 0 } },
    });
  });

  test("gets barriers from permissions, and the one that a role wrongly opens is named", () => {
    const canList = "{ command: kubectl auth can-i list pods --as=anna, matches: yes }";
    const lab = teachersLab(`${canList}, { permissions: { only: [{ verbs: [list] }] } }`);
    const role = "kubectl create role reader --verb=list,delete --resource=pods";
    const result = checked(lab, typed(role, "kubectl create rolebinding reader --role=reader --user=anna"));
    expect(dataOf(result?.kind === "failed" ? result.drawing : undefined).trials).toMatchObject([
      { from: { name: "anna" }, label: "list pods", mustPass: true, outcome: "passed", isGood: true },
      { from: { name: "anna" }, label: "delete pods", mustPass: false, outcome: "passed", isGood: false },
    ]);
  });

  test("has no picture if no condition can be drawn, or if it names its views", () => {
    expect(teachersLab("{ object: configmap/a }").picture).toBeUndefined();
    expect(teachersLab("{ serves: web, matches: a }", "views: [pod]").picture).toBeUndefined();
  });

  test("keeps its picture out of the rules that a lock file pins", () => {
    expect(teachersLab("{ serves: web, matches: a }", "picture: none").rules).toEqual(
      teachersLab("{ serves: web, matches: a }").rules,
    );
  });

  test.each([
    ["{ view: apps }", "the field apps is required"],
    ["{ view: apps, apps: [{ name: a }], trial: [] }", "picture.trial: unknown field"],
    [
      "{ view: requests, apps: [{ name: a }], requests: [{ command: ls, to: b }] }",
      'picture.requests[0].to: unknown name "b"',
    ],
    ["{ view: apps, apps: [{ name: a, parts: [{ kind: file }] }] }", "the field command is required"],
    ["{ view: trials, trials: [{ command: ls, matches: '(' }] }", "picture.trials[0].matches: Invalid regular"],
    ["{ view: nodes, apps: [{ name: a }], traffic: b }", 'picture.traffic: unknown name "b"'],
    [
      "{ view: machine, node: a, parts: [{ label: a, command: ls, matches: '(' }] }",
      "picture.parts[0].matches: Invalid",
    ],
    ["{ view: pie }", "picture.view: expected one of"],
  ])("is refused with the picture %s", (picture, message) => {
    expect(compiled("{ serves: web, matches: a }", `picture: ${picture}`)).toMatchObject({
      problem: { line: 3, message: expect.stringContaining(message) },
    });
  });
});

test("each connection has the outcome that nc has in the same cluster", () => {
  const lab = labOf("isolation/repair-a-policy")!;
  const { start } = prepare(lab);
  const { trials } = dataOf(liveDrawing(lab, [start]));
  const ip = view(start).pods.find(({ name }) => name === "api")?.ip;
  const opens = trials.map(
    ({ from, label }) =>
      exec(start, `kubectl exec -n ${from.namespace} ${from.name} -- nc -z -w 1 ${ip} ${label.slice(1)}`).exitCode ===
      0,
  );
  expect(trials.map(({ outcome }) => outcome)).toEqual(opens.map((isOpen) => (isOpen ? "passed" : "stopped")));
  expect(trials.map(({ isGood }) => isGood)).toEqual([false, true, true, false, false, false]);
});

test("the live picture follows the time control, works from inside a container, and leaves no trace", async () => {
  const session = startLocal("isolation/repair-a-policy");
  const outcomes = async () => {
    const result = await session.picture([]);
    return dataOf(JSON.parse(result.kind === "data" ? result.json : "null")).trials.map(({ outcome }) => outcome);
  };
  const first = await outcomes();
  session.skip("second");
  for (const line of ["kubectl delete networkpolicy api -n shop", "kubectl exec -it -n shop api -- sh"]) {
    session.command(line);
    session.pass(3000);
  }
  expect(session.state().frame?.prompt).toBeDefined();
  const recording = await session.recording();
  expect(new Set(await outcomes())).toEqual(new Set(["passed"]));
  expect(await session.recording()).toBe(recording);
  session.seek(0);
  expect(await outcomes()).toEqual(first);
});

describe("a failed check shows its cause", () => {
  const failed = (id: string, submission: (lab: Lab) => Submission) => {
    const lab = labOf(id)!;
    const result = checked(lab, submission(lab));
    return dataOf(result?.kind === "failed" ? result.drawing : undefined);
  };

  test("in a policy's rules", () => {
    const { trials } = failed("isolation/repair-a-policy", (lab) => {
      const edited = Object.entries(starterOf(lab).files).map(([path, text]) => [
        path,
        text.replace("port: 80", "port: 81"),
      ]);
      return { ...typed(), files: Object.fromEntries(edited) };
    });
    expect(trials[0].sign?.rules.map((terms) => terms.map(({ text }) => text))).toEqual([
      ["shop", "app=frontend", ":81"],
      ["monitoring", "", ""],
      ["shop", "app=prometheus", ""],
    ]);
  });
});

test("a picture keeps its outcomes hidden until the learner has applied a policy", () => {
  const lab = labOf("api-server/only-from-registry")!;
  const { start } = prepare(lab);
  const outcomesIn = (world: World) => new Set(dataOf(liveDrawing(lab, [world])).trials.map(({ outcome }) => outcome));
  expect(outcomesIn(start)).toEqual(new Set(["hidden"]));
  expect(outcomesIn(exec(start, "kubectl apply -f policy.yaml").world)).toEqual(new Set(["passed"]));
});
