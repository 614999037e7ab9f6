// Incidents as tasks of the CKA's troubleshooting domain.
import type { Generated } from "../../templating/assemble.ts";
import { explanationOf } from "../incidents/change.ts";
import { decodeLabCode } from "../../templating/code.ts";
import type { DataSource } from "../../templating/data-files.ts";
import type { CauseSpec } from "../incidents/catalog.ts";
import { FIRST_GENERATION } from "../incidents/generation.ts";
import { incidentOf } from "../incidents/incident.ts";
import { drawIncident, decodePlan, type Wanted } from "../incidents/plan.ts";
import type { Template } from "./template.ts";

/** In a task's code, this replaces the template number. The numbers of the incident's code follow. */
export const INCIDENT = 0;

/** The exam competency of each incident area. Other areas count for the domain as a whole. */
const COMPETENCIES: Readonly<Partial<Record<CauseSpec["area"], string>>> = {
  services: "networking",
  policies: "networking",
  dns: "networking",
  nodes: "nodes",
  "control-plane": "components",
};

/** The numbers of a task with one incident of this cause, or undefined if no application can have it. */
export function incidentNumbers(source: DataSource, options: Omit<Wanted, "level">): readonly number[] | undefined {
  // The code of an assigned paper names no generation, and the clusters of the other tasks have no past either.
  const [, code = ""] = drawIncident(source, { ...options, level: 1, generation: FIRST_GENERATION })?.split("/") ?? [];
  const numbers = decodeLabCode("incident", code);
  return numbers && [INCIDENT, ...numbers];
}

export function incidentTask(
  id: string,
  [, ...numbers]: readonly number[],
  source: DataSource,
): (Generated & Pick<Template, "covers" | "chapter"> & { readonly explanation: string }) | undefined {
  const files = source("incidents");
  const plan = decodePlan(files, numbers);
  const incident = plan && incidentOf(files, id, plan);
  const [cause] = incident?.causes ?? [];
  if (incident === undefined || cause === undefined) return undefined;
  const covers = { cka: `troubleshooting/${COMPETENCIES[cause.area] ?? ""}` };
  return { ...incident, covers, chapter: cause.movedTo ?? cause.chapter, explanation: explanationOf(cause) };
}
