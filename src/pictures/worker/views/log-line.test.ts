import { formatEvent } from "@workbook/engine";
import { expect, test } from "vitest";
import { logLine } from "./log-line.ts";

const write = { id: 1, at: 0, cause: 0, actor: "control-plane/kube-apiserver", reason: "ObjectUpdated" };
const pod = { kind: "Pod", namespace: "default", name: "web" };

test("what a part of the cluster reports is bookkeeping, what a learner writes is not", () => {
  const isSystem = (user: string, verb: string): boolean =>
    logLine({ ...write, object: pod, facts: { user, verb } }, 0).isSystem;
  expect(isSystem("system:node:worker-1", "patch status")).toBe(true);
  expect(isSystem("system:kube-scheduler", "create binding")).toBe(true);
  expect(isSystem("kubernetes-admin", "patch status")).toBe(false);
  expect(isSystem("kubernetes-admin", "delete")).toBe(false);
});

test("a controller has one name, whether it writes or thinks", () => {
  const user = "system:serviceaccount:kube-system:replicaset-controller";
  const created = logLine({ ...write, reason: "ObjectCreated", object: pod, facts: { user } }, 0);
  const thinks = { ...write, actor: "control-plane/replica-set-controller", reason: "TooFewPods", facts: {} };
  expect(formatEvent(created.message)).toMatch(/^replicaset-controller created/);
  expect(formatEvent(logLine(thinks, 0).message)).toMatch(/^replicaset-controller finds/);
});
