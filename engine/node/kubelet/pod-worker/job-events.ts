import type { Container } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import { GRACE_SECONDS_MIN } from "../constants.ts";
import type { JobRequest } from "./job.ts";
import { containerNamed } from "../pod-spec.ts";

export type ContainerEventFactory = (type: "Normal" | "Warning", reason: string, message: string) => JobRequest;

/** Returns a function that builds job requests to record Events about one container. */
export function containerEvents(pod: Pod, container: Container): ContainerEventFactory {
  const object = { ...pod, kind: "Pod", apiVersion: "v1" };
  const fieldPath = containerNamed(pod, container.name)?.fieldPath ?? "";
  return (type, reason, message) => ({ kind: "event", note: { object, type, reason, message, fieldPath } });
}

/** Builds a job request to record an Event about a Pod. */
export function podEvent(pod: Pod, type: "Normal" | "Warning", reason: string, message: string): JobRequest {
  return { kind: "event", note: { object: { ...pod, kind: "Pod", apiVersion: "v1" }, type, reason, message } };
}

/** Returns the Pod's grace period in seconds. Source: setTerminationGracePeriod. */
export function gracePeriodOf(pod: Pod): number {
  return pod.metadata.deletionGracePeriodSeconds ?? pod.spec.terminationGracePeriodSeconds ?? GRACE_SECONDS_MIN;
}
