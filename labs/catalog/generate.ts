// Generates an incident or an exam task from its id.
import { examTask } from "../kinds/exams/task.ts";
import { generateIncident, personalIncident } from "../kinds/incidents/assigned.ts";
import type { Generated } from "../templating/assemble.ts";
import { decodeLabCode } from "../templating/code.ts";
import type { DataSource } from "../templating/data-files.ts";
import { type Family, familyOf } from "./generated-ids.ts";
import { templatingTextIn } from "../templating/text/catalog.ts";

/** Returns undefined if the numbers name something that this release does not have. */
type Generator = (id: string, numbers: readonly number[], source: DataSource) => Generated | undefined;

const GENERATORS: Readonly<Record<Family, Generator>> = { exam: examTask, incident: generateIncident };

/** The same id gives the same lab in every release that knows it. A problem is a sentence for the learner. */
export function generate(id: string, source: DataSource): Generated | { readonly problem: string } {
  const family = familyOf(id);
  const numbers = family && decodeLabCode(family, id.slice(family.length + 1));
  const templatingText = templatingTextIn(source(family === "exam" ? "exams" : "incidents").translation);
  const facts = { id: id.slice(0, 80) };
  if (family === undefined || numbers === undefined) return { problem: templatingText.damagedCode(facts) };
  return GENERATORS[family](id, numbers, source) ?? { problem: templatingText.unknownCode(facts) };
}

/**
 * Some ids in an assignment give each learner a different lab. Returns the id of that lab for the learner with this
 * seed.
 */
export function personalId(id: string, seed: number, source: DataSource): string | undefined {
  const numbers = familyOf(id) === "incident" ? decodeLabCode("incident", id.slice("incident/".length)) : undefined;
  return numbers && personalIncident(numbers, seed, source);
}
