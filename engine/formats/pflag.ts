// Command lines as github.com/spf13/pflag v1.0 parses them: long and short flags, attached or separate values, and `--` to end the flags.
import { readRecord } from "./csv.ts";
import { parseDuration } from "./duration.ts";

export type FlagType = "bool" | "string" | "int" | "duration" | "list" | "array" | "map" | "pairs";

export interface Flag {
  readonly name: string;
  readonly shorthand: string;
  readonly type: FlagType;
  readonly initial: string;
  /** What the flag is set to when it is named without a value; empty: it must have one. */
  readonly bare: string;
}

/** The flags given on a command line, with the types' readers. */
export interface Flags {
  readonly defined: ReadonlyMap<string, Flag>;
  /** What was given, in order; a flag that was not given is absent. */
  readonly given: ReadonlyMap<string, readonly string[]>;
}

export interface Parsed {
  readonly flags: Flags;
  readonly args: readonly string[];
  /** How many arguments came before `--`; -1 where there is none. */
  readonly argsBeforeDash: number;
}

/** Parses the words after the command's name. `-h` and `--help` count as a flag named `help`. A string says what is wrong. */
export function parseCommandLine(defined: readonly Flag[], words: readonly string[]): Parsed | string {
  const byName = new Map(defined.map((flag) => [flag.name, flag]));
  byName.set("help", HELP);
  const given = new Map<string, string[]>();
  const args: string[] = [];
  let argsBeforeDash = -1;
  for (let index = 0; index < words.length; index++) {
    const word = words[index] ?? "";
    if (word === "--") {
      argsBeforeDash = args.length;
      args.push(...words.slice(index + 1));
      break;
    }
    const isArgument = word === "-" || !word.startsWith("-");
    if (isArgument) args.push(word);
    const taken = isArgument ? 0 : takeFlag({ byName, given }, words, index);
    if (typeof taken === "string") return taken;
    index += taken;
  }
  return { flags: { defined: byName, given }, args, argsBeforeDash };
}

const HELP: Flag = { name: "help", shorthand: "h", type: "bool", initial: "false", bare: "true" };

interface Parsing {
  readonly byName: ReadonlyMap<string, Flag>;
  readonly given: Map<string, string[]>;
}

/** Takes the flag at `index`; returns how many further words were its value, or what is wrong. */
function takeFlag(parsing: Parsing, words: readonly string[], index: number): number | string {
  const word = words[index] ?? "";
  return word.startsWith("--")
    ? takeLong(parsing, word.slice(2), words[index + 1])
    : takeShort(parsing, word.slice(1), words[index + 1]);
}

function takeLong(parsing: Parsing, body: string, next: string | undefined): number | string {
  if (body.startsWith("-") || body.startsWith("=")) return `bad flag syntax: --${body}`;
  const equals = body.indexOf("=");
  const name = equals < 0 ? body : body.slice(0, equals);
  const flag = parsing.byName.get(name);
  if (flag === undefined) return `unknown flag: --${name}`;
  if (equals >= 0) return assign(parsing, flag, body.slice(equals + 1), 0);
  if (flag.bare !== "") return assign(parsing, flag, flag.bare, 0);
  if (next === undefined) return `flag needs an argument: --${name}`;
  return assign(parsing, flag, next, 1);
}

function takeShort(parsing: Parsing, body: string, next: string | undefined): number | string {
  const letter = body[0] ?? "";
  const flag = [...parsing.byName.values()].find((each) => each.shorthand === letter);
  if (flag === undefined) return `unknown shorthand flag: '${letter}' in -${body}`;
  if (body.length > 2 && body[1] === "=") return assign(parsing, flag, body.slice(2), 0);
  if (flag.bare !== "") {
    assign(parsing, flag, flag.bare, 0);
    return body.length > 1 ? takeShort(parsing, body.slice(1), next) : 0;
  }
  if (body.length > 1) return assign(parsing, flag, body.slice(1), 0);
  if (next === undefined) return `flag needs an argument: '${letter}' in -${body}`;
  return assign(parsing, flag, next, 1);
}

function assign(parsing: Parsing, flag: Flag, value: string, taken: number): number | string {
  const problem = problemOf(flag, value);
  if (problem !== undefined) {
    const shown = flag.shorthand === "" ? `--${flag.name}` : `-${flag.shorthand}, --${flag.name}`;
    return `invalid argument ${JSON.stringify(value)} for "${shown}" flag: ${problem}`;
  }
  const before = parsing.given.get(flag.name) ?? [];
  before.push(value);
  parsing.given.set(flag.name, before);
  return taken;
}

const TRUE_WORDS = ["1", "t", "T", "TRUE", "true", "True"];
const FALSE_WORDS = ["0", "f", "F", "FALSE", "false", "False"];

/** Go's strconv.ParseBool; undefined where the word is neither. */
export function parseBool(word: string): boolean | undefined {
  if (TRUE_WORDS.includes(word)) return true;
  return FALSE_WORDS.includes(word) ? false : undefined;
}

/** Flags of 32 bits; the others have 64. */
const SHORT_NUMBERS = ["value", "min", "max", "cpu-percent", "v"];

function problemOf(flag: Flag, value: string): string | undefined {
  const syntax = (what: string): string => `strconv.${what}: parsing ${JSON.stringify(value)}: invalid syntax`;
  if (flag.type === "bool") return parseBool(value) === undefined ? syntax("ParseBool") : undefined;
  if (flag.type === "int" && !/^[+-]?\d+$/.test(value)) return syntax("ParseInt");
  if (flag.type === "int" && Math.abs(Number(value)) >= 2 ** (SHORT_NUMBERS.includes(flag.name) ? 31 : 63))
    return `strconv.ParseInt: parsing ${JSON.stringify(value)}: value out of range`;
  if (flag.type === "map")
    return value.includes("=") || value === "" ? undefined : `${value} must be formatted as key=value`;
  if (flag.type === "pairs")
    return splitCsv(value).every((each) => each.includes("=")) ? undefined : "malformed pair, expect string=string";
  if (flag.type === "list") return listProblem(value);
  if (flag.type !== "duration") return undefined;
  const duration = parseDuration(value);
  return duration.kind === "duration" ? undefined : duration.message;
}

function listProblem(value: string): string | undefined {
  const record = readRecord(value);
  return "problem" in record ? record.problem : undefined;
}

export function splitCsv(written: string): readonly string[] {
  const record = written === "" ? [] : readRecord(written);
  return "problem" in record ? [] : record;
}
