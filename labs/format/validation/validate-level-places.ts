import { parseYaml } from "@workbook/engine";
import type { LabSpec } from "../spec.ts";
import type { LabFieldError, LabSource, YamlFieldPath } from "../source.ts";
import { labFormatText } from "../text/catalog.ts";
import { errorIf } from "../yaml-file.ts";

/** A mark, a drag or a click would silently do nothing if the starter lacked its field or its line. */
export function validateLevelPlaces(
  { level, editable = [] }: LabSpec,
  start: LabSource["start"],
): readonly LabFieldError[] {
  const [file = ""] = editable;
  const text = start[file];
  if (level === undefined || text === undefined) return [];
  const { begin = {}, controls = {}, clicks = {} } = level;
  const lines = text.split("\n").length;
  const requireField = (field: string | undefined, path: YamlFieldPath): readonly LabFieldError[] =>
    // A click can choose its field by the part that was clicked.
    field === undefined || field.includes("<<")
      ? []
      : errorIf(
          valueOf(text, field) === undefined,
          ["level", ...path, "field"],
          labFormatText.noSuchField({ file, field }),
        );
  return [
    ...requireField(begin.field, ["begin"]),
    ...errorIf((begin.line ?? 1) > lines, ["level", "begin", "line"], labFormatText.noSuchLine({ file })),
    ...Object.entries(controls).flatMap(([name, { field }]) => [
      ...requireField(field, ["controls", name]),
      ...errorIf(
        !/\d/.test(JSON.stringify(valueOf(text, field) ?? "")),
        ["level", "controls", name, "field"],
        labFormatText.noNumberToDrag({ file }),
      ),
    ]),
    ...Object.entries(clicks).flatMap(([kind, choices]) =>
      choices.flatMap(({ field }, index) => requireField(field, ["clicks", kind, index])),
    ),
  ];
}

/** The field's value in the first document that has it. */
function valueOf(text: string, field: string): unknown {
  const parsed = parseYaml(text, "1.2");
  return (parsed.kind === "error" ? [] : parsed.documents)
    .map(({ value }) => field.split(".").reduce<unknown>(childOf, value))
    .find((value) => value !== undefined);
}

function childOf(parent: unknown, key: string): unknown {
  return typeof parent === "object" && parent !== null ? new Map(Object.entries(parent)).get(key) : undefined;
}
