import { formatEvent } from "@workbook/engine";
import { expect, test } from "vitest";
import { inlineLab } from "../../../../test/labs/inline-lab.ts";
import { provideLab, runBelief } from "../../../runtime/simulation/labs/labs.ts";

const APP = `{ apiVersion: v1, kind: Pod, metadata: { name: app }, spec: { containers: [
  { name: app, image: "workbook.example/web-app:1.0", livenessProbe: { httpGet: { path: /healthz, port: 8080 } } }] } }`;

const { lab } = inlineLab(
  "hang",
  `answer: predictions
cluster: { workers: 1 }
setUp: [kubectl apply -f app.yaml, sleep 30]
durationSeconds: 45
faults: [{ atSeconds: 1, steps: [&hang { faults: [{ kind: container, namespace: default, pod: app, change: hang }] }] }]
predictions: [{ id: failures, kind: number, unit: count }]
checks: [{ id: failures, prediction: failures }]
runs:
  - steps: [*hang, sleep 36, { observe: failures, cel: 'size(events.filter(e, e.reason == "Unhealthy"))' }]`,
  { start: { "app.yaml": APP } },
);
provideLab(lab);

test("a belief is run beside the truth, in words that a page can show", () => {
  const believed = runBelief(lab.id, lab.solution, "probes/one-failure-is-enough");
  expect(believed.truths).toEqual([["failures", "3", "1"]]);
  expect(believed.believed.at(-1)?.at).toBeGreaterThan(0);
  expect(formatEvent(believed.believed.at(-1)?.message ?? "")).toContain("probe");
});

test("a belief without a model is named", () => {
  expect(() => runBelief(lab.id, lab.solution, "probes/none")).toThrow("probes/none");
});
