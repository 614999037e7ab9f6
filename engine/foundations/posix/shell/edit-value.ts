// The operators of parameter expansion that rewrite a value: `${name#pattern}`, `${name/pattern/text}`, `${name^^}`.
import { matches, trimPattern } from "../../formats/glob.ts";

export function editValue(value: string, operator: string, pattern: string, replacement: string): string {
  if (operator === "#" || operator === "##" || operator === "%" || operator === "%%")
    return trimPattern(value, pattern, operator);
  if (operator.startsWith("/")) return replacePattern(value, operator, pattern, replacement);
  return [...value]
    .map((letter, index) => {
      if ((index > 0 && operator.length === 1) || !matches(pattern || "?", letter)) return letter;
      return operator.startsWith("^") ? letter.toUpperCase() : letter.toLowerCase();
    })
    .join("");
}

function replacePattern(value: string, operator: string, pattern: string, replacement: string): string {
  if (operator === "/#" || operator === "/%") {
    const isStart = operator === "/#";
    if (!matches(isStart ? `${pattern}*` : `*${pattern}`, value)) return value;
    return isStart ? replacement + trimPattern(value, pattern, "##") : trimPattern(value, pattern, "%%") + replacement;
  }
  let result = "";
  for (let at = 0; at < value.length;) {
    const length = matchAt(value, at, pattern);
    if (length > 0 && operator === "/") return result + replacement + value.slice(at + length);
    result += length > 0 ? replacement : value.charAt(at);
    at += Math.max(1, length);
  }
  return result;
}

/** The length of the longest match. Without `*`, a match cannot be longer than the pattern. */
function matchAt(value: string, at: number, pattern: string): number {
  const rest = value.slice(at, pattern.includes("*") ? undefined : at + pattern.length);
  return matches(`${pattern}*`, rest) ? rest.length - trimPattern(rest, pattern, "##").length : 0;
}
