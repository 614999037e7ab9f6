import type { Diagnosis } from "../../../model/lab.ts";
import { type AppPod, podIn } from "./pod.ts";

function podDiagnosis(
  reason: string,
  checks: readonly string[],
  fits: (pod: AppPod, hook: string) => boolean,
): Diagnosis {
  return {
    reason,
    checks,
    misconception: "termination/term-always-ends",
    fits: ({ before }, failure) => {
      if (failure.reason === "drained/script") return false;
      const pod = podIn(before) ?? {};
      const preStop = pod.spec?.containers?.[0]?.lifecycle?.preStop;
      const hook = preStop?.sleep === undefined ? (preStop?.exec?.command ?? []).join(" ") : "sleep";
      return fits(pod, hook);
    },
  };
}

const BOTH_CHECKS = ["in-time", "drained"];

/** The first diagnosis that fits selects the failure message. */
export const diagnoses: readonly Diagnosis[] = [
  podDiagnosis("grace-changed", ["drained"], (pod) => (pod.spec?.terminationGracePeriodSeconds ?? 30) !== 30),
  podDiagnosis("shared-processes", ["drained"], (pod) => pod.spec?.shareProcessNamespace === true),
  podDiagnosis("hook-kills", ["drained"], (_, hook) => /KILL|-9/.test(hook)),
  podDiagnosis("hook-misses", BOTH_CHECKS, (_, hook) => /kill/.test(hook)),
  podDiagnosis("hook-waits", ["drained"], (_, hook) => hook.includes("sleep")),
  podDiagnosis("shell-first", BOTH_CHECKS, (pod) => pod.spec?.containers?.[0]?.command?.[0] === "sh"),
];
