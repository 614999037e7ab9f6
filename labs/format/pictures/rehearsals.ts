// What a picture tries if a failed check is about something that has yet to happen.
import type { Schema } from "../schema/json-schema.ts";
import { commandList } from "../schema/schema-condition.ts";
import { list } from "../schema/schema-parts.ts";

export interface Rehearsals {
  readonly rehearsals?: readonly (readonly string[])[];
}

export const REHEARSALS: Schema = list(
  "If a failed check shows nothing wrong, the picture tries each of these on a copy of the cluster.",
  commandList("The commands of one rehearsal."),
);
