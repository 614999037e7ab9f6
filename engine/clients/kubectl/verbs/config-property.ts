// After kubectl pkg/cmd/config/set.go, unset.go, navigation_step_parser.go.
import { base64ErrorOffset, encodeBase64 } from "../../../foundations/formats/encoding/base64.ts";
import { ENTRY_KEYS, isMember, withEntry, type ConfigPart } from "../config/entry.ts";
import { badArguments, configFileOf, writeConfig } from "../config/file.ts";
import { commandError } from "../../library/failure.ts";
import { parseBool } from "../../../foundations/formats/pflag.ts";
import { boolFlag } from "../flags/flag-set.ts";
import { rowsAt, text, type Fields } from "../../library/json.ts";
import { printLine, type Session, type CommandSteps } from "../session.ts";

export function* setProperty(session: Session): CommandSteps<number> {
  const [property = "", value = ""] = session.args;
  if (session.args.length !== 2) return yield* badArguments(session);
  if (value === "") throw commandError("you cannot use set to unset a property");
  if (property === "") throw commandError("you must specify a property");
  const { path, content } = yield* configFileOf(session);
  const target = parseProperty(property);
  yield* writeConfig(path, withValue(session, { content, place: target, value }));
  yield* printLine(`Property ${JSON.stringify(property)} set.`);
  return 0;
}

export function* unsetProperty(session: Session): CommandSteps<number> {
  const [property = ""] = session.args;
  if (session.args.length !== 1) return yield* badArguments(session);
  if (property === "") throw commandError("you must specify a property");
  const { path, content } = yield* configFileOf(session);
  yield* writeConfig(path, withoutValue(content, parseProperty(property)));
  yield* printLine(`Property ${JSON.stringify(property)} unset.`);
  return 0;
}

/**
 * A parsed dotted property: a kubeconfig section, an entry name (which may itself contain dots) and a field of the
 * entry.
 */
type PropertyPath =
  | { readonly kind: "current-context" }
  | { readonly kind: "colors" }
  | { readonly kind: "part"; readonly part: ConfigPart }
  | { readonly kind: "entry"; readonly part: ConfigPart; readonly name: string }
  | { readonly kind: "member"; readonly part: ConfigPart; readonly name: string; readonly member: string };

function parseProperty(property: string): PropertyPath {
  const [first, ...rest] = property.split(".");
  if (first === "current-context") return { kind: "current-context" };
  if (property === "preferences.colors") return { kind: "colors" };
  if (!Object.hasOwn(ENTRY_KEYS, first)) throw commandError(`unable to parse ${property} after [] at api.Config`);
  const part = first as ConfigPart;
  if (rest.length === 0) return { kind: "part", part };
  const end = rest.findIndex((word, index) => index > 0 && isMember(part, word));
  if (end < 0) return { kind: "entry", part, name: rest.join(".") };
  return { kind: "member", part, name: rest.slice(0, end).join("."), member: rest[end] ?? "" };
}

interface Setting {
  readonly content: Fields;
  readonly place: PropertyPath;
  readonly value: string;
}

function withValue(session: Session, { content, place: target, value }: Setting): Fields {
  if (target.kind === "current-context") return { ...content, "current-context": value };
  if (target.kind === "colors") return { ...content, preferences: { colors: parseBoolOrThrow(value) } };
  if (target.kind !== "member") {
    const names = rowsAt(content, target.part).map((entry) => text(entry["name"]));
    // The real kubectl also prints a pointer after each name.
    throw commandError(`can't set a map to a value: map[${names.toSorted().join(" ")}]`);
  }
  const typed = typedValue(session, target.member, value);
  return withEntry(content, target, (old) => ({ ...old, [target.member]: typed })).config;
}

function typedValue(session: Session, member: string, value: string): unknown {
  if (member.endsWith("-data")) {
    if (boolFlag(session.flags, "set-raw-bytes")) return encodeBase64(value);
    const problem = base64ErrorOffset(value);
    if (problem === undefined) return value;
    throw commandError(`error decoding input value: illegal base64 data at input byte ${problem}`);
  }
  return member === "insecure-skip-tls-verify" || member === "disable-compression" ? parseBoolOrThrow(value) : value;
}

function parseBoolOrThrow(value: string): boolean {
  const flag = parseBool(value);
  if (flag === undefined) throw commandError(`strconv.ParseBool: parsing ${JSON.stringify(value)}: invalid syntax`);
  return flag;
}

function withoutValue(content: Fields, target: PropertyPath): Fields {
  switch (target.kind) {
    case "current-context":
      return { ...content, "current-context": "" };
    case "colors":
      return { ...content, preferences: {} };
    case "part":
      return { ...content, [target.part]: null };
    case "entry":
      return {
        ...content,
        [target.part]: rowsAt(content, target.part).filter((entry) => entry["name"] !== target.name),
      };
    case "member":
      if (!rowsAt(content, target.part).some((entry) => entry["name"] === target.name))
        throw commandError(`current map key \`${target.name}\` is invalid`);
      return withEntry(content, target, (old) => ({ ...old, [target.member]: undefined })).config;
  }
}
