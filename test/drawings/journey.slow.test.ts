import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { CallsDrawing } from "../../src/pictures/drawings/network/journey/calls/drawing.tsx";
import type { CallsPicture } from "../../src/pictures/drawings/network/journey/calls/model.ts";
import { momentAt } from "../../src/pictures/drawings/network/journey/calls/moment.ts";
import { turnOf } from "../../src/pictures/drawings/network/journey/turns.ts";
import type { Values } from "../../src/runtime/protocol/explorable.ts";
import { layOut } from "../../src/pictures/drawings/network/journey/layout.ts";
import { strandedGateway } from "../../src/pictures/drawings/network/journey/obstacles.tsx";
import { clashOf, isInTunnel, packetsAt, visitTo } from "../../src/pictures/drawings/network/journey/scene.ts";
import type { IngressPicture } from "../../src/pictures/drawings/traffic/ingress/reader.ts";
import type { JourneyOptions, Trip } from "../../src/pictures/drawings/network/journey/journey.ts";
import { journeyOf } from "../../src/pictures/drawings/network/journey/map.ts";
import type { JourneyPicture } from "../../src/pictures/drawings/network/journey/reader.ts";
import { play, run, specs } from "./play.ts";

function draw(id: string, settings: Values = {}) {
  const { pictures, values } = run(id, settings);
  return { ...(pictures[0] as JourneyPicture), values };
}

function outcomesOf(trips: readonly Trip[]): readonly string[] {
  return trips.flatMap(({ beats }) => beats.flatMap((beat) => (beat.kind === "end" ? [beat.outcome] : [])));
}

test.each<[string, Values, string | undefined]>([
  ["where-the-address-changes", { backend: "near" }, undefined],
  ["where-the-address-changes", { tracking: false }, "notForwarded"],
  ["source-on-the-way-out", { to: "unchanged" }, "notForwarded"],
  ["route-or-tunnel", { method: "vxlan" }, undefined],
  ["route-or-tunnel", { method: "vxlan", size: 1500 }, "tooLarge"],
  ["lvs-modes", { gateway: "10.9.0.1" }, "unexpected"],
  ["lvs-modes", { mode: "i" }, "badSource"],
  ["cluster-or-local", { policy: "Local" }, "noLocalPod"],
  ["whose-localhost", {}, undefined],
  ["whose-localhost", { place: "other" }, "refused"],
  ["subnet-mask", {}, "noNeighbor"],
  ["first-failing-test", { fault: "a" }, "filtered"],
  ["ports-run-out", {}, "noPort"],
])("%s with %j shows a failure exactly if its command fails", (id, settings, failure) => {
  const { trips, values } = draw(id, settings);
  expect(outcomesOf(trips).find((outcome) => outcome !== "arrived")).toBe(failure);
  expect(values["command"]).toBe(failure === undefined ? "succeeded" : "failed");
});

test.each<[string, Values]>([
  ["where-the-address-changes", { backend: "client" }],
  ["which-source", { exit: "nat" }],
  ["cluster-or-local", {}],
  ["three-networks", {}],
])("%s with %j delivers the source that the server reports", (id, settings) => {
  const { trips, values } = draw(id, settings);
  expect(trips[0]?.beats.findLast((beat) => beat.kind === "rewrite")).toMatchObject({
    side: "source",
    value: values["seen"],
  });
});

test.each([{}, { cached: true }, { cached: true, learned: true }])(
  "a bystander gets the copies that tcpdump sees with %j",
  (settings) => {
    const { trips, values } = draw("who-hears-a-ping", settings);
    const copies = trips.flatMap(({ beats }) => beats.flatMap((beat) => (beat.kind === "move" ? beat.copies : [])));
    expect(copies).toHaveLength(Number(values["asked"]) + Number(values["leaked"]));
  },
);

test.each<[string, Values, readonly string[]]>([
  ["where-the-address-changes", {}, ["10.96.0.60 → far|10.96.0.60 → far", "|10.96.0.60 ← far"]],
  ["where-the-address-changes", { tracking: false }, ["10.96.0.60 → far|10.96.0.60 → far", "|"]],
  ["who-hears-a-ping", {}, ["|02:00:00:00:00:02", "|to-green"]],
  ["three-networks", {}, ["via worker-1|via worker-1", "|worker-2"]],
  ["three-networks", { network: "b" }, ["|", "|"]],
  ["first-failing-test", { fault: "c" }, [":80|:80"]],
])("%s with %j reads its tables before and after the run", (figure, settings, expected) => {
  const { tables = [], places } = draw(figure, settings);
  const textOf = (words: readonly string[]): string =>
    words.map((word) => places.find(({ id }) => id === word)?.name ?? word).join(" ");
  expect(tables.map(({ before, after }) => `${textOf(before)}|${textOf(after)}`)).toEqual(expected);
  for (const { isBypassed } of tables) expect(isBypassed).toBe(settings["tracking"] === false);
});

test("a table changes only when its packet gets there", () => {
  const { places, trips, tables } = draw("where-the-address-changes");
  const reached = (by: "request" | "reply"): readonly boolean[] =>
    [0, 0.5, 1].map(
      (share) => visitTo(tables?.[0]?.place ?? "", packetsAt(trips, layOut(places, {}, 590), share), by).isReached,
    );
  expect(reached("request")).toEqual([false, true, true]);
  expect(reached("reply")).toEqual([false, false, true]);
});

test.each([340, 590, 720, 1040])("a mark beyond the outer columns stays inside a map of %i pixels", (width) => {
  const { pointOf } = layOut(draw("first-failing-test").places, {}, width);
  expect(pointOf([-1, 0]).x).toBeGreaterThan(10);
  expect(pointOf([5, 0]).x).toBeLessThan(width - 10);
});

test.each(["a", "b", "none"])("the firewall stands only if it filters the packet: fault %s", (fault) => {
  const { standing, trips } = draw("first-failing-test", { fault });
  expect(standing).toEqual([outcomesOf(trips).includes("filtered")]);
});

test.each<[Values, readonly string[]]>([
  [{ mode: "g" }, ["lb"]],
  [{ mode: "g", gateway: "10.9.0.1" }, []],
  [{}, []],
])("with %j, the places that get a packet from their own address are %j", (settings, expected) => {
  const { places, trips } = draw("lvs-modes", settings);
  const layout = layOut(places, {}, 590);
  expect(packetsAt(trips, layout, 1).flatMap((packet) => clashOf(packet, layout)?.name ?? [])).toEqual(expected);
});

test.each([24, 27, 28])("the gateway is out of reach exactly if a /%i leaves no default route", (prefix) => {
  const journey = draw("subnet-mask", { prefix });
  const gateway = strandedGateway(journey, layOut(journey.places, {}, 590));
  expect(gateway?.name).toBe(Number(journey.values["gateways"]) === 0 ? "gateway" : undefined);
});

test("a packet is wrapped only between the tunnel's ends", () => {
  const { places, trips } = draw("route-or-tunnel", { method: "vxlan" });
  const layout = layOut(places, {}, 590);
  expect([0.05, 0.3, 1].map((share) => isInTunnel(packetsAt(trips, layout, share)[0]!))).toEqual([false, true, false]);
});

test("a table that a reply reads at its sender is reached", () => {
  const { places, trips, tables = [] } = draw("lvs-modes");
  expect(visitTo(tables[0]!.place, packetsAt(trips, layOut(places, {}, 590), 1), "reply").isReached).toBe(true);
});

test("the map stays the same when no packet can be sent", () => {
  const { places, trips, unsent, subnet } = draw("subnet-mask", { prefix: 28 });
  expect(places).toEqual(draw("subnet-mask").places);
  expect(trips).toEqual([]);
  expect(unsent).toContain("unreachable");
  expect(subnet?.members).toEqual(["worker-1/laptop"]);
});

test.each(["crash", "withdraw"])("the marked routes are the router's after a %s", (failure) => {
  const { routes, values } = draw("withdrawn-route", { failure });
  expect(routes).toHaveLength(Number(values["hops"]));
});

test("without a map, direct routing is a triangle, and an incomplete map is an error", () => {
  const { trace } = draw("lvs-modes", { mode: "g", gateway: "10.9.0.1" });
  const { places } = journeyOf(trace, trace.exchanges[0], {});
  expect(places.map(({ name, at }) => `${name} ${at.join()}`)).toEqual(["user 0,0", "router 1,0", "lb 2,1", "app 3,0"]);
  expect(() => journeyOf(trace, trace.exchanges[0], { map: [{ name: "user", at: [0, 0] }] })).toThrow('lacks "router"');
});

test("nothing has happened at the start, and everything at the end", () => {
  const { places, trips } = draw("where-the-address-changes");
  const layout = layOut(places, {}, 590);
  expect(packetsAt(trips, layout, 0)).toMatchObject([{ beats: [], legs: [] }]);
  expect(packetsAt(trips, layout, 1).map(({ beats }) => beats.at(-1))).toMatchObject([
    { outcome: "arrived", done: 1 },
    { outcome: "arrived", done: 1 },
  ]);
});

test.each<[Values, number]>([
  [{}, 2],
  [{ path: "/searching" }, 1],
  [{ host: "blog.example" }, 1],
  [{ host: "shop.example" }, 0],
])("the request with %j goes to the Service that responds", (settings, matching) => {
  const { pictures, values } = run("host-and-path", settings);
  const { rules } = pictures[0] as IngressPicture;
  expect(rules.find(({ hasWon }) => hasWon)?.service ?? "none").toBe(values["reply"]);
  expect(rules.filter(({ matches }) => matches)).toHaveLength(matching);
});

test("on a phone, the places of a map leave room for a badge between them", () => {
  const options = specs.get("first-failing-test")?.pictures[0] as JourneyOptions;
  const { spots } = layOut(draw("first-failing-test").places, options, 340);
  for (const [index, a] of spots.entries())
    for (const b of spots.slice(index + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(56);
});

test.each<[string, Values, string]>([
  ["source-on-the-way-out", {}, "move 0 1 rewrite move rewrite move end"],
  ["source-on-the-way-out", { to: "10.244.1.2" }, "move 0 move move end"],
])("in %s with %j, the request reads the tables in their place among its changes", (id, settings, order) => {
  const { beats } = draw(id, settings).trips[0]!;
  expect(beats.map((beat) => (beat.kind === "read" ? beat.table : beat.kind)).join(" ")).toBe(order);
});

test.each([
  ["kubectl exec web --", "move 0 rewrite 1 move move end"],
  ["ssh worker-1", "0 rewrite 1 move move end"],
])("after %s, DNAT follows the first table that is read in turn", (shell, order) => {
  const spec = specs.get("reply-gets-its-source-back")!;
  const tables = (spec.pictures[0] as JourneyOptions).tables!.map((table) => ({ ...table, inTurn: true }));
  const changed = { ...spec, run: [`${shell} curl -sS -m 1 10.96.0.80`], pictures: [{ ...spec.pictures[0]!, tables }] };
  const { beats } = (play(changed).pictures[0] as JourneyPicture).trips[0]!;
  expect(beats.map((beat) => (beat.kind === "read" ? beat.table : beat.kind)).join(" ")).toBe(order);
});

test("a node's stops light up one at a time, and none before the packet has come", () => {
  const { trips, places } = draw("source-on-the-way-out");
  const layout = layOut(places, {}, 700);
  const turns = Array.from({ length: 101 }, (_, percent) =>
    [0, 1].map((table) => turnOf(table, "worker-1", packetsAt(trips, layout, percent / 100))).join(" "),
  );
  expect([...new Set(turns)]).toEqual(["ahead ahead", "current ahead", "over current", "over over"]);
});

test("a proxy's reply plays after the connection that it waits for", () => {
  const data = run("two-connections-in").pictures[0] as CallsPicture;
  const indexes = Array.from({ length: 100 }, (_, percent) => momentAt(data, percent / 100, true).index);
  expect(indexes.filter((index, percent) => index !== indexes[percent - 1])).toEqual([0, 1, 0]);
});

test.each([
  ["after", true],
  ["before", false],
])("with calls and the fault %s, a wall is drawn: %s", (fault, stands) => {
  const spec = specs.get("what-the-capture-sees")!;
  const picture = {
    view: "journey",
    map: spec.pictures[0]!["map"],
    calls: [{ command: "kubectl exec web -- curl -sS -m 1 10.96.0.80", to: "api" }],
    walls: [
      {
        label: "firewall",
        between: ["worker-2", "api"],
        command: "ssh worker-2 iptables -S | grep 'j DROP' | grep 10.244.1.2",
      },
    ],
    tests: [{ label: "Ping the node", at: [0, 0], command: "ping -c 1 worker-2" }],
  };
  const data = play({ ...spec, pictures: [picture] }, { fault }).pictures[0] as CallsPicture;
  const props = { data, share: 1, size: { width: 700, height: 420 }, onClick: () => undefined };
  const markup = renderToStaticMarkup(createElement(CallsDrawing, props));
  expect(markup.includes("firewall")).toBe(stands);
  expect(markup).toContain("Ping the node");
});
