// Follows kubernetes-sigs/scheduler-plugins pkg/trimaran/targetloadpacking/targetloadpacking.go, apis/config/v1/defaults.go;
// not modeled: pods that came since the last measurement, the overhead of a pod.
import type { Pod } from "../../api/generated/stored.ts";
import { milliValue } from "../../api/quantity.ts";
import type { Plugin } from "../../control-plane/scheduler/framework.ts";
import type { NodeUsage } from "../../control-plane/scheduler/profile.ts";

/** Sources: apis/config/v1/defaults.go DefaultTargetUtilizationPercent, DefaultRequestsMultiplier, DefaultRequestsMilliCores. */
const TARGET_PERCENT = 40;
const REQUESTS_FACTOR = 1.5;
const DEFAULT_CPU_MILLI = 1000;

export const TARGET_LOAD_PACKING = "TargetLoadPacking";

/** Scores by measured CPU usage instead of requests. It packs nodes up to the target utilization, and then spreads. */
export function targetLoadPacking(usage: NodeUsage): Plugin {
  return {
    name: TARGET_LOAD_PACKING,
    isOptional: true,
    score: ({ pod }, { name, allocatable }) => {
      const used = usage[name];
      if (used === undefined || allocatable.cpuMilli === 0) return 0;
      return packingScore(((used + expectedMilli(pod)) * 100) / allocatable.cpuMilli);
    },
  };
}

/** Rises up to the target, and falls from there on. */
export function packingScore(percent: number): number {
  if (percent > 100) return 0;
  const score =
    percent <= TARGET_PERCENT
      ? ((100 - TARGET_PERCENT) * percent) / TARGET_PERCENT + TARGET_PERCENT
      : (TARGET_PERCENT * (100 - percent)) / (100 - TARGET_PERCENT);
  return Math.floor(score + 0.5);
}

/** Predicts CPU usage from each container's limit, or else from its request. */
function expectedMilli({ spec }: Pod): number {
  return spec.containers.reduce((sum, { resources }) => {
    const { limits, requests } = resources ?? {};
    if (limits?.["cpu"] !== undefined) return sum + milliValue(limits["cpu"]);
    return sum + (requests?.["cpu"] === undefined ? DEFAULT_CPU_MILLI : milliValue(requests["cpu"]) * REQUESTS_FACTOR);
  }, 0);
}
