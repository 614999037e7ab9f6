import { remembering } from "../../kernel/remembering.ts";
import { tokensOf } from "./tokens.ts";
import type { Arm, Assignment, Branch, Redirect, Syntax, SyntaxProblem, Token, Word } from "./syntax.ts";

interface Reader {
  readonly tokens: readonly Token[];
  at: number;
  depth: number;
  problem: string | undefined;
}

/** How deep commands may stand in each other, and how many one `&&` chain may join: limits of this model, so that none overflows the stack. */
const NESTING_MAX = 100;
const CHAIN_MAX = 200;

/** The structure of a script, or what is wrong with it in the words of busybox ash and dash. */
export const parseScript: (text: string) => Syntax | SyntaxProblem = remembering((text) => parsed(text, false));

/** The same in bash, which knows `<(command)` too. */
export const parseBashScript: (text: string) => Syntax | SyntaxProblem = remembering((text) => parsed(text, true));

function parsed(text: string, hasProcesses: boolean): Syntax | SyntaxProblem {
  const { tokens, problem } = tokensOf(text, hasProcesses);
  if (problem !== undefined && /^not (?:modelled|simulated)/.test(problem)) return { problem };
  const reader: Reader = { tokens, at: 0, depth: 0, problem };
  const script = listUntil(reader, []);
  if (reader.problem === undefined && reader.at < reader.tokens.length) reader.problem = unexpected(reader);
  return reader.problem === undefined ? script : { problem: `syntax error: ${reader.problem}` };
}

/** Source of the form: busybox ash and dash, synexpect and synerror: a token stands in quotes, the end of the file does not. */
function unexpected(reader: Reader, wanted?: string): string {
  const what = plainAt(reader);
  const found = what === "end of file" || what === "newline" || what === "word" ? what : `"${what}"`;
  return `unexpected ${found}${wanted === undefined ? "" : ` (expecting "${wanted}")`}`;
}

function plainAt(reader: Reader): string {
  const token = reader.tokens[reader.at];
  if (token === undefined) return "end of file";
  if (token.kind === "word") return token.plain ?? "word";
  const text = token.kind === "operator" ? token.text : token.operator;
  return text === "\n" ? "newline" : text;
}

function isOperator(reader: Reader, ...texts: readonly string[]): boolean {
  const token = reader.tokens[reader.at];
  return token?.kind === "operator" && texts.includes(token.text);
}

function isKeyword(reader: Reader, ...texts: readonly string[]): boolean {
  const token = reader.tokens[reader.at];
  return token?.kind === "word" && token.plain !== undefined && texts.includes(token.plain);
}

function expect(reader: Reader, keyword: string): void {
  if (isKeyword(reader, keyword) || isOperator(reader, keyword)) reader.at += 1;
  else reader.problem ??= unexpected(reader, keyword);
}

function skipNewlines(reader: Reader): void {
  while (isOperator(reader, "\n")) reader.at += 1;
}

/** Commands separated by `;`, `&` or line ends, up to one of the keywords. */
function listUntil(reader: Reader, keywords: readonly string[]): Syntax {
  const items: Syntax[] = [];
  for (;;) {
    while (isOperator(reader, ";", "\n")) reader.at += 1;
    const isOver = reader.at >= reader.tokens.length || reader.problem !== undefined;
    if (isOver || isKeyword(reader, ...keywords) || isOperator(reader, ")", ";;")) break;
    const from = reader.at;
    const command = andOr(reader);
    if (isOperator(reader, "&")) {
      reader.at += 1;
      items.push({ kind: "background", body: command });
    } else items.push(command);
    if (reader.at === from) break;
    if (!isEndOfCommand(reader, keywords)) reader.problem ??= unexpected(reader);
  }
  return items.length === 1 && items[0] !== undefined ? items[0] : { kind: "list", items };
}

/** After a command comes a separator, or what ends the list. */
function isEndOfCommand(reader: Reader, keywords: readonly string[]): boolean {
  const before = reader.tokens[reader.at - 1];
  if (before?.kind === "operator" && before.text === "&") return true;
  return (
    reader.at >= reader.tokens.length || isOperator(reader, ";", "\n", ")", ";;") || isKeyword(reader, ...keywords)
  );
}

function andOr(reader: Reader): Syntax {
  let left = pipeline(reader);
  for (let links = 1; isOperator(reader, "&&", "||"); links++) {
    if (links > CHAIN_MAX) giveUp(reader, `more than ${CHAIN_MAX} commands in one chain`);
    const kind = isOperator(reader, "&&") ? "and" : "or";
    reader.at += 1;
    skipNewlines(reader);
    left = { kind, left, right: pipeline(reader) };
  }
  return left;
}

function pipeline(reader: Reader): Syntax {
  if (isKeyword(reader, "!")) {
    reader.at += 1;
    return { kind: "not", body: deeper(reader, pipeline) };
  }
  const commands = [command(reader)];
  while (isOperator(reader, "|")) {
    reader.at += 1;
    skipNewlines(reader);
    commands.push(command(reader));
  }
  return commands.length === 1 && commands[0] !== undefined ? commands[0] : { kind: "pipeline", commands };
}

function command(reader: Reader): Syntax {
  const compound = deeper(reader, compoundCommand);
  if (compound === undefined) return functionDefinition(reader) ?? simple(reader);
  const redirects: Redirect[] = [];
  for (let token = reader.tokens[reader.at]; token?.kind === "redirect"; token = reader.tokens[reader.at])
    redirects.push(redirectHere(reader, token));
  return redirects.length === 0 ? compound : { kind: "redirected", body: compound, redirects };
}

/** What stands one level further in. */
function deeper<Result>(reader: Reader, parse: (reader: Reader) => Result): Result {
  if (reader.depth >= NESTING_MAX) giveUp(reader, `nested deeper than ${NESTING_MAX} levels`);
  reader.depth += 1;
  const result = parse(reader);
  reader.depth -= 1;
  return result;
}

/** Nothing more is read. */
function giveUp(reader: Reader, problem: string): void {
  reader.problem ??= problem;
  reader.at = reader.tokens.length;
}

function compoundCommand(reader: Reader): Syntax | undefined {
  if (isKeyword(reader, "if")) return conditional(reader);
  if (isKeyword(reader, "while", "until")) return loop(reader);
  if (isKeyword(reader, "for")) return forLoop(reader);
  if (isKeyword(reader, "case")) return caseOf(reader);
  if (isKeyword(reader, "{")) return enclosed(reader, "}");
  return isOperator(reader, "(") ? { kind: "subshell", body: enclosed(reader, ")") } : undefined;
}

/** `name() compound-command` */
function functionDefinition(reader: Reader): Syntax | undefined {
  const [name, open, close] = reader.tokens.slice(reader.at, reader.at + 3);
  if (name?.kind !== "word" || name.plain === undefined || !/^[A-Za-z_]\w*$/.test(name.plain)) return undefined;
  if (open?.kind !== "operator" || open.text !== "(" || close?.kind !== "operator" || close.text !== ")")
    return undefined;
  reader.at += 3;
  skipNewlines(reader);
  const body = compoundCommand(reader);
  if (body === undefined) reader.problem ??= unexpected(reader);
  return { kind: "function", name: name.plain, body: body ?? { kind: "list", items: [] } };
}

/** Words that only stand where a command cannot begin. Source: POSIX.1-2024, 2.4 Reserved Words. */
const RESERVED = ["then", "elif", "else", "fi", "do", "done", "esac", "in", "}"];

function enclosed(reader: Reader, end: string): Syntax {
  reader.at += 1;
  const body = listUntil(reader, [end]);
  expect(reader, end);
  return body;
}

function conditional(reader: Reader): Syntax {
  const branches: Branch[] = [];
  while (isKeyword(reader, "if", "elif")) {
    reader.at += 1;
    const condition = listUntil(reader, ["then"]);
    expect(reader, "then");
    branches.push({ condition, body: listUntil(reader, ["elif", "else", "fi"]) });
  }
  let otherwise: Syntax | undefined;
  if (isKeyword(reader, "else")) {
    reader.at += 1;
    otherwise = listUntil(reader, ["fi"]);
  }
  expect(reader, "fi");
  return { kind: "if", branches, otherwise };
}

function loop(reader: Reader): Syntax {
  const isUntil = isKeyword(reader, "until");
  reader.at += 1;
  const condition = listUntil(reader, ["do"]);
  return { kind: "loop", isUntil, condition, body: doBlock(reader) };
}

function doBlock(reader: Reader): Syntax {
  expect(reader, "do");
  const body = listUntil(reader, ["done"]);
  expect(reader, "done");
  return body;
}

/** `for name` without `in` goes over `"$@"`. */
const ALL_PARAMETERS: Word = [{ kind: "variable", name: "@", isLength: false, operation: undefined, isQuoted: true }];

function forLoop(reader: Reader): Syntax {
  reader.at += 1;
  const name = plainAt(reader);
  reader.at += 1;
  const words: Word[] = [];
  if (!isKeyword(reader, "in")) words.push(ALL_PARAMETERS);
  else {
    reader.at += 1;
    for (let token = reader.tokens[reader.at]; token?.kind === "word"; token = reader.tokens[reader.at]) {
      words.push(token.word);
      reader.at += 1;
    }
  }
  while (isOperator(reader, ";", "\n")) reader.at += 1;
  return { kind: "for", name, words, body: doBlock(reader) };
}

function caseOf(reader: Reader): Syntax {
  reader.at += 1;
  const word = wordHere(reader);
  expect(reader, "in");
  const arms: Arm[] = [];
  skipNewlines(reader);
  while (reader.problem === undefined && reader.at < reader.tokens.length && !isKeyword(reader, "esac")) {
    arms.push(arm(reader));
    skipNewlines(reader);
  }
  expect(reader, "esac");
  return { kind: "case", word, arms };
}

function arm(reader: Reader): Arm {
  if (isOperator(reader, "(")) reader.at += 1;
  const patterns = [wordHere(reader)];
  while (isOperator(reader, "|")) {
    reader.at += 1;
    patterns.push(wordHere(reader));
  }
  expect(reader, ")");
  const body = listUntil(reader, ["esac"]);
  if (isOperator(reader, ";;")) reader.at += 1;
  return { patterns, body };
}

function wordHere(reader: Reader): Word {
  const token = reader.tokens[reader.at];
  if (token?.kind !== "word") {
    reader.problem ??= unexpected(reader);
    return [];
  }
  reader.at += 1;
  return token.word;
}

const ASSIGNMENT = /^([A-Za-z_][A-Za-z0-9_]*)=/;

function redirectHere(reader: Reader, token: Extract<Token, { readonly kind: "redirect" }>): Redirect {
  reader.at += 1;
  const { descriptor, operator, document } = token;
  return { descriptor, operator, target: document ?? wordHere(reader) };
}

function simple(reader: Reader): Syntax {
  if (isKeyword(reader, ...RESERVED)) reader.problem ??= unexpected(reader);
  const assignments: Assignment[] = [];
  const words: Word[] = [];
  const redirects: Redirect[] = [];
  for (let token = reader.tokens[reader.at]; token !== undefined; token = reader.tokens[reader.at]) {
    if (token.kind === "operator") break;
    if (token.kind === "redirect") {
      redirects.push(redirectHere(reader, token));
      continue;
    }
    reader.at += 1;
    const assignment = words.length === 0 ? assignmentOf(token.word) : undefined;
    if (assignment === undefined) words.push(token.word);
    else assignments.push(assignment);
  }
  if (words.length === 0 && assignments.length === 0 && redirects.length === 0) {
    reader.problem ??= unexpected(reader);
  }
  return { kind: "simple", assignments, words, redirects };
}

function assignmentOf(word: Word): Assignment | undefined {
  const [head, ...tail] = word;
  if (head?.kind !== "text" || head.isQuoted) return undefined;
  const match = ASSIGNMENT.exec(head.text);
  if (match?.[1] === undefined) return undefined;
  const rest = head.text.slice(match[0].length);
  return { name: match[1], value: rest === "" ? tail : [{ ...head, text: rest }, ...tail] };
}
