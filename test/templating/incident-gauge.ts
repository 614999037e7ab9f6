// Checks that the ticket of an incident with a gauge tells the truth.
import type { World } from "@workbook/engine";
import type { Incident } from "../../labs/kinds/incidents/incident.ts";
import type { Gauge } from "../../labs/kinds/incidents/gauge.ts";

type Reading = Gauge["readings"][number];

/** What each symptom says about the reading at the ticket. */
const SYMPTOMS: Readonly<Record<string, (reading: Reading, gauge: Gauge) => boolean>> = {
  late: ({ value }, { limit }) => value > limit,
  stale: ({ value }, { limit }) => value > limit,
  missing: ({ kind, counts: { lost = 0 } }) => kind === "bad" && lost >= 6,
  "some-missing": ({ kind, counts: { lost = 0 } }) => kind === "good" && lost > 0,
  "now-and-then": ({ counts: { lost = 0 } }, { readings, limit }) =>
    lost > 0 || readings.some(({ value }) => value > limit),
  twice: ({ counts: { repeated = 0 } }) => repeated > 0,
  unreadable: ({ value }, { limit }) => value > limit,
  // The latest read may have gone to a healthy replica.
  "some-unreadable": (_, { readings, limit }) => readings.slice(-12).some(({ value }) => value > limit),
  rejected: ({ counts: { failed = 0 } }) => failed >= 4,
  fragile: (_, { readings }) => readings.every(({ kind }) => kind === "good"),
};

/** A few orders fail while a leader restarts, but none in the last two minutes. */
function excusedFailures({ measure, readings }: Gauge): number {
  return measure === "writes" ? (readings.at(-12)?.counts.failed ?? 0) : 0;
}

export function gaugeProblems(incident: Incident, start: World): readonly string[] {
  const { lab, symptom } = incident;
  const gauge = lab.gauge?.(start, start.simulation.now);
  const reading = gauge?.readings.at(-1);
  if (gauge === undefined || reading === undefined) return ["the gauge has no reading"];
  return [
    ...(SYMPTOMS[realSymptomOf(incident)]?.(reading, gauge) === true
      ? []
      : [`the symptom ${symptom} is wrong: ${JSON.stringify(reading)}`]),
    ...(symptom === "rejected" || (reading.counts.failed ?? 0) === excusedFailures(gauge)
      ? []
      : ["the ticket says that orders succeed, but one has failed"]),
    ...(gauge.readings[0]?.kind === "good" ? [] : ["the gauge never shows the application healthy"]),
  ];
}

/** A false alarm leaves the application as healthy as a fragile one. */
function realSymptomOf({ symptom, causes }: Incident): string {
  return causes[0]?.isFalseAlarm === true ? "fragile" : symptom;
}
