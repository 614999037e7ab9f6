import { advance, boot, exec, inject, trafficOf, viewFacts, workers, type World } from "@workbook/engine";
import { expect, test } from "vitest";
import { clockOf, frozenPlayer, nextPlayer, type Player, podsAt, progressOf, stillPlayer } from "./player.ts";

const run = (world: World, line: string, millis = 0) => advance(exec(world, line).world, { for: millis });
const web = run(
  boot(workers(2), { seed: 1 }),
  "kubectl create deploy web --image=nginx:1.27 --replicas=2; kubectl expose deploy web --port 80; kubectl run c --image=busybox:1.37 -- sleep 999",
  9000,
);
const client = {
  name: "users",
  to: { service: "default/web" },
  exchange: { kind: "http", port: 80, path: "/" },
} as const;
const busy = advance(inject(web, { kind: "traffic", client: { ...client, ratePerSecond: 10 } }), { for: 2000 });

/** Looks ten times a second, as the page does. */
function play(from: World, changed: World, { looks = 20, pace = 1, showsControl = false } = {}): readonly Player[] {
  let player = stillPlayer(viewFacts.cluster(from));
  let world = changed;
  return Array.from({ length: looks }, (_, look) => {
    const data = viewFacts.cluster((world = advance(world, { for: 100 * pace })));
    return (player = nextPlayer(player, data, { wall: 1000 + 100 * look, showsControl }));
  });
}

function stagesOf(players: readonly Player[], name: string): readonly string[] {
  const stages = players.map((player) => {
    const shown = podsAt(player, player.wall).find(({ pod }) => pod.name === name);
    return shown === undefined ? "absent" : shown.isFading ? "fading" : shown.stage;
  });
  return stages.filter((stage, index) => stage !== stages[index - 1]);
}

test.each([1, 20])("at %i× speed, every stage of a Pod's life is shown, however short it was", (pace) => {
  const created = play(web, run(web, "kubectl run new --image=nginx:1.27"), { pace });
  expect(stagesOf(created, "new")).toEqual(["waiting", "starting", "ready"]);
  const deleted = play(web, run(web, "kubectl delete pod c --force"), { pace });
  expect(stagesOf(deleted, "c")).toEqual(["draining", "fading", "absent"]);
});

test("a Pod appears only when the watch events have reached its controller, and moves after the scheduler", () => {
  const [{ relays, tracks }] = play(web, run(web, "kubectl scale deploy web --replicas=3", 400), {
    looks: 1,
    showsControl: true,
  });
  const [you, , controller, scheduler, kubelet] = relays;
  expect(relays.map(({ signal }) => signal.actor)).toEqual([
    "you",
    "kube-controller-manager",
    "kube-controller-manager",
    "kube-scheduler",
    "node",
  ]);
  expect(you.end).toBeLessThan(controller.start);
  expect(tracks.at(-1)).toMatchObject({
    bornAt: controller.end,
    boundAt: scheduler.end,
    pod: { node: kubelet.signal.node },
  });
});

test("the requests of a flow are those that its client counted, and fail at the Pod whose node crashed", () => {
  const after = advance(inject(busy, { kind: "crash-host", host: "worker-2" }), { for: 2500 });
  const { requests, workloads } = viewFacts.cluster(after);
  const failed = requests.filter(({ outcome }) => outcome === "failed");
  expect(trafficOf(after, "users")).toMatchObject({ requests: requests.length, failed: failed.length });
  expect(new Set(failed.map((request) => request.ip))).toEqual(
    new Set([workloads[0].children[0].pods.find((pod) => pod.node === "worker-2")?.ip]),
  );
});

test("dots move, stand still in a pause, and are where they were after a rewind", () => {
  const players = play(busy, busy, { looks: 10 });
  const last = players[9];
  const shareAt = (wall: number) => progressOf(last.dots[5], clockOf(last.dots[5], last, last.wall + wall));
  expect(shareAt(100)).toBeGreaterThan(shareAt(0));
  expect(shareAt(9000)).toBe(shareAt(1000));
  const back = nextPlayer(last, players[4].data, { wall: 5000, showsControl: false });
  const newest = back.dots.at(-1)!;
  expect(progressOf(newest, clockOf(newest, back, 9000))).toBe((players[4].data.now - newest.request.at) / 1000);
  expect(play(web, web).flatMap(({ dots }) => dots)).toEqual([]);
});

test("a typed request goes from its Pod through the Service, or ends at a Service without endpoints", () => {
  const sent = (world: World) => play(world, run(world, "kubectl exec c -- wget -qO- web"), { looks: 1 })[0];
  const { dots, tracks } = sent(web);
  const nameOf = (uid: string | undefined) => tracks.find(({ pod }) => pod.uid === uid)?.pod.name;
  expect(dots).toMatchObject([{ request: { service: "default/web", outcome: "served" } }]);
  expect([nameOf(dots[0].from), nameOf(dots[0].to)]).toEqual(["c", expect.stringMatching(/^web-/)]);
  expect(sent(run(web, "kubectl scale deploy web --replicas=0", 3000)).dots).toMatchObject([
    { to: undefined, request: { outcome: "failed" } },
  ]);
});

test("in a figure, each Pod is drawn as its snapshot has it", () => {
  const data = viewFacts.cluster(run(web, "kubectl run new --image=nginx:1.27", 4000));
  const player = nextPlayer(frozenPlayer(viewFacts.cluster(web)), data, { wall: 1000, showsControl: true });
  expect(stagesOf([player], "new")).toEqual(["ready"]);
});

test("a probe pulses once in each period, with its result", () => {
  const probe = (port: number) => ({ periodSeconds: 1, httpGet: { port } });
  const pulses = [80, 81].map((port) => {
    const spec = { containers: [{ name: "p", image: "nginx:1.27", readinessProbe: probe(port) }] };
    const world = run(web, `kubectl run p --image=x --overrides='${JSON.stringify({ spec })}'`, 8000);
    return [...new Set(play(world, world, { looks: 30 }).flatMap((player) => player.pulses))].map(({ isOk }) => isOk);
  });
  expect(pulses).toEqual([
    [true, true, true],
    [false, false, false],
  ]);
});
