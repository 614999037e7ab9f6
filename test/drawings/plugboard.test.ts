import { exec } from "@workbook/engine";
import { expect, test } from "vitest";
import { stageStarter } from "../../labs/grading/stage.ts";
import { layOut, wayBetween } from "../../src/pictures/drawings/network/plugboard/layout.ts";
import { isGoalReached, type Plugboard } from "../../src/pictures/drawings/network/plugboard/model.ts";
import { statusLinesOf } from "../../src/pictures/drawings/network/plugboard/status.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import { loadLab } from "../labs/load.ts";

const { lab } = loadLab("cni/silent-sabotage");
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
])("only the goal %s is reached after %s", (reached, line) => {
  const board = boardAfter(line);
  const goals = ["replies", "stuck"] as const;
  expect(goals.filter((goal) => isGoalReached({ ...board, goal }))).toEqual([reached]);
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
  const { chain, reservations } = boardAfter(`${FORGET}; ssh worker-1 rm /etc/cni/net.d/00.conflist`).installation;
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
