// The variables that `return` and `proxy_set_header` may use. Source: nginx.org, Embedded Variables of the core and proxy modules.
import type { Exchange } from "../../../network/stack/exchange.ts";

export type Request = Extract<Exchange, { readonly kind: "http" }>;

function headerOf({ headers, host }: Request, name: string): string | undefined {
  return headers?.[name] ?? (name === "host" ? host : undefined);
}

/** The requested name, in lower case and without a port. */
export function hostOf(request: Request): string {
  return (headerOf(request, "host") ?? "").replace(/:\d+$/, "").toLowerCase();
}

const VARIABLES: ReadonlyMap<string, (request: Request) => string> = new Map<string, (request: Request) => string>([
  ["host", hostOf],
  ["uri", ({ path }) => path.split("?")[0]],
  ["request_uri", ({ path }) => path],
  ["args", ({ path }) => path.split("?").slice(1).join("?")],
  ["is_args", ({ path }) => (path.includes("?") ? "?" : "")],
  ["request_method", ({ method = "GET" }) => method],
  ["scheme", ({ isTls }) => (isTls === true ? "https" : "http")],
  ["server_port", ({ port }) => String(port)],
  ["remote_addr", ({ client = "" }) => client],
  [
    "proxy_add_x_forwarded_for",
    (request) => [headerOf(request, "x-forwarded-for"), request.client].filter(Boolean).join(", "),
  ],
]);

const VARIABLE = /\$(?:\{(\w+)\}|(\w+))/g;

/** A variable that is not simulated stays as it is written. */
export function expandRequestVariables(text: string, request: Request): string {
  return text.replaceAll(VARIABLE, (whole, braced?: string, plain?: string) => {
    const name = braced ?? plain ?? "";
    if (name.startsWith("http_")) return headerOf(request, name.slice(5).replaceAll("_", "-").toLowerCase()) ?? "";
    return VARIABLES.get(name)?.(request) ?? whole;
  });
}

/** The variables of a text that are not simulated. */
export function unknownVariablesIn(text: string): readonly string[] {
  const names = [...text.matchAll(VARIABLE)].map(([, braced, plain]) => braced ?? plain ?? "");
  return names.filter((name) => !isBuiltIn(name));
}

export function isBuiltIn(name: string): boolean {
  return name.startsWith("http_") || VARIABLES.has(name) || name === "proxy_host";
}

/** Replaces the given variables. Those inside their values get braces, so that the following text does not lengthen their names. */
export function substituteVariables(text: string, values: ReadonlyMap<string, string>): string {
  return text.replaceAll(
    VARIABLE,
    (whole, braced?: string, plain?: string) =>
      values.get(braced ?? plain ?? "")?.replace(/\$(\w+)$/, (_, name: string) => `\${${name}}`) ?? whole,
  );
}
