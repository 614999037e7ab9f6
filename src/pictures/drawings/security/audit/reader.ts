// Finds the first rule of the audit policy that matches each request.
import { auditRules, matchingAuditRule } from "@workbook/engine";
import type { Reader } from "../../contract.ts";
import type { Sketch } from "../../sketch/model.ts";
import { sketchReader } from "../../sketch/reading.ts";
import { type AuditedRequest, layOut } from "./layout.ts";

export const auditReader: Reader<"audit", Sketch> = sketchReader(({ world }, options) => {
  const rules = auditRules(world);
  const requests = options.requests.map((request): AuditedRequest => {
    const ruleIndex = matchingAuditRule(world, request);
    return {
      label: request.label,
      isFromNode: request.groups?.includes("system:nodes") === true,
      ruleIndex,
      level: rules[ruleIndex]?.level ?? "None",
      wantedLevels: request.levels,
    };
  });
  return layOut(requests, rules);
});
