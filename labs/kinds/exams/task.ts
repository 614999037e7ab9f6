// One task of a mock exam: the generated lab `exam/CODE`, on a host of its own.
import { assemble, type Generated } from "../../templating/assemble.ts";
import { encodeLabCode } from "../../templating/code.ts";
import type { DataSource } from "../../templating/data-files.ts";
import { drawVariables } from "../../templating/variables.ts";
import { seededRandom } from "../../model/fingerprint.ts";
import { substitute } from "../../scenario/placeholders.ts";
import { INCIDENT, incidentTask } from "./from-incident.ts";
import { sourceOf } from "./from-template.ts";
import { explain } from "../../format/explain-failure.ts";
import { commonVariables, readTemplate, readTemplateText, type Template, templateFiles } from "./template.ts";

export interface Task extends Generated, Pick<Template, "covers" | "chapter"> {
  readonly host: string;
  /** Markdown that goes with the solution. */
  readonly explanation: string;
  /** The template with its placeholders filled in. An incident has no template. */
  readonly template?: Template | undefined;
}

export function taskId(numbers: readonly number[]): string {
  return `exam/${encodeLabCode("exam", numbers)}`;
}

export function hostOf(id: string): string {
  return `host${1000 + (seededRandom(id) % 9000)}`;
}

/** Undefined if the numbers name something that this release does not have. */
export function examTask(id: string, numbers: readonly number[], source: DataSource): Task | undefined {
  const task = (numbers[0] === INCIDENT ? incidentTask : templateTask)(id, numbers, source);
  return task && withExamHost(task);
}

/** The numbers are a template's number and version, and a seed. A task of an earlier version is graded by today's rules. */
function templateTask(id: string, numbers: readonly number[], source: DataSource): Omit<Task, "host"> | undefined {
  const [number, version = 0, seed = 0] = numbers;
  const files = source("exams");
  const file = templateFiles(files).find((candidate) => candidate.number === number);
  if (file === undefined || numbers.length !== 3) return undefined;
  const rawTemplate = readTemplate(files, file);
  if (version < 1 || version > (rawTemplate.version ?? 1)) return undefined;
  const key = `${number}/${seed}`;
  const variables = drawVariables(rawTemplate.variables ?? {}, key, drawVariables(commonVariables(files), key));
  const { template, text } = substitute({ template: rawTemplate, text: readTemplateText(files, file) }, variables);
  const generated = assemble(sourceOf({ id, seed, namespace: String(variables["namespace"]), template, text }), {
    explain,
  });
  const { covers } = template;
  const chapter = template.movedTo ?? template.chapter;
  return { ...generated, covers, chapter, explanation: text.explanation.trim(), template };
}

/**
 * Gives the task its host and a new shell without the set-up's history. Guards earn no points: see `applyGuardPenalty`
 * in result.ts.
 */
function withExamHost({ source, lab, words, covers, chapter, explanation, template }: Omit<Task, "host">): Task {
  const host = hostOf(lab.id);
  const checks = lab.checks.map((check) => (check.isInvariant === true ? { ...check, points: 0 } : check));
  const cluster = { ...lab.cluster, hostname: host };
  const standing = [...(lab.standing ?? []), "exit", "history -c"];
  // A task that is made from an incident keeps only the way in which that is set up.
  const traits = { isTimed: true, isUnaided: true, runSetUpLine: lab.traits?.runSetUpLine } as const;
  const hosted = { ...lab, checks, cluster, standing, traits };
  return { source, words, covers, chapter, explanation, template, host, lab: hosted };
}
