// The mistakes in a lab's `level` that its schema cannot express.
import { type Beginning, commentNamesIn, type LevelClick, type LevelWords } from "../../model/level.ts";
import type { LabSpec } from "../spec.ts";
import { isComparisonList } from "../../scenario/comparisons.ts";
import type { LabFieldError, YamlFieldPath } from "../source.ts";
import { labFormatText } from "../text/catalog.ts";
import { errorIf, requireOneOf } from "../yaml-file.ts";

const AIDS = ["controls", "clicks"] as const;

export function validateLevel(spec: LabSpec): readonly LabFieldError[] {
  const { level } = spec;
  if (level === undefined) return [];
  const { finale = false, begin = {}, controls = {}, clicks = {} } = level;
  return [
    ...AIDS.flatMap((aid) => errorIf(finale && aid in level, ["level", aid], labFormatText.aidInFinale())),
    ...errorIf(finale && "field" in begin, ["level", "begin", "field"], labFormatText.aidInFinale()),
    ...validateBeginning(spec, begin),
    ...Object.entries(controls).flatMap(([name, { min, max, step = 1 }]) => {
      const path = ["level", "controls", name];
      return [
        ...requireFile(spec, path),
        ...errorIf(min >= max, [...path, "max"], labFormatText.maxNotAboveMin({ min })),
        ...errorIf(step <= 0 || step > max - min, [...path, "step"], labFormatText.stepOutOfRange({ max: max - min })),
      ];
    }),
    ...Object.entries(clicks).flatMap(([kind, choices]) =>
      choices.flatMap((click, index) => validateClick(spec, click, ["level", "clicks", kind, index])),
    ),
  ];
}

/** `words` is `level` in the lab's texts. */
export function validateLevelText({ level }: LabSpec, words: LevelWords | undefined): readonly LabFieldError[] {
  if (level === undefined) return errorIf(words !== undefined, ["level"], labFormatText.needsLevel());
  if (words === undefined) return [{ path: [], message: labFormatText.required({ field: "level.learned" }) }];
  return [
    ...validateEntries("controls", Object.keys(level.controls ?? {}), words),
    ...validateEntries("comments", commentNamesIn(level), words),
  ];
}

/** The texts need an entry for each of these ids, and no other. */
function validateEntries(
  field: "controls" | "comments",
  ids: readonly string[],
  words: LevelWords,
): readonly LabFieldError[] {
  const entries = Object.keys(words[field] ?? {});
  return [
    ...entries.flatMap((id) => requireOneOf(["level", field, id], id, ids)),
    ...ids.flatMap((id) => errorIf(!entries.includes(id), ["level", field], labFormatText.needsEntry({ id }))),
  ];
}

function validateBeginning(spec: LabSpec, begin: Beginning): readonly LabFieldError[] {
  const path = ["level", "begin"];
  const places = Object.keys(begin);
  const isEmpty = spec.level?.begin !== undefined && places.length === 0;
  return [
    ...errorIf(isEmpty, path, labFormatText.exactlyOneField({ fields: ["field", "line", "prompt"] })),
    ...errorIf("field" in begin && "line" in begin, path, labFormatText.exactlyOneField({ fields: ["field", "line"] })),
    ...places.flatMap((key) => (key === "prompt" ? requireCommands : requireFile)(spec, [...path, key])),
  ];
}

function validateClick(spec: LabSpec, click: LevelClick, path: YamlFieldPath): readonly LabFieldError[] {
  const requireBeside = (present: keyof LevelClick, field: keyof LevelClick): readonly LabFieldError[] =>
    errorIf(present in click && !(field in click), [...path, present], labFormatText.needsField({ field }));
  return [
    ...errorIf(
      click.when !== undefined && !isComparisonList(click.when),
      [...path, "when"],
      labFormatText.notComparisons(),
    ),
    ...requireBeside("field", "value"),
    ...requireBeside("value", "field"),
    ...requireBeside("waits", "command"),
    ...("command" in click ? requireCommands(spec, [...path, "command"]) : requireFile(spec, [...path, "field"])),
  ];
}

function requireFile({ editable = [] }: LabSpec, path: YamlFieldPath): readonly LabFieldError[] {
  return errorIf(editable.length === 0, path, labFormatText.needsField({ field: "editable" }));
}

function requireCommands({ answer }: LabSpec, path: YamlFieldPath): readonly LabFieldError[] {
  return errorIf(answer !== "commands", path, labFormatText.needsCommands());
}
