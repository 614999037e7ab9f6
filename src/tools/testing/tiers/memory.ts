// Remembers each pass under a hash of everything that the unit depends on, so that an interrupted run can continue.
import { hash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { removeFile } from "../../../disk/files.mjs";
import { findScope, listDependencies, type Scope } from "./dependencies.ts";
import { listFiles } from "./repository.ts";
import type { Unit } from "./tiers.ts";

export interface Pass {
  readonly unit: Unit;
  readonly seconds: number;
}

export interface Memory {
  /** The seconds that the unit took, if it has passed with the same dependencies. */
  readonly recall: (unit: Unit) => number | undefined;
  /** Drops a pass whose dependencies were edited since the memory was opened, because the test may have seen either version. */
  readonly remember: (passes: readonly Pass[]) => void;
  /** Call this before running a unit again, so that an earlier pass does not hide a failure. */
  readonly forget: (unit: Unit) => void;
}

/** `environment` describes what the tests depend on outside the repository. */
export function openMemory(root: string, environment: string): Memory {
  const directory = join(root, ".cache/passes");
  mkdirSync(directory, { recursive: true });
  const editTime = (file: string): string => String(statSync(join(root, file), { throwIfNoEntry: false })?.mtimeMs);
  const editTimesAtStart = takeSnapshot(root, editTime);
  const contents = takeSnapshot(root, (file) => hash("sha256", readFileSync(join(root, file))));
  const entry = (unit: Unit): string => join(directory, hash("sha256", unit.id + contents(unit) + environment));
  return {
    recall: (unit) => (existsSync(entry(unit)) ? Number(readFileSync(entry(unit), "utf8")) : undefined),
    remember: (passes) => {
      const editTimes = takeSnapshot(root, editTime);
      for (const { unit, seconds } of passes)
        if (editTimes(unit) === editTimesAtStart(unit)) writeFileSync(entry(unit), String(seconds));
    },
    forget: (unit) => removeFile(entry(unit)),
  };
}

/** Describes every file now, and returns a function that sums up the descriptions of a unit's dependencies. */
function takeSnapshot(root: string, describe: (file: string) => string): (unit: Unit) => string {
  const files = listFiles(root);
  const descriptions = new Map(files.map((file) => [file, `${file} ${describe(file)}`]));
  const hashes = new Map<Scope, string>();
  const hashScope = (scope: Scope): string =>
    hash(
      "sha256",
      listDependencies(scope, root, files)
        .map((file) => descriptions.get(file))
        .join("\n"),
    );
  return (unit) => {
    const scope = findScope(unit);
    if (!hashes.has(scope)) hashes.set(scope, hashScope(scope));
    return `${hashes.get(scope)} ${descriptions.get(unit.file)}`;
  };
}
