import { exec } from "@workbook/engine";
import { expect, test } from "vitest";
import { stageStarter } from "../../labs/grading/stage.ts";
import { placeGoals } from "../../src/pictures/drawings/network/plugboard/goal-places.ts";
import { isGoalReached } from "../../src/pictures/drawings/network/plugboard/is-goal-reached.ts";
import { layOut, wayBetween } from "../../src/pictures/drawings/network/plugboard/layout.ts";
import { leaksOf, type Plugboard, targetsOf } from "../../src/pictures/drawings/network/plugboard/model.ts";
import { plugboardGoal } from "../../src/pictures/drawings/network/plugboard/present-goal.ts";
import { forPresentGoal } from "../../src/pictures/drawings/contract.ts";
import { statusLinesOf } from "../../src/pictures/drawings/network/plugboard/status.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import { drawnAfter, sightingOf } from "../labs/drawn-after.ts";
import { inlineLab } from "../labs/inline-lab.ts";
import { loadLab } from "../labs/load.ts";
import { run as runFigure } from "./play.ts";

const { lab } = loadLab("cni/break-add-and-del");
const ipam = { type: "host-local", subnet: "10.244.0.0/24", rangeStart: "10.244.0.2", rangeEnd: "10.244.0.2" };
const conflist = { cniVersion: "1.0.0", name: "pods", plugins: [{ type: "bridge", isDefaultGateway: true, ipam }] };
const run = (name: string) => `kubectl run ${name} --image=nginx:alpine --privileged; sleep 3`;
const INSTALL = `echo '${JSON.stringify(conflist)}' | ssh worker-1 'cat > /etc/cni/net.d/00.conflist'`;
const FORGET = "ssh worker-1 rm /var/lib/cni/networks/pods/10.244.0.2";
const { world: start } = exec(stageStarter(lab).world, `kubectl delete pod web-1 web-2; ${INSTALL}; ${run("web")}`);

function boardAfter(line: string): Plugboard {
  const picture = { view: "plugboard", client: "api", show: ["files"] };
  return liveDrawing({ ...lab, picture }, [start, exec(start, line).world])!.snapshot.pictures[0] as Plugboard;
}

test.each([
  ["true", "replied", "pod"],
  ["ssh worker-1 'ip link set $(ip -o link | grep -o \"veth[0-9a-f]*\") nomaster'", "unplugged", "bridge"],
  ["kubectl exec web -- ip addr flush dev eth0", "unowned", "bridge"],
  ["kubectl exec web -- ip route del default", "unanswered", "pod"],
  ["ssh worker-2 ip route del 10.244.0.0/24", "lost", "router"],
  ["ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.9", "lost", "link"],
  ["ssh worker-1 ip route del 10.244.1.0/24", "replyLost", "router"],
  [`${FORGET}; ${run("web-2")}`, "misdelivered", "pod"],
])("after %s, the last ping is %s at a %s", (line, ...expected) => {
  const { ending, request, reply = request } = boardAfter(line).pods.at(-1)!.ping!;
  expect([ending, reply.kind]).toEqual(expected);
});

test.each([
  ["replies", "true"],
  ["stuck", run("web-2")],
  ["deletion", `kubectl delete pod web; ${run("web")}`],
])("only the goal %s is reached after %s", (reached, line) => {
  const board = boardAfter(line);
  const goals = ["replies", "stuck", "deletion"] as const;
  expect(goals.filter((goal) => isGoalReached({ ...board, goal }))).toEqual([reached]);
});

test("a Pod that has lost its address's file reaches no goal", () => {
  expect(isGoalReached(boardAfter(FORGET))).toBe(false);
});

test("a duplicate address is marked on both Pods, and reaches no goal", () => {
  const board = boardAfter(`${FORGET}; ${run("web-2")}`);
  expect(board.pods.map(({ isDuplicate }) => isDuplicate)).toEqual([true, true]);
  expect([isGoalReached(board), isGoalReached({ ...board, goal: "stuck" })]).toEqual([false, false]);
});

test.each([
  [["files"], { width: 300, height: 350 }, ["Container", "Creating"]],
  [["files"], { width: 200, height: 350 }, ["no IP"]],
  [["routes", "files"], { width: 320, height: 240 }, ["no IP"]],
] as const)("with %j at %j, a stuck Pod's status is %j", (show, size, lines) => {
  const layout = layOut({ ...boardAfter(run("web-2")), show }, size);
  expect(statusLinesOf(layout, layout.seats[1]!)).toEqual(lines);
});

test("removed files keep their places", () => {
  const { chain, reservations } = boardAfter(`${FORGET}; ssh worker-1 rm /etc/cni/net.d/*`).installation;
  expect([...chain, ...reservations].map(({ name, exists }) => `${name} ${exists}`)).toEqual([
    "00.conflist false",
    "bridge true",
    "host-local true",
    "10.244.0.2 false",
  ]);
});

test("the signpost has the most specific route", () => {
  const { route } = boardAfter("ssh worker-2 ip route add 10.244.0.2 via 192.168.64.9").nodes.away;
  expect(route).toEqual({ to: "10.244.0.2", via: "192.168.64.9" });
});

test("a packet that stays on its node is not drawn on the link", () => {
  const layout = layOut(boardAfter("true"), { width: 540, height: 350 });
  const way = wayBetween(
    layout,
    [
      { kind: "pod", name: "web" },
      { kind: "bridge", side: "home" },
    ],
    layout.seats[0]!,
  );
  expect(Math.max(...way.map(({ y }) => y))).toBe(layout.rows.bridge);
});

test("a route that sends away a node's own Pod CIDR is a stray one", () => {
  const { home, away } = boardAfter("ssh worker-1 ip route replace 10.244.0.0/24 via 192.168.64.4").nodes;
  expect([home.strayRoute?.to, away.strayRoute]).toEqual(["10.244.0.0/24", undefined]);
});

/** A level's picture after a command, of which the learner has seen the output. */
function openLevel(id: string): (line: string) => Plugboard {
  const level = loadLab(id).lab;
  const { world } = stageStarter(level);
  return (line) =>
    liveDrawing(level, [world, exec(world, line).world], [sightingOf(world, line, level)])!.snapshot
      .pictures[0] as Plugboard;
}

test("a Pod is marked with the call that it is stuck in", () => {
  const line = `ssh worker-1 rm /opt/cni/bin/bridge; kubectl delete pod web-1 --wait=false; ${run("web-3")}`;
  const { pods } = openLevel("cni/break-add-and-del")(line);
  expect(pods.map(({ failedCall }) => failedCall)).toEqual(["DEL", undefined, "ADD"]);
});

test.each([
  ["true", [undefined, "web-1"]],
  [`ssh worker-1 rm /opt/cni/bin/bridge; kubectl delete pod web-2 --wait=false; ${run("web-3")}`, ["web-3", "web-2"]],
])("after %s, the goals of ADD and DEL are around %j", (line, names) => {
  const board = openLevel("cni/break-add-and-del")(line);
  const layout = layOut(board, { width: 540, height: 350 });
  const inside = placeGoals({ board, layout }).map(
    ({ box }) => layout.seats.find(({ x }) => x > box.x && x < box.x + box.width)?.pod.name,
  );
  expect(inside).toEqual(names);
});

test("a plugin that is not executable is marked", () => {
  const { chain } = openLevel("cni/break-add-and-del")("ssh worker-1 chmod -x /opt/cni/bin/bridge").installation;
  expect(chain.filter(({ cannotRun }) => cannotRun)).toEqual([{ name: "bridge", exists: true, cannotRun: true }]);
});

test("the plugins are hidden until the event is read, and are those of the conflist in use", () => {
  const after = openLevel("cni/stuck-creating");
  const namesAfter = (line: string) => after(line).installation.chain.map(({ name }) => name);
  expect(namesAfter("kubectl get pods")).toEqual(["?", "?", "?"]);
  expect(namesAfter("kubectl describe pod web-3")).toEqual(["?", "calico", "calico-ipam"]);
  expect(namesAfter("kubectl get events; ssh worker-1 rm /etc/cni/net.d/10-*")).toEqual([
    "pods.conflist",
    "bridge",
    "host-local",
  ]);
});

test("the IDs in the files and those of the Pods each need their own look", () => {
  const after = openLevel("cni/one-file-too-many");
  const idsAfter = (line: string) => {
    const { pods, installation } = after(line);
    return [installation.reservations[0]?.sandbox, pods[0]?.sandbox];
  };
  expect(idsAfter("ssh worker-1 grep -r . /var/lib/cni/networks/pods")).toEqual(["9b2c5", "?"]);
  expect(idsAfter("ssh worker-1 crictl pods")).toEqual(["?", "9b2c5"]);
});

test("a log shows a source address but not its owner, who stays in the picture once deleted", () => {
  const { lab: caller } = inlineLab(
    "caller",
    `answer: commands
cluster:
  nodes:
    - { name: worker-1, images: all }
    - { name: worker-2, images: all, taints: [{ key: dedicated, value: api, effect: NoSchedule }] }
setUp:
  - kubectl run api --image=nginx:alpine --overrides='{"spec":{"nodeName":"worker-2"}}'
  - for n in 3 1 4 2; do kubectl run web-$n --image=nginx:alpine; sleep 1; done
  - sleep 2; kubectl exec web-3 -- curl -s 10.244.1.2/admin
picture:
  view: plugboard
  client: api
  show: [source]
  goal: deletion
  facts:
    logged: { source: log, value: 10.244.0.2 -*GET /admin, look: kubectl logs api, hides: [source] }
    owners: { source: pods, value: web-3*10.244.0.2, look: kubectl get pods -o wide, hides: [address] }`,
  );
  const after = (line: string) => drawnAfter(caller, line) as Plugboard;
  const { source, pods } = after("kubectl logs api");
  expect([source, pods.map(({ address }) => address)]).toEqual(["10.244.0.2", ["?", "?", "?", "?"]]);
  expect(after("kubectl get pods -o wide")).toMatchObject({
    source: undefined,
    pods: { 2: { address: "10.244.0.2" } },
  });
  expect(after("kubectl logs api; kubectl delete pod web-3")).toMatchObject({
    source: "10.244.0.2",
    pods: { length: 4, 2: { name: "web-3", address: "10.244.0.2", isDeleted: true } },
    isReached: true,
  });
});

test("a third node is reached through the router, and each branch shows its route and the ping's source", () => {
  const after = openLevel("cni/route-or-tunnel");
  const ROUTES = loadLab("cni/route-or-tunnel").lab.solution.commands.join("; ");
  const endsOf = ({ pods }: Plugboard) => pods.map(({ ping }) => [ping?.ending, ping?.request.kind, ping?.source]);
  expect(endsOf(after("true"))).toEqual([
    ["lost", "router", "10.244.1.2"],
    ["lost", "router", "10.244.1.2"],
  ]);
  expect(after(ROUTES).junction?.branches).toMatchObject({
    home: { pods: ["web-1"], route: { via: "192.168.64.3", tunnel: undefined } },
    far: { pods: ["web-2"], route: { tunnel: "flannel.1" }, tunnelEnd: { address: "10.244.2.0" } },
  });
  const { nodes, junction, pods } = after(ROUTES);
  expect([nodes.home.subnet, nodes.away.subnet, junction?.far.subnet]).toEqual([
    "192.168.64.0/24",
    "192.168.64.0/24",
    "192.168.70.0/24",
  ]);
  expect(pods.map(({ ping }) => ping?.wrapper)).toEqual([
    undefined,
    { source: "192.168.64.4", destination: "192.168.70.3" },
  ]);
  expect(endsOf(after(`${ROUTES}; ssh worker-2 iptables -t nat -A POSTROUTING -o eth0 -j MASQUERADE`))).toEqual([
    ["replied", "pod", "192.168.64.4"],
    ["replied", "pod", "10.244.1.2"],
  ]);
});

test.each([
  ["true", ["routes"]],
  ["ssh worker-1 crictl pods", ["routes", "files", "sandboxes"]],
  ["ssh worker-2 ip route replace 10.244.0.0/24 via 192.168.64.7", ["files", "sandboxes"]],
])("after %s, the finale draws %j", (line, show) => {
  expect(forPresentGoal(plugboardGoal, openLevel("cni/after-the-crash")(line)).content.show).toEqual(show);
});

test("the finale's first step does not show which address is unused", () => {
  const { pods } = forPresentGoal(plugboardGoal, openLevel("cni/after-the-crash")("true")).content;
  expect(pods.filter(({ address }) => address)).toEqual([]);
});

function stepsOf(id: string, settings = {}): readonly Plugboard[] {
  const board = runFigure(id, settings).pictures[0] as Plugboard;
  return [...board.earlier!, board];
}

test.each([
  ["three-symptoms", ["Pending", "ContainerCreating", "lost", "replied"]],
  ["plugin-calls", ["ContainerCreating", "Running"]],
  ["two-routes", ["lost", "replyLost", "replied"]],
  ["an-agent-on-every-node", ["Pending", "replied"]],
  ["wrapped-for-the-router", ["lost", "replied"]],
])("the steps of the figure %s end as %j", (id, outcomes) => {
  expect(stepsOf(id).map((board) => targetsOf(board)[0]!.ping?.ending ?? targetsOf(board)[0]!.status)).toEqual(
    outcomes,
  );
});

test("each step of the opening figure adds one of the three repairs", () => {
  expect(stepsOf("three-symptoms").map(({ pods }) => pods[0]?.has.veth)).toEqual([false, false, true, true]);
  const repairs = stepsOf("three-symptoms").map(({ installation: { chain }, nodes }) => [
    chain[0]?.exists,
    chain[1]?.exists,
    nodes.away.route !== undefined,
  ]);
  expect(repairs).toEqual([
    [false, false, false],
    [true, false, false],
    [true, true, false],
    [true, true, true],
  ]);
});

test("only a crash leaks an address", () => {
  expect(stepsOf("a-file-outlives-its-pod").map(leaksOf)).toEqual([[], ["10.244.0.3"], ["10.244.0.3"]]);
  expect(stepsOf("a-file-outlives-its-pod", { end: "DEL" }).flatMap(leaksOf)).toEqual([]);
});

const PLUGGED = { veth: true, address: true, gateway: true };

test.each([
  [{}, "unplugged"],
  [{ address: true, gateway: true }, "unplugged"],
  [{ veth: true, gateway: true }, "unowned"],
  [{ veth: true, address: true }, "unanswered"],
  [{ ...PLUGGED, count: 3 }, "replied"],
  [{ ...PLUGGED, route: false }, "lost"],
  [{ from: "pod", count: 3 }, "unplugged"],
  [{ from: "pod", veth: true }, "unowned"],
  [{ from: "pod", veth: true, address: true }, "replied"],
])("with %j, the ping to the newest Pod ends as %s", (settings, ending) => {
  const { values, pictures } = runFigure("connect-a-pod", settings);
  const { pods } = pictures[0] as Plugboard;
  expect(values).toMatchObject({ ending, command: ending === "replied" ? "succeeded" : "failed" });
  // Linux removes a route with the address through which its gateway was reached.
  expect(pods.at(-1)!.has).toEqual({
    veth: values["veth"],
    address: values["address"],
    gateway: values["gateway"] && values["address"],
  });
  expect(pods.slice(0, -1).every(({ has }) => has.veth)).toBe(true);
});
