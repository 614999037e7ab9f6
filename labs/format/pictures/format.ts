import type { Schema } from "../schema/json-schema.ts";
import { patternProblem } from "../pattern.ts";
import type { LabFieldError, YamlFieldPath } from "../source.ts";

/** How the options of a drawing are written in `lab.yaml`. */
export interface PictureFormat<Options> {
  readonly description: string;
  readonly required: readonly (keyof Options & string)[];
  /** The required options that a lab with checks in code takes from there. */
  readonly limits?: readonly (keyof Options & string)[];
  readonly fields: Readonly<Record<keyof Options, Schema>>;
  /** What the schema cannot say. It gets only options that fit the schema, and its paths begin inside `picture`. */
  readonly validate?: (options: Options, lab: LabNames) => readonly LabFieldError[];
}

/** The names in the rest of the lab to which a picture can refer. */
export interface LabNames {
  readonly traffic: readonly string[];
  readonly hasCode?: boolean;
}

export type PictureFormats<Family> = { readonly [View in keyof Family]: PictureFormat<Family[View]> };

export function patternErrors(path: YamlFieldPath, pattern = ""): readonly LabFieldError[] {
  const message = patternProblem(pattern);
  return message === undefined ? [] : [{ path, message }];
}
