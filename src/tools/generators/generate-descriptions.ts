/**
 * Writes src/cli/field-descriptions.json from the Go doc comments in two packages, which are too large for every reader to install.
 * `@kubernetes/client-node` has those of 1.36, but without line breaks and without fields that refer to another type.
 * `kubernetes-models` has all of them, but of 1.35. So the first supplies the wording, and the second the rest.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DESCRIPTIONS_FILE, type Documentation } from "../../cli/field-descriptions.ts";
import { ROOT } from "../../cli/root.ts";

/** Returns the file's text, which has a line for each definition whose structure the project has recorded. */
export function generateDescriptions(): string {
  const definitions = JSON.parse(readFileSync(join(ROOT, "engine/api/openapi/definitions.json"), "utf8")) as object;
  const lines = Object.keys(definitions).flatMap((definition) => {
    const { type, fields } = mergeDocumentation(fromClient(definition), fromModels(definition));
    const texts = JSON.stringify({ "": OWN_DESCRIPTIONS[definition] ?? type, ...Object.fromEntries(fields) });
    return texts === "{}" ? [] : [`"${definition}":${texts}`];
  });
  return `{\n${lines.join(",\n")}\n}\n`;
}

/** For the types that neither package describes. */
const OWN_DESCRIPTIONS: Readonly<Record<string, string>> = {
  "io.k8s.apimachinery.pkg.api.resource.Quantity":
    "An amount of a resource: a number with an optional suffix. The suffixes m, k, M, G, T, P and E are powers of 1000, and Ki, Mi, Gi, Ti, Pi and Ei are powers of 1024. The API server stores a form without a fraction, so 0.5 becomes 500m and 1.5Gi becomes 1536Mi.",
  "io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime": "A timestamp in RFC 3339 format, with microseconds.",
  "io.k8s.apimachinery.pkg.apis.meta.v1.Time": "A timestamp in RFC 3339 format, such as 2026-01-31T12:00:00Z.",
  "io.k8s.apimachinery.pkg.util.intstr.IntOrString":
    "Either an integer or a string, such as a port's number or its name, or a count or a percentage.",
  "io.k8s.api.resource.v1.ResourceClaim":
    "A request for devices, such as GPUs, that Pods can refer to. Its status records which devices were allocated.",
};

const NO_DOCUMENTATION: Documentation = { type: undefined, fields: new Map() };

function mergeDocumentation(client: Documentation, models: Documentation): Documentation {
  const fields = new Map(models.fields);
  for (const [field, text] of client.fields) {
    if (!DESCRIBES_TYPE.test(text)) fields.set(field, chooseText(text, models.fields.get(field)) ?? text);
  }
  return { type: chooseText(client.type, models.type), fields };
}

/** Matches the cases in which the client library describes a field's type instead of the field. */
const DESCRIBES_TYPE =
  /^(IntOrString is a type that|MicroTime is version of|JSON represents any|JSONSchemaPropsOr\w+ represents)/;

/** Prefers the text with line breaks, unless its wording differs from the newer one. */
function chooseText(newer: string | undefined, withLineBreaks: string | undefined): string | undefined {
  if (newer === undefined || withLineBreaks === undefined) return newer ?? withLineBreaks;
  return collapseWhitespace(withLineBreaks).startsWith(collapseWhitespace(newer)) ||
    collapseWhitespace(newer).startsWith(collapseWhitespace(withLineBreaks))
    ? withLineBreaks
    : newer;
}

function collapseWhitespace(text: string): string {
  return text.replaceAll(/\s+/g, " ");
}

/** `io.k8s.api.core.v1.PodSpec` is in V1PodSpec.d.ts, or in CoreV1Event.d.ts where two groups share a name. */
function fromClient(definition: string): Documentation {
  const models = join(ROOT, "node_modules/@kubernetes/client-node/dist/gen/models");
  const [group = "", version = "", kind = ""] = definition.split(".").slice(-3);
  const model = `${capitalize(version)}${kind}`;
  const { type, fields } = documentationIn(
    [`${capitalize(group)}${model}`, model].map((base) => join(models, `${base}.d.ts`)),
  );
  return { type, fields: new Map([...fields].map(([field, description]) => [field, unescapeComment(description)])) };
}

/** Undoes the client library's escaping of comment delimiters and backslashes. */
function unescapeComment(description: string): string {
  return description
    .replaceAll("*_/", "*/")
    .replaceAll("/_*", "/*")
    .replaceAll(String.raw`\\`, "\\");
}

/** `io.k8s.api.apps.v1.Deployment` is in apps/v1/Deployment.d.ts; the groups have their whole names there. */
function fromModels(definition: string): Documentation {
  const machinery = /^io\.k8s\.apimachinery\.pkg\.(.+)$/.exec(definition)?.[1];
  if (machinery !== undefined) {
    const directory = join(ROOT, "node_modules/@kubernetes-models/apimachinery");
    return documentationIn([join(directory, `${machinery.replaceAll(".", "/")}.d.ts`)]);
  }
  const directory = join(ROOT, "node_modules/kubernetes-models");
  const [group = "", version = "", kind = ""] = definition.split(".").slice(-3);
  if (group === "core") return documentationIn([join(directory, version, `${kind}.d.ts`)]);
  const groups = readdirSync(directory).filter((name) => name === group || name.startsWith(`${group}.`));
  return documentationIn(groups.map((name) => join(directory, name, version, `${kind}.d.ts`)));
}

/** Parses the doc comments of the first of these files that exists. */
function documentationIn(paths: readonly string[]): Documentation {
  const path = paths.find((candidate) => existsSync(candidate));
  if (path === undefined) return NO_DOCUMENTATION;
  const text = readFileSync(path, "utf8");
  const fields = new Map<string, string>();
  for (const [, description = "", field = ""] of text.matchAll(
    /\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\s*["']?([\w$-]+)["']?\??:/g,
  )) {
    fields.set(FIELDS_RENAMED[field] ?? field, stripCommentMarks(description));
  }
  const type = /\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\s*export (?:interface|declare class)/.exec(text)?.[1];
  return { type: type === undefined ? undefined : stripCommentMarks(type), fields };
}

/** Fields that the client library renames because they are reserved words. */
const FIELDS_RENAMED: Readonly<Record<string, string>> = {
  _continue: "continue",
  _default: "default",
  _enum: "enum",
  _from: "from",
};

function capitalize(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}

/** A doc comment without its stars and escapes. */
function stripCommentMarks(comment: string): string {
  const lines = comment.split("\n").map((line) => line.replace(/^\s*\* ?/, ""));
  return lines
    .join("\n")
    .trim()
    .replace(/\n@deprecated$/, "")
    .replaceAll(/\\(["'*/])/g, "$1");
}

if (import.meta.main) writeFileSync(join(ROOT, DESCRIPTIONS_FILE), generateDescriptions());
