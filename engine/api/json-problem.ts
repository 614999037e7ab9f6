// Reproduces Go's messages for JSON syntax errors. Follows Go 1.26 encoding/json/scanner.go.
import { isNestedTooDeep } from "./yaml/yaml.ts";
import { goQuote } from "./go/quote.ts";

/** Returns Go's error for text that is not a JSON object, or undefined if it is one. */
export function jsonProblem(text: string): string | undefined {
  // Go allows 10,000 levels. This model applies its YAML depth limit.
  if (isNestedTooDeep(text)) return "exceeded max depth";
  const reader: Reader = { text, at: 0 };
  const problem = readValue(reader, "looking for beginning of value") ?? readEnd(reader);
  if (problem !== undefined) return problem;
  const first = text.trim().charAt(0);
  if (first === "{" || first === "n") return undefined;
  return `json: cannot unmarshal ${jsonTypeName(first)} into Go value of type map[string]interface {}`;
}

function jsonTypeName(firstCharacter: string): string {
  if (firstCharacter === '"') return "string";
  if (firstCharacter === "[") return "array";
  return firstCharacter === "t" || firstCharacter === "f" ? "bool" : "number";
}

/**
 * Returns the syntax error in a stream's first value, with its offset. Source: apimachinery pkg/util/yaml/decoder.go
 * JSONSyntaxError.
 */
export function streamProblem(text: string): string {
  const reader: Reader = { text, at: 0 };
  const problem = readValue(reader, "looking for beginning of value");
  return reader.at >= text.length ? "unexpected EOF" : `json: offset ${reader.at + 1}: ${problem}`;
}

/** Returns where a stream of JSON values has its first syntax error. Text that is nested too deep has none. */
export function jsonErrorOffset(text: string): number | undefined {
  if (isNestedTooDeep(text)) return undefined;
  const reader: Reader = { text, at: 0 };
  for (skipSpace(reader); reader.at < text.length; skipSpace(reader))
    if (readValue(reader, "") !== undefined) return reader.at;
  return undefined;
}

/** Each `read` function advances `at`, and returns an error message or undefined. */
interface Reader {
  readonly text: string;
  at: number;
}

const UNEXPECTED_END = "unexpected end of JSON input";

function unexpectedCharacter(reader: Reader, where: string): string {
  const character = reader.text[reader.at];
  if (character === undefined) return UNEXPECTED_END;
  const quoted = character === "'" ? `'\\''` : character === '"' ? `'"'` : `'${goQuote(character).slice(1, -1)}'`;
  return `invalid character ${quoted} ${where}`;
}

function skipSpace(reader: Reader): void {
  while (" \t\r\n".includes(reader.text[reader.at] ?? "x")) reader.at++;
}

function readEnd(reader: Reader): string | undefined {
  skipSpace(reader);
  return reader.at < reader.text.length ? unexpectedCharacter(reader, "after top-level value") : undefined;
}

function readValue(reader: Reader, where: string): string | undefined {
  skipSpace(reader);
  const character = reader.text[reader.at];
  switch (character) {
    case "{":
      return readObject(reader);
    case "[":
      return readArray(reader);
    case '"':
      return readString(reader);
    case "t":
      return readLiteral(reader, "true");
    case "f":
      return readLiteral(reader, "false");
    case "n":
      return readLiteral(reader, "null");
    default:
      return readNumber(reader, where);
  }
}

function readLiteral(reader: Reader, word: string): string | undefined {
  for (const expected of word) {
    if (reader.text[reader.at] !== expected)
      return unexpectedCharacter(reader, `in literal ${word} (expecting '${expected}')`);
    reader.at++;
  }
  return undefined;
}

const NUMBER = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][-+]?\d+)?/y;

function readNumber(reader: Reader, where: string): string | undefined {
  NUMBER.lastIndex = reader.at;
  const match = NUMBER.exec(reader.text);
  if (match === null) return unexpectedCharacter(reader, where);
  reader.at += match[0].length;
  return undefined;
}

function readString(reader: Reader): string | undefined {
  for (reader.at++; ; reader.at++) {
    const character = reader.text[reader.at];
    if (character === undefined) return UNEXPECTED_END;
    if (character === '"') break;
    if (character < " ") return unexpectedCharacter(reader, "in string literal");
    if (character !== "\\") continue;
    reader.at++;
    if (!'"\\/bfnrtu'.includes(reader.text[reader.at] ?? "x"))
      return unexpectedCharacter(reader, "in string escape code");
  }
  reader.at++;
  return undefined;
}

function readObject(reader: Reader): string | undefined {
  reader.at++;
  for (let count = 0; ; count++) {
    skipSpace(reader);
    if (count === 0 && reader.text[reader.at] === "}") break;
    if (reader.text[reader.at] !== '"')
      return unexpectedCharacter(reader, "looking for beginning of object key string");
    const problem = readString(reader) ?? readColon(reader) ?? readValue(reader, "looking for beginning of value");
    if (problem !== undefined) return problem;
    skipSpace(reader);
    if (reader.text[reader.at] === "}") break;
    if (reader.text[reader.at] !== ",") return unexpectedCharacter(reader, "after object key:value pair");
    reader.at++;
  }
  reader.at++;
  return undefined;
}

function readColon(reader: Reader): string | undefined {
  skipSpace(reader);
  if (reader.text[reader.at] !== ":") return unexpectedCharacter(reader, "after object key");
  reader.at++;
  return undefined;
}

function readArray(reader: Reader): string | undefined {
  reader.at++;
  for (let count = 0; ; count++) {
    skipSpace(reader);
    if (count === 0 && reader.text[reader.at] === "]") break;
    const problem = readValue(reader, "looking for beginning of value");
    if (problem !== undefined) return problem;
    skipSpace(reader);
    if (reader.text[reader.at] === "]") break;
    if (reader.text[reader.at] !== ",") return unexpectedCharacter(reader, "after array element");
    reader.at++;
  }
  reader.at++;
  return undefined;
}
