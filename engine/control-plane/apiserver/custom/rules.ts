// Follows kubernetes v1.36 staging/src/k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/validation.go; not modeled: the cost of all rules together, warnings about old errors.
import type { KubernetesObject } from "../../../api/object.ts";
import { isEqual } from "../../../api/semantic-equal.ts";
import { cel } from "../cel/cel.ts";
import type { CelEvaluation } from "../cel/expression.ts";
import {
  duplicate,
  type FieldError,
  forbidden,
  invalid,
  omitted,
  required,
} from "../registry/validation/field-error.ts";
import { type OldValue, oldMemberOf, oldItemOf } from "./old-value.ts";
import { inOrderOf, typedValue } from "./rule-values.ts";
import { memberSchema, type StructuralSchema, type ValidationRule } from "./structural.ts";
import { NIL_PATH } from "./verdict.ts";
import { isRecord } from "../../../foundations/formats/record.ts";

/**
 * Evaluates a schema's `x-kubernetes-validations`. Transition rules, which use `oldSelf`, normally apply only to
 * updates.
 */
export function ruleErrors(
  object: KubernetesObject,
  old: KubernetesObject | undefined,
  schema: StructuralSchema,
): readonly FieldError[] {
  return walk({ value: object, before: old === undefined ? undefined : { value: old }, schema, path: "" });
}

const hasRulesCache = new WeakMap<StructuralSchema, boolean>();

/** Whether the schema or a part of it states rules. */
export function hasRules(schema: StructuralSchema): boolean {
  const cached = hasRulesCache.get(schema);
  if (cached !== undefined) return cached;
  const { items, properties = {}, additionalProperties } = schema;
  const parts = [
    ...Object.values(properties),
    ...(items === undefined ? [] : [items]),
    ...(typeof additionalProperties === "object" ? [additionalProperties] : []),
  ];
  const found = (schema["x-kubernetes-validations"] ?? []).length > 0 || parts.some(hasRules);
  hasRulesCache.set(schema, found);
  return found;
}

interface RuleContext {
  readonly value: unknown;
  readonly before: OldValue | undefined;
  readonly schema: StructuralSchema;
  readonly path: string;
}

function walk(context: RuleContext): readonly FieldError[] {
  const { value, before, schema, path } = context;
  if (value === undefined || value === null || value === before?.value) return [];
  const errors = evaluateRules(context);
  if (Array.isArray(value)) {
    const { items } = schema;
    if (items === undefined) return errors;
    const inner = value.flatMap((item: unknown, index) =>
      walk({ value: item, before: oldItemOf(before, schema, item), schema: items, path: `${path}[${String(index)}]` }),
    );
    return [...errors, ...inner];
  }
  return isRecord(value) ? [...errors, ...walkMembers(value, context)] : errors;
}

function walkMembers(
  record: Readonly<Record<string, unknown>>,
  { before, schema, path }: RuleContext,
): readonly FieldError[] {
  const old = schema["x-kubernetes-map-type"] === "atomic" ? undefined : before;
  return Object.entries(record).flatMap(([key, member]) => {
    const fieldSchema = memberSchema(schema, key);
    if (fieldSchema === undefined) return [];
    const isField = schema.properties !== undefined;
    const memberPath = path === "" ? key : isField ? `${path}.${key}` : `${path}[${key}]`;
    return walk({ value: member, before: oldMemberOf(old, key), schema: fieldSchema, path: memberPath });
  });
}

/** Evaluates the rules of this schema node, without its children. */
function evaluateRules({ value, before, schema, path }: RuleContext): readonly FieldError[] {
  const { "x-kubernetes-validations": rules = [] } = schema;
  if (rules.length === 0) return [];
  const self = typedValue(value, schema);
  const old = before?.value ?? undefined;
  const oldSelf = old === undefined ? undefined : typedValue(inOrderOf(value, old, schema), schema);
  const isUnchanged = old !== undefined && isEqual(old, value);
  return rules.flatMap((rule) => {
    const isTransition = /\boldSelf\b/.test(rule.rule);
    if (isTransition && old === undefined && rule.optionalOldSelf !== true) return [];
    const variables = { self, oldSelf: rule.optionalOldSelf === true ? cel.optionalOf(oldSelf) : oldSelf };
    const outcome = cel.evaluateWith(rule.rule, variables);
    if (outcome.kind === "failed")
      return [invalid(path === "" ? NIL_PATH : path, schema.type ?? "", evaluationError(outcome, rule))];
    // Ratcheting: an unchanged value may keep failing.
    if (outcome.value === true || (isUnchanged && !isTransition)) return [];
    const detail =
      computedMessage(cel.evaluateWith(rule.messageExpression ?? "''", { self, oldSelf })) ?? defaultMessage(rule);
    return [errorFor(rule, { field: fieldOf(path, rule.fieldPath), value, detail })];
  });
}

/** Appends a rule's `fieldPath`, such as `.spec['a-b']`, to a path. */
function fieldOf(path: string, fieldPath = ""): string {
  const field = `${path}${fieldPath.replaceAll(/\['((?:[^'\\]|\\.)*)'\]/g, ".$1")}`;
  return field === "" ? NIL_PATH : field.replace(/^\./, "");
}

function evaluationError(
  { message }: Extract<CelEvaluation, { readonly kind: "failed" }>,
  rule: ValidationRule,
): string {
  const text = (rule.message ?? "") === "" ? rule.rule.trim() : (rule.message ?? "").trim();
  if (/^(?:no such|found no matching) overload/i.test(message))
    return `'no such overload': call arguments did not match a supported operator, function or macro signature for rule: ${text}`;
  if (message.startsWith("operation cancelled"))
    return `'${message}': no further validation rules will be run due to call cost exceeds limit for rule: ${text}`;
  const outOfBounds = /index out of bounds, index (-?\d+)/.exec(message);
  return `${outOfBounds === null ? message : `index out of bounds: ${outOfBounds[1] ?? ""}`} evaluating rule: ${text}`;
}

/** Source: apis/cel/config.go, MaxEvaluatedMessageExpressionSizeBytes. */
const MESSAGE_MAX = 5 * 1024;

/** Returns a messageExpression's result if it is a non-empty single line within the size limit. */
function computedMessage(outcome: CelEvaluation): string | undefined {
  if (outcome.kind === "failed" || typeof outcome.value !== "string") return undefined;
  const text = outcome.value.trim();
  return text === "" || text.length > MESSAGE_MAX || text.includes("\n") ? undefined : text;
}

function defaultMessage({ message = "", rule }: ValidationRule): string {
  return message === "" ? `failed rule: ${rule.trim()}` : message.trim();
}

interface Failure {
  readonly field: string;
  readonly value: unknown;
  readonly detail: string;
}

function errorFor({ reason }: ValidationRule, { field, value, detail }: Failure): FieldError {
  // Records and lists are not shown.
  const shown = typeof value === "object" ? omitted : value;
  switch (reason) {
    case "FieldValueForbidden":
      return forbidden(field, detail);
    case "FieldValueRequired":
      return required(field, detail);
    case "FieldValueDuplicate":
      return duplicate(field, shown);
    default:
      return invalid(field, shown, detail);
  }
}
