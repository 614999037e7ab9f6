// A deprecated option of three drawings, which show a failed check's own `after` without it.
import type { Schema } from "../schema/json-schema.ts";
import { commandList } from "../schema/schema-condition.ts";
import { list } from "../schema/schema-parts.ts";

export interface Rehearsals {
  readonly rehearsals?: readonly (readonly string[])[];
}

export const REHEARSALS: Schema = list(
  "Deprecated. If a failed check shows nothing wrong, the picture tries each of these on a copy of the cluster.",
  commandList("The commands of one rehearsal."),
);
