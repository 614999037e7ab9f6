// Models a mail queue that two mailings fill and the workers drain.
import { type Fault, objectAt, type World } from "@workbook/engine";
import type { Drawn, Move } from "../../../model/lab.ts";

/** The interval at which the queue length is updated and published to the metrics adapter. */
const STEP_SECONDS = 15;
/** Mails sent per step. A mail takes 5 s, most of it spent waiting for the remote server. */
const MAILS_PER_WORKER = 3;
const MAILING_SECONDS = 60;
const FIRST_MAILING_AT_SECONDS = 15;
const SCENARIO_SECONDS = 390;

/** Returns when the second mailing begins and ends, in seconds after the fork. */
export function mailingTimes({ gapSeconds = 60 }: Drawn): { readonly second: number; readonly end: number } {
  const second = FIRST_MAILING_AT_SECONDS + MAILING_SECONDS + gapSeconds;
  return { second, end: second + MAILING_SECONDS };
}

export function queueUpdates(drawn: Drawn): readonly Move[] {
  const { second } = mailingTimes(drawn);
  return Array.from({ length: SCENARIO_SECONDS / STEP_SECONDS }, (_, index): Move => {
    const at = index * STEP_SECONDS;
    const isMailing = [FIRST_MAILING_AT_SECONDS, second].some((from) => at >= from && at < from + MAILING_SECONDS);
    const arriving = isMailing ? (drawn["mails"] ?? 0) : 0;
    const told = at === FIRST_MAILING_AT_SECONDS ? "first" : at === second ? "second" : undefined;
    return {
      atMillis: at * 1000,
      ...(told === undefined ? {} : { told }),
      steps: [({ world }) => [{ faults: updateQueueLength(world, arriving) }]],
    };
  });
}

function updateQueueLength(world: World, arriving: number): readonly Fault[] {
  const before = queueLengthIn(world);
  const now = Math.max(before + arriving - MAILS_PER_WORKER * workersIn(world).available, 0);
  if (now === before) return [];
  const change = JSON.stringify({ data: { queue_length: String(now) } });
  return [{ kind: "command", line: `kubectl patch configmap external-metrics --type=merge -p '${change}'` }];
}

export function queueLengthIn(world: World): number {
  const found = objectAt(world, { plural: "configmaps", namespace: "default", name: "external-metrics" });
  return Number((found as { readonly data?: Readonly<Record<string, string>> } | undefined)?.data?.["queue_length"]);
}

/** Returns the desired and the available number of workers. */
export function workersIn(world: World): { readonly wanted: number; readonly available: number } {
  const found = objectAt(world, { plural: "deployments", namespace: "default", name: "worker" });
  const { spec, status } = (found ?? {}) as {
    readonly spec?: { readonly replicas?: number };
    readonly status?: { readonly availableReplicas?: number };
  };
  return { wanted: spec?.replicas ?? 0, available: status?.availableReplicas ?? 0 };
}
