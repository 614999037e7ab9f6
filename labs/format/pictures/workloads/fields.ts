// The fields that several of these drawings have.
import type { Schema } from "../../schema/json-schema.ts";
import { commandList, PATTERN } from "../../schema/schema-condition.ts";
import { integer, list, matching, name, text } from "../../schema/schema-parts.ts";

export const APP: Schema = name("The workload or Pod. Its Pods' names begin with this name.");
export const NAMESPACE: Schema = name("The namespace.");
export const MANIFEST: Schema = matching(
  "A file in start/, which is drawn until it has been applied.",
  "^[\\w./-]+$",
  "app.yaml",
);
export const AFTER: Schema = commandList("Commands that run first, on a copy of the cluster.");

export const path = (description: string): Schema => matching(description, "^/[\\w./-]*$", "/data/file.txt");
export const pattern = (description: string): Schema => text(`${description} ${PATTERN}`);
export const limit = (description: string): Schema => integer(description, 1, 7200);
export const count = (description: string): Schema => integer(description, 0, 1000);

/** A list of at least one entry, and as many as the drawing has room for. */
export function upTo(maxItems: number, description: string, items: Schema): Schema {
  return { ...list(description, items, 1), maxItems };
}
