// The parts of a ticket that the second generation adds: who reports the symptom, and where the metrics are.
import type { DataFiles } from "../templating/data-files.ts";
import { pick } from "../templating/variables.ts";
import type { CauseSpec } from "./catalog.ts";
import { readShape, readShapeText } from "./shape.ts";

interface Subject {
  readonly symptom: string;
  readonly causes: readonly CauseSpec[];
  readonly goal: string;
}

export function onCallTicket(
  files: DataFiles,
  seed: number,
  { symptom, causes, goal }: Subject,
): Readonly<Record<"report" | "goal", string>> {
  const { symptoms, onCall } = readShapeText(files, causes[0]?.shape);
  const paged = onCall.alerts[alertFor(files, symptom, causes) ?? ""];
  const witnessed = [symptoms[symptom]?.report, ...(onCall.reports[symptom] ?? [])];
  const reports = causes.some(({ isFalseAlarm }) => isFalseAlarm) ? [paged] : [...witnessed, paged];
  const aim = onCall.aims[symptom];
  return {
    report:
      pick(
        reports.filter((report) => report !== undefined),
        `${seed}/report`,
      ) ?? "",
    goal: [...(aim === undefined ? [] : [aim]), onCall.monitoring, goal].join("\n\n"),
  };
}

/** The alert that is certain to be firing when the ticket arrives. */
export function alertFor(files: DataFiles, symptom: string, causes: readonly CauseSpec[]): string | undefined {
  return causes.some(({ isUnnoticed }) => isUnnoticed) ? undefined : readShape(files, causes[0]?.shape).alerts[symptom];
}
