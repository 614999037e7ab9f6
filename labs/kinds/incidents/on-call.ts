// What a ticket reports. The second generation adds who reports the symptom, and where the metrics are.
import type { DataFiles } from "../../templating/data-files.ts";
import { pick } from "../../templating/variables.ts";
import { type CauseSpec, isPartial } from "./catalog.ts";
import { hasPast, isRevised } from "./generation.ts";
import type { IncidentPlan } from "./plan.ts";
import { FIRST_SHAPE, readShape, readShapeText, shapeNameOf } from "./shape.ts";

type Draw = Pick<IncidentPlan, "seed" | "generation">;

interface Subject {
  readonly symptom: string;
  readonly causes: readonly CauseSpec[];
  readonly goal: string;
}

/** The symptom of an incident with two causes, unless one is a partial failure. */
const OUTAGE = "outage";

export function symptomOf(files: DataFiles, { generation }: Draw, causes: readonly CauseSpec[]): string {
  const { symptoms } = readShape(files, causes[0]?.shape);
  const isReported = ({ symptom }: CauseSpec): boolean => hasPast(generation) && isPartial(symptoms[symptom]);
  return (causes.length === 1 ? causes[0] : causes.find(isReported))?.symptom ?? OUTAGE;
}

export function onCallTicket(
  files: DataFiles,
  draw: Draw,
  { symptom, causes, goal }: Subject,
): Readonly<Record<"report" | "goal" | "request", string>> {
  const { onCall } = readShapeText(files, causes[0]?.shape);
  const aim = onCall.aims[symptom];
  return {
    report: [reportOf(files, draw, causes), latentNoteOf(files, draw, causes) ?? []].flat().join("\n\n"),
    goal: [...(aim === undefined ? [] : [aim]), onCall.monitoring, goal].join("\n\n"),
    // The ticket shows a request that fails.
    request: symptom === "one-path" ? "<<secondRequest>>" : "<<request>>",
  };
}

/** Nothing else would tell the learner to look for a latent second cause. */
export function latentNoteOf(files: DataFiles, draw: Draw, causes: readonly CauseSpec[]): string | undefined {
  const { latent } = readShape(files, causes[0]?.shape);
  const isHidden =
    !latent.includes(symptomOf(files, draw, causes)) && causes.some(({ symptom }) => latent.includes(symptom));
  if (!isRevised(draw.generation) || !isHidden) return undefined;
  return pick(readShapeText(files, causes[0]?.shape).onCall.latentNotes, `${draw.seed}/note`);
}

/** The words in which the symptom is reported, with their placeholders. */
export function reportOf(files: DataFiles, draw: Draw, causes: readonly CauseSpec[]): string {
  const symptom = symptomOf(files, draw, causes);
  const shape = shapeNameOf(causes[0] ?? {});
  const { symptoms, onCall } = readShapeText(files, shape);
  const paged = onCall.alerts[alertFor(files, symptom, causes) ?? ""];
  if (causes.some(({ isFalseAlarm }) => isFalseAlarm)) return paged ?? "";
  const later = isRevised(draw.generation) && shape === FIRST_SHAPE ? onCall.laterReports[symptom] : undefined;
  const reports = [symptoms[symptom]?.report, ...(onCall.reports[symptom] ?? []), paged, ...(later ?? [])];
  const written = reports.filter((report) => report !== undefined);
  return pick(written, `${draw.seed}/report`) ?? "";
}

/** The alert that is certain to be firing when the ticket arrives. */
export function alertFor(files: DataFiles, symptom: string, causes: readonly CauseSpec[]): string | undefined {
  return causes.some(({ isUnnoticed }) => isUnnoticed) ? undefined : readShape(files, causes[0]?.shape).alerts[symptom];
}
