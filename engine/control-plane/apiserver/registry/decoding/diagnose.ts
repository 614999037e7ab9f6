// Produces Go's error messages for a body that cannot be decoded. Follows kubernetes v1.36
// sigs.k8s.io/json/internal/golang/encoding/json/decode.go.
import { parseQuantity } from "../../../../api/quantity.ts";
import type { Field } from "../../../../api/schema.ts";
import { base64ErrorOffset } from "../../../../foundations/formats/encoding/base64.ts";
import { isInteger } from "./go-number.ts";
import { goTimeProblem } from "../../../../api/go/time-problem.ts";
import { goStructName, goType, goElementType } from "./go-type.ts";
import { typeNames } from "./go-type-names.ts";
import { type DecodePlan, findDecodePlan } from "./decode-plan.ts";
import { readMicroTime, readTime } from "../time-text.ts";

export interface Diagnosis {
  /** The error that makes the body undecodable. */
  readonly failure?: string;
  /** `unknown field "spec.foo"`, in the order of the body. */
  readonly unknown: readonly string[];
}

/** The decoder collects at most this many strict errors. Source: sigs.k8s.io/json. */
const STRICT_ERRORS_MAX = 100;

/**
 * Describes the errors that `decode` detected. Like Go, it continues after a type mismatch and reports the first one,
 * but stops at an error from a custom unmarshaler (a quantity, base64, a time).
 */
export function diagnose(body: unknown, plan: DecodePlan): Diagnosis {
  const state: State = { unknown: [] };
  visitRecord(body, plan, { state, struct: "", stack: [], path: "" });
  const failure = state.refusal ?? state.mismatch;
  return failure === undefined ? { unknown: state.unknown } : { failure, unknown: state.unknown };
}

interface State {
  /** The first value of a wrong type. */
  mismatch?: string;
  /** A custom unmarshaler's error, which ends decoding. */
  refusal?: string;
  readonly unknown: string[];
}

interface VisitContext {
  readonly state: State;
  /** The Go struct that holds the field: `PodSpec`. */
  readonly struct: string;
  /** The field names from the root, without indexes: `spec`, `containers`. */
  readonly stack: readonly string[];
  /** The path with indexes: `spec.containers[0]`. */
  readonly path: string;
  /** The Go type's name, if the schema does not imply it: `v1.Protocol`. */
  readonly type?: string | undefined;
}

function visitRecord(value: unknown, plan: DecodePlan, context: VisitContext): void {
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    recordMismatch(context, value, { type: "object", ref: plan.name });
    return;
  }
  for (const [key, part] of Object.entries(value)) {
    if (context.state.refusal !== undefined) return;
    const path = context.path === "" ? key : `${context.path}.${key}`;
    const fieldPlan = plan.fields.get(key);
    if (fieldPlan === undefined) unknownField(context.state, path);
    else visitField(part, fieldPlan.field, fieldContext(`${plan.name}.${key}`, key, path, context));
  }
}

/**
 * The context of a field. Unlike newer versions of encoding/json, sigs.k8s.io/json omits embedded structs from the
 * path.
 */
function fieldContext(name: string, key: string, path: string, outer: VisitContext): VisitContext {
  const struct = goStructName(name.split(".")[0]);
  return { state: outer.state, struct, stack: [...outer.stack, key], path, type: typeNames.get(name) };
}

function unknownField(state: State, path: string): void {
  if (state.unknown.length < STRICT_ERRORS_MAX) state.unknown.push(`unknown field "${path}"`);
}

function visitField(value: unknown, shape: Field, context: VisitContext): void {
  if (value === null) return;
  switch (shape.type) {
    case "object":
      return visitObject(value, shape, context);
    case "array":
      return visitList(value, shape, context);
    case "map":
      return visitMap(value, shape, context);
    case "any":
      return;
    default:
      return visitScalar(value, shape, context);
  }
}

function visitObject(value: unknown, shape: Field, context: VisitContext): void {
  const plan = shape.ref === undefined ? undefined : findDecodePlan(shape.ref);
  if (plan !== undefined) visitRecord(value, plan, context);
}

function visitList(value: unknown, shape: Field, context: VisitContext): void {
  if (!Array.isArray(value)) return recordMismatch(context, value, shape);
  const { items } = shape;
  if (items === undefined) return;
  const type = goElementType(context.type);
  for (let index = 0; index < value.length && context.state.refusal === undefined; index++) {
    visitField(value[index], items, { ...context, path: `${context.path}[${String(index)}]`, type });
  }
}

function visitMap(value: unknown, shape: Field, context: VisitContext): void {
  if (typeof value !== "object" || Array.isArray(value)) return recordMismatch(context, value, shape);
  const { items } = shape;
  if (items === undefined) return;
  const type = goElementType(context.type);
  for (const [key, part] of Object.entries(value as object)) {
    if (context.state.refusal !== undefined) return;
    visitField(part, items, { ...context, path: `${context.path}.${key}`, type });
  }
}

function visitScalar(value: unknown, shape: Field, context: VisitContext): void {
  const refusal = unmarshalerError(value, shape, context);
  if (refusal !== undefined) context.state.refusal = refusal;
  else if (!hasExpectedType(value, shape)) recordMismatch(context, value, shape);
}

/** Returns the error of a type with a custom unmarshaler. */
function unmarshalerError(value: unknown, shape: Field, context: VisitContext): string | undefined {
  if (shape.format === "byte" && typeof value === "string") {
    const at = base64ErrorOffset(value);
    return at === undefined ? undefined : `illegal base64 data at input byte ${String(at)}`;
  }
  switch (shape.type) {
    case "quantity":
      return quantityProblem(value);
    case "int-or-string":
      return typeof value === "string" || isInteger(value, "int32") ? undefined : wrongType(context, value, "int32");
    case "time":
      if (typeof value !== "string") return wrongType(context, value, "string");
      return readTime(value) === undefined ? goTimeProblem(value, false) : undefined;
    case "micro-time":
      if (typeof value !== "string") return wrongType(context, value, "string");
      return readMicroTime(value) === undefined ? goTimeProblem(value, true) : undefined;
    default:
      return undefined;
  }
}

function quantityProblem(value: unknown): string | undefined {
  if (typeof value !== "string" && typeof value !== "number") {
    return parseProblem(JSON.stringify(value));
  }
  return parseProblem(String(value).trim());
}

function parseProblem(text: string): string | undefined {
  const parsed = parseQuantity(text);
  return typeof parsed === "string" ? parsed : undefined;
}

function hasExpectedType(value: unknown, shape: Field): boolean {
  switch (shape.type) {
    case "string":
      return typeof value === "string";
    case "integer":
      return isInteger(value, shape.format);
    case "number":
      return typeof value === "number";
    case "boolean":
      return typeof value === "boolean";
    default:
      return true;
  }
}

const numeric = /^(?:int|float)/;

function recordMismatch(context: VisitContext, value: unknown, shape: Field): void {
  context.state.mismatch ??= wrongType(context, value, context.type ?? goType(shape));
}

function wrongType({ struct, stack }: VisitContext, value: unknown, type: string): string {
  const into =
    struct === "" ? `Go value of type ${type}` : `Go struct field ${struct}.${stack.join(".")} of type ${type}`;
  const isNumber = typeof value === "number" && numeric.test(type);
  return `json: cannot unmarshal ${jsonTypeName(value)}${isNumber ? ` ${String(value)}` : ""} into ${into}`;
}

function jsonTypeName(value: unknown): string {
  if (typeof value === "boolean") return "bool";
  return Array.isArray(value) ? "array" : typeof value;
}
