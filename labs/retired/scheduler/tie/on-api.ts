import { apiRule, ruleFailure } from "../../../checks/objects.ts";
import { templateIn } from "../../../checks/template.ts";
import type { ApiRule } from "../../../model/lab.ts";

/** Versions of this lab's checks that read only API objects. They do not test whether a selector matches the Pods. */
export const onApi: Readonly<Record<string, ApiRule>> = {
  "never-both": apiRule([{ plural: "deployments", name: "pair" }], (read) => {
    const { affinity, topologySpreadConstraints = [], containers = [] } = templateIn(read, "pair");
    const { requiredDuringSchedulingIgnoredDuringExecution: required = [] } = affinity?.podAntiAffinity ?? {};
    const isStrict = topologySpreadConstraints.some((constraint) => constraint.whenUnsatisfiable !== "ScheduleAnyway");
    const hasHostPort = containers.some(({ ports = [] }) => ports.some(({ hostPort = 0 }) => hostPort > 0));
    if (required.length > 0 || isStrict || hasHostPort) return undefined;
    const isPreferred = affinity?.podAntiAffinity !== undefined || topologySpreadConstraints.length > 0;
    return isPreferred
      ? ruleFailure("never-both/wish", {}, "scheduler/preference-is-a-guarantee")
      : ruleFailure("never-both/nothing", {}, "scheduler/spreading-is-guaranteed");
  }),
};
