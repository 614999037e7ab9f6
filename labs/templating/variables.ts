// Seeded variables, and their placeholders `<<name>>` and `<<name.field>>`.
import type { Schema } from "../format/schema/json-schema.ts";
import { ANY, byName, either, flag, list, mapping } from "../format/schema/schema-parts.ts";
import { seededRandom } from "../model/fingerprint.ts";
import { substitute, type Variables } from "../scenario/placeholders.ts";

interface Range {
  readonly from: number;
  readonly to: number;
  readonly step?: number;
}

/** A list is a choice, a mapping is a range of whole numbers, and anything else is a constant. */
export type VariableSpecs = Readonly<Record<string, readonly unknown[] | Range | string | number | boolean>>;

const INTEGER: Schema = { type: "integer" };

export const VARIABLES_SCHEMA: Schema = byName(
  "The values of the placeholders. Each may use the earlier ones.",
  either(
    "A variable.",
    list("The seed chooses one of these. The fields of a mapping become <<name.field>>.", ANY, 1),
    mapping("The seed chooses a whole number.", ["from", "to"], { from: INTEGER, to: INTEGER, step: INTEGER }),
    { type: "string" },
    { type: "number" },
    flag("A constant."),
  ),
);

/** Adds the variables to the inherited ones. Each is seeded by its name, so adding one changes no other. */
export function drawVariables(specs: VariableSpecs, seed: number | string, inherited: Variables = {}): Variables {
  return Object.entries(specs).reduce((variables, [name, spec]) => {
    const value = substitute(drawValue(spec, `${seed}/${name}`), variables);
    const isMapping = typeof value === "object" && value !== null && !Array.isArray(value);
    const fields = isMapping ? Object.entries(value).map(([field, part]) => [`${name}.${field}`, part] as const) : [];
    return { ...variables, [name]: value, ...Object.fromEntries(fields) };
  }, inherited);
}

function drawValue(spec: VariableSpecs[string], key: string): unknown {
  if (typeof spec !== "object") return spec;
  if (!("from" in spec)) return pick(spec, key);
  const { from, to, step = 1 } = spec;
  return from + (seededRandom(key) % (Math.floor((to - from) / step) + 1)) * step;
}

/** Picks an item. The choice depends only on the key and the number of items. */
export function pick<Item>(items: readonly Item[], key: string): Item | undefined {
  return items[seededRandom(key) % items.length];
}
