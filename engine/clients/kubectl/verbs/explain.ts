// After kubectl pkg/cmd/explain/explain.go, pkg/explain/v2 (generator.go, templates/plaintext.tmpl). Descriptions are input data: without them the structure is shown.
import { DESCRIPTIONS_PATH } from "../../library/manuals.ts";
import { failureOfResponse, commandError, failureError } from "../../library/failure.ts";
import { boolFlag, textFlag } from "../flags/flag-set.ts";
import { at, fieldsAt, list, rowsAt, sortedKeys, text, textAt, type Fields } from "../../library/json.ts";
import { discover } from "../resources/discovery.ts";
import { apiVersionOf, mapperFor } from "../resources/mapping.ts";
import type { ResourceMapping } from "../resources/resource-mapping.ts";
import { modelNamed } from "../old-explain/model.ts";
import { formatOpenApiV2Page } from "../old-explain/page.ts";
import { exchange, print, readFile, send, type Session, type CommandSteps } from "../session.ts";
import { fromYaml } from "../../library/yaml-text.ts";

interface OpenApiDocs {
  readonly schemas: Fields;
  readonly descriptions: Fields;
}

export function* runExplain(session: Session): CommandSteps<number> {
  const { args, flags } = session;
  if (args.length === 0)
    throw commandError(
      'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.',
    );
  if (args.length > 1) throw commandError("We accept only this format: explain RESOURCE");
  if ((args[0] ?? "").startsWith(".")) throw commandError("invalid jsonpath syntax, first node must be field node");
  const output = textFlag(flags, "output");
  const query = (args[0] ?? "").replace(/\.$/, "");
  if (output === "plaintext-openapiv2") return yield* explainOpenApiV2(session, yield* parseTarget(session, query, ""));
  const { mapping, path } = yield* parseTarget(session, query, textFlag(flags, "api-version"));
  if (output !== "plaintext") throw commandError(`unrecognized format: ${output}`);
  const docs = yield* fetchDocs(session, mapping);
  const root = rootName(docs, mapping);
  yield* print(header(mapping));
  const field = locate(docs, root, path);
  yield* print(formatPage(docs, field, boolFlag(flags, "recursive")));
  return 0;
}

/** Prints the older page format, which is based on the OpenAPI v2 document. */
function* explainOpenApiV2(session: Session, { mapping, path }: ExplainTarget): CommandSteps<number> {
  const response = yield* send(session, { method: "GET", path: "/openapi/v2" });
  const definitions = {
    schemas: fieldsAt(response.body, "definitions"),
    descriptions: yield* readDescriptions(session),
  };
  const { kind } = mapping;
  const apiVersion = textFlag(session.flags, "api-version") || apiVersionOf(mapping);
  const name = nameOfKind(definitions.schemas, { ...mapping, ...parseApiVersion(apiVersion) });
  if (name === undefined)
    throw commandError(
      `couldn't find resource for ${JSON.stringify(`${apiVersion.includes("/") ? "" : "/"}${apiVersion}, Kind=${kind}`)}`,
    );
  const recursive = boolFlag(session.flags, "recursive");
  yield* print(formatOpenApiV2Page(modelNamed(definitions, name), { kind, apiVersion, path, recursive }));
  return 0;
}

function parseApiVersion(apiVersion: string): { readonly group: string; readonly version: string } {
  const [version = "", group = ""] = apiVersion.split("/").toReversed();
  return { group, version };
}

interface ExplainTarget {
  readonly mapping: ResourceMapping;
  readonly path: readonly string[];
}

/**
 * Parses an argument such as `deployments.apps.spec`. A group may only follow the plural name. Source:
 * SplitAndParseResourceRequestWithMatchingPrefix.
 */
function* parseTarget(session: Session, query: string, apiVersion: string): CommandSteps<ExplainTarget> {
  if (query.includes("..")) throw commandError("invalid jsonpath syntax, first node must be field node");
  const [type, ...path] = query.split(".");
  const mapping = yield* mappingOf(session, type, apiVersion);
  const full = `${mapping.plural}.${mapping.group}`;
  const hasGroup = apiVersion === "" && mapping.group !== "" && `${query}.`.startsWith(`${full}.`);
  return { mapping, path: hasGroup ? path.slice(mapping.group.split(".").length) : path };
}

function* mappingOf(session: Session, type: string, apiVersion: string): CommandSteps<ResourceMapping> {
  const mapping = yield* mapperFor(session, type);
  if (apiVersion === "") return mapping;
  const kinds = yield* discover(session);
  const other = kinds.find((each) => each.plural === mapping.plural && apiVersionOf(each) === apiVersion);
  if (other !== undefined) return other;
  const [version = "", group = "", ...more] = apiVersion.split("/").toReversed();
  if (more.length > 0) throw commandError(`unexpected GroupVersion string: ${apiVersion}`);
  const name = `${group}/${version}, Resource=${mapping.plural}`;
  throw commandError(
    kinds.some((each) => apiVersionOf(each) === apiVersion)
      ? `GVR (${name}) not found in OpenAPI schema`
      : `couldn't find resource for "${name}"`,
  );
}

function* fetchDocs(session: Session, mapping: ResourceMapping): CommandSteps<OpenApiDocs> {
  const path =
    mapping.group === ""
      ? `/openapi/v3/api/${mapping.version}`
      : `/openapi/v3/apis/${mapping.group}/${mapping.version}`;
  const response = yield* exchange(session, { method: "GET", path });
  if (response.code >= 400) throw failureError(failureOfResponse(response.code, response.body));
  return {
    schemas: fieldsAt(response.body, "components", "schemas"),
    descriptions: yield* readDescriptions(session),
  };
}

function* readDescriptions(session: Session): CommandSteps<Fields> {
  const file = yield* readFile(session, DESCRIPTIONS_PATH);
  return file === undefined ? {} : ((fromYaml(file.text) ?? {}) as Fields);
}

/** Returns the name of a kind's schema. */
function nameOfKind(
  schemas: Fields,
  { group, version, kind }: Pick<ResourceMapping, "group" | "version" | "kind">,
): string | undefined {
  const matchesKind = (name: string): boolean =>
    rowsAt(schemas[name], "x-kubernetes-group-version-kind").some(
      (each) => textAt(each, "group") === group && textAt(each, "version") === version && textAt(each, "kind") === kind,
    );
  return Object.keys(schemas).find(matchesKind);
}

function rootName(docs: OpenApiDocs, mapping: ResourceMapping): string {
  const name = nameOfKind(docs.schemas, mapping);
  if (name === undefined)
    throw commandError(
      `GVR (${mapping.group}/${mapping.version}, Resource=${mapping.plural}) not found in OpenAPI schema`,
    );
  return name;
}

function header(mapping: ResourceMapping): string {
  const group = mapping.group === "" ? "" : `GROUP:      ${mapping.group}\n`;
  return `${group}KIND:       ${mapping.kind}\nVERSION:    ${mapping.version}\n\n`;
}

/** The field to explain, or the resource itself. */
interface SchemaField {
  readonly name: string;
  readonly schema: Fields;
  readonly isRoot: boolean;
  readonly description: string;
}

function locate(docs: OpenApiDocs, root: string, path: readonly string[]): SchemaField {
  let current: SchemaField = {
    name: "",
    schema: { ...fieldsAt(docs.schemas, root), title: root },
    isRoot: true,
    description: describe(docs, root, ""),
  };
  for (const step of path) {
    const parent = resolveSchema(docs, current.schema);
    const next = at(parent, "properties", step);
    // kubectl names the last field of the path, even if an earlier one is missing.
    if (next === undefined) throw commandError(`field ${JSON.stringify(path.at(-1))} does not exist`);
    const schema = fieldsAt(parent, "properties", step);
    const fieldDescription = text(schema["description"]) || describe(docs, text(parent["title"]), step);
    const target = resolveSchema(docs, schema);
    const typeDescription = describe(docs, text(target["title"]), "") || text(target["description"]);
    current = {
      name: step,
      schema,
      isRoot: false,
      description: [...new Set([fieldDescription, typeDescription])].filter((each) => each !== "").join("\n"),
    };
  }
  return current;
}

function describe(docs: OpenApiDocs, definition: string, field: string): string {
  const schemaPath = field === "" ? ["description"] : ["properties", field, "description"];
  return textAt(docs.descriptions, definition, field) || textAt(docs.schemas, definition, ...schemaPath);
}

function referenceOf(schema: Fields): string {
  const direct = textAt(schema, "$ref") || textAt(schema, "allOf", 0, "$ref");
  return direct.split("/").at(-1);
}

/** Follows references, array items and map values to the underlying schema. */
function resolveSchema(docs: OpenApiDocs, schema: Fields): Fields {
  const reference = referenceOf(schema);
  if (reference !== "") return { ...fieldsAt(docs.schemas, reference), title: reference };
  if (schema["items"] !== undefined) return resolveSchema(docs, fieldsAt(schema, "items"));
  if (at(schema, "additionalProperties") !== undefined && schema["properties"] === undefined)
    return resolveSchema(docs, fieldsAt(schema, "additionalProperties"));
  return schema;
}

function typeOf(schema: Fields): string {
  const reference = referenceOf(schema);
  if (reference !== "") return reference.split(".").at(-1);
  if (schema["items"] !== undefined) return `[]${typeOf(fieldsAt(schema, "items"))}`;
  if (at(schema, "additionalProperties") !== undefined && schema["properties"] === undefined)
    return `map[string]${typeOf(fieldsAt(schema, "additionalProperties"))}`;
  const type = textAt(schema, "type");
  return type === "" || type === "object" ? "Object" : type;
}

function formatPage(docs: OpenApiDocs, field: SchemaField, recursive: boolean): string {
  const target = resolveSchema(docs, field.schema);
  const choices = list(field.schema["enum"]).map(text);
  const title = field.isRoot
    ? ""
    : `FIELD: ${field.name} <${typeOf(field.schema)}>\n${choices.length > 0 ? `ENUM:\n${choices.map((each) => `    ${each}\n`).join("")}` : "\n"}\n`;
  const description = `DESCRIPTION:\n${paragraph(field.description, "<empty>")}`;
  const properties = fieldsAt(target, "properties");
  const body =
    Object.keys(properties).length === 0
      ? ""
      : `FIELDS:\n${recursive ? formatFieldTree(docs, target, { indent: "  ", seen: [] }) : formatFieldList(docs, target)}`;
  return `${title}${description}${body}\n`;
}

/** The width of a description in columns. Source: plaintext.tmpl. */
const TEXT_WIDTH = 76;

function paragraph(description: string, placeholder: string): string {
  if (description === "") return `    ${placeholder}\n`;
  return `${description
    .split("\n")
    .flatMap((line) => wrapLine(line))
    .map((line) => `    ${line}\n`)
    .join("")}    \n`;
}

/**
 * Wraps at word boundaries and drops the spaces at each break. Source: mitchellh/go-wordwrap, which kubectl's
 * WordWrapWriter uses.
 */
function wrapLine(line: string): readonly string[] {
  const lines: string[] = [];
  let current = "";
  for (const [, blanks = "", word = ""] of line.matchAll(/(\s*)(\S+)/g)) {
    const before = current.length + blanks.length;
    if (before + word.length > TEXT_WIDTH && before > 1) {
      lines.push(current);
      current = word;
    } else current += blanks + word;
  }
  return [...lines, current];
}

function requiredMarker(target: Fields, name: string): string {
  return list(target["required"]).includes(name) ? " -required-" : "";
}

function formatFieldList(docs: OpenApiDocs, target: Fields): string {
  const properties = fieldsAt(target, "properties");
  return sortedKeys(properties)
    .map((name) => {
      const schema = fieldsAt(properties, name);
      const choices = list(schema["enum"]).map(text);
      const line = `  ${name}\t<${typeOf(schema)}>${requiredMarker(target, name)}\n${choices.length > 0 ? `  enum: ${choicesText(choices)}\n` : ""}`;
      const description = text(schema["description"]) || describe(docs, text(target["title"]), name);
      return `${line}${paragraph(description, "<no description>").replace(/ {4}\n$/, "")}\n`;
    })
    .join("");
}

/** Shows the first four enum values, then an ellipsis. */
function choicesText(choices: readonly string[]): string {
  const shown = choices.map((each) => (each === "" ? '""' : each));
  return shown.length > 4 ? `${shown.slice(0, 4).join(", ")}, ....` : shown.join(", ");
}

interface Branch {
  readonly indent: string;
  readonly seen: readonly string[];
}

function formatFieldTree(docs: OpenApiDocs, target: Fields, { indent, seen }: Branch): string {
  const properties = fieldsAt(target, "properties");
  const title = text(target["title"]);
  if (title !== "" && seen.includes(title)) return "";
  return sortedKeys(properties)
    .map((name) => {
      const schema = fieldsAt(properties, name);
      const choices = list(schema["enum"]).map(text);
      const line = `${indent}${name}\t<${typeOf(schema)}>${requiredMarker(target, name)}\n${choices.length > 0 ? `${indent}enum: ${choicesText(choices)}\n` : ""}`;
      return (
        line + formatFieldTree(docs, resolveSchema(docs, schema), { indent: `${indent}  `, seen: [...seen, title] })
      );
    })
    .join("");
}
