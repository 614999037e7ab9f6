// Validates the shape of faults and API requests in a stored or shared history.
import { FAULT_FIELDS } from "@workbook/engine/fault-fields";
import { isRecord } from "./record.ts";

export function isFault(value: unknown): boolean {
  const fields = Object.entries(FAULT_FIELDS).find(([kind]) => isRecord(value) && kind === value["kind"])?.[1];
  return fields !== undefined && hasFields(value, fields);
}

export function isRequest(input: Readonly<Record<string, unknown>>): boolean {
  const isAnonymous = (input["as"] ?? null) === null;
  return hasFields(input, "request.method request.path") && (isAnonymous || hasFields(input, "as.user [as.groups"));
}

function hasFields(value: unknown, fields: string): boolean {
  return fields.split(" ").every((field) => {
    const path = field.replace(/^\W/, "").split(".");
    const found = path.reduce((inner, key) => (isRecord(inner) ? inner[key] : undefined), value);
    if (field.startsWith("?")) return (found ?? null) !== null;
    if (field.startsWith("[")) return Array.isArray(found);
    if (field.startsWith("{")) return isRecord(found);
    return typeof found === (field.startsWith("#") ? "number" : "string");
  });
}
