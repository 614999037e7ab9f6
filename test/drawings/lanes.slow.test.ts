import { expect, test } from "vitest";
import type { Values } from "../../src/runtime/protocol/explorable.ts";
import type { VitalsPicture } from "../../src/pictures/drawings/pods/vitals/model.ts";
import type { MemoryPicture } from "../../src/pictures/drawings/scheduling/memory/reader.ts";
import type { LanesPicture } from "../../src/pictures/drawings/general/lanes/model.ts";
import type { ScalingPicture } from "../../src/pictures/drawings/workloads/scaling/reader.ts";
import { play, run, specs } from "./play.ts";

function lanes(id: string, settings: Values = {}) {
  const { pictures, values } = run(id, settings);
  return { ...(pictures[0] as LanesPicture), values };
}

const SHUTDOWN = { ...specs.get("grace-runs-out")!, pictures: [{ view: "lanes", show: "shutdown" }], results: [] };

test.each([
  ["restart-loop", {}, { restarts: 3, firstSigterm: 30, servesAfter: "never" }, "Restart loop"],
  ["restart-loop", { period: 20 }, { restarts: 0, failing: 0 }, "No restarts"],
  ["restart-loop", { startup: true, start: 60, threshold: 1 }, { restarts: 0 }, "allows 15 attempts"],
  ["three-in-a-row", {}, { sigterms: 1, restarts: 1 }, "Only the hang"],
  ["three-in-a-row", { threshold: 1 }, { sigterms: 2 }, "killed too"],
  ["busy-is-not-hung", { patience: 5 }, { sigterms: 0, lost: 0 }, "No request fails"],
  ["startup-probe-goes-first", {}, { sigterms: 0, servesAfter: 41 }, "completes"],
  ["startup-probe-goes-first", { budget: 30 }, { firstSigterm: 30, servesAfter: "never" }, "killed"],
  ["open-port-hung-process", {}, { sigterms: 0, ready: 1 }, "Every probe passes"],
  ["one-database-for-all", { tester: "readiness" }, { restarts: 0, ready: 0 }, "leave the Service"],
  ["one-database-for-all", { tester: "neither" }, { lost: 0 }, "Every page is served"],
  ["leave-the-service", {}, { lost: 16, restarts: 0 }, "gets every request"],
  ["leave-the-service", { probe: false }, { lost: 32, restarts: 0 }, "Half of the requests"],
  ["lost-requests", {}, { lost: 1, kept: true }, "No sleep is long enough"],
  ["lost-requests", { closes: true }, { lost: 0 }, "clean shutdown"],
  ["lost-requests", { preStop: 4, keepAlive: false }, { lost: 0, firstSigterm: 7 }, "clean shutdown"],
  ["lost-requests", { preStop: 4, grace: 1, keepAlive: false }, { firstSigterm: 4 }, "cuts the hook short"],
  ["lost-requests", { preStop: 8, keepAlive: true }, { lost: 1, kept: true }, "No sleep is long enough"],
  ["lost-requests", { preStop: 4, keepAlive: true, closes: true }, { lost: 0 }, "clean shutdown"],
  ["lost-requests", { preStop: 0, keepAlive: true, closes: true }, { kept: false }, "too early"],
  ["shell-keeps-the-signal", {}, { endsAfter: 12, lost: 0 }, "never begins"],
  ["shell-keeps-the-signal", { first: "application" }, { endsAfter: 9, lost: 0 }, "Every order is saved"],
  ["pace-of-a-rollout", {}, { fewestReady: 3, mostPods: 4, lost: 0 }, "One at a time"],
  ["pace-of-a-rollout", { pace: "surge" }, { fewestReady: 3, mostPods: 5, lost: 0 }, "more room"],
  ["pace-of-a-rollout", { pace: "unavailable" }, { fewestReady: 2, mostPods: 4, lost: 0 }, "only 2 Pods ready"],
  ["connection-outlasts-the-hook", {}, { killed: false }, "in progress at the exit"],
  ["connection-outlasts-the-hook", { mode: "close-connections" }, { lost: 0 }, "No request fails"],
  ["leaving-pod", {}, { lost: 14 }, "14 requests fail"],
  ["leaving-pod", { lag: 500 }, { lost: 2 }, "Hardly any"],
  ["change-a-setting", {}, { variable: "info" }, "the variable never will"],
  ["rush-of-orders", {}, { desired: 1 }, "150 ÷ 25 makes 6 Pods"],
  ["overlapping-runs", { duration: 50 }, { finished: 4 }, "makes no difference"],
  ["overlapping-runs", { duration: 75, policy: "Forbid" }, { mostAtOnce: 1 }, "but late"],
])("%s with %j", (id, settings, values, text) => {
  expect(run(id, settings)).toMatchObject({ values, text: expect.stringContaining(text) });
});

test.each([true, false])("the readiness figure follows the Pod that hangs, with probe=%s", (probe) => {
  const { name, phases } = run("leave-the-service", { probe }).pictures[0] as VitalsPicture;
  expect([name, phases.at(-1)?.state]).toEqual(["wiki", "hung"]);
});

test.each([
  ["liveness", "starting"],
  ["readiness", "notReady"],
])("if the %s probe tests the database, the other Pod's bar says %s", (tester, key) => {
  const { spare } = run("one-database-for-all", { tester }).pictures[0] as VitalsPicture;
  expect(spare!.bars).toContainEqual(expect.objectContaining({ text: { key } }));
});

test.each([0, 2, 4])("with a delay of %i s, exactly the requests in the gap are lost", (preStop) => {
  const { requests, harm, values } = lanes("lost-requests", { preStop, keepAlive: false });
  const inGap = requests!.filter(({ at }) => harm!.spans.some(({ from, to }) => from <= at && at <= to));
  expect(requests!.filter(({ isOk }) => !isOk)).toEqual(inGap);
  expect(inGap.length).toBe(values["lost"]);
});

test("the request that a kept connection loses is drawn at the exit, long after the rules have changed", () => {
  const { requests, service } = lanes("lost-requests", { preStop: 8, keepAlive: true });
  expect(requests!.filter(({ isOk }) => !isOk)).toEqual([requests!.at(-1)]);
  expect(service!.keptUntil).toBeCloseTo(service!.closedAt, -3);
  expect(requests!.at(-1)!.at).toBeGreaterThan(service!.reroutedAt + 3000);
});

test("kept connections end by reconnecting, and not by a change of the rules", () => {
  const { bars } = lanes("lost-requests", { preStop: 8, keepAlive: true }).lanes[0]!;
  expect(bars.slice(-2)).toMatchObject([{ note: { key: "ruleRemoved" } }, { text: { key: "reconnected" } }]);
});

test("a figure's handover outlines no goal, and has a face for each request that it counts", () => {
  const { goal, story, values } = lanes("connection-outlasts-the-hook");
  expect(goal).toBeUndefined();
  expect(story!.customers!.filter(({ isOk }) => !isOk)).toHaveLength(Number(values["lost"]));
});

test("a figure whose orders are lost shows no smiling customers, and only the Pod's lane", () => {
  const picture = lanes("shell-keeps-the-signal");
  expect(picture.story!.customers).toBeUndefined();
  expect(picture.lanes.map(({ icon }) => icon)).toEqual(["pod"]);
});

test("kept connections are cut at the exit, unless the application closes them after SIGTERM", () => {
  const [cut, closed] = ["serve", "close-connections"].map((mode) => lanes("connection-outlasts-the-hook", { mode }));
  expect(cut!.story!.connections).toEqual({ until: expect.closeTo(7000, -3), areCut: true });
  expect(closed!.story!.connections).toEqual({ until: expect.closeTo(5000, -3), areCut: false });
  expect(lanes("shell-keeps-the-signal").story!.connections).toBeUndefined();
});

test("the label of lost work has its own number, which cropping cannot change", () => {
  const { harm } = play(SHUTDOWN).pictures[0] as LanesPicture;
  expect(harm!.text).toEqual({ key: "unfinished", value: 3 });
});

test("a shell as PID 1 gets a lane of its own, and its child is killed however short its shutdown", () => {
  const setup = ["kubectl run web --image=workbook.example/web-app:1.0 --command -- sh -c '/web-app; echo'", "sleep 4"];
  const { pictures, values } = play({ ...SHUTDOWN, setup, run: ["kubectl delete pod web --wait=false", "sleep 31"] });
  const direct = play(SHUTDOWN).pictures[0] as LanesPicture;
  expect(values).toMatchObject({ killed: true, endsAfter: 30 });
  expect((pictures[0] as LanesPicture).lanes).toHaveLength(direct.lanes.length + 1);
  expect((pictures[0] as LanesPicture).lanes[0]!.title).toBe("sh (PID\u00a01)");
  expect(direct.lanes[0]!.title).toBe("web-app");
});

test("a long rollout is cropped to one Pod's gap", () => {
  const steps = ["sleep 20", "kubectl rollout restart deployment web", "sleep 30"];
  const { pictures } = play({ ...specs.get("lost-requests")!, run: steps }, { preStop: 0, keepAlive: false });
  const { window, requests } = pictures[0] as LanesPicture;
  expect(window.to - window.from).toBeLessThan(15_000);
  expect(requests!.some(({ isOk }) => !isOk)).toBe(true);
});

test.each([15, 30, 45, 60, 75, 90])("the startup probe's attempts end at the handle's %i s", (budget) => {
  const [startup] = (run("startup-probe-goes-first", { budget }).pictures[0] as VitalsPicture).probes;
  expect(startup!.allowance.at(-1)).toBeCloseTo(1000 * budget, -3);
});

test("failures count up to the threshold, at which the container is killed", () => {
  const { probes, kills, phases } = run("restart-loop").pictures[0] as VitalsPicture;
  const { results } = probes[0]!;
  expect(results.map(({ failures }) => failures).join("")).toBe("12312312312");
  expect(results.filter(({ failures }) => failures === 3).map(({ at }) => at)).toEqual(kills);
  expect(phases[0]!.startMillis).toBe(40_000);
});

test("the liveness probe is paused until the startup probe succeeds within its allowance", () => {
  const [startup, liveness] = (run("restart-loop", { startup: true }).pictures[0] as VitalsPicture).probes;
  const started = startup!.results.at(-1)!.at;
  expect(startup!.allowance).toHaveLength(15);
  expect(startup!.allowance[6]).toBeCloseTo(started, -3);
  expect(liveness!.waits).toMatchObject([{ to: started }]);
  expect(liveness!.results[0]!.at).toBeGreaterThan(started);
});

test("a refusal names the version that was read and the one that is stored", () => {
  const picture = lanes("two-writers", { mode: "checked" });
  const versions = picture.lanes[1]!.bars.map(({ note }) => note as string);
  expect(picture.arrows!.at(-1)!.refusal).toBe(versions.join(" ≠ "));
  expect(lanes("two-writers").lanes[1]!.bars.at(-1)).toMatchObject({ text: "4", note: { value: 3 } });
});

test.each([
  [0, 2],
  [60, 1],
])("with a window of %i s, Pods are missing in %i rushes", (window, rushes) => {
  const { levels, windows, pods } = run("rush-of-orders", { window }).pictures[0] as ScalingPicture;
  expect(levels[5]!.filter(({ value }) => value === "missing")).toHaveLength(rushes);
  expect(windows).toHaveLength(window === 0 ? 0 : 2);
  for (const { to } of windows.slice(-1)) expect(to).toBeCloseTo(pods.at(-1)!.from, -4);
});

test.each(["Allow", "Forbid", "Replace"])("%s draws a check for each Job that kubectl lists as complete", (policy) => {
  const spec = { ...specs.get("overlapping-runs")!, read: { complete: "kubectl get jobs | grep -c Complete" } };
  const { pictures, values } = play(spec, { policy });
  const picture = pictures[0] as LanesPicture;
  expect(picture.lanes.flatMap(({ bars }) => bars).filter(({ endsWell }) => endsWell)).toHaveLength(
    Number(values["complete"]),
  );
  expect(picture.harm!.spans.length > 0).toBe(policy === "Allow");
});

test.each(["blind", "checked", "retry"])("the stock's lane ends at the stored count after %s writes", (mode) => {
  const picture = lanes("two-writers", { mode });
  expect(picture.lanes[1]!.bars.at(-1)!.text).toBe(picture.values["left"]);
  expect(picture.arrows!.filter(({ text }) => text === "409 Conflict")).toHaveLength(
    Number(picture.values["conflicts"]),
  );
});

test.each([0, 3, 6, 9, 12])("after %i s, the finished stages are those that kubectl reports", (age) => {
  const picture = lanes("first-seconds", { age });
  const { sandbox, prepared, phase, ready } = picture.values;
  expect(picture.lanes.slice(1).map(({ bars }) => bars[1]!.to > bars[1]!.from)).toEqual([
    sandbox === "1",
    prepared === "1",
    phase === "Running",
    ready === 1,
  ]);
});

test("the sandbox is not begun while a volume is missing", () => {
  const [, volumes, sandbox] = lanes("volume-comes-first").lanes;
  expect(volumes).toMatchObject({ title: { key: "volumes" } });
  expect(sandbox!.bars.filter(({ from, to }) => to > from)).toEqual([]);
});

test.each([
  [{}, "Evicted"],
  [{ need: 750 }, "Evicted"],
  [{ need: 950, limited: true }, "OOMKilled"],
  [{ need: 650 }, "Running"],
  [{ request: 500 }, "Pending"],
])("with %j, memory reaches the line that explains %s", (settings, status) => {
  const { pictures, values } = run("three-ways-to-fail", settings);
  const { pod, neighbor, allocatable } = pictures[0] as MemoryPicture;
  const used = pod.usage?.last ?? 0;
  expect(values["status"]).toBe(status);
  expect(pod.request + neighbor.request > allocatable).toBe(status === "Pending");
  expect(used + neighbor.usage!.last > allocatable).toBe(status === "Evicted");
  expect(used + 10 > (pod.limit ?? Infinity)).toBe(status === "OOMKilled");
});

test("the Pods do not change while the controller is stopped", () => {
  const { pods, demand, stopped } = run("missed-changes").pictures[0] as ScalingPicture;
  expect(demand.map(({ value }) => value)).toEqual([2, 6, 3]);
  expect(pods.map(({ value }) => value)).toEqual([2, 3]);
  expect(pods[1]!.from).toBeGreaterThan(stopped[0]!.to);
});

test.each([
  [{ view: "lanes", show: "nothing" }, 'cannot show "nothing"'],
  [{ view: "lanes", show: "copies" }, "need three rows"],
  [{ view: "scaling" }, "needs podsMax"],
  [{ view: "memory" }, "needs two Pods"],
])("%j is refused", (picture, message) => {
  expect(() => play({ ...specs.get("first-seconds")!, pictures: [picture] })).toThrow(message);
});

test("a replacement Pod begins a new bar for its file", () => {
  const { lanes, marks } = run("change-a-setting", { restart: true }).pictures[0];
  expect(lanes[0].bars.at(-1)).toMatchObject({ from: marks.at(-1).at, text: "debug" });
});
