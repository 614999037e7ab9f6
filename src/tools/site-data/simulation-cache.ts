// Keeps the results of the build's simulations, so that each runs again only when its input or the code that runs it has changed.
import { createHash, hash } from "node:crypto";
import { existsSync, globSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { demonstrationsOf, type Lab, type QuestionRun } from "@workbook/labs";
import { ROOT, writeCache } from "../../lab-files/chapters.ts";

/** One simulation, with every input that is not code. */
export type Simulation =
  | {
      readonly kind: "lab";
      readonly id: string;
      readonly inputs: string;
    }
  | {
      readonly kind: "chapter";
      readonly id: string;
      readonly text: string;
    }
  | { readonly kind: "figure"; readonly text: string }
  | { readonly kind: "question"; readonly run: QuestionRun }
  | {
      readonly kind: "shop";
      readonly id: string;
      readonly inputs: string;
    }
  | { readonly kind: "home" };

export function simulationOfLab(lab: Lab): Simulation & { readonly kind: "lab" } {
  const { id, seed, cluster, files, setUp, standing, picture, views, kind } = lab;
  const inputs = [seed, cluster, files, setUp, standing, picture, views, kind, demonstrationsOf(id).length];
  return { kind: "lab", id, inputs: JSON.stringify([...inputs, ...readLevelSources(lab)]) };
}

/** A level may open with a test run, which also depends on its faults and checks. */
function readLevelSources({ id, level }: Lab): readonly string[] {
  if (level === undefined) return [];
  const directory = join(ROOT, "labs/chapters", id);
  return [join(directory, ".."), directory].flatMap((parent) =>
    readdirSync(parent)
      .filter((name) => name === "lab.yaml" || name.endsWith(".ts"))
      .map((name) => readFileSync(join(parent, name), "utf8")),
  );
}

export function simulationOfShop(lab: Lab): Simulation & { readonly kind: "shop" } {
  return { kind: "shop", id: lab.id, inputs: JSON.stringify([simulationOfLab(lab).inputs, lab.handIn, lab.solution]) };
}

export function isCached(simulation: Simulation): boolean {
  return existsSync(fileOf(simulation));
}

export function readResult(simulation: Simulation): unknown {
  return isCached(simulation) ? JSON.parse(readFileSync(fileOf(simulation), "utf8")) : undefined;
}

export function writeResult(simulation: Simulation, result: unknown): void {
  writeCache(fileOf(simulation), JSON.stringify(result));
}

export function deleteResultsOfOtherCode(): void {
  for (const name of globSync("*", { cwd: CACHE }))
    if (name !== digestOfCode()) rmSync(join(CACHE, name), { recursive: true, force: true });
}

const CACHE = join(ROOT, ".cache/simulations");

function fileOf(simulation: Simulation): string {
  return join(CACHE, digestOfCode(), `${hash("sha256", JSON.stringify(simulation))}.json`);
}

let codeDigest: string | undefined;

function digestOfCode(): string {
  if (codeDigest !== undefined) return codeDigest;
  const digest = createHash("sha256");
  for (const file of listCode()) digest.update(readFileSync(file)).update("\0");
  codeDigest = digest.digest("hex");
  return codeDigest;
}

/** The packages, without the labs' content, and what a module of this directory imports from `src`. */
export function listCode(module: string = "simulations.ts"): readonly string[] {
  const packages = globSync(["{engine,labs}/**/*.{ts,json}", "package-lock.json"], {
    cwd: ROOT,
    exclude: ["**/node_modules", "labs/chapters"],
  }).filter((path) => !path.endsWith(".test.ts"));
  const imported = new Set([join(import.meta.dirname, module), join(ROOT, "labs/files/on-disk.ts")]);
  // The loop also visits the files that it adds.
  for (const file of imported)
    for (const [, path = ""] of readFileSync(file, "utf8").matchAll(RELATIVE_IMPORT))
      imported.add(join(dirname(file), path));
  return [...packages.toSorted().map((path) => join(ROOT, path)), ...imported];
}

/** An import of types alone cannot change a result. */
const RELATIVE_IMPORT = /^(?:import|export) (?!type )[^;"]*from "(\.[^"]+)"/gm;
