// `rewrite PATTERN REPLACEMENT break` beside `proxy_pass`. Source: nginx.org, ngx_http_rewrite_module. The log reports the other forms.
import { goRegexp } from "../../../foundations/formats/regexp/go-regexp.ts";
import type { Directive } from "./parse.ts";
import { expandRequestVariables, type Request } from "./variables.ts";

/** The `rewrite` directives of a block that are simulated. */
export function rewritesIn(block: readonly Directive[]): readonly Directive[] {
  if (!block.some(({ name }) => name === "proxy_pass")) return [];
  return block.filter(
    ({ name, words: [pattern = "", replacement = "", flag] }) =>
      name === "rewrite" &&
      flag === "break" &&
      !/^(?:https?:|\$scheme)/.test(replacement) &&
      !("problem" in goRegexp.compile(pattern)),
  );
}

/** The path and query after the first rewrite that matches. The old query is appended, unless the replacement ends with `?`. */
export function applyRewrites(rewrites: readonly (readonly string[])[], request: Request): string | undefined {
  const [path, ...query] = request.path.split("?");
  for (const [pattern = "", replacement = ""] of rewrites) {
    const expression = goRegexp.compile(pattern);
    const match = "problem" in expression ? undefined : expression.find(path, 0);
    if (match === undefined) continue;
    const parts = replacement.split(/\$([1-9])/);
    const target = parts
      .map((part, at) =>
        at % 2 === 0 ? expandRequestVariables(part, request) : path.slice(...(match[Number(part)] ?? [0, 0])),
      )
      .join("");
    if (replacement.endsWith("?")) return target.slice(0, -1);
    return query.length === 0 ? target : `${target}${target.includes("?") ? "&" : "?"}${query.join("?")}`;
  }
  return undefined;
}
