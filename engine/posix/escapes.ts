// cspell:ignore abefnrtv
const LETTERS: Readonly<Record<string, string>> = {
  a: "\u0007",
  b: "\b",
  e: "\u001B",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
};

/** Where backslash escapes are interpreted. Octal numbers start with 0 in `echo`, and quotes can be escaped only elsewhere. */
const ESCAPES: Readonly<Record<"echo" | "format" | "quotes", RegExp>> = {
  echo: /\\(0[0-7]{0,3}|x[\dA-Fa-f]{1,2}|[abefnrtv\\])/g,
  format: /\\([0-7]{1,3}|x[\dA-Fa-f]{1,2}|[abefnrtv\\"])/g,
  quotes: /\\([0-7]{1,3}|x[\dA-Fa-f]{1,2}|u[\dA-Fa-f]{4}|[abefnrtv\\"'])/g,
};

export function unescaped(text: string, place: keyof typeof ESCAPES): string {
  return text.replace(ESCAPES[place], (_, sign: string) => {
    if (/^\d/.test(sign)) return String.fromCharCode(Number.parseInt(sign, 8));
    return sign.length > 1 ? String.fromCharCode(Number.parseInt(sign.slice(1), 16)) : (LETTERS[sign] ?? sign);
  });
}
