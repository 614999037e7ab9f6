// Formats an object as validation errors print it. Follows Go 1.26 encoding/json on Kubernetes' internal types.
import { printed, type Printed } from "../validation/field-error.ts";
import { goTypes } from "./go-types.ts";
import { goJson } from "../../../../api/go/quote.ts";

interface GoField {
  readonly name: string;
  readonly key: string;
  /** A code from the notation in go-types.ts. */
  readonly kind: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** A record as the value in an error message: `{"Type":"BlueGreen","RollingUpdate":null}`. */
export function goStruct(typeName: string, value: object | undefined): Printed {
  return printed(value === undefined ? "null" : goJson(goValue(typeName, value)));
}

/** Converts an object to Go's field names, field order and zero values, so that its JSON matches Go's. */
export function goValue(typeName: string, value: object): Fields {
  const struct: Record<string, unknown> = {};
  const source = typeName === "PodSpec" ? withHostFields(value as Fields) : (value as Fields);
  for (const field of fieldsByType.get(typeName) ?? []) {
    if (field.kind.startsWith("+")) Object.assign(struct, goValue(field.kind.slice(1), source));
    else setField(struct, field, source[field.key]);
  }
  return struct;
}

/** In the internal type, the host namespace fields belong to the security context instead of the spec. */
function withHostFields(spec: Fields): Fields {
  const { hostNetwork, hostPID, hostIPC, shareProcessNamespace, hostUsers } = spec;
  const context = (spec["securityContext"] ?? {}) as Fields;
  return { ...spec, securityContext: { ...context, hostNetwork, hostPID, hostIPC, shareProcessNamespace, hostUsers } };
}

const zeroValues: Readonly<Record<string, unknown>> = { s: "", i: 0, b: false, x: 0, q: "0" };

function setField(struct: Record<string, unknown>, { name, kind }: GoField, value: unknown): void {
  if (kind === "o") {
    if (value !== undefined) struct[name] = sortMapByKey(value as Fields);
  } else struct[name] = goField(kind, value);
}

function goField(kind: string, value: unknown): unknown {
  if (kind in zeroValues) return value ?? zeroValues[kind];
  if (kind.startsWith("[]")) return goList(kind.slice(2), value as readonly object[] | undefined);
  const isNullable = kind.startsWith("*") || "pljem".includes(kind);
  if (!isNullable) return goValue(kind, value ?? {});
  return value === undefined || value === null ? null : goPointer(kind, value);
}

/** Converts a non-nil value of a nullable field. */
function goPointer(kind: string, value: unknown): unknown {
  if (kind === "e") return selectorInOrder(value as object);
  if (kind === "m") return sortMapByKey(value as Fields);
  return kind.startsWith("*") ? goValue(kind.slice(1), value as object) : value;
}

/** Puts a label selector's keys in Go's order. A selector keeps its API field names and omits empty `values`. */
export function selectorInOrder(selector: object): Fields {
  const { matchLabels, matchExpressions } = selector as Fields;
  const expressions = (matchExpressions ?? []) as readonly Fields[];
  return {
    ...(matchLabels === undefined ? {} : { matchLabels: sortMapByKey(matchLabels as Fields) }),
    ...(matchExpressions === undefined ? {} : { matchExpressions: expressions.map(requirementInOrder) }),
  };
}

function requirementInOrder({ key = "", operator = "", values }: Fields): Fields {
  return { key, operator, ...(values === undefined || (values as readonly unknown[]).length === 0 ? {} : { values }) };
}

function goList(typeName: string, list: readonly object[] | null | undefined): unknown {
  return list === undefined || list === null ? null : list.map((item) => goValue(typeName, item));
}

/** Go prints maps in the order of their keys. */
export function sortMapByKey(map: Fields): Fields {
  const keys = Object.keys(map).toSorted();
  return Object.fromEntries(keys.map((key) => [key, map[key]]));
}

const fieldsByType: ReadonlyMap<string, readonly GoField[]> = new Map(
  goTypes
    .trim()
    .split("\n")
    .map((line) => {
      const [name, ...fields] = line.split(" ");
      return [name, fields.map(parseField)];
    }),
);

function parseField(text: string): GoField {
  if (text.startsWith("+")) return { name: "", key: "", kind: text };
  const [names, kind = ""] = text.split(":");
  const [name, key] = names.split("=");
  return { name, key: key ?? jsonKey(name), kind };
}

/** `DNSPolicy` is `dnsPolicy`, `TTY` is `tty`, `SELinuxOptions` is `seLinuxOptions`. */
function jsonKey(name: string): string {
  const capitals = /^[A-Z]+/.exec(name)?.[0] ?? "";
  const length = capitals.length === name.length || capitals.length === 1 ? capitals.length : capitals.length - 1;
  return name.slice(0, length).toLowerCase() + name.slice(length);
}
