// The field `each`, which repeats a run, an observation or a condition.
import { substitute, type Variables } from "../scenario/placeholders.ts";
import { mapStrings } from "../model/map-strings.ts";
import type { Cases } from "./spec.ts";

/** One copy for each case, in which `<<id>>` and `<<NAME>>` are replaced. */
export function forEachCase<Part extends { readonly each?: Cases }>(part: Part): readonly Part[] {
  const { each, ...template } = part;
  if (each === undefined) return [part];
  // The values of a case may use each other.
  return valuesOfCases(each).map(
    (values) =>
      substitute("steps" in template ? template : withTextFields(template), substitute(values, values)) as Part,
  );
}

/** The values of each case, with its `id`. */
export function valuesOfCases(each: Cases): readonly Variables[] {
  const entries: readonly (readonly [unknown, unknown])[] = Array.isArray(each)
    ? each.map((id) => [id, id])
    : Object.entries(each);
  return entries.map(([id, value]) => ({
    id,
    ...(typeof value === "object" && !Array.isArray(value) ? value : { value }),
  }));
}

/** Only a run's steps are validated again after substitution, so elsewhere a field must remain the string that the schema has seen. */
function withTextFields(template: object): object {
  return mapStrings(template, (text, isItem) => (isItem ? text : text.replace(/^<<([\w-]+)>>$/, "<<$1.text>>")));
}
