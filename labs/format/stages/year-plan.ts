// Derives a project's year from the bad days of a stage.
import { YEAR_MEASURES, type YearDay, type YearMeasure, type YearPlan } from "./year.ts";
import type { LabSpec } from "../spec.ts";
import { daysToPlay, specOfDay, type StageDefinition } from "./stage-definition.ts";

/** Undefined if no day has customers or traffic, because there would be nothing to measure. */
export function yearPlanOf(spec: LabSpec, stage: StageDefinition): YearPlan | undefined {
  const days = daysToPlay(spec, stage)
    .map((day) => ({ id: day.id, run: specOfDay(spec, day) }))
    .filter(({ run }) => clientsOf(run).length > 0)
    .map(({ id, run }) => ({ run, day: dayOf(id, run, stage) }))
    .toSorted((one, other) => one.day.stage - other.day.stage);
  if (days.length === 0) return undefined;
  const runs = days.map(({ run }) => run);
  const { receiptSeconds = 0, reportSeconds = 0, setUp = [] } = spec.year ?? {};
  const hasOrders = runs.some(({ customers = [] }) => customers.length > 0);
  const isMeasured: Readonly<Record<YearMeasure, boolean>> = {
    visits: runs.some(({ traffic = [] }) => traffic.length > 0),
    orders: hasOrders,
    stored: hasOrders,
    receipts: hasOrders && receiptSeconds > 0,
    report: hasOrders && reportSeconds > 0,
  };
  return {
    days: days.map(({ day }) => day),
    measures: YEAR_MEASURES.filter((measure) => isMeasured[measure]),
    namespaces: [...new Set(runs.flatMap(clientsOf).map(({ namespace = "default" }) => namespace))],
    setUp,
    receiptSeconds,
    reportSeconds,
  };
}

function clientsOf({ traffic = [], customers = [] }: LabSpec): readonly { readonly namespace?: string }[] {
  return [...traffic, ...customers];
}

function dayOf(id: string, run: LabSpec, { checkSince }: StageDefinition): YearDay {
  const { checks, faults = [], durationSeconds = 1, whenPaged = [], cleanUp = [] } = run;
  return {
    id,
    stage: Math.min(...checks.map((check) => checkSince[check.id] ?? 1)),
    check: checks[0]?.id ?? "",
    events: faults
      .flatMap(({ id: told, atSeconds }) => (told === undefined ? [] : [{ told, share: atSeconds / durationSeconds }]))
      .toSorted((one, other) => one.share - other.share),
    whenPaged,
    cleanUp,
  };
}
