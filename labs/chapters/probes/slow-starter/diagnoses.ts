import { type Probes, probesOf } from "../../../checks/probe-settings.ts";
import { hasProbeError } from "../../../checks/pod-lines.ts";
import type { Diagnosis, Evidence, Failure } from "../../../model/lab.ts";

/** By this time after its start has ended, the application has certainly answered a probe that fits it. */
const LISTENS_SECONDS = 2;

type ProbePredicate = (probes: Probes, failure: Failure) => boolean;

function startupDiagnosis(reason: string, misconception: string | undefined, fits: ProbePredicate): Diagnosis {
  return probeDiagnosis(reason, "survives-start", misconception, fits);
}

function hangDiagnosis(reason: string, misconception: string | undefined, fits: ProbePredicate): Diagnosis {
  return probeDiagnosis(
    reason,
    "hang-replaced",
    misconception,
    (probes, failure) => failure.reason === "hang-replaced" && fits(probes, failure),
  );
}

function probeDiagnosis(
  reason: string,
  check: string,
  misconception: string | undefined,
  fits: ProbePredicate,
): Diagnosis {
  return {
    reason,
    checks: [check],
    ...(misconception === undefined ? {} : { misconception }),
    fits: (evidence: Evidence, failure: Failure) => fits(probesOf(evidence.before, "app"), failure),
  };
}

/** The first diagnosis that fits selects the failure message. */
export const diagnoses: readonly Diagnosis[] = [
  startupDiagnosis(
    "false-alarm",
    undefined,
    (_, { facts }) => Number(facts["afterSeconds"]) > Number(facts["needsSeconds"]) + LISTENS_SECONDS,
  ),
  startupDiagnosis("startup-once", "probes/startup-runs-once", ({ startup }) => startup?.failureThreshold === 1),
  startupDiagnosis(
    "budget-too-small",
    undefined,
    ({ startup }, { facts }) => startup !== undefined && facts["probe"] === "startup",
  ),
  startupDiagnosis(
    "delay-too-short",
    "probes/delay-instead-of-startup",
    ({ startup, liveness }) => startup === undefined && (liveness?.initialDelaySeconds ?? 0) > 0,
  ),
  hangDiagnosis("no-liveness", "probes/repairs-everything", ({ liveness }) => liveness === undefined),
  {
    reason: "probe-errored",
    checks: ["hang-replaced"],
    fits: ({ lines }, failure) => failure.reason === "hang-replaced" && hasProbeError(lines, "app-"),
  },
  hangDiagnosis("port-only", "probes/reachable-means-healthy", ({ liveness }) => liveness?.mechanism === "tcpSocket"),
  hangDiagnosis(
    "delay-leaves-gap",
    "probes/delay-instead-of-startup",
    (_, { facts }) => Number(facts["delaySeconds"]) > Number(facts["hangSeconds"]),
  ),
  hangDiagnosis("too-patient", "probes/patience-is-free", ({ liveness }) => (liveness?.failureThreshold ?? 0) > 5),
  hangDiagnosis("one-second-late", undefined, (_, { facts }) => Number(facts["patienceSeconds"]) > 20),
];
