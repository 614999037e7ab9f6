import { objectsIn } from "@workbook/engine";
import { probesOf } from "../../../checks/probe-settings.ts";
import { type StopSettings, stopSettingsOf } from "./stop-settings.ts";
import type { Diagnosis } from "../../../model/lab.ts";

interface RolloutSettings {
  readonly stop: StopSettings;
  readonly hasReadiness: boolean;
}

function settingsDiagnosis(
  reason: string,
  check: string,
  misconception: string | undefined,
  fits: (settings: RolloutSettings) => boolean,
): Diagnosis {
  return {
    reason,
    checks: [check],
    ...(misconception === undefined ? {} : { misconception }),
    fits: ({ before }) =>
      fits({
        stop: stopSettingsOf(before, "web"),
        hasReadiness: probesOf(before, "web").readiness !== undefined,
      }),
  };
}

/** How long a pause must be to outlast a late proxy: 2 s, and 1 s that it may wait between two syncs. */
const PAUSE_SECONDS_MIN = 4;

/** The first diagnosis that fits selects the failure message. */
export const diagnoses: readonly Diagnosis[] = [
  settingsDiagnosis(
    "recreate",
    "no-lost",
    "termination/rollout-loses-nothing",
    ({ stop }) => stop.strategy === "Recreate",
  ),
  settingsDiagnosis(
    "grace-only",
    "no-lost",
    "termination/longer-grace-helps",
    ({ stop, hasReadiness }) => !hasReadiness && stop.preStop === undefined && stop.graceSeconds > 30,
  ),
  settingsDiagnosis(
    "capacity-only",
    "no-lost",
    "termination/rollout-loses-nothing",
    ({ stop, hasReadiness }) => !hasReadiness && stop.preStop === undefined && stop.maxUnavailable === 0,
  ),
  settingsDiagnosis(
    "no-readiness",
    "no-lost",
    undefined,
    ({ stop, hasReadiness }) => !hasReadiness && stop.preStopSeconds >= PAUSE_SECONDS_MIN,
  ),
  settingsDiagnosis(
    "no-pause",
    "no-lost",
    "termination/endpoint-before-signal",
    ({ stop, hasReadiness }) => hasReadiness && stop.preStop === undefined,
  ),
  settingsDiagnosis(
    "no-grace",
    "no-lost",
    "termination/pre-stop-adds-to-grace",
    ({ stop }) => stop.graceSeconds < PAUSE_SECONDS_MIN,
  ),
  settingsDiagnosis(
    "short-pause",
    "no-lost",
    "termination/endpoint-before-signal",
    ({ stop }) => stop.preStop !== undefined && stop.preStopSeconds < PAUSE_SECONDS_MIN,
  ),
  {
    reason: "budget-only",
    checks: ["never-fewer"],
    fits: ({ before }) =>
      objectsIn(before, { group: "policy", plural: "poddisruptionbudgets", namespace: "default" }).length > 0,
  },
  settingsDiagnosis(
    "pause-too-long",
    "in-time",
    "termination/longer-grace-helps",
    ({ stop }) => stop.preStopSeconds > 90,
  ),
];
