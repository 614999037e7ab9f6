import { formatIpv4 } from "@workbook/engine";
import { expect, test } from "vitest";
import type { AddressMap, Cable } from "../../src/pictures/drawings/addresses/address-map/model.ts";
import { outcomeOf } from "../../src/pictures/drawings/addresses/address-map/outcome.ts";
import type { BlocksPicture } from "../../src/pictures/drawings/addresses/blocks/blocks.ts";
import { play, run, specs } from "./play.ts";

test.each([
  ["pod-cidrs", {}, { blocks: 4, podsPerNode: 253, unassigned: 2 }],
  ["pod-cidrs", { prefix: 24, mask: 27 }, { blocks: 8, podsPerNode: 29, unassigned: 0 }],
  ["one-digit", {}, { lost: 1 }],
  ["one-digit", { address: "10.245.0.80" }, { lost: 0 }],
  ["longest-prefix-wins", {}, { route: "10.244.0.0/24" }],
  ["longest-prefix-wins", { address: "10.244.1.80" }, { route: "10.244.1.0/24" }],
  ["longest-prefix-wins", { address: "10.245.0.80" }, { route: "default" }],
  ["longest-prefix-wins", { address: "10.244.2.80" }, { route: "default", lost: 0 }],
  ["longest-prefix-wins", { address: "10.244.2.80", nodes: 3 }, { route: "10.244.2.0/24", lost: 1 }],
])("%s with %j", (id, settings, facts) => {
  expect(run(id, settings).values).toMatchObject(facts);
});

test("the lead figure shows the address of every host", () => {
  const { hosts } = (run("longest-prefix-wins").pictures[0] as AddressMap).scene as Cable;
  expect(hosts.map(({ address }) => address?.text)).toEqual(["192.168.64.3", "192.168.64.4", "10.244.0.80"]);
});

test("the nodes have the blocks that kubectl lists", () => {
  const read = { listed: "kubectl get nodes -o 'jsonpath={.items[*].spec.podCIDR}'" };
  const { pictures, values } = play({ ...specs.get("pod-cidrs")!, read }, { mask: 25 });
  expect((pictures[0] as BlocksPicture).nodes.map(({ block }) => block?.cidr).join(" ")).toBe(values["listed"]);
});

test("the ranges and Pod addresses are those in the chapter's text", () => {
  const { ranges, subject } = run("three-ranges").pictures[0] as AddressMap;
  expect(ranges.map(({ first, size }) => `${formatIpv4(first)}/${32 - Math.log2(size)}`)).toEqual([
    "10.244.0.0/24",
    "10.244.1.0/24",
    "10.96.0.0/12",
    "192.168.64.0/24",
  ]);
  expect(subject?.text).toBe("10.244.0.2");
});

test.each([
  ["the-top-route-wins", ["default: database replies", "10.244.0.0/24: no reply"]],
  ["one-side-has-to-move", ["10.244.0.80: database replies", "10.244.0.0/24: no reply"]],
  ["a-better-plan", ["overlaps, fits 4 nodes", "no overlap, fits 256 nodes"]],
  ["how-far-it-reaches", ["only the sender itself", "worker-2 replies", "database replies"]],
  ["three-errors", ["No route to host", "timed out", "Connection refused"]],
  ["a-service-takes-the-address", ["billing replies", "Service test-db replies"]],
])("the steps of %s end as %j", (id, outcomes) => {
  const map = run(id).pictures[0] as AddressMap;
  expect([...map.earlier!, map].map((step) => outcomeOf(step).outcome)).toEqual(outcomes);
});

test("each error ends its packets at another place", () => {
  const map = run("three-errors").pictures[0] as AddressMap;
  expect([...map.earlier!, map].map(({ scene }) => (scene as Cable).losses)).toEqual([
    ["web"],
    ["worker-1"],
    ["database"],
  ]);
});
