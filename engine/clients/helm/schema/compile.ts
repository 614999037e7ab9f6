// Helm compiles a schema before it looks at any value, so a mistake counts even in a part that no value reaches.
// After github.com/santhosh-tekuri/jsonschema v6.
import { goQuote } from "../../../api/go/quote.ts";
import { commandError } from "../../library/failure.ts";
import { type Fields, isFields } from "../../library/json.ts";
import { ADDRESS, openSchema, type SchemaDocument, subschemasOf } from "./document.ts";
import { describeViolations } from "./messages.ts";
import { metaSchemaAddress, metaSchemaOf } from "./meta-schema.ts";
import { violationsOf } from "./validate.ts";

/** Throws Helm's error for a schema that is invalid, or has a reference that leads nowhere. */
export function compileSchema(root: unknown, unresolved: Set<string>): SchemaDocument {
  const document = openSchema(root, unresolved);
  const { draft } = document;
  const metaSchema = metaSchemaOf(draft);
  // As draft 7, in which a format is more than an annotation.
  const rules: SchemaDocument = { root: metaSchema, draft: 7, resolve: () => metaSchema };
  const validate = (schema: unknown, pointer: string): void => {
    const violations = violationsOf(rules, schema);
    if (violations.length === 0) return;
    const head = `${goQuote(`${ADDRESS}#${pointer}`)} is not valid against metaschema`;
    const cause = `jsonschema validation failed with '${metaSchemaAddress(draft)}'`;
    throw commandError(`${head}: ${cause}\n${describeViolations(violations).trimEnd()}`);
  };
  validate(root, "");
  // The loop also visits what is added to the set while it runs.
  const reached = new Set([root]);
  for (const schema of reached) {
    if (!isFields(schema)) continue;
    const reference = schema["$ref"] ?? (draft < 2020 ? undefined : schema["$dynamicRef"]);
    if (typeof reference === "string") {
      const target = document.resolve(schema, reference);
      // The target may lie under a keyword that the draft does not know.
      if (!reached.has(target) && target !== true) validate(target, reference.split("#")[1] ?? "");
      reached.add(target);
      if (draft < 2019) continue;
    }
    for (const [path, inner] of subschemasOf(schema))
      if (isApplied(path.split("/")[0], schema, draft)) reached.add(inner);
  }
  return document;
}

/** Whether a keyword's subschemas can apply to a value without a reference. */
function isApplied(keyword: string, schema: Fields, draft: number): boolean {
  if (keyword === "definitions" || keyword === "$defs") return false;
  if (keyword === "if" || keyword === "then" || keyword === "else") return draft >= 7 && "if" in schema;
  if (keyword === "additionalItems") return Array.isArray(schema["items"]);
  if (keyword === "prefixItems") return draft >= 2020;
  return draft >= 2019 || !/^(?:unevaluated|dependentSchemas)/.test(keyword);
}
