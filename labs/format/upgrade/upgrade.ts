// A teacher's lab is stored data. This reads `lab.yaml` in any of its released forms, and gives it in today's.
import type { Lab } from "../../model/lab.ts";
import type { LabSpec } from "../spec.ts";
import { LAB_SCHEMA_V2 } from "../schema/schema.ts";
import type { LabFieldError, LabProblem, LabSource } from "../source.ts";
import type { LabText } from "../text.ts";
import { type Parsed, parseFile, problemOf } from "../yaml-file.ts";
import { withoutOlderOptions } from "./picture-options.ts";
import { LAB_SCHEMA_V1 } from "./schema-v1.ts";
import { errorAsWritten, upgradeLab } from "./spellings.ts";
import { pinnedFields, type SpecV1, upgradedSpec, upgradedText } from "./version-1.ts";

export interface Definition {
  /** It fits the schema, but is not validated any further. */
  readonly spec: LabSpec;
  /** With the author's own spellings, which are what a lock file hashes. */
  readonly written: LabSpec;
  /** That format has its texts in `lab.yaml`, and other fields are hashed. */
  readonly version1?: { readonly text: LabText; readonly pinned: Partial<Lab> };
  /** Gives an error in `spec` its place in the file. */
  readonly locate: (error: LabFieldError) => LabProblem;
}

export function readDefinition(source: LabSource): Parsed<Definition> {
  const file = { file: "lab.yaml", text: source.definition };
  const parsed = parseFile<LabSpec | SpecV1>(file, (value) => (isVersion1(value) ? LAB_SCHEMA_V1 : LAB_SCHEMA_V2));
  if ("problem" in parsed) return parsed;
  const { value } = parsed;
  const written = isVersion1(value) ? upgradedSpec(value, Object.keys(source.start)) : value;
  return {
    spec: withoutOlderOptions(upgradeLab(written)),
    written,
    ...(isVersion1(value) && { version1: { text: upgradedText(value), pinned: pinnedFields(value) } }),
    locate: (error) => problemOf(file, errorAsWritten(written, error)),
  };
}

function isVersion1(value: unknown): value is SpecV1 {
  return typeof value === "object" && value !== null && "schema" in value && value.schema === "workbook.lab/v1";
}
