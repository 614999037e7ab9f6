// Checks that a learner can find every cause before the verdict, and without doing harm.
import { exec, trace, type World } from "@workbook/engine";
import { isRevised } from "../../labs/kinds/incidents/generation.ts";
import type { Incident } from "../../labs/kinds/incidents/incident.ts";
import { readShapeText } from "../../labs/kinds/incidents/shape.ts";
import type { AttemptResult } from "../../labs/templating/trial.ts";
import { dataFiles } from "../../src/lab-files/generated.ts";

export function symptomProblems(incident: Incident, start: World, tried: readonly AttemptResult[]): readonly string[] {
  if (!isRevised(incident.plan.generation)) return [];
  return [...unannouncedCauses(incident, tried), ...harmfulSteps(incident, start)];
}

/** A second cause must show once the other is repaired, unless it is latent, which the ticket must then say. */
function unannouncedCauses(incident: Incident, tried: readonly AttemptResult[]): readonly string[] {
  const { causes, application, symptom, words } = incident;
  const { latentNotes } = readShapeText(dataFiles("incidents"), causes[0]?.shape).onCall;
  const hasNote = latentNotes.some((note) => words.task.includes(note.split("<<name>>")[0] ?? ""));
  return causes.flatMap((cause) => {
    if (application.shape.latent.includes(cause.symptom))
      return cause.symptom === symptom || hasNote ? [] : [`the ticket has no sign of the latent cause ${cause.number}`];
    const { findings = [] } = tried.find(({ name }) => name === `cause-${cause.number}-left`)?.report ?? {};
    const isHealthy = findings.some(({ id, passed }) => id === "restored" && passed);
    return isHealthy ? [`cause ${cause.number} has no symptom once the other is repaired`] : [];
  });
}

/** A diagnosis may create objects of its own, such as a Pod for a test, but it must leave the others alone. */
function harmfulSteps({ causes }: Incident, start: World): readonly string[] {
  let world = start;
  const own = new Set<string>();
  return causes
    .flatMap(({ diagnosis }) => diagnosis)
    .flatMap(({ run }) => {
      const since = world.simulation.trace?.line.id;
      world = exec(world, run).world;
      return trace(world, since).flatMap(({ reason, facts, object }) => {
        if (!reason.startsWith("Object") || facts?.["user"] !== "kubernetes-admin") return [];
        const name = `${object?.kind} ${object?.name}`;
        if (reason === "ObjectCreated") own.add(name);
        return own.has(name) ? [] : [`\`${run}\` changes the ${name} before the cause is known`];
      });
    });
}
