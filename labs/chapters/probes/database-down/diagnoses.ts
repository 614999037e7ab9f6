import { type Probes, probesOf } from "../../../checks/probe-settings.ts";
import { countReadyPods, hasProbeError, killsIn, podsOf } from "../../../checks/pod-lines.ts";
import type { Diagnosis, Evidence } from "../../../model/lab.ts";

/** The misconception behind each reason that has one. */
const MISCONCEPTIONS: Readonly<Record<string, string>> = {
  "timeout-only": "probes/timeout-cures",
  "liveness-on-database": "probes/liveness-checks-dependencies",
  "no-probes": "probes/service-knows-health",
  "no-readiness": "probes/service-knows-health",
  "too-patient": "probes/patience-is-free",
  "no-liveness": "probes/repairs-everything",
};

function probeDiagnosis(
  reason: string,
  check: string,
  fits: (probes: Probes, evidence: Evidence) => boolean,
): Diagnosis {
  const misconception = MISCONCEPTIONS[reason];
  return {
    reason,
    checks: [check],
    ...(misconception === undefined ? {} : { misconception }),
    fits: (evidence, failure) => failure.reason === check && fits(probesOf(evidence.before, "api"), evidence),
  };
}

/** The first diagnosis that fits selects the failure message. */
export const diagnoses: readonly Diagnosis[] = [
  probeDiagnosis("timeout-only", "no-restarts", ({ liveness }) => (liveness?.timeoutSeconds ?? 1) > 1),
  probeDiagnosis("liveness-on-database", "no-restarts", ({ readiness }) => readiness !== undefined),
  probeDiagnosis(
    "no-probes",
    "withheld",
    ({ liveness, readiness }) => liveness === undefined && readiness === undefined,
  ),
  probeDiagnosis("no-readiness", "withheld", ({ readiness }) => readiness === undefined),
  probeDiagnosis("restart-delays-return", "errors-end", (_, { lines }) => killsIn(lines, "api-").length > 0),
  probeDiagnosis(
    "never-ready",
    "errors-end",
    (_, { before }) => podsOf(before, "api").length > countReadyPods(before, "api"),
  ),
  probeDiagnosis(
    "slow-return",
    "errors-end",
    ({ readiness }) => readiness !== undefined && readiness.successThreshold * readiness.periodSeconds >= 10,
  ),
  {
    reason: "probe-errored",
    checks: ["deadlock-seen"],
    fits: ({ lines }) => hasProbeError(lines, "api-"),
  },
  probeDiagnosis("no-liveness", "deadlock-seen", ({ liveness }) => liveness === undefined),
  probeDiagnosis("too-patient", "deadlock-seen", ({ liveness }) => (liveness?.failureThreshold ?? 0) > 5),
];
