import type { ConditionSpec, LabSpec, ReadSpec } from "../spec.ts";
import { resourceNamed } from "../cluster.ts";
import { patternProblem } from "../pattern.ts";
import { NAMED_SOURCES } from "../read-sources.ts";
import type { LabFieldError, YamlFieldPath } from "../source.ts";
import { labFormatText } from "../text/catalog.ts";
import { errorIf, requireOneOf } from "../yaml-file.ts";

type ValidateCondition = (condition: ConditionSpec, path: YamlFieldPath) => readonly LabFieldError[];

/** The mistakes in `reads`, and in the picture's facts that refer to them. */
export function validateReads(spec: LabSpec, validateCondition: ValidateCondition): readonly LabFieldError[] {
  const { reads = {}, picture, checks, answer } = spec;
  const facts = Object.entries((typeof picture === "object" && picture.facts) || {});
  const goals = checks.map(({ id }) => id);
  return [
    ...errorIf("reads" in spec && answer !== "commands", ["reads"], labFormatText.needsCommands()),
    ...Object.entries(reads).flatMap(([id, ways]) =>
      [ways].flat().flatMap((read, index) => {
        const path = Array.isArray(ways) ? ["reads", id, index] : ["reads", id];
        return [...validateRead(read, path), ...(read.while ? validateCondition(read.while, [...path, "while"]) : [])];
      }),
    ),
    ...facts.flatMap(([id, { source, goal }]) => [
      ...errorIf(
        source === undefined && !Object.hasOwn(reads, id),
        ["picture", "facts", id],
        labFormatText.required({ field: "source" }),
      ),
      ...requireOneOf(["picture", "facts", id, "goal"], goal, goals),
    ]),
  ];
}

export function requireRead(
  { reads = {} }: LabSpec,
  { read }: ConditionSpec,
  path: YamlFieldPath,
): readonly LabFieldError[] {
  return requireOneOf([...path, "read"], read, Object.keys(reads));
}

function validateRead({ from, matches }: ReadSpec, path: YamlFieldPath): readonly LabFieldError[] {
  const others = [from].flat().filter((source) => !source.startsWith("/") && resourceNamed(source) === undefined);
  const problem = matches === undefined ? undefined : patternProblem(matches);
  return [
    ...others.flatMap((source) => requireOneOf([...path, "from"], source, NAMED_SOURCES)),
    ...errorIf(problem !== undefined, [...path, "matches"], problem ?? ""),
  ];
}
