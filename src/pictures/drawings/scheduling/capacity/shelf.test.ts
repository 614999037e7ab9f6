import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import type { ShelfProps } from "./layout.ts";
import type { FittedPod } from "./reader.ts";
import { Shelf } from "./shelf.tsx";

const node = { name: "worker-1", state: "ready", allocatable: { cpu: 1000, memory: 1000 } } as const;
const RUNNING = { app: "web", node: node.name, state: "ready", status: "Running", color: 0, priority: 0 } as const;

function podOf(name: string, memory: number, usedMemory: number | undefined, isGood: boolean): FittedPod {
  const understated = isGood ? undefined : "memory";
  return { ...RUNNING, name, requests: { cpu: 100, memory }, usedMemory, understated, isGood };
}

test.each([
  ["50Mi over", podOf("modest", 50, 100, false)],
  ["no request", podOf("starting", 0, undefined, false)],
])("another Pod's generous request does not hide %s", (text, pod) => {
  const pods: readonly FittedPod[] = [podOf("generous", 500, 100, true), pod];
  const state: Partial<ShelfProps["frame"]["state"]> = { pods, nodes: [node], resources: ["memory"] };
  const frame = { state, previous: state, last: state, width: 500, step: 1, ring: 0 } as ShelfProps["frame"];
  const box = { x: 0, y: 0, width: 400, height: 80 };
  expect(renderToStaticMarkup(createElement(Shelf, { box, node, resource: "memory", frame }))).toContain(`>${text}<`);
});
