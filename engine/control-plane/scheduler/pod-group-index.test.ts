import * as fc from "fast-check";
import { expect, test } from "vitest";
import { forEach } from "../../foundations/kernel/sorted-map.ts";
import { podInfoOf } from "./pod-info.ts";
import { changeNodes, emptySnapshot, nodeNamed, replaceNode, type Snapshot, withoutPod, withPod } from "./snapshot.ts";

const nodes = ["a", "b", "c"].map((name) => ({ metadata: { name }, spec: {}, status: {} }));

/** Each group's pods on each node, counted anew from the nodes themselves. */
function counted({ nodes: all }: Snapshot): Record<string, Record<number, number>> {
  const found: Record<string, Record<number, number>> = {};
  for (const [place, node] of all.entries())
    forEach(node.pods, ({ group }) => {
      const counts = (found[group] ??= {});
      counts[place] = (counts[place] ?? 0) + 1;
    });
  return found;
}

function known({ groups }: Snapshot): Record<string, Record<number, number>> {
  const found: Record<string, Record<number, number>> = {};
  forEach(groups, ({ counts }, group) => {
    const places: Record<number, number> = {};
    forEach(counts, (count, place) => {
      places[place] = count;
    });
    found[group] = places;
  });
  return found;
}

test("the snapshot knows where the pods of each group are, as pods and nodes come and go", async () => {
  const place = fc.record({
    node: fc.constantFrom("a", "b", "c"),
    pod: fc.integer({ min: 0, max: 5 }),
    app: fc.constantFrom("web", "api"),
    change: fc.constantFrom("add", "remove", "node"),
  });
  await fc.assert(
    fc.property(fc.array(place, { maxLength: 40 }), (changes) => {
      let snapshot = changeNodes(emptySnapshot, new Map(nodes.map((node) => [node.metadata.name, node])));
      for (const { node: name, pod, app, change } of changes) {
        const node = nodeNamed(snapshot, name);
        const metadata = { name: `pod-${pod}`, namespace: "default", labels: { app } };
        const info = podInfoOf({ metadata, spec: { containers: [] }, status: {} });
        if (change === "node") {
          const back = node === undefined ? nodes.find((one) => one.metadata.name === name) : undefined;
          snapshot = changeNodes(snapshot, new Map([[name, back]]));
        } else if (node !== undefined)
          snapshot = replaceNode(snapshot, change === "add" ? withPod(node, info) : withoutPod(node, info));
        expect(known(snapshot)).toEqual(counted(snapshot));
      }
    }),
  );
});
