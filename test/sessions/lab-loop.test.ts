import { labOf, starterOf } from "@workbook/labs";
import { expect, onTestFinished, test } from "vitest";
import { type LiveLab, openLiveLab, type Stored } from "../labs/live-lab.ts";

async function open(id: string, stored?: Stored) {
  const live = openLiveLab(labOf(id)!, stored);
  onTestFinished(live.close);
  await live.finish();
  return live;
}

async function run(live: LiveLab, line: string) {
  live.transcript.text = "";
  live.type(line);
  await live.finish();
  return live.transcript.text;
}

test("commands complete the steps in any order, and the cluster shows what the step says", async () => {
  const live = await open("first-steps/run-a-pod");
  await run(live, "kubectl get pods");
  expect([live.reaction().tone, live.stored.grades]).toEqual(["plain", []]);
  await run(live, "kubectl delete pod leftover");
  expect([live.reaction().tone, live.position().current?.id]).toEqual(["good", "running"]);
  await run(live, "kubectl run greeter --image=httpd:2.4");
  expect(live.stored.grades.at(-1)?.report.passed).toBe(true);
  expect(await run(live, "kubectl get pod greeter")).toContain("Running");
});

test("starting over asks a skipped question again", async () => {
  const live = await open("probes/slow-starter");
  live.loop.choose({ skipped: ["restarts"] });
  expect(live.position().current?.id).not.toBe("restarts");
  live.loop.restart({});
  await live.finish();
  expect(live.position().current?.id).toBe("restarts");
});

test("Undo takes back the command that broke a rule, also across a reload", async () => {
  const live = await open("first-steps/run-a-pod");
  await run(live, "kubectl delete pod shop");
  await run(live, "kubectl get pods");
  expect([live.position().isRuleBroken, live.loop.state().commandToUndo]).toEqual([true, "kubectl delete pod shop"]);
  live.loop.undo();
  await live.finish();
  expect([live.position().isRuleBroken, live.work().commands]).toEqual([false, []]);
  live.close();
  expect(await run(await open("first-steps/run-a-pod", live.stored), "kubectl get pods")).toContain("shop");
});

test("a wrong change and a refused one each get their own response, with the way out", async () => {
  const live = await open("first-steps/run-a-pod");
  await run(live, "kubectl run greeter --image=http:2.4");
  expect(live.reaction()).toMatchObject({ lead: "Still to solve:", next: expect.stringContaining("delete") });
  await run(live, "kubectl run greeter --image=httpd:2.4");
  expect(live.reaction()).toMatchObject({
    lead: expect.stringContaining("failed"),
    text: expect.stringContaining("delete"),
  });
});

test("a change that does not look like one is told and can be undone", async () => {
  const live = await open("first-steps/run-a-pod");
  await run(live, "verb=delete; kubectl $verb pod shop");
  expect([live.reaction().tone, live.loop.state().commandToUndo]).toEqual([
    "bad",
    "verb=delete; kubectl $verb pod shop",
  ]);
});

test("a command that is still watching does not keep the lab from being solved", async () => {
  const live = await open("first-steps/run-a-pod");
  for (const line of labOf("first-steps/run-a-pod")!.solution.commands) live.type(line);
  await live.deliver();
  live.session.command("kubectl get pods -w");
  for (let grade = live.grades.pop(); grade !== undefined; grade = live.grades.pop()) {
    grade();
    await new Promise(setImmediate);
  }
  expect(live.stored.grades.at(-1)?.report.passed).toBe(true);
});

test("files are tried when a command applies them, and an edit or another change says that they are not", async () => {
  const lab = labOf("in-and-out/closed-door")!;
  const live = await open(lab.id);
  await run(live, "kubectl delete networkpolicy only-us");
  expect(live.reaction().text).toContain("Only the files count");
  live.sync.write("doors.yaml", lab.solution.files["doors.yaml"]!);
  await run(live, "kubectl get pods");
  expect(live.loop.state()).toMatchObject({ isOutdated: true, result: { isSolved: false } });
  await run(live, "k apply -f ./doors.yaml");
  expect(live.loop.state()).toMatchObject({
    isOutdated: false,
    isClusterChangedByHand: false,
    result: { isSolved: true },
  });
});

test("a broken rule keeps the learner at their step, and steps are done only in order", async () => {
  const lab = labOf("in-and-out/closed-door")!;
  const live = await open(lab.id);
  const ticksAfter = async (pattern: RegExp, text: string) => {
    live.sync.write("doors.yaml", lab.solution.files["doors.yaml"]!.replace(pattern, text));
    live.loop.apply();
    await live.finish();
    return live.position().steps.map(({ isDone }) => isDone);
  };
  expect(await ticksAfter(/ingressClassName: .*/, "ingressClassName: none")).toEqual([false, false, false]);
  expect(live.reaction()).toMatchObject({ tone: "wait", lead: "Closer.", text: expect.stringContaining("no address") });
  expect(await ticksAfter(/ {2}ingress:[^]*/, "  ingress: [{}]\n")).toEqual([true, true, false]);
  expect(live.position()).toMatchObject({ isRuleBroken: true, current: { id: "open" } });
  expect(await ticksAfter(/$/, "[")).toEqual([true, true, false]);
});

test("the first run gives a reaction, and only the last one solves the lab", async () => {
  const lab = labOf("api-server/only-from-registry")!;
  const live = await open(lab.id);
  const shown: unknown[] = [];
  live.sync.replace({ ...live.sync.files(), ...lab.solution.files });
  live.loop.apply();
  live.loop.subscribe(() => {
    const { result, isOutdated } = live.loop.state();
    if (!isOutdated) shown.push([result?.report.schedules.run, result?.isSolved, live.stored.grades.length]);
  });
  await live.finish();
  expect(shown[0]).toEqual([1, false, 0]);
  expect(live.stored.grades.map(({ report }) => report.schedules.passed)).toEqual([lab.play.schedules]);
});

test("an earlier attempt that the cluster cannot update is taken back, so that no success follows an error", async () => {
  const lab = labOf("in-and-out/closed-door")!;
  const live = await open(lab.id);
  const withPod = (command: string) =>
    `${starterOf(lab).files["doors.yaml"]}\n---\n{ apiVersion: v1, kind: Pod, metadata: { name: extra }, spec: { containers: [{ name: a, image: nginx:1.27, command: [${command}] }] } }\n`;
  for (const command of ["sh", "nginx"]) {
    live.sync.write("doors.yaml", withPod(command));
    live.loop.apply();
    await live.finish();
  }
  expect(live.transcript.text).toMatch(/is invalid[^]*earlier changes[^]*pod\/extra created\n$/);
});

test("a look is answered with what is still wrong, or with what it has found", async () => {
  const live = await open("dns/dns-down");
  expect(live.reaction().text).toContain("Type a command");
  const replyTo = async (line: string) => {
    await run(live, line);
    const picture = await live.session.picture([]);
    return live.reaction({ found: picture.kind === "data" ? JSON.parse(picture.json).found : undefined }).text;
  };
  expect(await replyTo("kubectl describe networkpolicies")).toContain("no rule for UDP port 53");
  expect(await replyTo("echo web")).toContain("got no address");
  // A filter cannot make a rule go missing that is there by now.
  await run(
    live,
    labOf("dns/dns-down")!.solution.commands.find((line) => line.includes("networkpolicy"))!,
  );
  expect(String(await replyTo("kubectl describe networkpolicies | grep -v UDP"))).not.toContain("UDP port 53");
});

test("Undo does not cover what the learner has seen since", async () => {
  const live = await open("install/repair-a-cluster");
  await run(live, "kubectl scale deployment shop --replicas=3");
  await run(live, "kubectl get replicasets");
  live.loop.undo();
  await live.finish();
  expect(live.work().commands).toEqual([]);
  expect((await live.session.seen()).map(({ command }) => command)).toContain("kubectl get replicasets");
});

test("a command that prepares a step is not told as a failed attempt", async () => {
  const live = await open("helm/install-a-chart");
  await run(live, "helm repo add books https://charts.workbook.example");
  expect(live.reaction()).toMatchObject({ tone: "plain", lead: "Closer." });
});

test("a gap in the simulation gives way to the next action's result, and stays as a note", async () => {
  const live = await open("first-steps/run-a-pod");
  await run(live, "kubectl delete pod leftover; strace ls");
  expect(live.reaction().text).toContain("strace");
  await run(live, "kubectl run greeter --image=http:2.4");
  expect(live.reaction()).toMatchObject({ lead: "Still to solve:", notes: [expect.stringContaining("strace")] });
});

test("an edit that undoes a finished step says so", async () => {
  const lab = labOf("in-and-out/closed-door")!;
  const live = await open(lab.id, { files: lab.solution.files, answers: {}, grades: [] });
  live.sync.write("doors.yaml", starterOf(lab).files["doors.yaml"]!);
  live.loop.apply();
  await live.finish();
  expect(live.reaction().lead).toContain("worked now fails");
});

test("a step that only restores a guard is praised too", async () => {
  const live = await open("audit/open-api-server");
  await run(
    live,
    "ssh control-plane sed -i 's/authorization-mode=.*/authorization-mode=Node,RBAC/' /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 90",
  );
  await run(
    live,
    "kubectl create role reports --verb=list --resource=pods; kubectl create rolebinding reports --role=reports --serviceaccount=default:reports",
  );
  expect([live.reaction().tone, live.position().current?.id]).toEqual(["good", "anonymous"]);
});

test("a file that fails the second kind of test run is not said to have held", async () => {
  const live = await open("failure-detection/node-dies");
  live.loop.apply();
  await live.finish();
  expect([live.position().failure?.schedule, live.reaction().lead]).toEqual([1, undefined]);
});

test("Apply keeps the editor's text after a command has deleted its file", async () => {
  const lab = labOf("pods/call-the-baker")!;
  const live = openLiveLab(lab);
  for (const text of ["half: [", lab.solution.files["bakery.yaml"]!]) {
    live.sync.write("bakery.yaml", text);
    live.loop.apply();
    await live.finish();
  }
  live.type("rm bakery.yaml");
  live.loop.apply();
  await live.finish();
  expect(live.work().files).toEqual(lab.solution.files);
  live.close();
});
