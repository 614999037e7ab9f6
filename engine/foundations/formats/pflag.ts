// Command lines as github.com/spf13/pflag v1.0 parses them: long and short flags, attached or separate values, and `--` to end the flags.
import { readRecord } from "./csv.ts";
import { parseDuration } from "./duration.ts";

export type FlagType = "bool" | "string" | "int" | "duration" | "list" | "array" | "map" | "pairs";

export interface Flag {
  readonly name: string;
  readonly shorthand: string;
  readonly type: FlagType;
  readonly initial: string;
  /** The value of the flag when it appears without one (pflag's NoOptDefVal). Empty if a value is required. */
  readonly bare: string;
}

/** A command's flag definitions and parsed values. */
export interface Flags {
  readonly defined: ReadonlyMap<string, Flag>;
  /** The values of each flag that was set, in order. */
  readonly given: ReadonlyMap<string, readonly string[]>;
}

export interface ParsedCommandLine {
  readonly flags: Flags;
  readonly args: readonly string[];
  /** How many arguments came before `--`; -1 where there is none. */
  readonly argsBeforeDash: number;
}

/**
 * Parses the words after the command's name, or returns an error message. `-h` and `--help` set a flag named `help`.
 */
export function parseCommandLine(defined: readonly Flag[], words: readonly string[]): ParsedCommandLine | string {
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
    const consumed = isArgument ? 0 : takeFlag({ byName, given }, words, index);
    if (typeof consumed === "string") return consumed;
    index += consumed;
  }
  return { flags: { defined: byName, given }, args, argsBeforeDash };
}

const HELP: Flag = { name: "help", shorthand: "h", type: "bool", initial: "false", bare: "true" };

interface ParserState {
  readonly byName: ReadonlyMap<string, Flag>;
  readonly given: Map<string, string[]>;
}

/** Parses the flag at `index`. Returns the number of extra words consumed, or an error message. */
function takeFlag(state: ParserState, words: readonly string[], index: number): number | string {
  const word = words[index] ?? "";
  return word.startsWith("--")
    ? takeLong(state, word.slice(2), words[index + 1])
    : takeShort(state, word.slice(1), words[index + 1]);
}

function takeLong(state: ParserState, body: string, next: string | undefined): number | string {
  if (body.startsWith("-") || body.startsWith("=")) return `bad flag syntax: --${body}`;
  const equals = body.indexOf("=");
  const name = equals < 0 ? body : body.slice(0, equals);
  const flag = state.byName.get(name);
  if (flag === undefined) return `unknown flag: --${name}`;
  if (equals >= 0) return assign(state, flag, body.slice(equals + 1), 0);
  if (flag.bare !== "") return assign(state, flag, flag.bare, 0);
  if (next === undefined) return `flag needs an argument: --${name}`;
  return assign(state, flag, next, 1);
}

function takeShort(state: ParserState, body: string, next: string | undefined): number | string {
  const letter = body.charAt(0);
  const flag = [...state.byName.values()].find((each) => each.shorthand === letter);
  if (flag === undefined) return `unknown shorthand flag: '${letter}' in -${body}`;
  if (body.length > 2 && body[1] === "=") return assign(state, flag, body.slice(2), 0);
  if (flag.bare !== "") {
    assign(state, flag, flag.bare, 0);
    return body.length > 1 ? takeShort(state, body.slice(1), next) : 0;
  }
  if (body.length > 1) return assign(state, flag, body.slice(1), 0);
  if (next === undefined) return `flag needs an argument: '${letter}' in -${body}`;
  return assign(state, flag, next, 1);
}

function assign(state: ParserState, flag: Flag, value: string, consumed: number): number | string {
  const problem = validateValue(flag, value);
  if (problem !== undefined) {
    const label = flag.shorthand === "" ? `--${flag.name}` : `-${flag.shorthand}, --${flag.name}`;
    return `invalid argument ${JSON.stringify(value)} for "${label}" flag: ${problem}`;
  }
  const before = state.given.get(flag.name) ?? [];
  before.push(value);
  state.given.set(flag.name, before);
  return consumed;
}

const TRUE_WORDS = ["1", "t", "T", "TRUE", "true", "True"];
const FALSE_WORDS = ["0", "f", "F", "FALSE", "false", "False"];

/** Go's strconv.ParseBool; undefined where the word is neither. */
export function parseBool(word: string): boolean | undefined {
  if (TRUE_WORDS.includes(word)) return true;
  return FALSE_WORDS.includes(word) ? false : undefined;
}

/** Flags of 32 bits; the others have 64. */
const INT32_FLAGS = ["value", "min", "max", "cpu-percent", "v"];

function validateValue(flag: Flag, value: string): string | undefined {
  const syntax = (parser: string): string => `strconv.${parser}: parsing ${JSON.stringify(value)}: invalid syntax`;
  if (flag.type === "bool") return parseBool(value) === undefined ? syntax("ParseBool") : undefined;
  if (flag.type === "int" && !/^[+-]?\d+$/.test(value)) return syntax("ParseInt");
  if (flag.type === "int" && Math.abs(Number(value)) >= 2 ** (INT32_FLAGS.includes(flag.name) ? 31 : 63))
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

export function splitCsv(text: string): readonly string[] {
  const record = text === "" ? [] : readRecord(text);
  return "problem" in record ? [] : record;
}
