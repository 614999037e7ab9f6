import { expect, test } from "vitest";
import { drawnAfter } from "../../../../../test/labs/drawn-after.ts";
import type { Sketch } from "../../sketch/model.ts";

const diagramAfter = (...commands: string[]) => (drawnAfter("kube-proxy/stale-node", ...commands) as Sketch).diagram!;

test("a stale node's rules are covered at first", () => {
  expect(diagramAfter().links.map(({ from }) => from)).toEqual(["worker-2"]);
});

test("a stale node still leads to the two deleted Pods", () => {
  const { parts, links } = diagramAfter("kubectl get pods -A -o wide");
  const broken = links.filter(({ kind }) => kind === "broken");
  expect(broken).toMatchObject([{ from: "worker-1" }]);
  expect(parts.find(({ id }) => id === broken[0].to)?.looks).toEqual(["dashed", "dashed"]);
});
