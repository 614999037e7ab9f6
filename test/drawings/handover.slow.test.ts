import { exec, open } from "@workbook/engine";
import { grade, type Lab, labOf, starterOf, type Submission } from "@workbook/labs";
import { expect, test } from "vitest";
import { casesOf } from "../../labs/verify/cases.ts";
import type { LanesPicture } from "../../src/pictures/drawings/general/lanes/model.ts";
import { forPresentGoal } from "../../src/pictures/drawings/contract.ts";
import { rolloutGoal } from "../../src/pictures/drawings/general/lanes/present-goal.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import { prepareLab, provideLab } from "../../src/runtime/simulation/labs/labs.ts";
import { drawReport } from "../labs/drawn-report.ts";
import { inlineLab } from "../labs/inline-lab.ts";

function play(lab: Lab, submission: Submission) {
  const prepared = prepareLab(lab.id);
  const report = grade(lab, submission, { prepared, count: 1 });
  const drawn = drawReport(lab, prepared, submission, report)!;
  if (drawn.kind === "error") throw new Error(drawn.message);
  const { snapshot, showsTrouble } = drawn.kind === "failed" ? drawn.drawing : drawn.after;
  const lost = report.findings.find(({ id }) => id === "no-lost")?.facts["lost"] ?? 0;
  return { passed: report.passed, lost, showsTrouble, picture: snapshot.pictures[0] as LanesPicture };
}

test.each(["save-the-requests", "get-it-killed", "slow-proxy", "past-the-shell"])(
  "the goal and the count of %s agree with its grade",
  (name) => {
    const lab = labOf(`termination/${name}`)!;
    for (const { id, submission } of [{ id: "solution", submission: lab.solution }, ...casesOf(lab).mistakes]) {
      const { passed, lost, picture } = play(lab, submission);
      expect.soft([picture.goal?.isMet ?? false, picture.story?.lost], id).toEqual([passed, lost]);
    }
  },
);

test.each([
  ["get-it-killed", [0, 4]],
  ["past-the-shell", [8, 0]],
])("%s loses the orders that its shutdown did not reach", (name, counts) => {
  const lab = labOf(`termination/${name}`)!;
  const stories = [starterOf(lab), lab.solution].map((answer) => play(lab, answer).picture.story);
  expect(stories.map((shop) => shop?.orders?.filter(({ isOk }) => !isOk).length)).toEqual(counts);
});

test("the win of the first level saves as many requests as its start loses", () => {
  const lab = labOf("termination/save-the-requests")!;
  const [start, win] = [starterOf(lab), lab.solution].map((answer) => play(lab, answer));
  expect(win!.picture.story?.customers).toHaveLength(Number(start!.lost));
});

test("the stacks of a rollout cross the limit that its grade names", () => {
  const lab = labOf("termination/beat-the-clock")!;
  // A paused Deployment has no rollout to draw.
  const mistakes = casesOf(lab).mistakes.filter(({ submission }) => !submission.files["web.yaml"].includes("paused"));
  const drawn = [{ id: "solution", submission: lab.solution }, ...mistakes].map(({ id, submission }) => {
    const { passed, picture } = play(lab, submission);
    expect(picture.isMet, id).toBe(passed);
    const { columns } = picture.rollout!;
    const totals = columns.map(({ pods }) => pods.filter(({ state }) => state !== "deleted").length);
    return [id, [Math.min(...columns.map(({ ready }) => ready)), Math.max(...totals)]];
  });
  expect(Object.fromEntries(drawn)).toMatchObject({ solution: [3, 7], "all-extra": [4, 8], "few-left": [1, 5] });
});

test.each([
  ["beat-the-clock", "two-waves"],
  ["zero-downtime", "two-waves"],
])("the column at the deadline of %s is all new after a win, but not after %s", (name, mistake) => {
  const lab = labOf(`termination/${name}`)!;
  const late = casesOf(lab).mistakes.find(({ id }) => id === mistake)!.submission;
  const areNew = [lab.solution, late].map((answer) => {
    const { columns, withinSeconds } = play(lab, answer).picture.rollout!;
    return columns.find(({ at }) => at === withinSeconds! * 1000)?.pods.every(({ state }) => state === "newPod");
  });
  expect(areNew).toEqual([true, false]);
});

/** Its Pod joins a Service that has traffic, and is not deleted. */
const { lab: joining } = inlineLab(
  "joining",
  `answer: files
cluster: { nodes: [{ name: worker-1, images: all }] }
editable: [web.yaml]
setUp:
  - kubectl create service clusterip web --tcp=8080
  - kubectl run other --image=workbook.example/web-app:1.0 --labels=app=web
  - sleep 5
traffic: [{ name: users, service: web, port: 8080, requestsPerSecond: 8 }]
settleSeconds: 0
durationSeconds: 14
picture: { view: lanes, show: handover, axisSeconds: 12, checksOnly: true }`,
  { start: { "web.yaml": "# Write the Pod here.\n" } },
);
provideLab(joining);

const NEVER_READY = `{ apiVersion: v1, kind: Pod, metadata: { name: web, labels: { app: web } }, spec: { containers: [
  { name: web, image: "workbook.example/web-app:1.0", readinessProbe: { tcpSocket: { port: 80 } } }] } }`;
const shell = labOf("termination/past-the-shell")!;

test.each([
  ["failing", shell, casesOf(shell).mistakes.find(({ id }) => id === "wrong-program")!.submission],
  ["noTraffic", joining, { files: { "web.yaml": NEVER_READY }, answers: {}, commands: [] }],
])("a Pod that gets no requests is drawn as %s, and not as serving", (state, lab, submission) => {
  const { picture } = play(lab, submission);
  expect(picture.story?.routedAt).toBeUndefined();
  expect(picture.story?.states.at(-1)?.state).toBe(state);
  expect(picture.lanes[1]?.bars.map(({ tone }) => tone)).not.toContain("good");
});

const rollout = labOf("termination/zero-downtime")!;

test.each([
  ["no-hook", "deleted"],
  ["all-at-once", "shortage"],
])("a rollout with the mistake %s draws its harm as %s", (name, harm) => {
  const { lost, picture } = play(rollout, casesOf(rollout).mistakes.find(({ id }) => id === name)!.submission);
  const harms = picture.rollout?.columns.flatMap(({ ready, pods }) =>
    ready < 3 ? ["shortage"] : pods.filter(({ isLosing }) => isLosing).map(({ state }) => state),
  );
  expect(harms).toContain(harm);
  expect(picture.rollout?.lost).toBe(lost);
});

test.each([
  ["start", "ready", []],
  ["no-hook", "requests", ["losing"]],
  ["short-grace", "shutdown", ["killed"]],
  ["two-waves", "deadline", []],
])("the finale with the answer %s draws only the goal %s", (name, expected, harms) => {
  const answers = [{ id: "start", submission: starterOf(rollout) }, ...casesOf(rollout).mistakes];
  const whole = play(rollout, answers.find(({ id }) => id === name)!.submission).picture.rollout!;
  const { goal, content } = forPresentGoal(rolloutGoal, whole);
  expect(goal).toBe(expected);
  const pods = content.columns.flatMap((column) => column.pods);
  const drawn = pods.flatMap(({ isLosing, isKilled }) => [isLosing && "losing", isKilled && "killed"]);
  expect([...new Set(drawn)].filter(Boolean)).toEqual(harms);
});

test("a teacher's lab can draw the same run with `rollout`", () => {
  const lab = { ...rollout, picture: { view: "rollout", app: "web", service: "web", endpoints: 3 } };
  expect([starterOf(lab), lab.solution].map((answer) => play(lab, answer).showsTrouble)).toEqual([true, false]);
});

test("the failed requests, the killed Pods and the goal of two releases agree with their grade", () => {
  const lab = labOf("termination/zero-downtime")!;
  for (const { id, submission } of [{ id: "solution", submission: lab.solution }, ...casesOf(lab).mistakes]) {
    const { passed, lost, picture } = play(lab, submission);
    const { columns } = picture.rollout!;
    const hasFailed = columns.some(({ lostShare = 0 }) => lostShare > 0);
    const hasKilled = columns.some(({ pods }) => pods.some(({ isKilled }) => isKilled));
    expect.soft([picture.isMet, hasFailed, hasKilled], id).toEqual([passed, lost !== 0, id === "short-grace"]);
  }
});

test("SIGKILL is inside the goal's frame only if its grade accepts it", () => {
  const lab = labOf("termination/get-it-killed")!;
  const late = casesOf(lab).mistakes.filter(({ reason }) => reason === "killed/late");
  const areInside = [lab.solution, ...late.map(({ submission }) => submission)].map((answer) => {
    const { goal, kill } = play(lab, answer).picture;
    return kill!.at >= goal!.from && kill!.at <= goal!.to;
  });
  expect(areInside).toEqual([true, false, false]);
});

test.each([
  ["kubectl get pods", ["Running"], ["ready: true"]],
  ["kubectl delete pod web --wait=false", ["Running", "?"], ["ready: true", "?"]],
  [
    "kubectl delete pod web",
    ["Running", "Terminating", { key: "removed" }],
    ["ready: true", "ready: false", { key: "removed" }],
  ],
])("after %s, the live picture has the states of the Pod and of its endpoint", (line, pod, endpoint) => {
  const lab = labOf("termination/catch-it-terminating")!;
  const worlds = [prepareLab(lab.id).start];
  for (const command of ["sleep 2", line, "sleep 2"]) {
    const before = worlds.at(-1)!;
    worlds.push(open(before, command).world, exec(before, command).world);
  }
  const { lanes } = liveDrawing(lab, worlds)!.snapshot.pictures[0] as LanesPicture;
  expect([lanes[0], lanes[2]].map((lane) => lane?.bars.map(({ text }) => text))).toEqual([pod, endpoint]);
});
