// Turns the state of what the learner has looked at into what the ticket's diagram draws, and says the same in words.
import type { LiveMap } from "@workbook/labs";
import { incidentReportText } from "./text/incident-report.ts";
import type { Replay } from "./diagram-layout.ts";
import type { DiagramMoment } from "./replay-moment.ts";

export interface LiveMoment extends DiagramMoment {
  readonly sentences: readonly string[];
}

export function liveMomentOf({ tiers, places }: Replay["diagram"], { pods, wires }: LiveMap): LiveMoment {
  // A CronJob has no replicas.
  const counted = tiers.flatMap(({ tier, kind, name, replicas }) => {
    const states = pods[tier];
    if (states === undefined || kind === "CronJob") return [];
    const ready = states.filter((state) => state === "ready").length;
    return [{ tier, name, ready, all: Math.max(states.length, replicas) }];
  });
  const nameOf = (part: string): string =>
    tiers.find(({ tier }) => tier === part)?.name ?? incidentReportText.kubernetes();
  const troubles = places.flatMap(({ part, from }) => {
    const state = wires[part] ?? "passed";
    return state === "passed" ? [] : [incidentReportText[`live.${state}`]({ from: nameOf(from), name: nameOf(part) })];
  });
  const incomplete = counted.filter(({ ready, all }) => ready < all);
  return {
    request: undefined,
    badge: undefined,
    faults: [],
    dots: [],
    wires,
    pods,
    notes: Object.fromEntries(
      incomplete.map(({ tier, ready, all }) => [tier, incidentReportText["live.ready"]({ ready, all })]),
    ),
    sentences: [
      ...counted.map(({ name, ready, all }) => incidentReportText["live.pods"]({ name, ready, all })),
      ...troubles,
    ],
  };
}
