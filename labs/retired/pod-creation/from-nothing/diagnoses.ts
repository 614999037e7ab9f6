import type { Diagnosis } from "../../../model/lab.ts";
import { type ApiPod, apiPod, appContainerOf } from "./pod.ts";

function podDiagnosis(reason: string, check: string, fits: (pod: ApiPod) => boolean): Diagnosis {
  return {
    reason,
    checks: [check],
    fits: ({ before }) => {
      const pod = apiPod(before);
      return pod !== undefined && fits(pod);
    },
  };
}

/** The first diagnosis that fits selects the failure message. */
export const diagnoses: readonly Diagnosis[] = [
  podDiagnosis("wrong-labels", "service-answers", ({ metadata }) => {
    return metadata?.labels?.["app"] !== "api" || metadata.labels["tier"] !== "back";
  }),
  podDiagnosis("no-port-name", "service-answers", (pod) => {
    return appContainerOf(pod)?.ports?.some((port) => port.name === "http") !== true;
  }),
  podDiagnosis("wrong-port", "service-answers", (pod) => {
    return appContainerOf(pod)?.ports?.find((port) => port.name === "http")?.containerPort !== 8080;
  }),
  podDiagnosis("not-mounted", "cache", (pod) => {
    return appContainerOf(pod)?.volumeMounts?.some((mount) => mount.mountPath === "/cache") !== true;
  }),
];
