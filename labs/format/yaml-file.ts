import { parseYaml, positionOf } from "@workbook/engine";
import { validateSchema, type Schema } from "./schema/json-schema.ts";
import type { LabFieldError, LabProblem } from "./source.ts";
import { labFormatText } from "./text/catalog.ts";

/** A file by its path in the lab's or the chapter's directory. */
export interface YamlFile {
  readonly file: string;
  readonly text: string;
}

export type Parsed<Value> = Value | { readonly problem: LabProblem };

/**
 * Parses the single document of a file, or returns its first error. `validate` runs only if the value fits the schema.
 */
export function parseFile<Value>(
  source: YamlFile,
  schema: Schema | ((value: unknown) => Schema),
  validate: (value: Value) => readonly LabFieldError[] = () => [],
): Parsed<{ readonly value: Value }> {
  const parsed = parseAsWritten(source, schema, validate);
  if (!("problem" in parsed)) return parsed;
  const isSameWith = (text: string): boolean => {
    const other = parseAsWritten({ ...source, text }, schema, validate);
    return (
      "problem" in other &&
      other.problem.line === parsed.problem.line &&
      other.problem.message === parsed.problem.message
    );
  };
  return { problem: specialSpaceIn(source, isSameWith) ?? parsed.problem };
}

/** YAML takes these for letters. Text that is copied from a web page often has them. */
const SPECIAL_SPACES = /[\u00a0\u2000-\u200b\u202f\u3000]/g;

/** How many lines with such a space are tried, because each takes another parse. */
const TRIED_LINES_MAX = 50;

/** The first special space without which the file's problem is gone, or is another one. */
function specialSpaceIn({ file, text }: YamlFile, isSameWith: (text: string) => boolean): LabProblem | undefined {
  const lines = text.split("\n");
  const suspects = [...lines.entries()].filter(([, line]) => line.search(SPECIAL_SPACES) >= 0);
  const [index, line] =
    suspects
      .slice(0, TRIED_LINES_MAX)
      .find(([at, own]) => !isSameWith(lines.with(at, own.replaceAll(SPECIAL_SPACES, " ")).join("\n"))) ?? [];
  if (index === undefined || line === undefined) return undefined;
  const at = line.search(SPECIAL_SPACES);
  const code = `U+${line.charCodeAt(at).toString(16).toUpperCase().padStart(4, "0")}`;
  return { file, line: index + 1, column: at + 1, message: labFormatText.specialSpace({ code }) };
}

function parseAsWritten<Value>(
  source: YamlFile,
  schema: Schema | ((value: unknown) => Schema),
  validate: (value: Value) => readonly LabFieldError[],
): Parsed<{ readonly value: Value }> {
  const { file, text } = source;
  const parsed = parseYaml(text, "1.2");
  if (parsed.kind === "error") {
    const { line, column, message } = parsed.error;
    return { problem: { file, line, column, message: labFormatText.notYaml({ message }) } };
  }
  const [first, second] = parsed.documents;
  if (second !== undefined)
    return { problem: { file, line: second.line, column: 1, message: labFormatText.oneDocument() } };
  const value = first?.value as Value;
  const error = validateSchema(value, typeof schema === "function" ? schema(value) : schema)[0] ?? validate(value)[0];
  return error === undefined ? { value } : { problem: problemOf(source, error) };
}

/** Adds the line and column to an error, and prefixes its message with the path, as in `checks[0].id`. */
export function problemOf({ file, text }: YamlFile, { path, message }: LabFieldError): LabProblem {
  const field = path.map((step) => (typeof step === "number" ? `[${step}]` : `.${step}`)).join("");
  const prefix = field === "" ? "" : `${field.replace(/^\./, "")}: `;
  return { file, ...positionOf(text, 0, path), message: prefix + message };
}

export function errorIf(isWrong: boolean, path: LabFieldError["path"], message: string): readonly LabFieldError[] {
  return isWrong ? [{ path, message }] : [];
}

/** Reports a name that is present but is not one of the known names. */
export function requireOneOf(
  path: LabFieldError["path"],
  name: string | undefined,
  known: readonly string[],
): readonly LabFieldError[] {
  if (name === undefined || known.includes(name)) return [];
  const message =
    known.length === 0 ? labFormatText.unknownNameOfNone({ name }) : labFormatText.unknownName({ name, known });
  return [{ path, message }];
}
