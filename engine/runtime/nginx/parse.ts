// The language of nginx's configuration, and what it says of slips in it. Source: nginx 1.22.1 of Debian 12, asked with `nginx -t`.

export interface Directive {
  /** For `proxy_pass`: its URL with the values from `set`. */
  readonly template?: string;
  readonly name: string;
  readonly words: readonly string[];
  readonly block?: readonly Directive[];
  readonly place: Place;
}

/** A line of a file. */
export interface Place {
  readonly path: string;
  readonly line: number;
}

export interface Slip {
  readonly problem: string;
  readonly place: Place;
}

type Token = { readonly text: string; readonly line: number; readonly isSign: boolean };

const TOKEN = /#[^\n]*|\s+|"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|[;{}]|(?:\\.|\$\{[^}]*\}|[^\s;{}"'\\])+|["'\\]/gy;

function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  let line = 1;
  for (const match of text.matchAll(TOKEN)) {
    const [whole, double, single] = match;
    const isBlank = whole.startsWith("#") || whole.trim() === "";
    const quoted = double ?? single;
    // A quote that nobody closes takes the rest of the file.
    if (whole === '"' || whole === "'") return tokens;
    if (!isBlank)
      tokens.push({
        text: quoted === undefined ? whole : unescaped(quoted),
        line,
        isSign: quoted === undefined && /^[;{}]$/.test(whole),
      });
    line += whole.split("\n").length - 1;
  }
  return tokens;
}

const ESCAPES: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r" };

function unescaped(text: string): string {
  return text.replaceAll(/\\(["'\\ntr])/g, (_, letter: string) => ESCAPES[letter] ?? letter);
}

/** The directives of a file, or the first thing that is wrong with their form. */
export function parse(text: string, path: string): readonly Directive[] | Slip {
  const open: Open[] = [{ head: [], directives: [], line: 0 }];
  const reader: Reader = { path, open, words: [] };
  for (const token of tokensOf(text)) {
    const problem = token.isSign ? sign(reader, token) : undefined;
    if (problem !== undefined) return { problem, place: { path, line: token.line } };
    if (!token.isSign) reader.words.push(token);
  }
  const expected = reader.words.length > 0 ? '";" or "}"' : open.length > 1 ? '"}"' : undefined;
  const place = { path, line: text.split("\n").length };
  if (expected !== undefined) return { problem: `unexpected end of file, expecting ${expected}`, place };
  return open[0]?.directives ?? [];
}

/** A block that is not closed yet. */
interface Open {
  readonly head: readonly Token[];
  readonly directives: Directive[];
  /** That of its brace. */
  readonly line: number;
}

interface Reader {
  readonly path: string;
  readonly open: Open[];
  words: Token[];
}

/** A `;` ends a directive, a brace begins or ends its block; answers what is wrong with it. */
function sign({ path, open, words }: Reader, { text, line }: Token): string | undefined {
  const top = open.at(-1);
  const isEnd = text === "}";
  if (isEnd === words.length > 0 || (isEnd && open.length === 1)) return `unexpected "${text}"`;
  const head = words.splice(0);
  if (isEnd) {
    open.pop();
    open.at(-1)?.directives.push(directiveOf(top?.head ?? [], { path, line: top?.line ?? 0 }, top?.directives));
  } else if (text === "{") open.push({ head, directives: [], line });
  else top?.directives.push(directiveOf(head, { path, line }));
  return undefined;
}

/** nginx names the line on which a directive is complete. */
function directiveOf([name, ...words]: readonly Token[], place: Place, block?: readonly Directive[]): Directive {
  const directive = { name: name?.text ?? "", words: words.map(({ text }) => text), place };
  return block === undefined ? directive : { ...directive, block };
}
