// After kubernetes v1.36 apiextensions-apiserver/pkg/apis/apiextensions/validation/{validation,cel_validation}.go and apiserver/pkg/cel/common/schemas.go: rules that may cost too much are refused.
import type { JSONSchemaProps } from "../../../../api/generated/types.ts";
import { cel } from "../../cel/cel.ts";
import type { CelValueSize } from "../../cel/cost.ts";

import { type FieldError, forbidden } from "../validation/field-error.ts";
import type { Errors } from "../validation/rules.ts";
import { isSchema } from "./schema-parts.ts";

/** Source: StaticEstimatedCostLimit, StaticEstimatedCRDCostLimit, MaxRequestSizeBytes. */
const RULE_COST_MAX = 10_000_000;
const TOTAL_COST_MAX = 100_000_000;
const REQUEST_BYTES_MAX = 3 * 1024 * 1024;

/** The estimated cost of all the rules of a schema. */
export interface RuleCostTotal {
  sum: number;
  readonly expensive: { readonly path: string; readonly cost: number }[];
}

interface SizeEstimate extends CelValueSize {
  /** The size of the shortest JSON encoding, for example 2 for `""` or `{}`. */
  readonly minBytes: number;
}

const stringSize = (most: number, minBytes = 2): SizeEstimate => ({ kind: "text", most, minBytes });
const TIME_FORMAT_SIZES: Readonly<Record<string, SizeEstimate>> = {
  date: { kind: "scalar", most: 12, minBytes: 12 },
  "date-time": { kind: "scalar", most: 32, minBytes: 21 },
  duration: { kind: "scalar", most: 32, minBytes: 3 },
};

/** Estimates the size bounds of a value with this schema. */
export function sizeOf(schema: JSONSchemaProps, isResource = false): SizeEstimate {
  const { type = "", items, additionalProperties, maxItems, maxProperties } = schema;
  if (schema["x-kubernetes-int-or-string"] === true) return { kind: "any", most: maxStringBytes(schema), minBytes: 1 };
  if (type === "string") return TIME_FORMAT_SIZES[schema.format ?? ""] ?? stringSize(maxStringBytes(schema));
  if (type === "array") return collectionSize("list", isSchema(items) ? sizeOf(items) : stringSize(0), maxItems);
  if (type !== "object") return { kind: "scalar", most: 0, minBytes: type === "boolean" ? 4 : 1 };
  if (isSchema(additionalProperties)) return collectionSize("map", sizeOf(additionalProperties), maxProperties);
  return sizeOfRecord(schema, isResource || schema["x-kubernetes-embedded-resource"] === true);
}

/** A character takes up to four bytes. An unbounded string can fill a request, except for its two quotes. */
function maxStringBytes({ maxLength, format, enum: values }: JSONSchemaProps): number {
  if (maxLength !== undefined) return Math.max(0, maxLength) * (format === "byte" ? 1 : 4);
  return values === undefined ? REQUEST_BYTES_MAX - 2 : Math.max(...values.map((value) => String(value).length));
}

/**
 * Without a declared maximum, as many items as fit in a request. Each costs a comma, and in a map also a key and a
 * colon.
 */
function collectionSize(kind: "list" | "map", items: SizeEstimate, declaredMax: number | undefined): SizeEstimate {
  const most = declaredMax ?? Math.floor((REQUEST_BYTES_MAX - 2) / (items.minBytes + (kind === "list" ? 1 : 6)));
  return { kind, items, most, minBytes: 2 };
}

function sizeOfRecord({ properties = {}, required = [] }: JSONSchemaProps, isResource: boolean): SizeEstimate {
  const members = new Map(Object.entries(properties).map(([name, part]) => [name, sizeOf(part)] as const));
  let minBytes = 2;
  // Each required field adds its name, two quotes, a colon and a comma.
  for (const [name, part] of members)
    if (required.includes(name) && properties[name]?.default === undefined) minBytes += name.length + part.minBytes + 4;
  if (isResource) {
    const name = stringSize(REQUEST_BYTES_MAX - 2);
    const metadata = {
      kind: "record",
      most: 0,
      minBytes: 2,
      members: new Map([
        ["name", name],
        ["generateName", name],
      ]),
    } as const;
    members.set("kind", name);
    members.set("apiVersion", name);
    members.set("metadata", metadata);
  }
  return { kind: "record", most: 0, minBytes, members };
}

/** Returns how often a child can occur if this schema occurs `count` times. Undefined means unbounded. */
export function countBelow(schema: JSONSchemaProps, count: number | undefined): number | undefined {
  const isMap = schema.type === "object" && schema.additionalProperties !== undefined;
  const most = schema.type === "array" ? schema.maxItems : isMap ? schema.maxProperties : 1;
  return count === undefined || most === undefined ? undefined : count * Math.max(0, most);
}

export interface RuleCostContext {
  readonly self: SizeEstimate;
  readonly count: number | undefined;
  readonly tally: RuleCostTotal;
}

/** Adds an expression's estimated cost to the total, and reports an error if it exceeds the limit for one rule. */
export function addCost(
  expression: string,
  { self, count, tally }: RuleCostContext,
  { path, what, errors }: { readonly path: string; readonly what: string; readonly errors: Errors },
): void {
  const tree = cel.treeOf(expression);
  if (tree === undefined) return;
  const cost =
    cel.costOf(tree, { self, oldSelf: self }).cost * (count ?? Math.floor(REQUEST_BYTES_MAX / (self.minBytes + 1)));
  if (cost > RULE_COST_MAX)
    errors.push(forbidden(path, overBudgetMessage(`estimated ${what} cost`, cost / RULE_COST_MAX)));
  tally.sum += cost;
  if (cost >= TOTAL_COST_MAX / 100) tally.expensive.push({ path, cost });
}

/** If the total exceeds its limit, reports it along with the four most expensive rules. */
export function totalErrors({ sum, expensive }: RuleCostTotal, path: string): readonly FieldError[] {
  if (sum <= TOTAL_COST_MAX) return [];
  const detail = "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema";
  const costliest = expensive.toSorted((left, right) => right.cost - left.cost).slice(0, 4);
  const total = "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema";
  return [
    ...costliest.map((rule) => forbidden(rule.path, detail)),
    forbidden(path, overBudgetMessage(total, sum / TOTAL_COST_MAX)),
  ];
}

function overBudgetMessage(what: string, factor: number): string {
  const shown = factor > 100 ? "more than 100" : factor.toFixed(factor < 1.5 ? 6 : 1);
  return `${what} exceeds budget by factor of ${shown}x (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)`;
}
