import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Box, pointAlong } from "../geometry.ts";
import { LABEL_LINE_HEIGHT, type PodSlot } from "./layout-nodes.ts";
import { layOut, type LayoutInput } from "./layout.ts";
import { lineTo } from "./routes.ts";

const items = (prefix: string, count: number, width: number) =>
  Array.from({ length: count }, (_, index) => ({ key: `${prefix} ${index}`, width }));

function planOf({
  pods = 4,
  nodes = 3,
  used = 3,
  services = 1,
  clients = 1,
  waiting = 0,
  control = false,
}): LayoutInput {
  const keys = items("pod", pods, 0).map(({ key }) => key);
  return {
    clients: items("client", clients, 110),
    services: items("service", services, 140),
    waiting: items("waiting", waiting, 40),
    waitingLabel: 75,
    components: items("component", control ? 4 : 0, 100),
    nodes: items("node", nodes, 0).map(({ key }, node) => ({
      key,
      pods: keys.filter((_, index) => index % Math.min(used, nodes) === node),
    })),
  };
}

/** A Pod with its text. */
function boxOf({ x, y, radius, lines, width }: PodSlot): Box {
  const wide = Math.max(width, 1.75 * radius);
  return { x: x - wide / 2, y: y - radius, width: wide, height: 2 * radius + lines * LABEL_LINE_HEIGHT };
}

const isInside = (one: Box, outer: Box) =>
  one.width > 0 &&
  one.height > 0 &&
  one.x >= outer.x &&
  one.y >= outer.y &&
  one.x + one.width <= outer.x + outer.width + 0.01 &&
  one.y + one.height <= outer.y + outer.height + 0.01;

const overlap = (one: Box, other: Box) =>
  Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x) > 0.01 &&
  Math.min(one.y + one.height, other.y + other.height) - Math.max(one.y, other.y) > 0.01;

const between = (min: number, max: number) => fc.integer({ min, max });

test("1 to 100 Pods are each inside their node, and nothing overlaps or leaves the pane", async () => {
  const clusters = fc.record({
    pods: between(1, 100),
    nodes: between(1, 12),
    used: between(1, 12),
    services: between(0, 6),
    clients: between(0, 3),
    waiting: between(0, 30),
    control: fc.boolean(),
  });
  await fc.assert(
    fc.property(clusters, between(300, 1400), between(220, 800), (cluster, width, height) => {
      const plan = planOf(cluster);
      const { boxes, podSlots, api, tray, legend } = layOut(plan, { width, height });
      const parts = [...boxes.values(), legend, ...(api ? [api] : []), ...(tray.width > 0 ? [tray] : [])];
      expect(parts.filter((box) => !isInside(box, { x: 0, y: 0, width, height }))).toEqual([]);
      for (const { key, pods } of plan.nodes) {
        const own = pods.map((pod) => boxOf(podSlots.get(pod)!));
        expect(own.filter((box) => !isInside(box, boxes.get(key)!))).toEqual([]);
        expect(own.filter((one, index) => own.slice(index + 1).some((other) => overlap(one, other)))).toEqual([]);
      }
      expect(parts.filter((one, index) => parts.slice(index + 1).some((other) => overlap(one, other)))).toEqual([]);
    }),
  );
});

test("no line from a Service crosses another Pod or its text", async () => {
  const clusters = fc.record({
    pods: between(1, 30),
    nodes: between(1, 8),
    used: between(1, 8),
    control: fc.boolean(),
  });
  await fc.assert(
    fc.property(clusters, between(300, 900), between(260, 600), (cluster, width, height) => {
      const { boxes, podSlots } = layOut(planOf(cluster), { width, height });
      for (const [key, seat] of podSlots) {
        const curves = lineTo(boxes.get("service 0")!, seat);
        const points = curves.flatMap((curve) => Array.from({ length: 21 }, (_, at) => pointAlong([curve], at / 20)));
        const isCrossed = (box: Box) => points.some(({ x, y }) => isInside({ x, y, width: 0.1, height: 0.1 }, box));
        expect([...podSlots].filter(([other, its]) => other !== key && isCrossed(boxOf(its)))).toEqual([]);
      }
    }),
    { seed: 1 },
  );
});

test.each([
  [4, 480, 280, 2],
  [4, 360, 220, 1],
  [100, 360, 220, 0],
])("each of %i Pods in %i × %i has %i lines of text, and can be seen", (pods, width, height, lines) => {
  const seat = layOut(planOf({ pods }), { width, height }).podSlots.get("pod 0");
  expect(seat?.lines).toBe(lines);
  expect(seat?.radius).toBeGreaterThan(6);
});
