import { expect, test } from "vitest";
import type { Values } from "../../src/runtime/protocol/explorable.ts";
import { FULL, layOut } from "../../src/pictures/drawings/network/wiring/layout.ts";
import type { WiringPicture } from "../../src/pictures/drawings/network/wiring/wiring.ts";
import { play, run, specs } from "./play.ts";

test.each<[string, Values, Values]>([
  ["cni-plugins", {}, { delivered: true, bridged: true, routed: false }],
  ["cni-plugins", { plugin: "ptp", count: 3 }, { delivered: true, bridged: false, routed: true, pods: 3 }],
  ["cni-plugins", { plugin: "macvlan", from: "worker-1" }, { delivered: false, command: "failed" }],
  ["cni-plugins", { plugin: "ipvlan", from: "worker-2" }, { delivered: true, routed: false }],
])("%s with %j draws a reply only if ping gets one", (id, settings, facts) => {
  const { values, pictures } = run(id, settings);
  expect(values).toMatchObject(facts);
  expect((pictures[0] as WiringPicture).packets[1]?.isDelivered ?? false).toBe(values["command"] === "succeeded");
});

test.each<[readonly string[], Values]>([
  [["worker-1", "worker-2"], { delivered: false }],
  [["worker-2"], { delivered: true, command: "failed" }],
  [[], { command: "succeeded" }],
])("without the routes of %j, a reply from another node is drawn only if ping gets one", (nodes, facts) => {
  const { values, pictures } = play({
    ...specs.get("three-symptoms")!,
    setup: [
      ...["worker-1", "worker-2"].map(
        (node) => `kubectl run on-${node} --image=nginx:alpine --overrides='{"spec":{"nodeName":"${node}"}}'; sleep 2`,
      ),
      ...nodes.map((node) => `ssh ${node} ip route del 10.244.${node === "worker-1" ? 1 : 0}.0/24`),
    ],
    run: ["kubectl exec on-worker-1 -- ping -c 1 -W 1 10.244.1.2"],
    pictures: [{ view: "wiring" }],
  });
  expect(values).toMatchObject(facts);
  expect((pictures[0] as WiringPicture).packets[1]?.isDelivered ?? false).toBe(values["command"] === "succeeded");
});

test("a ping is drawn along the wires, from its source to the newest Pod", () => {
  const rowsOf = (settings: Values) =>
    layOut(run("cni-plugins", settings).pictures[0] as WiringPicture, 600, FULL).paths[0]!.map(({ y }) => y);
  const { pod, bridge, routing, uplink, link } = FULL;
  expect(rowsOf({})).toEqual([pod, bridge, bridge, bridge, pod]);
  expect(rowsOf({ from: "worker-2" })).toEqual([routing, uplink, link, link, uplink, routing, bridge, bridge, pod]);
});

test("a ping from outside reaches a macvlan Pod around its node's routing", () => {
  const picture = run("cni-plugins", { plugin: "macvlan", from: "worker-2" }).pictures[0] as WiringPicture;
  const { nodes, paths } = layOut(picture, 600, FULL);
  expect(paths[0]).toEqual(expect.arrayContaining([...nodes[0]!.bypass!]));
  expect(paths[0]).not.toContainEqual({ x: nodes[0]!.spine, y: FULL.routing });
});

test("a node's ping for its macvlan Pod ends on the link", () => {
  const picture = run("cni-plugins", { plugin: "macvlan", from: "worker-1" }).pictures[0] as WiringPicture;
  expect(picture.destination).toBe(picture.nodes[0]!.pods.at(-1)!.address);
  expect(layOut(picture, 600, FULL).paths[0]!.at(-1)!.y).toBe(FULL.link);
});
