import { labOf, startOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { finalAddress, type Journey } from "../../../pictures/drawings/network/journey/journey.ts";
import { layOut } from "../../../pictures/drawings/network/journey/layout.ts";
import { hasEnded, packetsAt } from "../../../pictures/drawings/network/journey/scene.ts";
import { drawingOf, replayedRun } from "../../../pictures/worker/views/replayed-run.ts";
import { legAfter } from "./service-stops.ts";

const lab = labOf("pod-to-service/there-and-back")!;
const run = drawingOf(lab, replayedRun(lab, 0, startOf(lab)))?.snapshot.pictures[0] as Journey;
const layout = layOut(run.places, {}, 600);
const CLIENT = "10.244.0.2";
const SERVICE = "10.96.0.50:80";
const SHOP = "10.244.1.2:9376";

test.for([
  [0, "request", "client", "?", "?"],
  [1, "request", "client", CLIENT, SERVICE],
  [2, "request", "worker-1", CLIENT, SHOP],
  [3, "request", "shop", CLIENT, SHOP],
  [4, "reply", "shop", SHOP, CLIENT],
  [5, "reply", "worker-1", SHOP, CLIENT],
  [6, "reply", "client", SERVICE, CLIENT],
] as const)("after %i rows, the %s is at %s, and nothing later has begun", ([rows, kind, place, ...addresses]) => {
  const { journey, to } = legAfter(run, rows);
  const packet = packetsAt(journey.trips, layout, to).at(-1)!;
  const nearest = layout.spots.find(({ x }) => Math.abs(x - packet.position.x) < layout.pitch / 2);
  expect([packet.kind, nearest?.name]).toEqual([kind, place]);
  expect([finalAddress(packet, "source"), finalAddress(packet, "destination")]).toEqual(addresses);
  expect(hasEnded(packet)).toBe(rows === 6);
});

test.for([1, 2, 3, 4, 5, 6])("row %i starts where the packet was waiting", (rows) => {
  expect(legAfter(run, rows).from).toBe(legAfter(run, rows - 1).to);
});
