import type { LabPicture } from "../../model/lab-picture.ts";
import { REPLAY_VIEWS } from "../../model/lab-view.ts";
import { validateHiddenPlaces } from "../pictures/facts.ts";
import type { LabNames, PictureFormat } from "../pictures/format.ts";
import { listDrawings, OPTION_NAMES, PICTURE_FORMATS } from "../pictures/formats.ts";
import { clientNamesOf } from "../cluster.ts";
import { validateSchema } from "../schema/json-schema.ts";
import { choice, mapping } from "../schema/schema-parts.ts";
import type { LabFieldError, YamlFieldPath } from "../source.ts";
import type { LabSpec } from "../spec.ts";

/** The schema of `lab.yaml` allows any option, because each drawing has its own. */
export function validatePicture(spec: LabSpec): readonly LabFieldError[] {
  if (typeof spec.picture !== "object") return [];
  const { checksOnly: _checksOnly, facts: _facts, ...picture } = spec.picture;
  // Released labs may have any option in a journey. None has `calls`.
  if (picture.view === "journey" && !("calls" in picture)) return [];
  const views = Object.keys(PICTURE_FORMATS);
  const names = { traffic: clientNamesOf(spec), hasCode: spec.checks.some(({ code }) => code === true) };
  if (views.includes(picture.view))
    return [...pictureErrors(picture, names, ["picture"]), ...validateHiddenPlaces(spec.picture)];
  return validateSchema(picture.view, choice("The drawing.", [...views, ...REPLAY_VIEWS]), ["picture", "view"]);
}

/** What is wrong with the name or the options of a drawing. `at` is the picture's path in its file. */
export function pictureErrors(
  { view, ...options }: LabPicture,
  names: LabNames,
  at: YamlFieldPath = [],
): readonly LabFieldError[] {
  const unknown = validateSchema(view, choice("The drawing.", Object.keys(listDrawings())), [...at, "view"]);
  if (unknown.length > 0) return unknown;
  const { description, required, limits = [], fields, validate } = formatOf(view);
  const needed = required.filter((name) => names.hasCode !== true || !limits.includes(name));
  const errors = validateSchema(options, mapping(description, needed, fields), at);
  if (errors.length > 0) return errors;
  return (validate?.(options, names) ?? []).map(({ path, message }) => ({ path: [...at, ...path], message }));
}

type AnyFormat = PictureFormat<Readonly<Record<string, unknown>>>;

function formatOf(view: string): AnyFormat {
  const names = OPTION_NAMES[view];
  if (names === undefined) return PICTURE_FORMATS[view as keyof typeof PICTURE_FORMATS] as unknown as AnyFormat;
  const fields = Object.fromEntries([...names, "height", "extraSeconds"].map((name) => [name, {}]));
  return { description: "A drawing.", required: [], fields };
}
