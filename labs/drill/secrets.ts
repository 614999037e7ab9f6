// Keeps the values of Secrets out of the messages that the drill quotes from other programs.
import { decodeBase64Text } from "@workbook/engine";
import { fieldAt, isFields, type Manifest } from "./manifest.ts";
import type { DrillInput } from "./report.ts";

const HIDDEN = "***";

/** A shorter value would hide ordinary words and numbers. */
const LENGTH_MIN = 4;

/** Removes what an error of the YAML parser quotes from the file, which may be part of a Secret. */
export function withoutQuotations(message: string): string {
  return message
    .replace(/`[^]*`/, HIDDEN)
    .replace(/(anchor) '[^]*'/, `$1 ${HIDDEN}`)
    .replace(/(invalid map key|unsupported map key)[^]*/, "$1");
}

/** Hides the values of the Secrets, and whatever a chart or a kustomization may put into one. */
export function redact(message: string, input: DrillInput, manifests: readonly Manifest[]): string {
  const values = [
    ...manifests.flatMap(secretValuesOf),
    ...(input.set ?? []).flatMap((setting) => setting.split(",").map((pair) => pair.slice(pair.indexOf("=") + 1))),
    ...Object.entries(input.files).flatMap(([path, text]) => likelySecretsIn(path, text)),
  ];
  return values
    .filter((value) => value.length >= LENGTH_MIN && message.includes(value))
    .toSorted((a, b) => b.length - a.length)
    .reduce((text, value) => text.replaceAll(value, HIDDEN), message);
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
const SECRET_DATA = /^(?:data|stringData):.*(?:\n[ \t].*)*/gm;

/** This works on text, because a file that does not parse or render has no objects. */
function likelySecretsIn(path: string, text: string): readonly string[] {
  const captured = (source: string, pattern: RegExp): readonly string[] =>
    [...source.matchAll(pattern)].map(([, value = ""]) => value.trim());
  if (/^kind: Secret\b/m.test(text))
    return (text.match(SECRET_DATA) ?? []).flatMap((block) => captured(block, /: +["']?([^\s"',{}]+)/g));
  if (/kustomization|\.env|\.properties$/i.test(path)) return captured(text, ASSIGNMENT);
  return /^kind:|(?:^|\/)templates\//m.test(`${path}\n${text}`) ? [] : captured(text, SECRET_FIELD);
}
