import {
  areRelated,
  begin,
  type Drawn,
  givenBy,
  grade,
  type Lab,
  labs,
  pathsOf,
  recordFailure,
  type Submission,
  starterOf,
  startOf,
} from "@workbook/labs";
import { expect, test } from "vitest";
import { isPrediction } from "../../labs/grading/grade.ts";
import { drawingOf, replayedRun } from "../../src/pictures/worker/views/replayed-run.ts";
import { inlineLab } from "../labs/inline-lab.ts";
import { loadLab } from "../labs/load.ts";

function drawFailure(lab: Lab, submission: Submission, check: string, drawn: Drawn) {
  const grading = begin(lab, submission, { seed: lab.seed, count: 1 }, { start: startOf(lab), truth: {} });
  return drawingOf(lab, { recording: recordFailure(givenBy(grading), check, drawn), subjects: [check] });
}

/** The drawing's data for a question's run, or for a check that the starter or a known mistake fails. */
function drawnData(id: string, subject: string, mistake?: string): unknown {
  const { lab, cases } = loadLab(id);
  const start = startOf(lab);
  const run = lab.runs?.findIndex((one) => pathsOf(one).some((path) => areRelated(path, subject))) ?? -1;
  if (run >= 0) return drawingOf(lab, replayedRun(lab, run, start))?.snapshot.pictures[0];
  const submission =
    mistake === undefined ? starterOf(lab) : cases.mistakes.find((one) => one.id === mistake)!.submission;
  const checks = lab.checks.filter((check) => check.id === subject && !isPrediction(check));
  const [finding] = grade({ ...lab, checks }, submission, { count: 1, prepared: { start, truth: {} } }).findings;
  expect(finding?.drawn).toBeDefined();
  return drawFailure(lab, submission, subject, finding!.drawn!)?.snapshot.pictures[0];
}

function partsOf(data: unknown): readonly unknown[] {
  return typeof data === "object" && data !== null ? [data, ...Object.values(data).flatMap(partsOf)] : [];
}

const HARM = { spans: [expect.anything()] };

const CAUSES: readonly (readonly [lab: string, subject: string, cause: object, mistake?: string])[] = [
  ["cni/write-the-conflist", "internet", { neighbor: "10.22.0.1" }, "no-gateway"],
  ["egress/masquerade-by-hand", "translated", { outcome: "notForwarded" }],
  ["egress/no-answer", "worker-2", { outcome: "noRoute" }],
  ["kube-proxy/stale-node", "repaired", { outcome: "noNeighbor" }],
  ["load-balancing/build-lvs-nat", "connects", { neighbor: "198.51.100.80" }],
  ["load-balancing/repair-data-center", "racks", { neighbor: "srv-2" }],
  ["pod-to-pod-cross-node/choose-a-backend", "reach", { outcome: "notForwarded" }],
  ["pod-to-pod-same-node/repair-the-bridge", "queue", { outcome: "wrongMac" }],
  ["pod-to-service/service-by-hand", "pods", { outcome: "notForwarded" }],
  ["probes/database-down", "no-restarts", { failures: 2 }],
  ["probes/slow-starter", "survives-start", { state: "starting", to: expect.closeTo(29_000, -3), startMillis: 40_000 }],
  ["probes/slow-starter", "survives-start", { failures: 3 }],
  ["storage/grow-and-protect", "kept", { kind: "PersistentVolume", status: "deleted" }],
  ["termination/kept-connections", "billing", HARM],
];

test.for(CAUSES)("the replay of %s, %s, draws the cause", ([id, subject, cause, mistake]) => {
  expect(partsOf(drawnData(id, subject, mistake))).toContainEqual(expect.objectContaining(cause));
});

/** The drawing's data for the run of a teacher's question. */
function drawnRun(view: string, steps: string, setUp: readonly string[]): unknown {
  const { lab } = inlineLab(
    view,
    `answer: predictions
setUp: ${JSON.stringify([...setUp, "sleep 30"])}
predictions: [{ id: works, kind: choice, options: [yes, no] }]
checks: [{ id: works, prediction: works }]
replayPictures: [{ view: ${view}, for: [works] }]
runs: [{ steps: [${steps}, { observe: works, cel: exitCode == 0 }] }]`,
  );
  return drawingOf(lab, replayedRun(lab, 0, startOf(lab)))?.snapshot.pictures[0];
}

const TWO_PODS = [1, 2].map(
  (n) => `kubectl run web-${n} --image=nginx:alpine --overrides='{"spec":{"nodeName":"worker-${n}"}}'`,
);

test.each([
  ["gates", "kubectl create configmap note --as=anna", { refusedBy: "authorization" }],
  [
    "relay",
    "{ stop: [control-plane/kube-scheduler] }, kubectl run web --image=nginx, sleep 20",
    { component: "kube-scheduler", outcome: "waiting" },
  ],
  ["wiring", "kubectl exec web-1 -- ping -c 1 10.244.1.2", { at: "routing", node: "worker-2" }],
  ["journey", "kubectl exec web-1 -- curl -s 10.96.0.80", { kind: "rewrite", side: "destination" }],
])("the replay of a question in the drawing %s shows the cause", (view, steps, cause) => {
  const setUp = [...TWO_PODS, "kubectl expose pod web-2 --port=80 --cluster-ip=10.96.0.80"];
  expect(partsOf(drawnRun(view, steps, setUp))).toContainEqual(expect.objectContaining(cause));
});

test("every lab with a drawing is listed", () => {
  const drawn = labs.filter(({ replayPictures }) => replayPictures !== undefined);
  expect(new Set(drawn.map(({ id }) => id))).toEqual(new Set(CAUSES.map(([id]) => id)));
});

test.each(["journey", "gates", "rooms"])("%s gives way to the views if it cannot show the failure", (view) => {
  const { lab } = loadLab("jobs/overlapping-backups");
  const drawn = { ...lab, replayPictures: [{ view, for: ["alone"] }] };
  expect(drawFailure(drawn, starterOf(lab), "alone", {})).toBeUndefined();
});
