// Generates HTTP requests that exercise the learner's routing rules.
// A rule can distinguish requests only by the values that it mentions, so those values and one other cover every case.
import { objectsIn, type World } from "@workbook/engine";
import { type Condition, evaluateCondition, valuesAt } from "../goals.ts";
import { type Fact, phrase } from "../../model/phrase.ts";

/** A condition that is built from the learner's own rules. */
export function dependingOn(reason: string, build: (world: World, reason: string) => Condition): Condition {
  const inWorld = (world: World): Fact | undefined => evaluateCondition(build(world, reason), world);
  return { reason, inWorld };
}

/** The values of all fields with this name, at any depth. */
function findFields(value: unknown, key: string): readonly unknown[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]: [string, unknown]) =>
    name === key ? [inner] : findFields(inner, key),
  );
}

function unique<Item>(items: readonly Item[]): readonly Item[] {
  return [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];
}

/** Only text that is safe in a command line is tried. A wildcard becomes a letter. */
function shellSafeStrings(values: readonly unknown[]): readonly string[] {
  const strings = values.filter((value) => typeof value === "string").map((value) => value.replaceAll("*", "x"));
  return unique(strings.filter((value) => /^[\w./~:=&? -]+$/.test(value)));
}

/** Returns each path, a path below it, and a path that only shares its prefix: `/a`, `/a/x` and `/ax`. */
export function pathsAround(paths: readonly unknown[]): readonly string[] {
  const absolutePaths = shellSafeStrings(paths).filter((path) => /^\/[^ ?]*$/.test(path));
  return unique(absolutePaths.flatMap((path) => [path, `${path}x`, `${path.replace(/\/$/, "")}/x`]));
}

export interface SampleRequest {
  readonly host: string;
  /** With its query. */
  readonly path: string;
  readonly method: string;
  /** Each as `Name: value`. */
  readonly headers: readonly string[];
}

interface SampleOptions {
  readonly hosts: readonly string[];
  /** Hosts that no rule should name. They are tried only with the paths that the rules name. */
  readonly otherHosts?: readonly string[];
  readonly paths: readonly string[];
  /** A header that every request is tried with and without. */
  readonly header?: string;
}

const METHODS = ["POST", "PUT", "DELETE", "PATCH", "OPTIONS"];
const REQUESTS_MAX = 300;

/** Requests for what the task names, and for every host, path, method, header and query in the Ingresses and Gateway API objects. */
export function requestsFor(
  world: World,
  { hosts, otherHosts = [], paths, header }: SampleOptions,
): readonly SampleRequest[] {
  const specs = [
    ...objectsIn(world, { group: "networking.k8s.io", plural: "ingresses" }),
    ...["httproutes", "gateways"].flatMap((plural) => objectsIn(world, { group: "gateway.networking.k8s.io", plural })),
  ].flatMap((object) => valuesAt(object, "spec"));
  const rulePaths = findFields(specs, "path").map((path) => valuesAt(path, "value")[0] ?? path);
  const extraHosts = shellSafeStrings([
    ...otherHosts,
    ...["host", "hostname", "hostnames"].flatMap((key) => findFields(specs, key).flat()),
  ]);
  const targets = unique([
    ...hosts.flatMap((host) => [...paths, ...pathsAround(rulePaths)].map((path) => ({ host, path }))),
    ...extraHosts.flatMap((host) => shellSafeStrings(["/", ...rulePaths]).map((path) => ({ host, path }))),
  ]);
  const ruleMethods = shellSafeStrings(findFields(specs, "method")).filter((method) => method !== "HEAD");
  const methods = unique([
    "GET",
    ...ruleMethods,
    ...(ruleMethods.length > 0 ? METHODS.filter((method) => !ruleMethods.includes(method)) : []).slice(0, 1),
  ]);
  const variants = headerAndQueryVariants(findFields(specs, "matches").flat(), header);
  return variants
    .flatMap(({ headers, query }) =>
      methods.flatMap((method) => targets.map(({ host, path }) => ({ host, path: path + query, method, headers }))),
    )
    .slice(0, REQUESTS_MAX);
}

function headerAndQueryVariants(
  matches: readonly unknown[],
  header: string | undefined,
): readonly { readonly headers: readonly string[]; readonly query: string }[] {
  const pairs = (match: unknown, path: string, separator: string): readonly string[] =>
    shellSafeStrings(
      valuesAt(match, path).map((entry) =>
        ["name", "value"].map((key) => String(valuesAt(entry, key)[0])).join(separator),
      ),
    );
  const variants = [{}, ...matches].map((match) => ({
    headers: pairs(match, "headers.*", ": "),
    query: pairs(match, "queryParams.*", "=")
      .join("&")
      .replace(/^(?=.)/, "?"),
  }));
  return unique([...variants, ...(header === undefined ? [] : [{ headers: [header], query: "" }])]);
}

/** The options of curl that make a request, apart from its URL. */
export function curlOptionsOf({ method, headers }: SampleRequest): string {
  return [`-X ${method}`, ...headers.map((header) => `-H '${header}'`)].join(" ");
}

export function describeRequest({ method, host, path, headers }: SampleRequest): Fact {
  return headers.reduce<Fact>(
    (request, header) => phrase("with-header", { request, header }),
    `${method} ${host}${path}`,
  );
}
