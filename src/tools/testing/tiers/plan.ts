// How a run talks to Vitest and Playwright. `TEST_PLAN` names a file with the units that the runner should run.
// The runner's reporter appends each unit that passes to a file beside it. Without a plan, a runner runs all its tests.
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import type { Pass } from "./memory.ts";
import type { Half, Unit } from "./tiers.ts";

export function writePlan(file: string, units: readonly Unit[]): void {
  writeFileSync(file, JSON.stringify(units));
  writeFileSync(`${file}.passes`, "");
}

export function readPlan(): readonly Unit[] | undefined {
  const file = process.env["TEST_PLAN"];
  return file === undefined ? undefined : (JSON.parse(readFileSync(file, "utf8")) as Unit[]);
}

export function isPlanned(file: string, half: Half): boolean {
  return readPlan()?.some((unit) => unit.file === file && unit.kind === half) ?? true;
}

export function reportPass(pass: Pass): void {
  appendFileSync(`${process.env["TEST_PLAN"]}.passes`, `${JSON.stringify(pass)}\n`);
}

/** Leaves out a last line that is still being written. */
export function readPasses(planFile: string): readonly Pass[] {
  const lines = readFileSync(`${planFile}.passes`, "utf8").split("\n").slice(0, -1);
  return lines.map((line) => JSON.parse(line) as Pass);
}
