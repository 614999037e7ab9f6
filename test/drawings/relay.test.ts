import { expect, test } from "vitest";
import type { RelayPicture } from "../../src/pictures/drawings/control-plane/relay/model.ts";
import { play, run, specs } from "./play.ts";

test.each([
  ["kube-apiserver", "add", { command: "failed", desired: 2, lost: 0 }, "cannot connect"],
  ["etcd", "add", { desired: 2, lost: 0 }, "cannot be stored"],
  ["kube-controller-manager", "add", { desired: 3, pods: 2, lost: 0 }, "No Pod is created"],
  ["kube-scheduler", "add", { pods: 3, scheduled: 2, lost: 0 }, "stays Pending"],
  ["kubelet", "add", { scheduled: 3, ready: 2, lost: 0 }, "never starts"],
  ["kube-proxy", "add", { ready: 3, serving: 2, lost: 0 }, "gets no requests"],
  ["kube-proxy", "delete", { ready: 2, serving: 1 }, "Requests fail"],
  ["kube-controller-manager", "delete", { pods: 1 }, "Requests fail"],
])("without %s, %s stops there, and only a stored change continues later", (stopped, change, facts, text) => {
  const outcome = ["kube-apiserver", "etcd"].includes(stopped) ? "refused" : "waiting";
  const stuck = run("stop-a-component", { stopped, change });
  expect(stuck).toMatchObject({ values: facts, text: expect.stringContaining(text) });
  expect((stuck.pictures[0] as RelayPicture).visits.at(-1)).toMatchObject({ component: stopped, outcome });

  const back = run("stop-a-component", { stopped, change, back: true });
  const isLost = outcome === "refused";
  expect(back.text).toContain(isLost ? "is lost" : "Pods serve");
  expect(back.values["serving"]).toBe(isLost || change === "delete" ? 2 : 3);
  expect((back.pictures[0] as RelayPicture).visits.at(-1)).toMatchObject(
    isLost ? { component: stopped, outcome } : { component: "kube-proxy", outcome: "done" },
  );

  for (const { pictures, values } of [stuck, back]) {
    const served = (pictures[0] as RelayPicture).phases.at(-1)!.requests.filter(({ isServed }) => isServed);
    expect(new Set(served.map(({ pod }) => pod)).size).toBe(values["serving"]);
  }
});

test("a controller whose Pod is denied is refused, and does not wait", () => {
  const { visits } = run("refused-one-step-later", {}).pictures[0] as RelayPicture;
  expect(visits.at(-1)).toMatchObject({ component: "kube-controller-manager", outcome: "refused" });
});

test("a bare Pod does not visit the controllers", () => {
  const spec = { ...specs.get("missing-step")!, setup: [], run: ["kubectl run web --image=nginx:1.27", "sleep 3"] };
  const { visits } = play(spec).pictures[0] as RelayPicture;
  expect(visits.map(({ component }) => component)).toEqual(["kube-apiserver", "etcd", "kube-scheduler", "kubelet"]);
});

const pictureOf = (id: string, settings = {}) => run(id, settings).pictures[0] as RelayPicture;

test("kube-proxy gets a new Pod only after a controller has listed it", () => {
  const played = pictureOf("stop-a-component", { stopped: "nothing" }).visits.slice(-3);
  expect(played.map(({ deed }) => deed)).toEqual(["started", "listed", "routed"]);
});

test("the scheduler's verdicts are drawn on the nodes", () => {
  const [full, emptiest, other] = pictureOf("filter-score-bind").nodes.map(({ room }) => room!);
  expect([full, emptiest, other]).toMatchObject([
    { taken: 3, own: 0, isFiltered: true },
    { taken: 1, own: 2, isFiltered: false },
    { taken: 2, own: 0, isFiltered: false },
  ]);
  expect(emptiest.score).toBeGreaterThan(other.score!);
});

test("only the stopped kubelet's heartbeats end, and its node is NotReady a minute after the last", () => {
  const { nodes, outage } = pictureOf("heartbeats-stop");
  const [healthy, silent] = nodes.map(({ pulse }) => pulse!);
  expect(healthy.notReadyFrom).toBeUndefined();
  expect(healthy.renewals.at(-1)).toBeGreaterThan(silent.notReadyFrom!);
  expect(silent.renewals.at(-1)).toBeLessThan(outage!.from);
  expect((silent.notReadyFrom! - silent.renewals.at(-1)!) * silent.secondsPerBeat).toBeCloseTo(57, -1);
});

test("a static Pod that starts again is not taken for the new Pod", () => {
  const { visits, manifests } = pictureOf("move-a-manifest", { back: true });
  expect(manifests.filter(({ isMoved }) => isMoved).map(({ name }) => name)).toEqual(["kube-controller-manager.yaml"]);
  expect(visits.at(-1)).toMatchObject({ deed: "started", outcome: "done" });
});
