// The labs in `labs/` beside this file ran on real nodes, but are not in the book. They have only what a verdict needs.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { buildLab } from "../../../labs/format/build.ts";
import { parseCases } from "../../../labs/format/cases.ts";
import type { Cases } from "../../../labs/format/mistake.ts";
import { parseLab } from "../../../labs/format/parse.ts";
import type { LabProblem } from "../../../labs/format/source.ts";
import type { Lab } from "../../../labs/model/lab.ts";
import type { LabCode } from "../../../labs/model/lab-code.ts";
import { sourceWithTexts } from "../../labs/inline-lab.ts";

const DIRECTORY = join(import.meta.dirname, "labs");

export function isFixtureLab(id: string): boolean {
  return existsSync(join(DIRECTORY, id));
}

export function loadFixtureLab(id: string): { readonly lab: Lab; readonly cases: Cases } {
  const read = (path: string): string => readFileSync(join(DIRECTORY, id, path), "utf8");
  const filesIn = (directory: string): Record<string, string> =>
    Object.fromEntries(readdirSync(join(DIRECTORY, id, directory)).map((name) => [name, read(`${directory}/${name}`)]));
  const errorOf = ({ file, line, message }: LabProblem): Error =>
    new Error(`${join(DIRECTORY, id, file)}:${line}: ${message}`);
  const checks = join(DIRECTORY, id, "checks.ts");
  const { code } = existsSync(checks) ? (createRequire(import.meta.url)(checks) as { code?: LabCode }) : {};

  const parsed = parseLab(sourceWithTexts(id, read("lab.yaml"), { start: filesIn("start") }), code !== undefined);
  if ("problem" in parsed) throw errorOf(parsed.problem);
  const solution = { files: filesIn("solution"), answers: {}, commands: [] };
  const lab = buildLab({ id, spec: parsed.spec, start: parsed.start, solution }, code);
  const known = parseCases(lab, read("cases.yaml"));
  if ("problem" in known) throw errorOf(known.problem);
  return { lab, cases: known.cases };
}
