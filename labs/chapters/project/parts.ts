// Finds the parts of the shop that later stages add: its CronJobs, and its copy in the namespace `staging`.
import { objectsIn, podStatusCell, type Stored, type World } from "@workbook/engine";
import { truncateMiddle } from "../../checks/truncate.ts";
import { type Fact, phrase } from "../../model/phrase.ts";
import { lastLinesOf, programOf } from "./shop.ts";

const QUOTE_LENGTH_MAX = 160;

export function cronJobOf(world: World, program: string, namespace: string = "default"): Stored.CronJob | undefined {
  const cronJobs = objectsIn(world, { plural: "cronjobs", namespace }) as readonly Stored.CronJob[];
  return cronJobs.find(({ spec }) => spec.jobTemplate.spec?.template.metadata?.labels?.["app"] === program);
}

/** The Pods of a program that are not being deleted. */
export function podsIn(world: World, namespace: string, program: string): readonly Stored.Pod[] {
  const pods = objectsIn(world, { plural: "pods", namespace }) as readonly Stored.Pod[];
  return pods.filter((pod) => programOf(pod) === program && pod.metadata.deletionTimestamp === undefined);
}

/** The status of a program's first Pod, with the end of its log, or else with the reason why it has not started. */
export function lastWordsOf(world: World, program: string, namespace: string = "default"): Fact {
  const [pod] = podsIn(world, namespace, program);
  if (pod === undefined) return phrase("program-missing", { program });
  const facts = { pod: pod.metadata.name, status: podStatusCell(pod) };
  const detail =
    pod.status.phase === "Pending"
      ? (pod.status.containerStatuses?.[0]?.state?.waiting?.message ?? whyUnscheduled(pod))
      : (lastLinesOf(world, pod).at(-1) ?? "");
  if (detail === "") return phrase("pod-has-status", facts);
  return facts.status === "Running"
    ? phrase("pod-logs", { pod: facts.pod, error: quoted(detail.replace(/^\d{4}-\S+ /, "")) })
    : phrase("pod-waits", { ...facts, detail: quoted(detail) });
}

/** Without the part about preemption, which would push the cause out of a short quote. */
export function whyUnscheduled({ status }: Stored.Pod): string {
  const message = status.conditions?.find(({ type }) => type === "PodScheduled")?.message ?? "";
  return message.replace(/ (?:no new claims|preemption:).*/, "");
}

/** An output as one short line. */
export function quoted(output: string): string {
  return truncateMiddle(output.replaceAll(/\s+/g, " ").trim(), QUOTE_LENGTH_MAX);
}
