import { hash } from "node:crypto";
import { labOf, starterOf } from "@workbook/labs";
import { beforeAll, expect, test } from "vitest";
import { type BundledWorker, sessionOf, startWorker } from "../../../test/labs/bundled-worker.ts";
import { isLoadFailure } from "../../runtime/protocol/load-failure.ts";
import { playgroundOf } from "../../runtime/protocol/playground.ts";
import { evaluateNow } from "../../workbench/worker/evaluate.ts";
import { createHost } from "../../workbench/worker/host.ts";
import { findLab } from "../../runtime/simulation/labs/labs.ts";
import type { FromWorker } from "../../runtime/protocol/protocol.ts";
import { bundleWorker, type WorkerBundle } from "./bundle.ts";
import { manifestOf } from "./manifest.ts";
import { readRegistry } from "../parts/registry.ts";

const FIRST_LAB = "first-steps/run-a-pod";

let bundle: WorkerBundle;
beforeAll(async () => void (bundle = await bundleWorker()), 300_000);

const VIEW = { name: "cluster", options: {} } as const;

function solve(id: string, more: readonly string[]) {
  const worker = startWorker(bundle);
  for (const message of sessionOf(id, more)) worker.send(message);
  const session = [...worker.posted, worker.call("look", VIEW), worker.call("recording", undefined)];
  const checked = worker.call("evaluate", { lab: id, submission: labOf(id)!.solution });
  return { session, checked, fetched: worker.fetched };
}

const untimed = (messages: readonly unknown[]): unknown =>
  JSON.parse(JSON.stringify(messages, (key, value) => (key === "millis" ? undefined : value)));

test.each([
  [
    FIRST_LAB,
    ["kubectl describe pods | grep -i image", "kubectl get pods -o json | jq .kind | yq ."],
    "describe jq yq",
  ],
  ["helm/install-a-chart", ["kubectl top nodes"], "helm verbs"],
  ["jobs/limited-job", ["ssh worker-1 ip route", "ssh worker-1 crictl ps"], "kinds controllers network node"],
])("%s has the same frames, digest and verdict with parts loaded on demand", (id, more, parts) => {
  const { session, checked, fetched } = solve(id, more);
  const expected: FromWorker[] = [];
  const host = createHost((message) => expected.push(message));
  for (const message of sessionOf(id, more)) host.receive(message);
  expect(untimed(session)).toEqual(untimed([...expected, host.queries.look(VIEW), host.queries.recording()]));
  expect(checked).toMatchObject({
    final: { ...evaluateNow(id, { submission: labOf(id)!.solution }).final, passed: true },
  });
  expect(fetched).toEqual(expect.arrayContaining(parts.split(" ")));
  expect(fetched).toEqual([...new Set(fetched)]);
});

test("the same worker speaks the page's language, and loads its texts only when they are needed", () => {
  const [english, chinese] = ["en", "zh-Hans"].map((language) => {
    const { send, call, posted, fetched } = startWorker(bundle, language);
    send({ kind: "start", lab: "failure-detection/node-dies", files: {} });
    const early = [...fetched];
    for (const how of [0, "finish"]) send({ kind: "demonstrate", how });
    const { transcript } = posted.at(-1).frame.demonstration;
    const lab = call("chooseIncident", { kind: "draw", seed: 1, level: 1 });
    const { task } = call("openIncident", lab).card.words;
    const { id, title } = call("openSheet", call("choosePaper", { exam: "ckad", seed: 1 })).sheet;
    send({ kind: "start", lab: id, files: {} });
    send({ kind: "command", line: "help" });
    const texts = [transcript.find(({ kind }) => kind === "remark").text, task, title, posted.at(-1).output];
    const parts = fetched.filter((part) => part.startsWith("text-") && part !== "text-catalog");
    return { same: { early, lab, id }, parts, isChinese: texts.map((text) => /\p{sc=Han}/u.test(text)) };
  });
  expect(english).toMatchObject({ parts: [], isChinese: [false, false, false, false] });
  const parts = ["text-zh-Hans-replays", "text-zh-Hans-generated"];
  expect(chinese).toEqual({ same: english.same, parts, isChinese: [true, true, true, true] });
});

function startWithout(part: string, lab = FIRST_LAB): BundledWorker {
  const worker = startWorker(bundle);
  worker.unavailable.add(part);
  worker.send({ kind: "start", lab, files: {}, loadNotices: { notRun: "not run", paused: "paused" } });
  return worker;
}

/** Enters lines, and returns their output and the last frame. */
function enter({ send, wait, posted }: BundledWorker, lines: readonly string[], seconds = 0) {
  posted.length = 0;
  for (const line of lines) send({ kind: "command", line });
  wait(seconds);
  expect(posted.filter(({ kind }) => kind !== "frame")).toEqual([]);
  return { output: posted.map(({ output }) => output).join(""), ...posted.at(-1).frame };
}

test.each([
  ["describe", "kubectl create configmap a && kubectl describe configmap a", "BinaryData"],
  ["descriptions", "kubectl explain pod.spec.nodeName", "NodeName indicates"],
  ["regexp", `jq -n 'try ("a" | test("a")) catch "hidden"'`, "true"],
])("without the part %s one command fails, and leaves no trace when it is repeated", (part, line, output) => {
  const worker = startWithout(part);
  expect(enter(worker, [line])).toMatchObject({ output: "workbook: not run\n", ended: 1, typed: [], isBusy: false });
  worker.unavailable.clear();
  expect(enter(worker, [line]).output).toContain(output);
  const undisturbed = startWithout("");
  enter(undisturbed, [line]);
  const [moment, expected] = [worker, undisturbed].map(({ call }) => call("moment", { isShared: true }));
  expect(moment).toEqual({ ...expected, lab: FIRST_LAB });
});

test("a missing part fails only its own line in a queue, in a second terminal, and after a wait", () => {
  const worker = startWithout("helm");
  const queued = enter(worker, ["sleep 2; echo a", "helm version", "echo b"], 2);
  expect(queued).toMatchObject({ output: "a\nworkbook: not run\nb\n", ended: 3 });
  worker.send({ kind: "command", line: "helm version", terminal: 1 });
  expect(worker.posted.at(-1)).toMatchObject({
    sideOutput: { 1: "workbook: not run\n" },
    frame: { sides: { 1: { ended: 1 } } },
  });
  const late = enter(worker, ["sleep 2; helm version"], 2);
  expect(late).toMatchObject({ output: "workbook: paused\n", ended: 4, isBusy: false, pace: 0 });
  expect(enter(worker, ["echo c"], 2)).toMatchObject({ output: "c\n", pace: 1 });
});

test("a cluster that needs a missing part pauses, and continues once the part is there", () => {
  const worker = startWithout("shell");
  const line = "kubectl run a --image=busybox:1.36 -- sh -c 'echo $((6 * 7)); sleep 99'";
  expect(enter(worker, [line], 15)).toMatchObject({ output: "pod/a created\nworkbook: paused\n", pace: 0 });
  worker.unavailable.clear();
  expect(enter(worker, ["sleep 3; kubectl logs a"], 4).output).toBe("42\n");
});

test("an exam goes on after a login and a command that lacked a part, but is not restored without one", () => {
  const worker = startWorker(bundle);
  const { id, tasks } = worker.call("openSheet", worker.call("choosePaper", { exam: "cka", seed: 1 })).sheet;
  worker.send({ kind: "start", lab: id, files: {} });
  const { host, number } = tasks.find((task) => JSON.stringify(findLab(task.id).cluster).includes('"kubeadm"'));
  for (const line of [`ssh ${host}`, "yq -n 1"]) {
    for (const chunk of Object.keys(bundle.chunks)) worker.unavailable.add(chunk);
    expect(enter(worker, [line]).output).toSatisfy(isLoadFailure);
    worker.unavailable.clear();
    expect(enter(worker, [line])).toMatchObject({ output: expect.not.toSatisfy(isLoadFailure), extra: number });
  }
  expect(worker.call("look", VIEW)).toMatchObject({ reply: { kind: "failed" } });
  const restored = startWorker(bundle);
  restored.unavailable.add("yq");
  restored.send({ kind: "start", lab: id, files: {}, hostState: worker.call("hostState", undefined) });
  for (const line of [`ssh ${host}`, "touch unsaved"]) restored.send({ kind: "command", line });
  expect(restored.posted.map(({ kind }) => kind)).toEqual(["frame", "broken", "broken"]);
});

test("a catch cannot hide a part that failed to load", () => {
  const worker = startWithout("views");
  worker.posted.length = 0;
  // `lookAt` and the check catch every error, and answer with a value.
  worker.call("look", { name: "timeline", options: {} });
  worker.unavailable.add("helm");
  worker.call("evaluate", { lab: FIRST_LAB, submission: { files: {}, answers: {}, commands: ["helm list"] } });
  expect(worker.posted.filter(({ kind }) => kind !== "progress")).toEqual([
    { kind: "reply", id: 0, reply: { kind: "failed", message: expect.toSatisfy(isLoadFailure) } },
    { kind: "broken", message: expect.toSatisfy(isLoadFailure) },
  ]);
});

test("a lab that lacks a part at its start reports that", () => {
  const { posted } = startWithout("chapter-first-steps");
  expect(posted).toEqual([{ kind: "broken", message: expect.toSatisfy(isLoadFailure) }]);
});

test("a manifest follows a lab's cluster, set-up and solution, and a dock's commands", () => {
  const registry = readRegistry();
  const helm = manifestOf({ id: "helm/install-a-chart" }, registry);
  expect(helm).toEqual(expect.arrayContaining(["chapter-helm", "helm"]));
  expect(helm).not.toContain("docker");
  expect(manifestOf({ id: FIRST_LAB, view: "timeline" }, registry)).toContain("views");
  const steps = [{ kind: "commands", lines: ["yq . pod.yaml"] }] as const;
  expect(manifestOf({ id: playgroundOf("services"), steps }, registry)).toEqual(["front", "yq"]);
});

test("the core starts alone, and every chunk runs once", () => {
  const { fetched, load } = startWorker(bundle);
  expect(fetched).toEqual(["loader", "core"]);
  for (const chunk of Object.keys(bundle.chunks)) load(chunk);
  expect(fetched.toSorted()).toEqual(["loader", ...Object.keys(bundle.chunks)].toSorted());
});

test("each script is named after its own content, and only the loader has the hash of the core", () => {
  for (const [file, code] of bundle.scripts) {
    expect(file).toContain(hash("sha256", code).slice(0, 8));
    expect(code.includes(bundle.chunks["core"]!.hash), file).toBe(file === bundle.loader);
  }
});

// The bundler then numbers one of the two, and the loader finds the wrong chunk under the part's name.
test("no part has the name of a shared chunk", () => {
  expect(readRegistry().filter(([name]) => `${name}2` in bundle.chunks)).toEqual([]);
});

test("a stage has the same report when another worker has played some of its days", () => {
  const answer = { lab: "project/orders", submission: starterOf(labOf("project/orders")!) };
  const [first, other] = [startWorker(bundle), startWorker(bundle)];
  expect(first.call("evaluate", { ...answer, cores: 2 })).toMatchObject({ kind: "plan" });
  const played = other.call("play", { ...answer, schedules: [2, 0] });
  expect(played).toHaveLength(2);
  expect(first.call("evaluate", { ...answer, played })).toMatchObject({ kind: "evaluated" });
  other.call("evaluate", answer);
  expect(first.posted.at(-2)).toMatchObject({ progress: { share: 1 } });
  expect(untimed(first.posted.slice(-2))).toEqual(untimed(other.posted.slice(-2)));
});
