import { conditionalAt } from "./conditional.ts";
import { type Delimiter, delimiterAt, documentAt, endsInBackslash } from "./here-document.ts";
import type { Assignment, Part, Redirect, ShellDialect, Token, Word, WordToken } from "./syntax.ts";
import { closingParenthesis, type Cursor, documentWord, isInWord, isProcess, wordAt } from "./words.ts";

const OPERATORS: readonly string[] = ["&&", "||", "|&", ";;&", ";;", ";&", "&", "|", ";", "(", ")", "\n"];

interface Tokens {
  readonly tokens: readonly Token[];
  /** Where each token starts in the text. */
  readonly starts: readonly number[];
  /** What is wrong with a word: an open quote, a bad substitution. */
  readonly problem: string | undefined;
  /** The text ends inside a word or a here-document. */
  readonly isOpen: boolean;
}

interface Reading extends Cursor {
  readonly tokens: Token[];
  /** Here-documents whose text begins after the line. */
  readonly awaited: Awaited[];
  isOpen: boolean;
}

interface Awaited extends Delimiter {
  readonly index: number;
}

/** Cuts a script into words and operators. It reads on after a problem, so that the end of a command can still be found. */
export function tokensOf(text: string, dialect: ShellDialect): Tokens {
  const reading: Reading = { text, at: 0, problem: undefined, dialect, tokens: [], awaited: [], isOpen: false };
  const starts: number[] = [];
  let problem: string | undefined;
  while (reading.at < text.length) {
    const first = text[reading.at];
    starts[reading.tokens.length] = reading.at;
    takeToken(reading);
    reading.isOpen = reading.at >= text.length && first !== "#" && endsTooEarly(reading);
    if (first === "\n" || reading.at >= text.length) takeDocuments(reading);
    problem ??= reading.problem;
    reading.problem = undefined;
  }
  return { tokens: reading.tokens, starts, problem, isOpen: reading.isOpen };
}

function endsTooEarly({ text, problem = "" }: Reading): boolean {
  return /^(?:unterminated|unexpected end|EOF|missing)/.test(problem) || endsInBackslash(text);
}

function takeToken(reading: Reading): void {
  const { text } = reading;
  const character = text[reading.at] ?? "";
  if (character === " " || character === "\t") reading.at += 1;
  else if (character === "\\" && text[reading.at + 1] === "\n") reading.at += 2;
  else if (character === "#") while (reading.at < text.length && text[reading.at] !== "\n") reading.at += 1;
  else if (!takeRedirect(reading)) takeOperatorOrWord(reading);
}

function takeOperatorOrWord(reading: Reading): void {
  if (isCommandStart(reading) && takeBashSyntax(reading)) return;
  const operator = OPERATORS.find((candidate) => reading.text.startsWith(candidate, reading.at));
  if (operator === undefined) return void reading.tokens.push(assignableWordAt(reading));
  if (/^;;?&$/.test(operator)) reading.problem ??= `not simulated: ${operator}`;
  reading.at += operator.length;
  reading.tokens.push({ kind: "operator", text: operator.replace(/^;;?&$/, ";;") });
}

const BEFORE_COMMAND: readonly string[] = [
  "if",
  "elif",
  "then",
  "else",
  "while",
  "until",
  "do",
  "for",
  "!",
  "{",
  "time",
];

function isCommandStart({ tokens }: Reading): boolean {
  const last = tokens.at(-1);
  return (
    last === undefined ||
    last.kind === "operator" ||
    (last.kind === "word" && BEFORE_COMMAND.includes(last.plain ?? ""))
  );
}

/** Reads `[[ … ]]`, which dash does not have, and `(( … ))`, which only bash has. */
function takeBashSyntax(reading: Reading): boolean {
  const { text, at, dialect } = reading;
  if (dialect !== "dash" && /^\[\[\s/.test(text.slice(at, at + 3))) {
    reading.at += 2;
    reading.tokens.push({ kind: "command", node: conditionalAt(reading) });
    return true;
  }
  const end = dialect === "bash" && text.startsWith("((", at) ? closingParenthesis(text, at + 2) : -1;
  if (end < 0 || text[end + 1] !== ")") return false;
  reading.tokens.push({ kind: "command", node: { kind: "arithmetic", text: text.slice(at + 2, end) } });
  reading.at = end + 2;
  return true;
}

const ASSIGNMENT = /^([A-Za-z_]\w*)=/;
const BASH_ASSIGNMENT = /^([A-Za-z_]\w*)(?:\[((?:[^[\]]|\[[^\]]*\])+)\])?(\+)?=/;

/** A word, and what it would assign if it stood where an assignment can. */
function assignableWordAt(reading: Reading): WordToken {
  const { text, at, dialect } = reading;
  const found = (dialect === "bash" ? BASH_ASSIGNMENT : ASSIGNMENT).exec(text.slice(at, at + 200));
  const token = wordAt(reading);
  if (found === null) return token;
  const [head, name = "", subscript, plus] = found;
  const isArray = dialect === "bash" && text[at + head.length] === "(" && reading.at === at + head.length;
  const assignment: Assignment = {
    name,
    value: wordAt({ ...reading, at: at + head.length }).word.flatMap(withHomes),
    ...(subscript === undefined ? {} : { subscript }),
    ...(plus === undefined ? {} : { isAppended: true }),
    ...(isArray ? { elements: elementsAt(reading) } : {}),
  };
  return { ...token, assignment };
}

/** In an assignment, `~` is also expanded after a colon, as in `KUBECONFIG=~/a:~/b`. */
function withHomes(part: Part): readonly Part[] {
  if (part.kind !== "text" || part.isQuoted) return [part];
  const home: Part = { kind: "variable", name: "HOME", isLength: false, operation: undefined, isQuoted: true };
  return part.text
    .split(/(?<=:)~(?=[/:]|$)/)
    .flatMap((text) => [home, { ...part, text }])
    .slice(1);
}

/** `(a b [5]=c)` */
function elementsAt(reading: Reading): NonNullable<Assignment["elements"]> {
  reading.at += 1;
  const elements: { subscript?: string; value: Word }[] = [];
  for (;;) {
    reading.at += /^(?:\s|\\\n|#.*)*/.exec(reading.text.slice(reading.at))?.[0].length ?? 0;
    if (!isInWord(reading)) break;
    const [head = "", subscript] = /^\[([^\]]+)\]=/.exec(reading.text.slice(reading.at, reading.at + 200)) ?? [];
    reading.at += head.length;
    elements.push({ ...(subscript === undefined ? {} : { subscript }), value: wordAt(reading).word });
  }
  if (reading.text[reading.at++] !== ")") reading.problem ??= 'unexpected end of file (expecting ")")';
  return elements;
}

const REDIRECT = /^(\d?|&(?=>))(<<<|<<|>>|>&|>\||<&|<>|>\(|<|>)/;

function takeRedirect(reading: Reading): boolean {
  const match = isProcess(reading) ? null : REDIRECT.exec(reading.text.slice(reading.at, reading.at + 4));
  if (match === null) return false;
  const [all, digit = "", sign = ""] = match;
  if (digit === "&" && reading.dialect === "dash") return false;
  reading.at += all.length;
  if (sign === "<>" || sign === ">(") reading.problem ??= `not simulated: ${sign}`;
  const descriptor = /\d/.test(digit) ? Number(digit) : Number(sign.startsWith(">"));
  const operator = sign.replace("|", "") as Redirect["operator"];
  if (sign === "<<<") takeText(reading, descriptor);
  else if (sign === "<<") awaitDocument(reading, descriptor);
  else if (sign === ">(") skipProcess(reading);
  else reading.tokens.push({ kind: "redirect", descriptor, operator, ...(digit === "&" ? { isBoth: true } : {}) });
  return true;
}

/** `<<< WORD` of bash: the word and the end of a line are the input. */
function takeText(reading: Reading, descriptor: number): void {
  if (reading.dialect !== "bash") reading.problem ??= "unexpected redirection";
  while (reading.text[reading.at] === " ") reading.at += 1;
  const word = wordAt(reading).word.map((part): Part => ({ ...part, isQuoted: true }));
  const document: Word = [...word, { kind: "text", text: "\n", isQuoted: true }];
  reading.tokens.push({ kind: "redirect", descriptor, operator: "<<", document });
}

/** `>(command)` is refused, but still counts as a word. */
function skipProcess(reading: Reading): void {
  reading.at = closingParenthesis(reading.text, reading.at) + 1;
  reading.tokens.push({ kind: "word", word: [], plain: undefined });
}

function awaitDocument(reading: Reading, descriptor: number): void {
  const delimiter = delimiterAt(reading.text, reading.at);
  reading.at = delimiter.end;
  if (delimiter.word === "" && !delimiter.isQuoted) reading.problem ??= "unexpected newline";
  else reading.awaited.push({ ...delimiter, index: reading.tokens.length });
  reading.tokens.push({ kind: "redirect", descriptor, operator: "<<", document: [] });
}

/** Reads the here-documents of the line that has just ended. One without its end goes on to the end of the script, as in bash and ash. */
function takeDocuments(reading: Reading): void {
  for (const awaited of reading.awaited.splice(0)) {
    const { index, isQuoted } = awaited;
    const { body, end } = documentAt(reading.text, reading.at, awaited);
    reading.at = (end ?? reading.text.length) + 1;
    reading.isOpen = end === undefined;
    const token = reading.tokens[index];
    const document: Word = isQuoted ? [{ kind: "text", text: body, isQuoted }] : documentWord(body, reading);
    if (token?.kind === "redirect") reading.tokens[index] = { ...token, document };
  }
}
