import { parseYaml } from "@workbook/engine";
import { valuesAt } from "../checks/goals.ts";

/** `KIND NAMESPACE/NAME` for each document. */
export function objectsOf(manifest: string): readonly string[] {
  const parsed = parseYaml(manifest);
  return (parsed.kind === "documents" ? parsed.documents : []).map(({ value }) => {
    const read = (path: string): string => String(valuesAt(value, path)[0] ?? "default");
    return `${read("kind")} ${read("metadata.namespace")}/${read("metadata.name")}`;
  });
}
