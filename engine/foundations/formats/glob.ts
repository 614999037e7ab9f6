// After POSIX.1-2024, 2.14 Pattern Matching Notation; not modelled: character classes of locales, `[.x.]`, `[=x=]`.

/** Whether a shell pattern matches the whole text: `*`, `?`, `[a-z]`, `[!a]`; a backslash takes the next character as it is. */
export function matches(pattern: string, text: string): boolean {
  let at = 0;
  let position = 0;
  let star: { readonly at: number; position: number } | undefined;
  while (position < text.length) {
    const next = pattern[at] === "*" ? undefined : matchCharacter(pattern, at, text.charAt(position));
    if (pattern[at] === "*") {
      star = { at: at + 1, position };
      at += 1;
    } else if (next !== undefined) {
      at = next;
      position += 1;
    } else if (star !== undefined) {
      star.position += 1;
      position = star.position;
      at = star.at;
    } else return false;
  }
  while (pattern[at] === "*") at += 1;
  return at === pattern.length;
}

/** Matches one character at `at`. Returns the next position in the pattern, or undefined on a mismatch. */
function matchCharacter(pattern: string, at: number, character: string): number | undefined {
  const symbol = pattern[at];
  if (symbol === undefined) return undefined;
  if (symbol === "?") return at + 1;
  if (symbol === "\\") return pattern[at + 1] === character ? at + 2 : undefined;
  const end = symbol === "[" ? endOfBrackets(pattern, at) : -1;
  if (end < 0) return symbol === character ? at + 1 : undefined;
  return isInBrackets(pattern.slice(at + 1, end), character) ? end + 1 : undefined;
}

/** Returns the index of the closing `]`, or -1. A leading `]` is a literal character. */
function endOfBrackets(pattern: string, at: number): number {
  let from = at + 1;
  if (pattern[from] === "!" || pattern[from] === "^") from += 1;
  const classes = /^(?:\[:\w+:\]|\\.|[^\]])*/;
  if (pattern[from] === "]") from += 1;
  const end = from + (classes.exec(pattern.slice(from))?.[0].length ?? 0);
  return end < pattern.length ? end : -1;
}

const CLASSES: Readonly<Record<string, RegExp>> = {
  alnum: /[A-Za-z0-9]/,
  alpha: /[A-Za-z]/,
  blank: /[ \t]/,
  cntrl: /[^ -~\u0080-\uFFFF]/,
  graph: /[!-~\u00A1-\uFFFF]/,
  print: /[ -~\u00A0-\uFFFF]/,
  digit: /\d/,
  lower: /[a-z]/,
  punct: /[!-/:-@[-`{-~]/,
  space: /[ \t\n\r\f\v]/,
  upper: /[A-Z]/,
  xdigit: /[0-9A-Fa-f]/,
};

/** Whether a character is of a POSIX class such as `digit`. */
export function isOfClass(name: string, character: string): boolean {
  return isClassName(name) && CLASSES[name]?.test(character) === true;
}

export function isClassName(name: string): boolean {
  return Object.hasOwn(CLASSES, name);
}

/** Whether the inside of `[…]` has the character. */
function isInBrackets(inside: string, character: string): boolean {
  const isNegated = /^[!^]/.test(inside);
  const items = (isNegated ? inside.slice(1) : inside).match(/\[:\w+:\]|\\.|[\s\S]-[\s\S]|[\s\S]/g) ?? [];
  const isFound = items.some((item) => {
    if (item.length <= 2) return item.at(-1) === character;
    if (item.length > 3) return isOfClass(item.slice(2, -2), character);
    return character >= item.charAt(0) && character <= item.charAt(2);
  });
  return isFound !== isNegated;
}

/**
 * Removes a matching prefix (`#`) or suffix (`%`), as `${value#pattern}` does. A doubled operator removes the longest
 * match.
 */
export function trimPattern(value: string, pattern: string, operator: "#" | "##" | "%" | "%%"): string {
  const isLongest = operator.length === 2;
  const isAtStart = operator.startsWith("#");
  for (let step = 0; step <= value.length; step++) {
    const length = isLongest ? value.length - step : step;
    const cut = isAtStart ? value.slice(0, length) : value.slice(value.length - length);
    if (matches(pattern, cut)) return isAtStart ? value.slice(length) : value.slice(0, value.length - length);
  }
  return value;
}
