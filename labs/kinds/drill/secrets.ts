// Keeps the values of Secrets out of the messages that the drill quotes from other programs.
import { decodeBase64Text, parseYaml } from "@workbook/engine";
import { fieldAt, isFields, type Manifest } from "./manifest.ts";
import type { DrillInput } from "./report.ts";

const HIDDEN = "***";

/** A shorter value would hide ordinary words and numbers. */
const LENGTH_MIN = 4;

/** Where the YAML parser, kustomize and Helm quote a value, however short it is. */
const QUOTATIONS: readonly (readonly [pattern: RegExp, replacement: string])[] = [
  [/(literal sources) [^]*(, expected key=value)/, `$1: invalid literal source ${HIDDEN}$2`],
  // A literal may have been listed as a file by mistake.
  [/(file sources): \[[^]*=[^]*/, `$1: ${HIDDEN}: a file cannot be read`],
  [/`[^]*`/, HIDDEN],
  [/(anchor) '[^]*'/, `$1 ${HIDDEN}`],
  [/(invalid map key|unsupported map key|range can't iterate over)[^]*/, "$1"],
  [/(--set data: (?:key|error parsing index: strconv\.Atoi: parsing)) "[^]*"/, `$1 ${HIDDEN}`],
  [/(': )'(?:[^'\\]|\\.)*'( does not match pattern)/g, `$1${HIDDEN}$2`],
  [/(': )'(?:[^'\\]|\\.)*'( is not valid [\w-]+).*?(?= +- at '|$)/g, `$1${HIDDEN}$2`],
  [/((?:minimum|maximum|multipleOf): got) \S+,/gi, `$1 ${HIDDEN},`],
];

/** Removes what an error quotes from the input, which may be part of a Secret. */
export function withoutQuotations(message: string): string {
  return QUOTATIONS.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), message);
}

/** Hides the values of the Secrets, and whatever a chart or a kustomization may put into one. */
export function redact(message: string, input: DrillInput, manifests: readonly Manifest[]): string {
  const values = [
    ...manifests.flatMap(secretValuesOf),
    ...(input.set ?? []).flatMap((setting) => setting.split(",").map((pair) => pair.slice(pair.indexOf("=") + 1))),
    ...(input.values ?? []).flatMap((path) => stringsIn(input.files[path] ?? "")),
    ...Object.entries(input.files).flatMap(([path, text]) => likelySecretsIn(path, text)),
  ];
  return values
    .filter((value) => value.length >= LENGTH_MIN && message.includes(value))
    .toSorted((a, b) => b.length - a.length)
    .reduce((text, value) => text.replaceAll(value, HIDDEN), message);
}

/** A chart can put any of the reader's values into a Secret, whatever its name is. */
function stringsIn(text: string): readonly string[] {
  const below = (value: unknown): readonly string[] => {
    if (typeof value === "string") return [value];
    return typeof value === "object" && value !== null ? Object.values(value).flatMap(below) : [];
  };
  const parsed = parseYaml(text);
  return parsed.kind === "error" ? [] : parsed.documents.flatMap(({ value }) => below(value));
}

function secretValuesOf({ object }: Manifest): readonly string[] {
  if (object.kind !== "Secret") return [];
  const valuesOf = (field: string): readonly string[] => {
    const entries = fieldAt(object, field);
    return isFields(entries) ? Object.values(entries).map(String) : [];
  };
  const encoded = valuesOf("data");
  return [...valuesOf("stringData"), ...encoded, ...encoded.map((value) => decodeBase64Text(value) ?? "")];
}

const SECRET_FIELD = /(?:password|passwd|secret|token|key|credential|auth)\w{0,20}["']?: +["']?([^\s"',}]+)/gi;
const ASSIGNMENT = /^[ \t-]*["']?[\w.-]+=["']?([^\n"']+)/gm;
const COMMENT_LINE = /^[ \t]*#.*/gm;
const SECRET_DATA = /^(?:data|stringData):.*(?:\n[ \t].*)*/gm;

/** This works on text, because a file that does not parse or render has no objects. */
function likelySecretsIn(path: string, text: string): readonly string[] {
  const captured = (source: string, pattern: RegExp): readonly string[] =>
    [...source.matchAll(pattern)].map(([, value = ""]) => value.trim());
  if (/^kind: Secret\b/m.test(text))
    return (text.match(SECRET_DATA) ?? []).flatMap((block) => captured(block, /: +["']?([^\s"',{}]+)/g));
  if (/kustomization|\.env|\.properties$/i.test(path)) return captured(text, ASSIGNMENT);
  if (/^kind:|(?:^|\/)templates\//m.test(`${path}\n${text}`)) return [];
  // A plain word in a comment is an example or prose, as in `# key: value`.
  const commented = captured((text.match(COMMENT_LINE) ?? []).join("\n"), SECRET_FIELD);
  return [
    ...captured(text.replaceAll(COMMENT_LINE, ""), SECRET_FIELD),
    ...commented.filter((value) => !/^[a-z]{1,10}$/.test(value)),
  ];
}
