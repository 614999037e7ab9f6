import { exec } from "@workbook/engine";
import { labOf, prepare } from "@workbook/labs";
import { expect, test } from "vitest";
import { readerOf } from "../../read.ts";
import { createSight, SEES_ALL } from "../../reading/sight.ts";

test.for(["live", "failed"] as const)("a %s picture leaves out the QoS class of a Pod that was killed", (moment) => {
  const lab = labOf("resources/killed-without-a-limit")!;
  const { start } = prepare(lab);
  const reader = typeof lab.picture === "object" ? readerOf(lab.picture) : undefined;
  const content = JSON.stringify(reader?.read({ start, world: start, worlds: [start], moment, hasSeen: SEES_ALL }));
  expect(content).toContain("OOMKilled");
  expect(content).not.toContain("Burstable");
});

test("a generous limit does not reveal what the Pod uses, but measuring does", () => {
  const lab = labOf("resources/killed-without-a-limit")!;
  const { start } = prepare(lab);
  const { world } = exec(start, "kubectl set resources deployment pricing --limits=memory=1Gi; sleep 90");
  const reader = typeof lab.picture === "object" ? readerOf(lab.picture) : undefined;
  const drawnAfter = (command: string) => {
    const hasSeen = createSight([{ command, output: exec(world, command).terminal }]);
    return JSON.stringify(reader?.read({ start, world, worlds: [start, world], moment: "failed", hasSeen }));
  };
  expect(drawnAfter("kubectl get pods")).toContain("kubectl top");
  expect(drawnAfter("kubectl top pods")).not.toContain("kubectl top");
});
