import { labOf, simplestOf } from "@workbook/labs";
import { expect, test } from "vitest";
import type { SessionFrame } from "../runtime/protocol/session.ts";
import { clusterIn, replicasIn } from "../../test/sessions/session-cluster.ts";
import { type LocalSession, startLocal } from "./local.ts";
import { readMoment } from "../runtime/protocol/moment.ts";

const lab = "probes/slow-starter";

function frameOf(session: LocalSession): SessionFrame {
  const { frame, error } = session.state();
  if (frame === undefined) throw new Error(error ?? "no frame");
  return frame;
}

test("a lab starts at zero, stands still, and has its files", async () => {
  const session = startLocal(lab);
  session.pass(1000);
  expect(frameOf(session)).toMatchObject({ now: 0, latest: 0, pace: 0, ended: 0 });
  expect(Object.keys(frameOf(session).files)).toContain("app.yaml");
  expect((await clusterIn(session)).nodes.length).toBeGreaterThan(0);
});

test("time passes at the pace, and by the second", () => {
  const session = startLocal(lab);
  session.setPace(20);
  session.pass(500);
  expect(frameOf(session).now).toBe(10_000);
  session.skip("second");
  expect(frameOf(session)).toMatchObject({ now: 11_000, pace: 0 });
});

test("the next event is the next line of the log", () => {
  const session = startLocal(lab);
  const before = session.state().log.length;
  session.skip("event");
  expect(session.state().log.length).toBeGreaterThan(before);
});

test("what is said and what is complained of come in the order of printing", () => {
  const session = startLocal(lab);
  let printed = "";
  session.listen((output) => (printed += output));
  session.command("cat nothing || echo gone");
  expect(printed).toBe("cat: nothing: No such file or directory\ngone\n");
});

test("a command prints and ends while time stands still", () => {
  const session = startLocal(lab);
  let printed = "";
  session.listen((output) => (printed += output));
  session.command("echo hello");
  expect(printed).toBe("hello\n");
  expect(frameOf(session).ended).toBe(1);
});

test("an editor that is closed without saving changes nothing, and only kubectl has a word for it", () => {
  const session = startLocal(lab);
  let printed = "";
  session.listen((output) => (printed += output));
  session.command("vim new.yaml");
  expect(frameOf(session)).toMatchObject({ ended: 0, editing: { path: "new.yaml", text: "" } });
  session.interrupt();
  expect(frameOf(session)).toMatchObject({ ended: 1, editing: undefined });
  expect(Object.keys(frameOf(session).files)).not.toContain("new.yaml");
  expect(printed).toBe("");
  session.command("kubectl edit service app");
  session.interrupt();
  expect(frameOf(session).ended).toBe(2);
  expect(printed).toBe("Edit cancelled, no changes made.\n");
});

test("an earlier moment can be looked at, and nothing is lost by looking", () => {
  const session = startLocal(lab);
  session.setPace(20);
  session.pass(3000);
  const newest = frameOf(session);
  session.seek(10_000);
  expect(frameOf(session)).toMatchObject({ now: 10_000, latest: 60_000 });
  session.seek(60_000);
  expect(frameOf(session).view).toEqual(newest.view);
});

test("a change in the past starts a new future", () => {
  const session = startLocal(lab);
  session.setPace(20);
  session.pass(3000);
  session.seek(10_000);
  session.command("kubectl create configmap again");
  expect(frameOf(session).latest).toBeLessThan(12_000);
  expect(session.state().log.every((line) => line.at <= frameOf(session).latest)).toBe(true);
});

test("going back and running again gives the same future", async () => {
  const session = startLocal(lab);
  session.setPace(20);
  session.pass(3000);
  const first = await session.recording();
  session.seek(30_000);
  session.write("notes.txt", "x");
  session.setPace(20);
  session.pass(1500);
  expect(frameOf(session).latest).toBe(60_000);
  expect(JSON.parse(first)).toMatchObject({ schema: "workbook.recording/v1", lab });
});

test("starting over gives the first moment again", () => {
  const session = startLocal(lab);
  const first = frameOf(session).view;
  session.command("echo hello");
  session.setPace(20);
  session.pass(500);
  session.reset();
  expect(frameOf(session)).toMatchObject({ now: 0, latest: 0, pace: 0 });
  expect(frameOf(session).view).toEqual(first);
  expect(session.state().log).toEqual([]);
});

test("files saved last time are in the learner's home again", () => {
  const session = startLocal(lab, { "app.yaml": "# mine\n" });
  expect(frameOf(session).files["app.yaml"]).toBe("# mine\n");
});

test("the cluster goes back in time, the learner's files do not", () => {
  const session = startLocal(lab);
  session.setPace(20);
  session.pass(1000);
  session.write("app.yaml", "# the newest\n");
  session.seek(5_000);
  session.command("kubectl create configmap again");
  expect(frameOf(session).latest).toBeLessThan(7_000);
  expect(frameOf(session).files["app.yaml"]).toBe("# the newest\n");
});

test("an object is explained by what led to it", async () => {
  const session = startLocal(lab);
  session.command("kubectl apply -f app.yaml");
  session.setPace(20);
  session.pass(3000);
  const [pod] = replicasIn(await clusterIn(session));
  const object = { kind: "Pod", namespace: "default", name: pod?.name ?? "" };
  const { lines, scheduling } = await session.explain({ kind: "object", object });
  expect(lines.length).toBeGreaterThanOrEqual(3);
  expect(lines.slice(1).map(({ id }) => id)).toEqual(lines.slice(0, -1).map(({ cause }) => cause));
  expect(scheduling).toContain("chosen");
  const line = await session.explain({ kind: "line", id: lines[1]?.id ?? 0 });
  expect([line.lines[0]?.id, line.lines.at(-1)]).toEqual([lines[1]?.id, lines.at(-1)]);
});

test("what comes round again is explained once", async () => {
  const session = startLocal(lab);
  session.command("kubectl create deployment bad --image=busybox");
  session.setPace(20);
  for (let step = 0; step < 60; step++) session.pass(400);
  const name = replicasIn(await clusterIn(session))[0]?.name ?? "";
  const { lines } = await session.explain({ kind: "object", object: { kind: "Pod", namespace: "default", name } });
  expect(new Set(lines.map(({ text }) => text)).size).toBe(lines.length);
  expect(lines.find(({ reason }) => reason === "ContainerExited")?.times).toBeGreaterThan(3);
  expect(lines.at(-1)?.text).toContain("kubernetes-admin created Deployment bad");
});

test("a moment has the whole cluster in it, and its past", async () => {
  const session = startLocal(lab, { "app.yaml": "# one\n" });
  session.write("app.yaml", "# two\n");
  session.write("app.yaml", "# three\n");
  session.command("kubectl create deployment web --image=registry.k8s.io/pause:3.10 --replicas=2");
  session.setPace(20);
  session.pass(1500);
  session.command("kubectl get pods -w");
  session.pass(100);
  const moment = await session.moment({ isShared: true });
  expect(moment?.inputs.filter(({ kind }) => kind === "file")).toHaveLength(1);
  const again = startLocal(lab, {}, readMoment(JSON.stringify(moment)));
  expect(frameOf(again)).toMatchObject({ latest: frameOf(session).latest, files: { "app.yaml": "# three\n" } });
  expect(frameOf(again).view).toEqual(frameOf(session).view);
  expect(again.state().log).toEqual(session.state().log);
  again.seek(10_000);
  session.seek(10_000);
  expect(frameOf(again).view).toEqual(frameOf(session).view);
});

test("the lab's faults in a stored moment can be kept while they happen, and go on where they were", async () => {
  const earlier = startLocal(lab);
  earlier.command("kubectl apply -f app.yaml");
  const stored = (await earlier.moment({ isShared: false }))!;
  const story = { startedAt: stored.now, drawn: simplestOf(labOf(lab)!), done: 0 };
  const session = startLocal(lab, {}, readMoment(JSON.stringify({ ...stored, story })));
  expect((await session.moment())?.story).toEqual(story);
  session.setPace(20);
  session.pass(1000);
  const moment = await session.moment({ isShared: false });
  // As it is sent to the page, and as it is stored there.
  expect(structuredClone(moment)).toEqual(moment);
  const again = startLocal(lab, {}, readMoment(JSON.stringify(moment)));
  for (const one of [session, again]) {
    one.setPace(20);
    one.pass(10_000);
  }
  expect(frameOf(again).latest).toBe(frameOf(session).latest);
  expect((await again.moment())?.story).toEqual((await session.moment())?.story);
  expect(frameOf(again).view).toEqual(frameOf(session).view);
});

test("an unknown lab is an error, not a crash", () => {
  expect(startLocal("probes/none").state()).toMatchObject({ status: "failed", error: "there is no lab probes/none" });
});

test("a text that is refused is opened again, with the reason, until it is good or given up", () => {
  const session = startLocal(lab);
  let printed = "";
  session.listen((output) => (printed += output));
  session.command("kubectl create deployment web --image=nginx");
  session.command("kubectl edit deployment web");
  const { text = "" } = frameOf(session).editing ?? {};
  session.command("kubectl edit deployment web", text.replace("replicas: 1", "replicas: -3"));
  const again = frameOf(session).editing?.text ?? "";
  expect(again).toContain("# * spec.replicas: Invalid value: -3: must be greater than or equal to 0\n");
  session.command("kubectl edit deployment web", again.replace("replicas: -3", "replicas: 2"));
  expect(frameOf(session).editing).toBeUndefined();
  expect(printed).toBe("deployment.apps/web created\ndeployment.apps/web edited\n");
  session.command("kubectl edit deployment web");
  session.command("kubectl edit deployment web", "nonsense: [");
  session.interrupt();
  expect(frameOf(session).editing).toBeUndefined();
  expect(printed).toContain("error: Edit cancelled, no valid changes were saved.\n");
});

test("an object may change while it is edited: what was saved is what the learner changed", () => {
  const session = startLocal(lab);
  let printed = "";
  session.listen((output) => (printed += output));
  session.command("kubectl create deployment web --image=nginx");
  session.command("kubectl edit deployment web");
  const { text = "" } = frameOf(session).editing ?? {};
  session.pass(10_000);
  session.command("kubectl edit deployment web", text.replace("replicas: 1", "replicas: 2"));
  session.command("kubectl edit deployment web");
  session.pass(10_000);
  session.interrupt();
  expect(printed).toBe("deployment.apps/web created\ndeployment.apps/web edited\nEdit cancelled, no changes made.\n");
});
