import { expect, test } from "vitest";
import { drawnAfter } from "../../../../../test/labs/drawn-after.ts";
import { phraseText } from "../../../text/sketch.ts";
import type { Sketch } from "../../sketch/model.ts";

test("a policy without a binding is drawn", () => {
  const rule = { apiGroups: [""], apiVersions: ["v1"], operations: ["DELETE"], resources: ["namespaces"] };
  const policy = JSON.stringify({
    apiVersion: "admissionregistration.k8s.io/v1",
    kind: "ValidatingAdmissionPolicy",
    metadata: { name: "keep" },
    spec: { matchConstraints: { resourceRules: [rule] }, validations: [{ expression: "false" }] },
  });
  const { diagram } = drawnAfter("outages/campus-day-before", `echo '${policy}' | kubectl apply -f -`) as Sketch;
  expect(phraseText(diagram?.parts.find(({ id }) => id === "policy")?.note)).toBe("keep: no binding");
});
