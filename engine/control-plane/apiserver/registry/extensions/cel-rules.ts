// After kubernetes v1.36 apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go and pkg/apiserver/schema/cel; not modelled: the types of formats.
import type { JSONSchemaProps } from "../../../../api/generated/types.ts";
import { goJson } from "../../../../api/go/quote.ts";
import { cel } from "../../cel/cel.ts";
import { celNames } from "../../cel/names.ts";
import { dyn, type CelShape } from "../../cel/shape.ts";
import { invalid, notSupported, type Printed, printed, required } from "../validation/field-error.ts";
import type { Errors } from "../validation/rules.ts";
import { printRule } from "./print-schema.ts";
import { addCost, sizeOf, type RuleCostTotal } from "./rule-cost.ts";
import { isSchema } from "./schema-parts.ts";

type Rule = NonNullable<JSONSchemaProps["x-kubernetes-validations"]>[number];

/**
 * Validates the fields of a schema's `x-kubernetes-validations`. The rules are compiled later, once the whole schema is
 * valid.
 */
export function validateSchemaRules(schema: JSONSchemaProps, path: string, errors: Errors): void {
  for (const [index, rule] of (schema["x-kubernetes-validations"] ?? []).entries())
    validateRuleFields(rule, { schema, path: `${path}.x-kubernetes-validations[${index}]`, errors });
}

/** Printed sorted. Source: supportedValidationReason. */
const reasons = ["FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"];

const lineBreak = /[\n\r]/;

interface RuleContext {
  readonly schema: JSONSchemaProps;
  readonly path: string;
  readonly errors: Errors;
}

function validateRuleFields(rule: Rule, { schema, path, errors }: RuleContext): void {
  const text = rule.rule.trim();
  const { message = "", messageExpression = "", reason } = rule;
  const at = `${path}.message`;
  if (text === "") errors.push(required(`${path}.rule`, "rule is not specified"));
  else if (message !== "" && message.trim() === "") errors.push(invalid(at, message, "must be non-empty if specified"));
  else if (lineBreak.test(message.trim())) errors.push(invalid(at, message, "must not contain line breaks"));
  else if (lineBreak.test(text) && message.trim() === "")
    errors.push(required(at, "message must be specified if rule contains line breaks"));
  if (messageExpression !== "" && messageExpression.trim() === "") {
    errors.push(required(`${path}.messageExpression`, "messageExpression must be non-empty if specified"));
  }
  if (reason !== undefined && !reasons.includes(reason)) errors.push(notSupported(`${path}.reason`, reason, reasons));
  validateFieldPath(rule.fieldPath ?? "", { schema, path: `${path}.fieldPath`, errors });
}

function validateFieldPath(fieldPath: string, { schema, path, errors }: RuleContext): void {
  if (fieldPath === "") return;
  if (fieldPath.trim() === "") errors.push(invalid(path, fieldPath, "must be non-empty if specified"));
  if (lineBreak.test(fieldPath)) errors.push(invalid(path, fieldPath, "must not contain line breaks"));
  if (schemaAt(schema, fieldPath) === undefined) errors.push(invalid(path, fieldPath, "must be a valid path"));
}

/** Matches `.name` or `['name']`. */
const PATH_SEGMENT = /\.([A-Za-z_][A-Za-z0-9_-]*)|\['((?:[^'\\]|\\.)*)'\]/y;

/** The schema below that a path like `.spec.a` or `.spec['a']` names. */
export function schemaAt(schema: JSONSchemaProps, fieldPath: string): JSONSchemaProps | undefined {
  let found: JSONSchemaProps | undefined = schema;
  let at = 0;
  while (at < fieldPath.length && found !== undefined) {
    PATH_SEGMENT.lastIndex = at;
    const match = PATH_SEGMENT.exec(fieldPath);
    if (match === null) return undefined;
    at = PATH_SEGMENT.lastIndex;
    found = memberSchema(found, match[1] ?? match[2] ?? "");
  }
  return found;
}

function memberSchema(schema: JSONSchemaProps, name: string): JSONSchemaProps | undefined {
  const { properties, additionalProperties } = schema;
  if (properties !== undefined && Object.hasOwn(properties, name)) return properties[name];
  return isSchema(additionalProperties) ? additionalProperties : undefined;
}

interface CompileContext {
  readonly path: string;
  /** Whether it is the schema of the whole object. */
  readonly isRoot: boolean;
  /** The path of the enclosing list whose items cannot be matched with their old values, or "" if there is none. */
  readonly uncorrelated: string;
  /** The most values that can have this schema, or undefined if unbounded. */
  readonly count: number | undefined;
  readonly tally: RuleCostTotal;
  readonly errors: Errors;
}

/** Compiles the rules of an otherwise valid schema. */
export function compileSchemaRules(schema: JSONSchemaProps, context: CompileContext): void {
  const { path, isRoot, uncorrelated, errors } = context;
  const rules = schema["x-kubernetes-validations"] ?? [];
  if (rules.length === 0) return;
  const self = shapeOf(schema, isRoot);
  const costContext = { ...context, self: sizeOf(schema, isRoot) };
  for (const [index, rule] of rules.entries()) {
    const at = `${path}.x-kubernetes-validations[${index}]`;
    const signature = { variables: { self, oldSelf: self }, returns: ["bool"] };
    const problem = cel.expressionProblem(rule.rule, signature);
    if (problem === undefined) addCost(rule.rule, costContext, { path: `${at}.rule`, what: "rule", errors });
    if (problem !== undefined)
      errors.push(invalid(`${at}.rule`, ruleAsErrorValue(rule), compileErrorDetail(problem, "rule")));
    const { messageExpression } = rule;
    if (messageExpression !== undefined && messageExpression.trim() !== "") {
      const messageProblem = cel.expressionProblem(messageExpression, { ...signature, returns: ["string"] });
      if (messageProblem === undefined)
        addCost(
          messageExpression,
          { ...costContext, count: 1 },
          { path: `${at}.messageExpression`, what: "messageExpression", errors },
        );
      else
        errors.push(
          invalid(
            `${at}.messageExpression`,
            ruleAsErrorValue(rule),
            compileErrorDetail(messageProblem, "messageExpression"),
          ),
        );
    }
    if (problem === undefined) validateOldSelf(rule, { path: at, uncorrelated, errors });
  }
}

/** A transition rule (one that uses `oldSelf`) is allowed only where the old value can be found. */
function validateOldSelf(
  rule: Rule,
  { path, uncorrelated, errors }: Pick<CompileContext, "path" | "uncorrelated" | "errors">,
): void {
  const { optionalOldSelf } = rule;
  if (/\boldSelf\b/.test(rule.rule)) {
    const detail = `oldSelf cannot be used on the uncorrelatable portion of the schema within ${uncorrelated}`;
    if (uncorrelated !== "") errors.push(invalid(`${path}.rule`, rule.rule, detail));
  } else if (optionalOldSelf !== undefined) {
    errors.push(invalid(`${path}.optionalOldSelf`, optionalOldSelf, "may not be set if oldSelf is not used in rule"));
  }
}

function compileErrorDetail(problem: string, what: "rule" | "messageExpression"): string {
  if (problem.startsWith("compilation failed")) {
    return what === "rule" ? problem : `messageExpression ${problem}`;
  }
  return what === "rule" ? "cel expression must evaluate to a bool" : "messageExpression must evaluate to a string";
}

function ruleAsErrorValue(rule: Rule): Printed {
  return printed(goJson(printRule(rule)));
}

const STRING: CelShape = { kind: "scalar", type: "string" };

const scalars: Readonly<Record<string, CelShape>> = {
  string: STRING,
  integer: { kind: "scalar", type: "int" },
  number: { kind: "scalar", type: "double" },
  boolean: { kind: "scalar", type: "bool" },
};

/** String formats that have their own CEL type. */
const formats: Readonly<Record<string, CelShape>> = {
  byte: { kind: "scalar", type: "bytes" },
  date: { kind: "scalar", type: "timestamp" },
  "date-time": { kind: "scalar", type: "timestamp" },
  duration: { kind: "scalar", type: "duration" },
};

const METADATA: CelShape = {
  kind: "record",
  members: new Map([
    ["name", STRING],
    ["generateName", STRING],
  ]),
};

function shapeOf(schema: JSONSchemaProps, isRoot = false): CelShape {
  if (schema["x-kubernetes-int-or-string"] === true) return dyn;
  const { type = "", properties, additionalProperties, items } = schema;
  if (type === "array") return { kind: "list", items: isSchema(items) ? shapeOf(items) : dyn };
  if (type === "string" && schema.format !== undefined) return formats[schema.format] ?? STRING;
  if (type !== "object") return scalars[type] ?? dyn;
  if (isSchema(additionalProperties)) return { kind: "map", values: shapeOf(additionalProperties) };
  const members = new Map<string, CelShape>(
    Object.entries(properties ?? {}).flatMap(([name, part]) => {
      const shape = shapeOf(part);
      return celNames(name).map((celName) => [celName, shape] as const);
    }),
  );
  if (isRoot || schema["x-kubernetes-embedded-resource"] === true) {
    for (const name of ["apiVersion", "kind"]) members.set(name, STRING);
    members.set("metadata", METADATA);
  }
  return { kind: "record", members };
}
