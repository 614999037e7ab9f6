// After kube-openapi v1.36 pkg/validation/validate (schema.go, type.go, object_validator.go, slice_validator.go) and apiextensions-apiserver/pkg/apiserver/validation (validation.go, ratcheting.go).
import { goQuote } from "../../api/go/quote.ts";
import { isEqual } from "../../api/semantic-equal.ts";
import { type FieldError, invalid, notSupported, required, tooMany, typeInvalid } from "../registry/field-error.ts";
import { judgeAlternatives } from "./alternatives.ts";
import { beforeAt, beforeIn, type Before } from "./before.ts";
import { isFormat } from "./formats.ts";
import { inBody, judgeNumber, judgeText } from "./scalars.ts";
import { memberSchema, type StructuralSchema } from "./structural.ts";
import { broken, fine, NOWHERE, together, type Verdict } from "./verdict.ts";
import { isRecord } from "../../formats/record.ts";

/** What a value may be compared with, and the field that it is the value of. */
export interface Circumstances {
  /** The value before an update: what was wrong then and has not changed may stay. */
  readonly before?: Before;
  /** `status` when only the status is checked: the sentences name what is below it. */
  readonly field?: string;
}

/** What breaks the schema, in the words of the validator of OpenAPI. */
export function check(
  value: unknown,
  schema: StructuralSchema,
  { before, field = "" }: Circumstances = {},
): readonly FieldError[] {
  const { problems } = judge(value, schema, { path: "", before });
  return problems.map((problem) => ({ ...problem, field: fieldBelow(field, problem.field) }));
}

function fieldBelow(field: string, path: string): string {
  const own = path.replace(/^\./, "");
  if (field === "") return own === "" ? NOWHERE : own;
  return own === "" || own === NOWHERE ? field : `${field}.${own}`;
}

interface Spot {
  readonly path: string;
  readonly before: Before | undefined;
}

function judge(value: unknown, schema: StructuralSchema, spot: Spot): Verdict {
  const verdict = judgeAnew(value, schema, spot);
  if (verdict.problems.length === 0 || spot.before === undefined || !isEqual(value, spot.before.value)) return verdict;
  return { problems: [], agreed: verdict.agreed };
}

/** The verdict on the value itself, whatever stood there before. */
function judgeAnew(value: unknown, schema: StructuralSchema, spot: Spot): Verdict {
  const { path } = spot;
  const format = formatOf(schema);
  if (value === null) return together([judgeType(value, schema, { path, format }), judgeEnum(value, schema, path)]);
  return together(
    [
      judgeType(value, schema, { path, format }),
      judgeAlternatives(schema, path, (part) => judgeAnew(value, part, spot)),
      typeof value === "string" ? judgeText(value, schema, { path, format }) : fine,
      typeof value === "number" ? judgeNumber(value, schema, { path, format }) : fine,
      Array.isArray(value) ? judgeList(value, schema, spot) : fine,
      judgeEnum(value, schema, path),
      isRecord(value) ? judgeRecord(value, schema, spot) : fine,
    ],
    4 + (typesOf(schema).length > 0 ? 1 : 0) + (format === "" ? 0 : 1),
  );
}

function formatOf({ format, type }: StructuralSchema): string {
  return format !== undefined && isFormat(format, type) ? format : "";
}

function typeOf(value: unknown): string {
  if (value === null) return "null";
  if (Array.isArray(value)) return "array";
  if (typeof value === "number") return Number.isInteger(value) ? "integer" : "number";
  return typeof value === "object" ? "object" : typeof value;
}

interface TypeSpot {
  readonly path: string;
  readonly format: string;
}

const OF_TYPE: Verdict = { problems: [], agreed: 1 };

function judgeType(value: unknown, schema: StructuralSchema, { path, format }: TypeSpot): Verdict {
  const types = typesOf(schema);
  const found = typeOf(value);
  if (types.length === 0 && format === "") return fine;
  if (value === null && (types.length === 0 || schema.nullable === true)) return OF_TYPE;
  if (types.includes(found) || (found === "integer" && types.includes("number"))) return OF_TYPE;
  if (value === null || format === "") return wrongType(path, types.join(","), found);
  const isText = typeof value === "string" || Array.isArray(value);
  if (!isText) return wrongType(path, format, formatOfNumber(found));
  // What has the format of a text is left to the format.
  const isNumeric = types.includes("number") || types.includes("integer");
  return isNumeric ? wrongType(path, types.join(","), found) : OF_TYPE;
}

function typesOf(schema: StructuralSchema): readonly string[] {
  if (schema["x-kubernetes-int-or-string"] === true) return ["integer", "string"];
  const { type = "" } = schema;
  return type === "" ? [] : [type];
}

/** What Go calls a number of that type. */
function formatOfNumber(type: string): string {
  if (type === "integer") return "int64";
  return type === "number" ? "float64" : "";
}

function wrongType(path: string, wanted: string, found: string): Verdict {
  return broken(typeInvalid(path, found, `${inBody(path)} must be of type ${wanted}: ${goQuote(found)}`));
}

function judgeEnum(value: unknown, schema: StructuralSchema, path: string): Verdict {
  const allowed = schema.enum ?? [];
  // A null in the list is never found. Source: basicCommonValidator.
  if (allowed.length === 0 || (value !== null && allowed.some((one) => isEqual(one, value)))) return fine;
  const texts = allowed.map((one) => (typeof one === "string" ? one : JSON.stringify(one)));
  return broken(notSupported(path, value, texts));
}

function judgeList(list: readonly unknown[], schema: StructuralSchema, { path, before }: Spot): Verdict {
  const { items, minItems, maxItems } = schema;
  const problems: FieldError[] = [];
  if (minItems !== undefined && list.length < minItems) {
    problems.push(invalid(path, list.length, `${inBody(path)} should have at least ${String(minItems)} items`));
  }
  if (maxItems !== undefined && list.length > maxItems) problems.push(tooMany(path, list.length, maxItems));
  const verdicts =
    items === undefined
      ? []
      : list.map((item, index) =>
          judge(item, items, { path: `${path}[${String(index)}]`, before: beforeIn(before, schema, item) }),
        );
  return together([...verdicts, broken(...problems)], 1);
}

function judgeRecord(
  record: Readonly<Record<string, unknown>>,
  schema: StructuralSchema,
  { path, before }: Spot,
): Verdict {
  const verdicts = Object.entries(record).flatMap(([key, value]) => {
    const known = memberSchema(schema, key);
    if (known === undefined) return [];
    const isNamed = schema.properties !== undefined && Object.hasOwn(schema.properties, key);
    return [
      judge(value, known, { path: path === "" && isNamed ? key : `${path}.${key}`, before: beforeAt(before, key) }),
    ];
  });
  const missing = (schema.required ?? []).filter((key) => !Object.hasOwn(record, key) || record[key] === undefined);
  return together([
    broken(...sizeProblems(record, schema, path)),
    ...verdicts,
    broken(...missing.map((key) => required(`${path}.${key}`))),
  ]);
}

function sizeProblems(
  record: object,
  { minProperties, maxProperties }: StructuralSchema,
  path: string,
): readonly FieldError[] {
  const count = Object.keys(record).length;
  const problems: FieldError[] = [];
  if (minProperties !== undefined && count < minProperties) {
    problems.push(invalid(path, count, `${inBody(path)} should have at least ${String(minProperties)} properties`));
  }
  if (maxProperties !== undefined && count > maxProperties) problems.push(tooMany(path, count, maxProperties));
  return problems;
}
