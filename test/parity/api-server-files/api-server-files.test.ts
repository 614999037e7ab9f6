// Compares encryption at rest, auditing and stored values with kube-apiserver 1.34.3. See api-server-files/record.ts.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { valueOf } from "../../../engine/clients/etcdctl/values.ts";
import { encodeBase64 } from "../../../engine/foundations/formats/encoding/base64.ts";
import { AUDIT, BROKEN, ENCRYPTION, type ApiServerStep } from "./cases.ts";
import { openFiles, replay, type RecordedStepResult } from "./replay.ts";

function recorded<Line>(name: string): Line[] {
  const lines = readFileSync(`${import.meta.dirname}/../data/api-server-files/${name}.jsonl`, "utf8").split("\n");
  return lines.slice(0, -1).map((line) => JSON.parse(line) as Line);
}

test("a broken file or flag stops the server with its real message", () => {
  expect(BROKEN.map((start) => openFiles(start))).toEqual(recorded("broken"));
});

test("a Secret and a ConfigMap are stored as the real bytes", () => {
  const plain = recorded<RecordedStepResult>("encryption").filter(({ value = "" }) => atob(value).startsWith("k8s\0"));
  expect(plain).toHaveLength(6);
  for (const { value, object } of plain) {
    const metadata = { ...object?.metadata, resourceVersion: undefined };
    expect(encodeBase64(valueOf({ key: "", value: { ...object, metadata } }))).toBe(value);
  }
});

/** Replaces what differs between any two runs. */
function masked(text: string): string {
  return text
    .replaceAll(/[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{64}/g, "ID")
    .replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, "TIME")
    .replaceAll(/"resourceVersion":"\d+"/g, "VERSION")
    .replaceAll(/127\.0\.0\.1|192\.168\.64\.1/g, "CLIENT");
}

/** The checks that a server with automatic reload adds to its list are not simulated, so only failed ones count. */
function outcomeOf({ code, body, value, isWritten }: RecordedStepResult): unknown {
  if (value !== undefined) return /^k8s(?:\0|:enc:\w+:v1:\w+:)/.exec(atob(value))?.[0] ?? value;
  if (typeof body === "string") return [code, body.replaceAll(/^\[\+].*\n/gm, "")];
  return isWritten ?? [code, body?.message ?? body?.kind, body?.items?.length];
}

function labeled(steps: readonly ApiServerStep[], outcomes: readonly unknown[]): unknown[] {
  return steps.map((step, at) => [at, JSON.stringify(step).slice(0, 100), outcomes[at]]);
}

test("encryption, rewriting, rotation and lost keys have their real effects", () => {
  const real = recorded<RecordedStepResult>("encryption").map(outcomeOf);
  expect(labeled(ENCRYPTION, replay(ENCRYPTION).map(outcomeOf))).toEqual(labeled(ENCRYPTION, real));
});

test("requests have their real audit events", () => {
  const linesOf = ({ audit = [] }: RecordedStepResult): string[] => audit.map(masked);
  const real = recorded<RecordedStepResult>("audit").map(linesOf);
  expect(labeled(AUDIT, replay(AUDIT).map(linesOf))).toEqual(labeled(AUDIT, real));
});
