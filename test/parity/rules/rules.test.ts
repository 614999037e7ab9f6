/**
 * The rules for objects that no recording shows, kind by kind: what upstream's validation, defaulting and warnings say of an object or of
 * an update. The texts follow kubernetes v1.36 pkg/apis (validation), pkg/registry (strategies) and pkg/api (warnings).
 */
import { describe, expect, test } from "vitest";
import type { Status } from "../../../engine/api/status.ts";
import type { ApiResponse } from "../../../engine/api/wire.ts";
import { sendRequest, collectionOf, freshCluster } from "../api-world.ts";
import { type Rule, ruleFiles, rulesIn } from "./rules.ts";

const world = freshCluster();

function answerTo({ object, patch }: Rule): ApiResponse {
  const path = collectionOf(object);
  const made = sendRequest(world, { method: "POST", path, query: { fieldValidation: "Strict" }, body: object });
  if (patch === undefined) return made.response;
  const { type, subresource, body } = patch;
  const sent = typeof body === "string" ? { text: body } : { body };
  const place = `${path}/${object.metadata.name}${subresource}`;
  return sendRequest(made.world, { method: "PATCH", path: place, headers: { "content-type": type }, ...sent }).response;
}

function shown({ code, body, headers }: ApiResponse, expected: string): string {
  const { status, message, details } = body as Status;
  const warnings = (headers?.["warning"] ?? "").split("\n").filter((warning) => warning !== "");
  return [
    String(code),
    ...(status === "Failure" ? [message?.replaceAll("\n", "\\n")] : []),
    ...(/^C /m.test(expected) ? [`C ${(details?.causes ?? []).map(({ field }) => field).join(" ")}`] : []),
    ...warnings.map((warning) => `W ${warning}`),
    ...[...expected.matchAll(/^= (\S+)/gm)].map(([, path = ""]) => `= ${path} ${JSON.stringify(partAt(body, path))}`),
  ].join("\n");
}

function partAt(value: unknown, path: string): unknown {
  return path
    .split(".")
    .reduce<unknown>((part, key) => (part as Readonly<Record<string, unknown>> | undefined)?.[key], value);
}

describe.each([...ruleFiles])("%s", (file) => {
  test.each([...rulesIn(file)])("$name", (rule) => {
    expect(shown(answerTo(rule), rule.expected)).toBe(rule.expected);
  });
});
