// The pictures of "The life of a packet" show what their levels say.
import { begin, labOf, labs, starterOf } from "@workbook/labs";
import { type ComponentProps, createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { CallsDrawing } from "../../src/pictures/drawings/network/journey/calls/drawing.tsx";
import type { CallsPicture } from "../../src/pictures/drawings/network/journey/calls/model.ts";
import { journeyAt } from "../../src/pictures/drawings/network/journey/calls/selection.ts";
import type { JourneyOptions, Trip } from "../../src/pictures/drawings/network/journey/journey.ts";
import { JourneyDrawing } from "../../src/pictures/drawings/network/journey/map-drawing.tsx";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import { drawnAfter } from "../labs/drawn-after.ts";

/** What a level shows after some commands, or else after its solution. */
function draw(level: string, commands?: readonly string[]) {
  const lab = labOf(`packet/${level}`)!;
  const answer = commands === undefined ? lab.solution : { ...starterOf(lab), commands };
  const { start, staged } = begin(lab, answer, { seed: lab.seed, count: 1 });
  const data = liveDrawing(lab, [start, staged.world])!.snapshot.pictures[0] as CallsPicture;
  const labelOf = (id: string) => data.places.find((place) => place.id === id)!.label;
  const wayOf = ({ start: sender, beats }: Trip): string =>
    [sender, ...beats.flatMap(({ kind, at }) => (kind === "move" ? at : []))].map(labelOf).join(" › ");
  const textAt = (index: number): string =>
    renderToStaticMarkup(
      createElement(JourneyDrawing, { journey: journeyAt(data, index, true), options: data.options, share: 1 }),
    );
  return { data, journey: journeyAt(data, data.shownAtEnd, true), wayOf, textAt };
}

test("a reply crosses only the bridge until the bridge hands it to netfilter", () => {
  const [broken, repaired] = [draw("wrong-sender", []), draw("wrong-sender")];
  expect([broken, repaired].map(({ journey, wayOf }) => journey.trips.map(wayOf))).toEqual([
    ["shop › bridge › netfilter › bridge › cart", "cart › bridge › shop"],
    ["shop › bridge › netfilter › bridge › cart", "cart › bridge › netfilter › bridge › shop"],
  ]);
  expect(broken.textAt(1)).toContain("skips netfilter");
  expect(repaired.textAt(1)).toContain("rewrites “from”");
  expect(repaired.textAt(1)).not.toContain("skips netfilter");
});

test.each([
  ["stock.warehouse", ["default.svc.cluster.local", "svc.cluster.local"]],
  ["stock.warehouse.svc.cluster.local", ["default.svc.cluster.local", "svc.cluster.local", "cluster.local", ""]],
  ["stock.warehouse.svc.cluster.local.", [undefined]],
])("the queries for %s are told apart by their suffixes", (name, suffixes) => {
  const { connections } = draw("by-name", [`kubectl exec shop -- curl -sS ${name}`]).data;
  expect(connections.filter(({ isLookup }) => isLookup).map(({ suffix }) => suffix)).toEqual(suffixes);
});

test("the visitor's request reaches shop while worker-1 is down", () => {
  const { journey, wayOf, textAt } = draw("way-in");
  expect(journey.places.filter(({ isDown }) => isDown).map(({ name }) => name)).toEqual(["worker-1"]);
  expect([journey.trips[0]!, ...journey.later!].map(wayOf)).toEqual([
    "visitor › load balancer › worker-2 › controller",
    "controller › worker-2 › shop",
    "shop › worker-2 › controller",
  ]);
  expect(textAt(0)).toContain("SNAT, so the reply returns");
  expect(textAt(0)).toContain("requests only");
});

test("the winning name rests on its one query, with the final dot", () => {
  expect(draw("by-name").journey.trips[0]?.says).toBe("stock.warehouse.svc.cluster.local.");
});

test("a chain with more rules than its box shows ends in an ellipsis", () => {
  const commands = labOf("packet/way-out")!.solution.commands;
  const { tables } = draw("way-out", [...commands, commands[0]!]).data;
  expect(tables?.[0]?.after).toEqual(["1:RETURN", "2:MASQUERADE", "…"]);
});

test("the whole trip ends with the visitor's reply, and keeps the tunnel in view", () => {
  const { journey, wayOf, textAt } = draw("whole-trip");
  expect(wayOf(journey.trips.at(-1)!)).toBe("controller › worker-2 › visitor");
  expect(textAt(0)).toMatch(/class="journey-tunnel" d="M/);
});

test("a connection that is still unexplained shows no other connection's envelope", () => {
  const { data, journey, wayOf, textAt } = draw("whole-trip", []);
  expect(data.connections[data.shownAtEnd]?.cover).toBeDefined();
  expect(journey.earlier!.map(wayOf)).toEqual(["visitor › load balancer › worker-2 › controller"]);
  expect(textAt(data.shownAtEnd)).not.toContain("journey-envelope");
  expect(textAt(0)).toContain("kept by externalTrafficPolicy: Local");
});

test("the finale adds the way to payments only once shop is reached", () => {
  const tunnel = "ssh worker-2 bridge fdb replace 02:00:00:00:00:01 dev flannel.1 dst 192.168.64.3";
  const [first, second] = [[], [tunnel]].map((commands) => markupOf(draw("whole-trip", commands).data));
  expect(first).not.toMatch(/payments|router/);
  expect(second).toContain("Goal: payments");
});

function markupOf(data: CallsPicture, changes: Partial<ComponentProps<typeof CallsDrawing>> = {}): string {
  const props = { data, share: 1, size: { width: 590, height: 420 }, onClick: () => undefined, ...changes };
  return renderToStaticMarkup(createElement(CallsDrawing, props));
}

test("a goal fills when the report has passed its check and its own packet has arrived", () => {
  const { data } = draw("way-out");
  const statesAt = (share: number, isSolved: boolean, ...passed: string[]) =>
    markupOf(data, { share, verdict: { isSolved, passed } }).match(/(?<=data-goal=")\w+/g);
  expect(statesAt(1, false)).toEqual(["open", "open"]);
  expect(statesAt(1, false, "within")).toEqual(["open", "met"]);
  expect(statesAt(0.05, true)).toEqual(["open", "open"]);
  expect(statesAt(0.5, true)).toEqual(["met", "open"]);
  expect(statesAt(0.95, true)).toEqual(["met", "met"]);
});

test("a goal that holds stays filled while another call plays, and one for a reply waits for that reply", () => {
  const statesAt = (data: CallsPicture, share: number, passed: string[]) =>
    markupOf(data, { share, verdict: { isSolved: passed.length === 0, passed } }).match(/(?<=data-goal=")\w+/g);
  expect(statesAt(draw("way-out", []).data, 0.1, ["within"])).toEqual(["open", "met"]);
  expect([0.49, 0.75, 1].flatMap((share) => statesAt(draw("wrong-sender").data, share, []))).toEqual([
    "open",
    "open",
    "met",
  ]);
});

test("a win shows the path to each of its goals", () => {
  const { journey, wayOf } = draw("way-out");
  expect([journey.trips[0]!, journey.later![0]!].map(wayOf)).toEqual([
    "shop › worker-1 › router › payments",
    "shop › worker-1 › worker-2 › stock",
  ]);
});

const TUNNEL = "ssh worker-2 bridge fdb replace 02:00:00:00:00:01 dev flannel.1 dst 192.168.64.3";
const MASQUERADE = "ssh worker-1 iptables -t nat -A POSTROUTING ! -d 10.244.0.0/16 -j MASQUERADE";
const FOR_ONE_HOST = MASQUERADE.replace("! -d 10.244.0.0/16", "-d 198.51.100.7");

test.each([
  ["way-out", [FOR_ONE_HOST]],
  ["whole-trip", [TUNNEL, FOR_ONE_HOST]],
  ["whole-trip", ["ssh worker-2 ip route add 10.244.0.2 via 192.168.64.3", MASQUERADE]],
])("in %s, a repair for one address ends with a packet that it misses: %j", (level, commands) => {
  const { connections, shownAtEnd } = draw(level, commands).data;
  expect([connections[shownAtEnd]?.isGood, connections[shownAtEnd]?.cover]).toEqual([false, undefined]);
});

test("a goal that is open although every packet has arrived gets a cross", () => {
  const { data } = draw("way-out");
  const countMissed = (...passed: string[]) =>
    markupOf(data, { verdict: { isSolved: false, passed } }).split("data-missed").length - 1;
  expect([countMissed("within"), countMissed("out", "within")]).toEqual([1, 0]);
  expect(markupOf(data)).not.toContain("data-missed");
});

test("the bridge says what a reply skips only once conntrack has been read", () => {
  const look = "sh call-both.sh; ssh worker-1 conntrack -L -s 10.244.0.2";
  const call = "kubectl exec shop -- curl -sS -m 1 10.96.0.70";
  const after = (...commands: string[]) => markupOf(drawnAfter("packet/wrong-sender", ...commands) as CallsPicture);
  expect(after(call)).not.toContain("skips netfilter");
  expect(after(call, look)).toContain("skips netfilter");
});

test("each goal names a place or table of its map, and a check of its level", () => {
  for (const { id, picture, checks } of labs.filter(({ level }) => level?.series === "packet")) {
    const { goals = [], map = [], tables = [] } = picture as JourneyOptions;
    const names = [...map.map(({ name }) => name), ...tables.map(({ label }) => label)];
    expect(goals, id).not.toEqual([]);
    for (const { at, check = checks[0]!.id } of goals) {
      expect(names, id).toContain(at);
      expect(checks.map((one) => one.id)).toContain(check);
    }
  }
});
