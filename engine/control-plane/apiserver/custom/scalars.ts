// Validates strings and numbers against an OpenAPI schema. Follows kube-openapi v1.36 pkg/validation/validate
// (validator.go, values.go).
import { goRegexp } from "../../../foundations/formats/regexp/go-regexp.ts";
import { isInteger } from "../registry/decoding/go-number.ts";
import { type FieldError, invalid, tooLong, typeInvalid } from "../registry/validation/field-error.ts";
import { goQuote } from "../../../api/go/quote.ts";
import { hasFormat } from "./formats.ts";
import type { StructuralSchema } from "./structural.ts";
import { verdictWithErrors, VALID, errorWithoutPath, mergeVerdicts, type SchemaVerdict } from "./verdict.ts";

export function inBody(path: string): string {
  return `${path} in body`;
}

/** Reports the first violated length or pattern constraint, and any format error. */
export function validateString(
  text: string,
  schema: StructuralSchema,
  context: { readonly path: string; readonly format: string },
): SchemaVerdict {
  const { path, format } = context;
  const problem = textProblem(text, schema, path);
  const isOfFormat = format === "" || hasFormat(text, format);
  return mergeVerdicts([
    problem === undefined ? VALID : verdictWithErrors(problem),
    isOfFormat
      ? VALID
      : verdictWithErrors(typeInvalid(path, text, `${inBody(path)} must be of type ${format}: ${goQuote(text)}`)),
  ]);
}

function textProblem(
  text: string,
  { minLength, maxLength, pattern }: StructuralSchema,
  path: string,
): FieldError | undefined {
  const length = [...text].length;
  if (maxLength !== undefined && length > maxLength) return tooLong(path, maxLength);
  if (minLength !== undefined && length < minLength)
    return invalid(path, text, `${inBody(path)} should be at least ${String(minLength)} chars long`);
  if (pattern !== undefined && !isMatch(pattern, text))
    return invalid(path, text, `${inBody(path)} should match '${pattern}'`);
  return undefined;
}

/** An invalid pattern cannot occur, because the CRD would have been rejected. */
function isMatch(pattern: string, text: string): boolean {
  const expression = goRegexp.compile(pattern);
  return !("problem" in expression) && expression.find(text, 0) !== undefined;
}

/** The largest float32. Source: math.MaxFloat32. */
const FLOAT_MAX = 3.402_823_466_385_288_6e38;

export function validateNumber(
  value: number,
  schema: StructuralSchema,
  context: { readonly path: string; readonly format: string },
): SchemaVerdict {
  const { path } = context;
  const type = schema["x-kubernetes-int-or-string"] === true ? undefined : schema.type;
  const outOfRange = (number: number, label: string): readonly FieldError[] => {
    const isInRange =
      type === "integer"
        ? isInteger(number, context.format)
        : context.format !== "float" || Math.abs(number) <= FLOAT_MAX;
    const formatText = context.format === "" ? "(default format)" : `with format ${context.format}`;
    return isInRange ? [] : [errorWithoutPath(`${label} value must be of type ${type ?? ""} ${formatText} in ${path}`)];
  };
  const { multipleOf, maximum, minimum } = schema;
  return mergeVerdicts(
    [
      verdictWithErrors(...outOfRange(value, "Checked")),
      ...(multipleOf === undefined
        ? []
        : [verdictWithErrors(...outOfRange(multipleOf, "MultipleOf"), ...multipleProblem(value, multipleOf, path))]),
      ...(minimum === undefined
        ? []
        : [
            verdictWithErrors(
              ...outOfRange(minimum, "Minimum boundary"),
              ...boundProblem(value, minimum, { schema, path, isMaximum: false }),
            ),
          ]),
      ...(maximum === undefined
        ? []
        : [
            verdictWithErrors(
              ...outOfRange(maximum, "Maximum boundary"),
              ...boundProblem(value, maximum, { schema, path, isMaximum: true }),
            ),
          ]),
    ],
    1,
  );
}

interface Bound {
  readonly schema: StructuralSchema;
  readonly path: string;
  readonly isMaximum: boolean;
}

/** For an integer, a bound counts without its fraction. */
function boundProblem(value: number, declared: number, { schema, path, isMaximum }: Bound): readonly FieldError[] {
  const bound = Number.isInteger(value) ? Math.trunc(declared) : declared;
  const isExclusive = (isMaximum ? schema.exclusiveMaximum : schema.exclusiveMinimum) === true;
  const isBeyond = isMaximum ? value > bound : value < bound;
  if (!isBeyond && !(isExclusive && value === bound)) return [];
  const relation = isMaximum ? "less than" : "greater than";
  const text = `${inBody(path)} should be ${relation}${isExclusive ? "" : " or equal to"} ${goFloat(bound, value)}`;
  return [invalid(path, value, text)];
}

function multipleProblem(value: number, declared: number, path: string): readonly FieldError[] {
  const factor = Number.isInteger(value) ? Math.trunc(declared) : declared;
  if (factor <= 0)
    return [
      invalid(path, factor, `factor MultipleOf declared for ${path} must be positive: ${goFloat(factor, value)}`),
    ];
  const isMultiple = Number.isInteger(factor < 1 ? (1 / factor) * value : value / factor);
  return isMultiple ? [] : [invalid(path, value, `${inBody(path)} should be a multiple of ${goFloat(factor, value)}`)];
}

/** Formats a bound as Go does: as an int64 if `value` is an integer, and otherwise as a float64 with `%v`. */
function goFloat(bound: number, value: number): string {
  const [digits, exponent = "0"] = bound.toExponential().split("e");
  const size = Number(exponent);
  if (Number.isInteger(value) || (size >= -4 && size < 6)) return String(bound);
  return `${digits}e${size < 0 ? "-" : "+"}${String(Math.abs(size)).padStart(2, "0")}`;
}
