import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { DESCRIPTIONS_FILE, documentationOf } from "../../cli/field-descriptions.ts";
import { ROOT } from "../../cli/root.ts";
import { generateDescriptions } from "./generate-descriptions.ts";

test("the committed descriptions are what the generator makes from the pinned packages", () => {
  expect(readFileSync(join(ROOT, DESCRIPTIONS_FILE), "utf8") === generateDescriptions()).toBe(true);
});

/** Source: /openapi/v3 of a real API server, recorded from Kubernetes v1.36.2. */
test.each([
  ["io.k8s.api.core.v1.Event", "eventTime", "Time when this Event was first observed."],
  ["io.k8s.api.coordination.v1.LeaseSpec", "acquireTime", "acquireTime is a time when the current lease was acquired."],
  ["io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps", "items", undefined],
])("%s says of %s what the field means, not what its type is", (definition, field, says) => {
  expect(documentationOf(definition).fields.get(field)).toBe(says);
});

test("the ends of comments and backslashes are read as they were written", () => {
  const rule = documentationOf("io.k8s.api.admissionregistration.v1.RuleWithOperations").fields.get("resources");
  expect(rule).toContain("'*/scale' means all scale subresources. '*/*' means");
  expect(documentationOf("io.k8s.api.core.v1.PodSpec").fields.get("setHostnameAsFQDN")).toContain(
    String.raw`HKEY_LOCAL_MACHINE\\SYSTEM`,
  );
});

test("kinds of two groups that share a name keep apart", () => {
  expect(documentationOf("io.k8s.api.resource.v1.ResourceClaim").fields.get("kind")).toMatch(/^Kind is a string value/);
});
