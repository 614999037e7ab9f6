// The options that several drawings about the cluster have.
import type { Schema } from "../../schema/json-schema.ts";
import { list, name } from "../../schema/schema-parts.ts";

export function names(description: string): Schema {
  return list(description, name("One name."), 1);
}

/** A list of parts, of which only a few fit into a picture. */
export function few(description: string, item: Schema, maxItems: number): Schema {
  return { ...list(description, item, 1), maxItems };
}
