// Where nginx allows a directive, and with how many arguments. Source: nginx.org, the Syntax and Context lines of each directive.
import type { Directive } from "./parse.ts";

const WEB = "http server location";

/** The blocks that may contain it, and the most arguments that it takes. A missing semicolon usually shows as too many. */
const RULES: Readonly<Record<string, readonly [contexts: string, most?: number]>> = {
  events: ["main", 0],
  http: ["main", 0],
  user: ["main", 2],
  pid: ["main", 1],
  worker_processes: ["main", 1],
  worker_connections: ["events", 1],
  use: ["events", 1],
  upstream: ["http", 1],
  log_format: ["http"],
  server: ["http upstream"],
  listen: ["server"],
  server_name: ["server"],
  location: ["server location", 2],
  alias: ["location", 1],
  root: [`${WEB} if`, 1],
  index: [WEB],
  default_type: [WEB, 1],
  try_files: ["server location"],
  return: ["server location if", 2],
  proxy_pass: ["location if limit_except", 1],
  proxy_set_header: [WEB, 2],
  allow: [`${WEB} limit_except`, 1],
  deny: [`${WEB} limit_except`, 1],
  auth_basic: [`${WEB} limit_except`, 1],
  auth_basic_user_file: [`${WEB} limit_except`, 1],
  satisfy: [WEB, 1],
  limit_except: ["location"],
  internal: ["location", 0],
};

/** These blocks hold values, not directives. */
export const VALUE_BLOCKS: readonly string[] = ["types", "map", "geo", "split_clients"];

export function contextProblem(
  directive: Directive,
  parent: Directive | undefined,
  siblings: readonly Directive[],
): string | undefined {
  const { name, words } = directive;
  const [contexts, maxArguments = words.length] = (Object.hasOwn(RULES, name) ? RULES[name] : undefined) ?? [];
  if (contexts?.split(" ").includes(parent?.name ?? "main") === false) return `"${name}" directive is not allowed here`;
  if (words.length > maxArguments) return `invalid number of arguments in "${name}" directive`;
  return argumentProblem(directive, siblings);
}

function argumentProblem(directive: Directive, siblings: readonly Directive[]): string | undefined {
  const { name, words } = directive;
  const isRepeated =
    siblings.find((sibling) => sibling.name === name && sibling.words.join(" ") === words.join(" ")) !== directive;
  if (name === "location" && isRepeated && words[0]?.startsWith("~") !== true)
    return `duplicate location "${words.at(-1) ?? ""}"`;
  const [address = ""] = words;
  if (["allow", "deny"].includes(name) && !/^(?:all|(?:\d+\.){3}\d+(?:\/\d+)?|.*:.*)$/.test(address))
    return `invalid parameter "${address}"`;
  if (name === "listen" && /^[a-z][\w-]*$/i.test(address) && address !== "localhost")
    return `host not found in "${address}" of the "listen" directive`;
  return undefined;
}
