import { boot, workers } from "@workbook/engine";
import { expect, test } from "vitest";
import { uptimeOf } from "../workloads/apps/history.ts";
import { SEES_ALL } from "../reading/sight.ts";
import { tryLines } from "./commands.ts";
import { lastingPodsOf, pageServedBy } from "./pods.ts";

const start = boot(workers(1), { seed: 1 });
const creations = ["web", "web-db", "web-2"].map((name) => `kubectl create deployment ${name} --image=nginx:1.27`);
const { world } = tryLines(start, ...creations, "sleep 20");

test("the name in a sketch's options is a prefix, as the schema says", () => {
  expect(lastingPodsOf(world, "web")).toHaveLength(3);
});

test("an app's uptime counts only its own Pods", () => {
  const { counts } = uptimeOf(
    { start, world, worlds: [start, world], moment: "live", sight: SEES_ALL },
    { name: "web" },
  );
  expect(counts.map(({ running }) => running)).toEqual([0, 1]);
});

test("a Pod's page is read whatever the learner's current namespace is", () => {
  const elsewhere = tryLines(world, "kubectl config set-context --current --namespace=kube-system").world;
  expect(pageServedBy(elsewhere, lastingPodsOf(world, "web")[0])).toBe("Welcome to nginx!");
});
