import { exec } from "@workbook/engine";
import { stageStarter } from "@workbook/labs";
import { expect, test } from "vitest";
import type { Verdict } from "../../src/pictures/drawings/contract.ts";
import { marksOf } from "../../src/pictures/drawings/control-plane/raft/key-goals.tsx";
import { layOutKey, LINE_HEIGHT } from "../../src/pictures/drawings/control-plane/raft/key-layout.ts";
import { detailsOf } from "../../src/pictures/drawings/control-plane/raft/key-member.tsx";
import type { KeyScene } from "../../src/pictures/drawings/control-plane/raft/key-model.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import { loadLab } from "../labs/load.ts";
import { play, press, run, set, specs } from "./play.ts";

const lastScene = ({ pictures }) => pictures[0].frames.at(-1).scene;

test("a write commits on a majority, and one on a cut-off leader is overwritten", () => {
  expect(run("raft", {}, [press("write"), 1000]).values).toMatchObject({ command: "succeeded", copies: 5 });
  const cut = [set("split", true), press("write")];
  expect(run("raft", {}, [...cut, 600]).text).toContain("only 2 of 5");
  expect(run("raft", {}, [...cut, 4000]).text).toContain("cannot be confirmed");
  const { members } = lastScene(run("raft", {}, [...cut, 4000, set("split", false), 3000]));
  expect(members.flatMap(({ writes }) => writes.map(({ value }) => value))).not.toContain("4");
  expect(members.map(({ overwritten }) => overwritten)).toEqual(["4", "4", undefined, undefined, undefined]);
  expect(run("raft", {}, [...cut, 4000, set("split", false), 3000]).text).toContain("has overwritten");
  const crash = [press("crash"), 6000];
  expect(run("raft", {}, [...crash, ...crash]).values).toMatchObject({ followed: 3 });
  expect(run("raft", {}, [...crash, ...crash, ...crash]).text).toContain("No quorum");
});

test.each([
  ["copies-for-a-write", {}, "confirmed", { leader: "etcd-3", copies: 3 }],
  ["who-wins-the-election", {}, "confirmed", { leader: "none", copies: 2 }],
  ["who-wins-the-election", { finish: true }, "confirmed", { leader: "etcd-2", copies: 3 }],
  ["an-unconfirmed-write", {}, "failed", { copies: 0, term: 3 }],
  ["an-unconfirmed-write", { moment: "after" }, "failed", { copies: 3, term: 3 }],
])(
  "in %s with %j, the write ends as %s, and is never confirmed before a quorum has it",
  (id, settings, state, facts) => {
    const { values, pictures } = run(id, settings);
    const { frames } = pictures[0];
    expect(values).toMatchObject(facts);
    const writeIn = ({ shops }) => shops[0].steps[0];
    const { value, outcome } = writeIn(lastScene({ pictures }));
    expect(outcome).toBe(state);
    const copiesIn = ({ members }) => members.filter(({ writes }) => writes.at(-1)?.value === value).length;
    expect(frames.filter(({ scene }) => writeIn(scene)?.outcome === "confirmed" && copiesIn(scene) < 2)).toEqual([]);
  },
);

test("the election ends on the refused vote, before the member that has the write asks", () => {
  const { frames, flights } = run("who-wins-the-election").pictures[0];
  const votes = flights.filter(({ kind, to }) => ["ask", "yes", "no"].includes(kind) && to !== "etcd-1");
  expect(votes.map(({ from, kind }) => `${from} ${kind}`)).toEqual(["etcd-3 ask", "etcd-2 no"]);
  expect(votes[1].arrivesAt).toBeGreaterThan(frames.at(-1).at);
});

test("each write lowers the stock, also after an election", () => {
  const actions = [press("write"), 1000, press("crash"), 4000, press("write"), 1000];
  expect(lastScene(run("raft", {}, actions)).shops[0]).toMatchObject({ stock: "3", status: "committed" });
});

test("a write that a follower forwards to the crashed leader is lost, also after the election", () => {
  for (const millis of [500, 3000]) {
    const snapshot = run("raft", {}, [press("crash"), press("write"), millis]);
    expect(snapshot.values["lostTo"]).toBe("etcd-1");
    expect(snapshot.text).toContain("The write is lost");
  }
});

test.each([
  ["a leader", [press("write")]],
  ["an election", [press("crash"), 1850, press("write")]],
])("a write that meets %s is never called lost", (_, actions) => {
  const { answer } = run("raft", {}, actions);
  const steps = [...Array.from({ length: 20 }, () => 2), ...Array.from({ length: 50 }, () => 50)];
  const states = steps.map((millis) => answer({ kind: "pass", millis }).values);
  expect([...new Set(states.map(({ lastCall, lostTo }) => `${lastCall} ${lostTo}`))]).toEqual([
    "waiting none",
    "confirmed none",
  ]);
});

test("the client calls the leader, or a running member while there is none", () => {
  const callAfter = (...actions) => lastScene(run("raft", {}, actions)).shops[0].call;
  expect(callAfter()).toBeUndefined();
  expect(callAfter(press("write"), 100).member).toBe("etcd-1");
  expect(callAfter(press("crash"), press("write"), 500).member).toBe("etcd-2");
});

test.each([
  ["the-last-write-wins", {}, ["committed", "lostUpdate"]],
  ["the-last-write-wins", { reads: "after" }, ["committed", "committed"]],
  ["write-names-a-revision", {}, ["conflict", "committed"]],
  ["write-names-a-revision", { retry: true }, ["committed", "committed"]],
])("in %s with %j, the two clients end as %j", (id, settings, statuses) => {
  expect(lastScene(run(id, settings)).shops.map(({ status }) => status)).toEqual(statuses);
});

test("without a key or machines, as in a question, the drawing follows the last key that was written", () => {
  const spec = {
    ...specs.get("who-wins-the-election")!,
    cluster: { nodes: [], controllers: [], etcd: { members: 3 } },
    setup: [],
    run: ["etcdctl put order tea", "sleep 1"],
    pictures: [{ view: "raft", flightMillis: 100, votes: true }],
  };
  const { key, members, shops } = lastScene(play(spec));
  expect([key, members.map(({ value }) => value), shops]).toEqual(["order", ["tea", "tea", "tea"], []]);
});

function sceneAfter(id: string, line: string, options = {}) {
  const { lab } = loadLab(id);
  const { world } = stageStarter(lab);
  return liveDrawing({ ...lab, picture: { ...lab.picture!, ...options } }, [world, exec(world, line).world])!.snapshot
    .pictures[0] as KeyScene;
}

test("a level's logs show the write that a member has missed, until it is replicated", () => {
  const logsAfter = (line: string) => {
    const scene = sceneAfter("etcd/crash-the-leader", line);
    return scene.members.flatMap((member) => detailsOf(member, scene));
  };
  expect(logsAfter("true")).toEqual(["log: 5", "log: 5, 4", "log: 5, 4"]);
  expect(logsAfter("ssh etcd-1 systemctl start etcd; sleep 5")[0]).toBe("log: 5, 4");
});

test("a level may hide the quorum until the members are listed", () => {
  const voters = ["true", "etcdctl member list"].map(
    (line) => sceneAfter("etcd/three-sites", line, { show: ["unlisted"] }).voters,
  );
  expect(voters).toEqual([undefined, 5]);
});

function goalsAfter(id: string, line: string, verdict?: Verdict) {
  const scene = sceneAfter(id, line);
  const marks = marksOf(scene, layOutKey(scene, { width: 680, height: 440 }), verdict);
  return Object.fromEntries(marks.map(({ label, isMet }) => [label.text, isMet]));
}

test.each([220, 245, 270, 290, 340])("on a phone, in a height of %d, no member covers another's labels", (height) => {
  const scene = sceneAfter("etcd/patch-night", "true");
  const { pointOf, radius } = layOutKey(scene, { width: 390, height });
  const upper = pointOf("etcd-2");
  const lower = pointOf("etcd-3");
  expect(Math.hypot(lower.x - upper.x, lower.y - upper.y)).toBeGreaterThanOrEqual(2 * (radius + LINE_HEIGHT));
});

test("the picture of three sites shows which of them may fail", () => {
  const left = (line: string) => sceneAfter("etcd/three-sites", line).losses.map((loss) => loss.left);
  expect(left("true")).toEqual([2, 4, 4]);
  expect(left("etcdctl member remove $(etcdctl member list | grep etcd-3 | cut -d, -f1); sleep 1")).toEqual([2, 3, 3]);
});

test("only the report fills a goal, and only that of its own check", () => {
  const cut = "ssh etcd-3 iptables -A INPUT -p tcp -m multiport --ports 2380 -j DROP";
  const open = { "Goal: cut off": false, "Goal: write 4": false, "Goal: stale read": false };
  expect(goalsAfter("etcd/stale-read", cut)).toEqual(open);
  const verdict = { isSolved: false, passed: ["cut"] };
  expect(goalsAfter("etcd/stale-read", cut, verdict)).toEqual({ ...open, "Goal: cut off": true });
});

test.each([
  ["etcdctl put teapots 9", 4],
  ["etcdctl put teapots 4; ssh etcd-5 systemctl stop etcd; sleep 1", 3],
])("after `%s`, the goal is to write %d", (line, value) => {
  expect(goalsAfter("etcd/spare-members", line)).toHaveProperty([`Goal: write ${value}`]);
});

test.each(["spare-members", "crash-the-leader", "stale-read", "two-sales", "patch-night"])(
  "the goals of %s name checks that it has",
  (name) => {
    const ids = loadLab(`etcd/${name}`).lab.checks.map(({ id }) => id);
    const named = sceneAfter(`etcd/${name}`, "true").goals.flatMap(({ check }) => check ?? []);
    expect(named).not.toEqual([]);
    expect(ids).toEqual(expect.arrayContaining(named));
  },
);
