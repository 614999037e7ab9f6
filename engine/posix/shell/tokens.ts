import type { Part, Redirect, Token, Word } from "./syntax.ts";
import { type Cursor, documentWord, isInWord, isProcess, partsAt } from "./words.ts";

const OPERATORS: readonly string[] = ["&&", "||", ";;", "&", "|", ";", "(", ")", "\n"];

interface Tokens {
  readonly tokens: readonly Token[];
  /** What is wrong with a word: an open quote, a bad substitution. */
  readonly problem: string | undefined;
}

interface Reading extends Cursor {
  readonly tokens: Token[];
  /** Here-documents whose text begins after the line. */
  readonly awaited: Awaited[];
}

interface Awaited {
  readonly index: number;
  readonly end: string;
  readonly isQuoted: boolean;
  /** `<<-`: tabs at the beginning of lines are taken off. */
  readonly isIndented: boolean;
}

/** Cuts a script into words and operators. */
export function tokensOf(text: string, hasProcesses: boolean): Tokens {
  const reading: Reading = { text, at: 0, problem: undefined, hasProcesses, tokens: [], awaited: [] };
  while (reading.at < text.length && reading.problem === undefined) takeToken(reading);
  if (reading.awaited.length > 0) takeDocuments(reading);
  return { tokens: reading.tokens, problem: reading.problem };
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
  if (operator === undefined) return void reading.tokens.push(arrayAt(reading) ?? wordAt(reading));
  reading.at += operator.length;
  reading.tokens.push({ kind: "operator", text: operator });
  if (operator === "\n") takeDocuments(reading);
}

const BEFORE_COMMAND: readonly string[] = ["if", "elif", "then", "else", "while", "until", "do", "for", "!", "{"];

function isCommandStart({ tokens }: Reading): boolean {
  const last = tokens.at(-1);
  return (
    last === undefined ||
    last.kind === "operator" ||
    (last.kind === "word" && BEFORE_COMMAND.includes(last.plain ?? ""))
  );
}

/** Reads `[[ … ]]`, and refuses the forms of bash that would otherwise be misread as other commands. */
function takeBashSyntax(reading: Reading): boolean {
  const line = reading.text.slice(reading.at, reading.at + 200);
  if (/^\(\([^()]*\)\)/.test(line) && reading.text[reading.at - 1] !== "(")
    reading.problem ??= "not simulated: (( )); use $(( )) with test, or seq";
  else if (/^\w+\[[^\]\s]*\]\+?=/.test(line)) reading.problem ??= "not simulated: assigning to one element of an array";
  else if (/^\[\[\s/.test(line)) takeConditional(reading);
  else return false;
  return true;
}

/** `[[ … ]]` is `test` without word splitting, as far as it is simulated. */
function takeConditional(reading: Reading): void {
  for (let plain: string | undefined; plain !== "]]" && reading.problem === undefined;) {
    while (/[ \t]/.test(reading.text[reading.at] ?? "")) reading.at += 1;
    const token = wordAt(reading);
    ({ plain } = token);
    const isPattern =
      plain !== "[[" &&
      token.word.some((part) => part.kind === "text" && !part.isQuoted && /[*?[]|^=~$/.test(part.text));
    if (plain === "" || isPattern)
      reading.problem ??= "not simulated: patterns, =~, <, >, && and || inside [[ ]]; use case, grep or several tests";
    reading.tokens.push({
      ...token,
      word: token.word.map((part) => (part.kind === "text" ? part : { ...part, isQuoted: true })),
    });
  }
}

/** `name=(words)`, as an assignment whose value is the list. */
function arrayAt(reading: Reading): Token | undefined {
  const [head, name = "", plus] =
    /^([A-Za-z_]\w*)(\+)?=\(/.exec(reading.text.slice(reading.at, reading.at + 200)) ?? [];
  if (head === undefined) return undefined;
  reading.at += head.length;
  const words: Word[] = [];
  for (;;) {
    reading.at += /^(?:\s|#.*)*/.exec(reading.text.slice(reading.at))?.[0].length ?? 0;
    if (!isInWord(reading)) break;
    if (reading.text[reading.at] === "[") reading.problem ??= "not simulated: arrays with explicit subscripts";
    words.push(wordAt(reading).word);
  }
  if (reading.text[reading.at++] !== ")") reading.problem ??= 'unexpected end of file (expecting ")")';
  const list: Part = { kind: "array", name, words, isAppended: plus !== undefined, isQuoted: true };
  return { kind: "word", word: [{ kind: "text", text: `${name}=`, isQuoted: false }, list], plain: undefined };
}

const REDIRECT = /^(\d?)(<<<|<<-|<<|>>|>&|>\||<&|<>|<|>)/;

function takeRedirect(reading: Reading): boolean {
  if (isProcess(reading)) return false;
  const match = REDIRECT.exec(reading.text.slice(reading.at, reading.at + 4));
  if (match === null) return false;
  const [all, digit = "", sign = ""] = match;
  reading.at += all.length;
  if (sign === ">|" || sign === "<&" || sign === "<>") reading.problem ??= `not modelled: ${sign}`;
  const descriptor = digit === "" ? (sign.startsWith("<") ? 0 : 1) : Number(digit);
  if (sign === "<<<") takeText(reading, descriptor);
  else if (sign.startsWith("<<")) awaitDocument(reading, descriptor, sign === "<<-");
  else reading.tokens.push({ kind: "redirect", descriptor, operator: sign as Redirect["operator"] });
  return true;
}

/** `<<< WORD` of bash: the word and the end of a line are the input. */
function takeText(reading: Reading, descriptor: number): void {
  while (reading.text[reading.at] === " ") reading.at += 1;
  const word = wordAt(reading).word.map((part): Part => ({ ...part, isQuoted: true }));
  const document: Word = [...word, { kind: "text", text: "\n", isQuoted: true }];
  reading.tokens.push({ kind: "redirect", descriptor, operator: "<<", document });
}

function awaitDocument(reading: Reading, descriptor: number, isIndented: boolean): void {
  while (reading.text[reading.at] === " ") reading.at += 1;
  const { word } = wordAt(reading);
  const end = word.map((part) => (part.kind === "text" ? part.text : "")).join("");
  const isQuoted = word.some((part) => part.isQuoted);
  reading.awaited.push({ index: reading.tokens.length, end, isQuoted, isIndented });
  reading.tokens.push({ kind: "redirect", descriptor, operator: "<<", document: [] });
}

/** Reads the here-documents of the line that has just ended. One without its end goes on to the end of the script, as in bash and ash. */
function takeDocuments(reading: Reading): void {
  for (const { index, end, isQuoted, isIndented } of reading.awaited.splice(0)) {
    let body = "";
    while (reading.at < reading.text.length) {
      const stop = reading.text.indexOf("\n", reading.at);
      const line = reading.text.slice(reading.at, stop < 0 ? undefined : stop);
      reading.at = stop < 0 ? reading.text.length : stop + 1;
      const bare = isIndented ? line.replace(/^\t+/, "") : line;
      if (bare === end) break;
      body += `${bare}\n`;
    }
    const token = reading.tokens[index];
    const document: Word = isQuoted ? [{ kind: "text", text: body, isQuoted }] : documentWord(body, reading);
    if (token?.kind === "redirect") reading.tokens[index] = { ...token, document };
  }
}

function wordAt(cursor: Cursor): Extract<Token, { readonly kind: "word" }> {
  const parts: Part[] = [];
  const from = cursor.at;
  while (isInWord(cursor)) parts.push(...partsAt(cursor));
  const source = cursor.text.slice(from, cursor.at);
  const isPlain = parts.every((part) => part.kind === "text" && !part.isQuoted);
  return { kind: "word", word: parts, plain: isPlain ? source : undefined };
}
