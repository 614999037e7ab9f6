// After Go's text/template/parse.
import { goQuote } from "../../../api/go/quote.ts";
import { failureOf, messageOf, commandError } from "../../library/failure.ts";
import {
  type Constant,
  constantOf,
  type TemplateSegment,
  splitTemplate,
  QUOTED,
  unquoteGoString,
} from "./go-template-lex.ts";

export type TemplateNode =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "action"; readonly pipe: Pipe; readonly source: string }
  | { readonly kind: "template"; readonly name: string; readonly pipe?: Pipe; readonly place: TemplateSpan }
  /** `{{break}}` or `{{continue}}`. */
  | { readonly kind: "leave"; readonly by: "break" | "continue" }
  | {
      readonly kind: "if" | "with" | "range";
      readonly pipe: Pipe;
      readonly body: readonly TemplateNode[];
      readonly otherwise: readonly TemplateNode[];
    };

export interface Pipe {
  readonly variables: readonly string[];
  readonly assigns: boolean;
  readonly commands: readonly Command[];
}

export interface GoTemplate {
  readonly body: readonly TemplateNode[];
  readonly parts: ReadonlyMap<string, readonly TemplateNode[]>;
}

/** The position and source text of a node, for error messages. */
export interface TemplateSpan {
  /** The file or definition that contains it. */
  readonly name: string;
  /** `FILE:LINE:COLUMN` */
  readonly location: string;
  readonly source: string;
}

export interface Command {
  readonly operands: readonly Operand[];
  readonly place: TemplateSpan;
}

export type Operand =
  | ({ readonly kind: "literal"; readonly place: TemplateSpan } & Constant)
  | { readonly kind: "dot"; readonly place: TemplateSpan }
  | { readonly kind: "field"; readonly names: readonly string[]; readonly place: TemplateSpan }
  | {
      readonly kind: "variable";
      readonly name: string;
      readonly names: readonly string[];
      readonly place: TemplateSpan;
    }
  | { readonly kind: "function"; readonly name: string; readonly place: TemplateSpan }
  | { readonly kind: "pipe"; readonly pipe: Pipe; readonly names: readonly string[]; readonly place: TemplateSpan };

export interface Syntax {
  readonly file: string;
  readonly isFunction: (name: string) => boolean;
}

interface Parser extends Syntax {
  declared: string[];
  /** The name of the template being parsed: the file, or a `define` or `block`. */
  name: string;
  readonly parts: Map<string, readonly TemplateNode[]>;
  /** How many ranges are open. */
  ranges: number;
  /** The offset at which each line begins. */
  readonly lineStarts: readonly number[];
  readonly pieces: readonly TemplateSegment[];
  index: number;
}

interface TokenStream extends Pick<Syntax, "isFunction"> {
  readonly name: string;
  /** The variables that were declared so far. */
  readonly declared: string[];
  readonly tokens: readonly string[];
  /** Where each token begins, as line and column. */
  readonly locations: readonly string[];
  /** Whether each token directly follows a closing parenthesis. */
  readonly areChained: readonly boolean[];
  index: number;
}

export function parseGoTemplate(template: string, syntax: Syntax): GoTemplate {
  const parts = new Map<string, readonly TemplateNode[]>();
  const pieces = splitTemplate(template);
  const parser: Parser = {
    ...syntax,
    lineStarts: [0, ...Array.from(template.matchAll(/\n/g), ({ index }) => index + 1)],
    name: syntax.file,
    parts,
    ranges: 0,
    declared: ["$"],
    pieces,
    index: 0,
  };
  try {
    const { nodes, terminator } = parseList(parser, true);
    if (terminator !== "") throw commandError(`unexpected {{${terminator}}}`);
    return { body: nodes, parts };
  } catch (caught) {
    const message = messageOf(failureOf(caught));
    const at = /^(?:unexpected EOF|unclosed action)/.test(message)
      ? template.length
      : (pieces[parser.index - 1]?.at ?? 0);
    throw commandError(`template: ${lineOf(parser, at)}: ${message}`);
  }
}

function unclosedActionError(parser: Parser, { text, at }: TemplateSegment): Error {
  if (text.trimEnd().endsWith("}")) return commandError('unexpected "}" in operand');
  return commandError(text.includes("\n") ? `unclosed action started at ${lineOf(parser, at)}` : "unclosed action");
}

/** Parses up to `end`, `else` or the end of the input. `define` is allowed only at the outermost level. */
function parseList(
  parser: Parser,
  isOutermost = false,
): { readonly nodes: readonly TemplateNode[]; readonly terminator: string } {
  const nodes: TemplateNode[] = [];
  while (parser.index < parser.pieces.length) {
    const segment = parser.pieces[parser.index++];
    if (segment === undefined) break;
    if (!segment.isAction) {
      nodes.push({ kind: "text", text: segment.text });
      continue;
    }
    if (segment.isOpen === true) throw unclosedActionError(parser, segment);
    const keyword = /^\w+/.exec(segment.text)?.[0] ?? "";
    if (keyword === "end" || keyword === "else") return { nodes, terminator: segment.text };
    if (keyword !== "define") nodes.push(parseAction(parser, keyword, segment));
    else if (isOutermost) parseDefinition(parser, parseTemplateName(segment, keyword));
    else throw commandError("unexpected <define> in command");
  }
  return { nodes, terminator: "" };
}

function parseAction(parser: Parser, keyword: string, segment: TemplateSegment): TemplateNode {
  switch (keyword) {
    case "if":
    case "with":
    case "range":
      return parseScope(parser, keyword, skipPrefix(segment, keyword.length));
    case "template":
    case "block":
      return parseTemplate(parser, keyword, segment);
    case "break":
    case "continue":
      return parseLoopControl(parser, keyword, segment);
    default:
      return { kind: "action", pipe: parseActionPipe(parser, segment, "command"), source: segment.text };
  }
}

/** Returns the quoted name after the keyword, and the rest of the action. */
function parseTemplateName(
  segment: TemplateSegment,
  keyword: string,
): { readonly name: string; readonly rest: TemplateSegment } {
  const [whole = "", quoted = "", other] = /^\w+\s*(?:("(?:[^"\\]|\\.)*"|`[^`]*`)|(\S+))?/.exec(segment.text) ?? [];
  if (quoted === "")
    throw commandError(`unexpected ${other === undefined ? '"}}"' : goQuote(other)} in ${keyword} clause`);
  const rest = skipPrefix(segment, whole.length);
  if (keyword === "define" && rest.text.trim() !== "")
    throw commandError(`unexpected <${rest.text.trim()}> in define clause`);
  return { name: unquoteGoString(quoted), rest };
}

/** Parses the body of a named template, in a new variable scope. */
function parseDefinition(parser: Parser, { name }: { readonly name: string }): void {
  const { declared, name: outer, ranges } = parser;
  Object.assign(parser, { declared: ["$"], name, ranges: 0 });
  const { nodes, terminator } = parseList(parser);
  if (terminator !== "end") throw commandError(terminator === "" ? "unexpected EOF" : `unexpected {{${terminator}}}`);
  if (isBlank(parser.parts.get(name) ?? [])) parser.parts.set(name, nodes);
  else if (!isBlank(nodes)) throw commandError(`template: multiple definition of template ${goQuote(name)}`);
  Object.assign(parser, { declared, name: outer, ranges });
}

/** A definition with only white space gives way to any other one. */
export function isBlank(nodes: readonly TemplateNode[]): boolean {
  return nodes.every((node) => node.kind === "text" && node.text.trim() === "");
}

function parseTemplate(parser: Parser, keyword: "template" | "block", segment: TemplateSegment): TemplateNode {
  const { name, rest } = parseTemplateName(segment, keyword);
  const at = segment.at + segment.text.indexOf(" ") + 1;
  const place = { name: parser.name, location: locationOf(parser, at), source: `{{${segment.text}}}` };
  const hasPipe = keyword === "block" || rest.text.trim() !== "";
  const node: TemplateNode = {
    kind: "template",
    name,
    place,
    ...(hasPipe ? { pipe: parseActionPipe(parser, rest, `${keyword} clause`) } : {}),
  };
  if (keyword === "block") parseDefinition(parser, { name });
  return node;
}

function parseLoopControl(parser: Parser, by: "break" | "continue", segment: TemplateSegment): TemplateNode {
  const extra = segment.text.slice(by.length).trim();
  if (extra !== "") throw commandError(`unexpected ${goQuote(extra)} in {{${by}}}`);
  if (parser.ranges === 0) throw commandError(`{{${by}}} outside {{range}}`);
  return { kind: "leave", by };
}

function skipPrefix(segment: TemplateSegment, length: number): TemplateSegment {
  return { ...segment, text: segment.text.slice(length), at: segment.at + length };
}

/** A variable that a control structure declares ends with it. */
function parseScope(parser: Parser, kind: "if" | "with" | "range", condition: TemplateSegment): TemplateNode {
  const outer = [...parser.declared];
  const node = parseControl(parser, kind, condition);
  parser.declared = outer;
  return node;
}

function parseControl(parser: Parser, kind: "if" | "with" | "range", condition: TemplateSegment): TemplateNode {
  const pipe = parseActionPipe(parser, condition, kind);
  if (kind === "range") parser.ranges++;
  const { nodes, terminator } = parseList(parser);
  if (kind === "range") parser.ranges--;
  const ending = parser.pieces[parser.index - 1] ?? condition;
  if (terminator === "") throw commandError("unexpected EOF");
  if (terminator === "end") return { kind, pipe, body: nodes, otherwise: [] };
  const chained = /^else\s+(if|with)\b(.*)$/s.exec(terminator);
  if (chained !== null) {
    return {
      kind,
      pipe,
      body: nodes,
      otherwise: [
        parseControl(
          parser,
          chained[1] as "if" | "with",
          skipPrefix(ending, terminator.length - (chained[2] ?? "").length),
        ),
      ],
    };
  }
  const otherwise = parseList(parser);
  if (otherwise.terminator === "") throw commandError("unexpected EOF");
  return { kind, pipe, body: nodes, otherwise: otherwise.nodes };
}

const TOKENS = new RegExp(`${QUOTED.source}|:=|[()|,=:]|[^\\s()|,=:"\`]+`, "g");

function parseActionPipe(parser: Parser, { text, at }: TemplateSegment, context: string): Pipe {
  if (text.replaceAll(QUOTED, "").includes('"')) throw commandError("unterminated quoted string");
  const found = [...text.matchAll(TOKENS)];
  const tokens = found.map(([token]) => token);
  const locations = found.map(({ index, 0: token }) => locationOf(parser, at + index + chainOffset(token)));
  const areChained = found.map(({ index }) => text[index - 1] === ")");
  const stream: TokenStream = { ...parser, tokens, locations, areChained, index: 0 };
  const pipe = parsePipe(stream, context);
  if (stream.index < tokens.length)
    throw commandError(`unexpected ${JSON.stringify(tokens[stream.index])} in ${context}`);
  return pipe;
}

/** Source: text/template/parse ErrorContext: the line from 1, the column from 0. */
function locationOf(parser: Parser, at: number): string {
  return `${lineOf(parser, at)}:${at - (parser.lineStarts[lineIndex(parser, at)] ?? 0)}`;
}

function lineOf(parser: Parser, at: number): string {
  return `${parser.file}:${lineIndex(parser, at) + 1}`;
}

function lineIndex({ lineStarts }: Parser, at: number): number {
  let low = 0;
  for (let high = lineStarts.length; high - low > 1;) {
    const middle = (low + high) >> 1;
    if ((lineStarts[middle] ?? 0) <= at) low = middle;
    else high = middle;
  }
  return low;
}

/** For a chain such as `.a.b`, Go reports the position of the second field. */
function chainOffset(token: string): number {
  return /^[.$]\w/.test(token) ? Math.max(0, token.indexOf(".", 1)) : 0;
}

/** The text of some tokens as Go writes it. */
function sourceOf(tokens: readonly string[]): string {
  return tokens.join(" ").replaceAll("( ", "(").replaceAll(" )", ")").replaceAll(") .", ").");
}

function parsePipe(stream: TokenStream, context: string): Pipe {
  const variables: string[] = [];
  const declaration = /^((?:\$[\p{L}\d_]*,?)+)(:=|=)/u.exec(
    stream.tokens.slice(stream.index, stream.index + 4).join(""),
  );
  if (declaration !== null) {
    while (stream.tokens[stream.index] !== ":=" && stream.tokens[stream.index] !== "=") {
      const word = stream.tokens[stream.index++] ?? "";
      if (word !== ",") variables.push(word);
    }
    stream.index++;
    stream.declared.push(...variables);
  }
  const commands: Command[] = [parseCommand(stream, context)];
  while (stream.tokens[stream.index] === "|") {
    stream.index++;
    // Go accepts a pipeline that ends in a bar.
    if ((stream.tokens[stream.index] ?? ")") === ")") break;
    const command = parseCommand(stream, context);
    if (/^(literal|dot)$/.test(command.operands[0]?.kind ?? ""))
      throw commandError(`non executable command in pipeline stage ${commands.length + 1}`);
    commands.push(command);
  }
  return { variables, assigns: declaration?.[2] === "=", commands };
}

function parseCommand(stream: TokenStream, context: string): Command {
  const from = stream.index;
  const operands: Operand[] = [];
  for (; stream.index < stream.tokens.length && !/^[)|]$/.test(stream.tokens[stream.index] ?? ""); stream.index++)
    operands.push(parseOperand(stream, stream.tokens[stream.index] ?? ""));
  if (operands.length === 0) throw commandError(`missing value for ${context}`);
  return { operands, place: spanOf(stream, from) };
}

/** Returns the span from token `from` to the current position, plus `extra` tokens. */
function spanOf(stream: TokenStream, from: number, extra = 0): TemplateSpan {
  const { name } = stream;
  return {
    name,
    location: stream.locations[from] ?? "",
    source: sourceOf(stream.tokens.slice(from, stream.index + extra)),
  };
}

function parseOperand(stream: TokenStream, token: string): Operand {
  if (token === "(") return parseParenthesized(stream);
  const place = { name: stream.name, location: stream.locations[stream.index] ?? "", source: token };
  const constant = constantOf(token);
  if (constant !== undefined) return { kind: "literal", ...constant, place };
  const [bad] = /[^\p{L}\p{N}_.$]/u.exec(token) ?? [];
  if (bad !== undefined) {
    const code = (bad.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0");
    throw commandError(
      /^[\w.$]/.test(token) ? `bad character U+${code} '${bad}'` : `unexpected ${goQuote(bad)} in command`,
    );
  }
  if (token === ".") return { kind: "dot", place };
  if (token.startsWith(".")) return { kind: "field", names: token.slice(1).split("."), place };
  if (token.startsWith("$")) {
    const [name, ...names] = token.split(".");
    if (!stream.declared.includes(name)) throw commandError(`undefined variable ${JSON.stringify(name)}`);
    return { kind: "variable", name, names, place };
  }
  const [name, ...names] = token.split(".");
  if (!stream.isFunction(name)) throw commandError(`function ${JSON.stringify(name)} not defined`);
  const call: Operand = { kind: "function", name, place };
  if (names.length === 0) return call;
  return {
    kind: "pipe",
    pipe: { variables: [], assigns: false, commands: [{ operands: [call], place }] },
    names,
    place,
  };
}

function parseParenthesized(stream: TokenStream): Operand {
  const from = stream.index++;
  const pipe = parsePipe(stream, "parenthesized pipeline");
  if (stream.tokens[stream.index] !== ")") throw commandError("unclosed left paren");
  const chained = stream.areChained[stream.index + 1] === true ? (stream.tokens[stream.index + 1] ?? "") : "";
  if (!/^\.\w/.test(chained)) return { kind: "pipe", pipe, names: [], place: spanOf(stream, from, 1) };
  stream.index++;
  return { kind: "pipe", pipe, names: chained.slice(1).split("."), place: spanOf(stream, from, 1) };
}
