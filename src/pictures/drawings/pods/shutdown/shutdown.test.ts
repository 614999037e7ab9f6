import { exec } from "@workbook/engine";
import { prepare } from "@workbook/labs";
import { expect, test } from "vitest";
import { inlineLab } from "../../../../../test/labs/inline-lab.ts";
import { faultsIn } from "../../../../../test/labs/sketch-faults.ts";
import { liveDrawing } from "../../../worker/lab-picture/live.ts";

const { lab } = inlineLab(
  "shutdown",
  `answer: commands
cluster: { workers: 1 }
picture: { view: shutdown, pod: app, process: web-app, drainSeconds: 4, withinSeconds: 8 }`,
);
const { start } = prepare(lab);

test.each([
  ["exec web-app", []],
  ["web-app; true", ["web-app: gets no SIGTERM", "never finishes its work", "SIGKILL after 30 s, code 137"]],
])("the deletion of a Pod that runs `%s` shows the faults %j", (script, faults) => {
  const run = `kubectl run app --image=workbook.example/web-app:1.0 --env=DRAIN_SECONDS=4 --command -- sh -c '${script}'`;
  const worlds = [start];
  for (const line of [run, "sleep 30", "kubectl delete pod app --wait=false", "sleep 35"])
    worlds.push(exec(worlds.at(-1)!, line).world);
  expect(faultsIn(liveDrawing(lab, worlds))).toEqual(faults);
});
