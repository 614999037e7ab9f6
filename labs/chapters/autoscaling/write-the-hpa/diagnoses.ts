import { readerOf } from "../../../checks/objects.ts";
import type { Diagnosis } from "../../../model/lab.ts";
import {
  type Autoscaler,
  autoscalerIn,
  scalesDownTooFast,
  IDLE_WORKERS_MAX,
  usesQueueMetric,
  scaleDownWindowOf,
} from "./on-api.ts";

function hpaDiagnosis(reason: string, misconception: string, fits: (hpa: Autoscaler) => boolean): Diagnosis {
  const [check] = reason.split("/");
  return {
    reason,
    checks: [check],
    ...(misconception === "" ? {} : { misconception: `autoscaling/${misconception}` }),
    fits: ({ before }) => fits(autoscalerIn(readerOf(before))),
  };
}

/** The first matching diagnosis selects the failure message. */
export const diagnoses: readonly Diagnosis[] = [
  hpaDiagnosis("first/cpu", "cpu-shows-all-work", (hpa) => !usesQueueMetric(hpa)),
  hpaDiagnosis("second/cpu", "cpu-shows-all-work", (hpa) => !usesQueueMetric(hpa)),
  hpaDiagnosis("second/hasty", "", scalesDownTooFast),
  hpaDiagnosis("let-go/minimum", "", ({ spec }) => (spec?.minReplicas ?? 1) > IDLE_WORKERS_MAX),
  hpaDiagnosis("let-go/default", "shrinks-at-once", (hpa) => scaleDownWindowOf(hpa) >= 300),
  hpaDiagnosis("bill/value", "value-is-per-pod", ({ spec }) => {
    return (spec?.metrics ?? []).some(({ external }) => external?.target.type === "Value");
  }),
];
