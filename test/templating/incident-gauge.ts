// Checks that the ticket of an incident with a gauge tells the truth.
import type { World } from "@workbook/engine";
import type { Incident } from "../../labs/incidents/incident.ts";
import type { Gauge } from "../../labs/model/gauge.ts";

type Reading = Gauge["readings"][number];

/** What each symptom says about the reading at the ticket. */
const SYMPTOMS: Readonly<Record<string, (reading: Reading, gauge: Gauge) => boolean>> = {
  late: ({ value }, { limit }) => value > limit,
  stale: ({ value }, { limit }) => value > limit,
  missing: ({ kind, counts: { lost = 0 } }) => kind === "bad" && lost >= 6,
  "some-missing": ({ kind, counts: { lost = 0 } }) => kind === "good" && lost > 0,
  twice: ({ counts: { repeated = 0 } }) => repeated > 0,
  fragile: (_, { readings }) => readings.every(({ kind }) => kind === "good"),
};

export function gaugeProblems({ lab, symptom, causes }: Incident, start: World): readonly string[] {
  const gauge = lab.gauge?.(start, start.simulation.now);
  const reading = gauge?.readings.at(-1);
  if (gauge === undefined || reading === undefined) return ["the gauge has no reading"];
  // A false alarm leaves the application as healthy as a fragile one.
  return [
    ...(SYMPTOMS[causes[0]?.isFalseAlarm === true ? "fragile" : symptom]?.(reading, gauge) === true
      ? []
      : [`the symptom ${symptom} is wrong: ${JSON.stringify(reading)}`]),
    ...((reading.counts.failed ?? 0) === 0 ? [] : ["the ticket says that orders succeed, but one has failed"]),
    ...(gauge.readings[0]?.kind === "good" ? [] : ["the gauge never shows the application healthy"]),
  ];
}
