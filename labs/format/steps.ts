// The `steps` of a lab's `text/en.yaml`.
import { positionOf } from "@workbook/engine";
import type { Prediction } from "../model/prediction.ts";
import type { LabSpec } from "./spec.ts";
import type { LabWords } from "../text/words.ts";
import type { LabFieldError } from "./source.ts";
import { labFormatText } from "./text/catalog.ts";
import { errorIf, requireOneOf } from "./yaml-file.ts";

type Steps = NonNullable<LabWords["steps"]>;

/** Reports names that the lab does not have, and those that are used twice. A question's name includes its rows. */
export function validateSteps({ checks, predictions = [] }: LabSpec, steps: Steps): readonly LabFieldError[] {
  const ids = [...checks, ...predictions].map(({ id }) => id);
  const known = [...new Set(ids), ...predictions.flatMap(rowNamesOf)];
  const uses = Object.keys(steps).flatMap((key) => namesIn(key).map((name) => ({ name, path: ["steps", key] })));
  return uses.flatMap(({ name, path }, index) => {
    const isRepeated = uses.slice(0, index).some((earlier) => overlap(earlier.name, name));
    return [...requireOneOf(path, name, known), ...errorIf(isRepeated, path, labFormatText.usedTwice({ name }))];
  });
}

/**
 * The steps in the order of their file, with ", " between the names of a key. An object would list a key such as `2`
 * first, so that becomes `2, 2`, which names the same check.
 */
export function orderSteps(steps: Steps, fileText: string): Steps {
  const entries = Object.entries(steps);
  const ordered = entries.some(([key]) => isNumeric(key)) ? inFileOrder(entries, fileText) : entries;
  return Object.fromEntries(
    ordered.map(([key, text]) => [(isNumeric(key) ? [key, key] : namesIn(key)).join(", "), text]),
  );
}

function inFileOrder(entries: readonly (readonly [string, string])[], fileText: string): typeof entries {
  return entries
    .map((entry) => ({ entry, ...positionOf(fileText, 0, ["steps", entry[0]]) }))
    .toSorted((a, b) => a.line - b.line || a.column - b.column)
    .map(({ entry }) => entry);
}

function isNumeric(key: string): boolean {
  return /^\d+$/.test(key);
}

function namesIn(key: string): readonly string[] {
  return key.split(",").map((name) => name.trim());
}

function rowNamesOf(question: Prediction): readonly string[] {
  if (question.kind !== "table" && question.kind !== "classes") return [];
  const rows = question.kind === "table" ? question.rows : question.items;
  return rows.map((row) => `${question.id}/${row}`);
}

function overlap(a: string, b: string): boolean {
  return a === b || a === b.split("/")[0] || b === a.split("/")[0];
}
