// Selects nginx's server and location for a request, and builds the response unless it is proxied.
import { canAccess } from "../../os/files/permissions.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { goRegexp } from "../../../foundations/formats/regexp/go-regexp.ts";
import { type Disk, type File, fileAt, isDirectory } from "../../os/files/file-system.ts";
import { type NginxAccess, refusalOf } from "./access.ts";
import type { ProxyPass } from "./upstreams.ts";
import { expandRequestVariables, hostOf, type Request } from "./variables.ts";

/** A `server` block on one port. */
export interface NginxSite {
  readonly port: number;
  readonly locations: readonly NginxLocation[];
  /** `server_name`. */
  readonly names?: readonly string[];
  readonly isDefault?: boolean;
}

export interface NginxLocation {
  /** The modifiers `=`, `^~`, `~`, `~*` and none, in this order. */
  readonly match: "exact" | "first" | "pattern" | "anycase" | "prefix";
  readonly path: string;
  readonly root: string;
  readonly alias?: string;
  readonly index: readonly string[];
  /** `try_files`. */
  readonly tries?: readonly string[];
  /** `return 200 "text"`, `return 301 URL`, `return URL`. */
  readonly returned?: readonly string[];
  readonly proxy?: ProxyPass;
  readonly access: NginxAccess;
  /** `internal`: a client cannot request it. */
  readonly isInternal?: true;
  /** `access_log off` */
  readonly isUnlogged?: true;
}

export interface SiteResponse {
  readonly status: number;
  readonly body?: string;
  readonly location?: string;
  /** What a 401 response asks the client to log in to. */
  readonly realm?: string;
  /** An upstream gives the response. */
  readonly isProxied?: true;
  /** Set if the body comes from a file. */
  readonly served?: { readonly path: string; readonly file: File };
}

/** The exact name, else the longest wildcard, else the port's default server. Source: nginx.org, Server names. */
export function siteFor(sites: readonly NginxSite[] | undefined, request: Request): NginxSite | undefined {
  const onPort = sites?.filter(({ port }) => port === request.port) ?? [];
  if (onPort.length <= 1) return onPort[0];
  const host = hostOf(request);
  const rank = ({ names = [], isDefault }: NginxSite): number =>
    Math.max(isDefault === true ? 1 : 0, ...names.map((name) => rankOf(name.toLowerCase(), host)));
  return onPort.toSorted((a, b) => rank(b) - rank(a))[0];
}

function rankOf(name: string, host: string): number {
  if (name === host || name === `.${host}`) return 1000;
  if (/^\*?\./.test(name) && host.endsWith(name.replace("*", ""))) return 500 + name.length;
  return name.endsWith(".*") && host.startsWith(name.slice(0, -1)) ? name.length : 0;
}

/** Source: nginx.org, ngx_http_core_module, location: the exact one, else the longest prefix, unless an expression fits first. */
export function locationFor({ locations }: NginxSite, path: string): NginxLocation | undefined {
  const exact = locations.find((candidate) => candidate.match === "exact" && candidate.path === path);
  if (exact !== undefined) return exact;
  const prefixes = locations.filter(
    (candidate) => (candidate.match === "prefix" || candidate.match === "first") && path.startsWith(candidate.path),
  );
  let longest: NginxLocation | undefined;
  for (const candidate of prefixes)
    if (longest === undefined || candidate.path.length > longest.path.length) longest = candidate;
  if (longest?.match === "first") return longest;
  return locations.find((candidate) => matchesPattern(candidate, path)) ?? longest;
}

function matchesPattern({ match, path: pattern }: NginxLocation, path: string): boolean {
  if (match !== "pattern" && match !== "anycase") return false;
  const expression = goRegexp.compile(match === "anycase" ? `(?i)${pattern}` : pattern);
  return !("problem" in expression) && expression.find(path, 0) !== undefined;
}

export function siteResponseFor(
  site: NginxSite,
  disk: Disk,
  path: string,
  request: Request = { kind: "http", port: site.port, path },
): SiteResponse {
  const location = locationFor(site, path);
  // A proxied location that ends with a slash redirects the same path without it.
  if (
    location?.path !== path &&
    site.locations.some((candidate) => candidate.proxy !== undefined && candidate.path === `${path}/`)
  )
    return { status: 301, location: `${path}/${request.path.slice(path.length)}` };
  return location === undefined || location.isInternal === true
    ? { status: 404 }
    : locationResponseFor(site, location, disk, { path, request });
}

/** Started as root, a web server reads files in worker processes that run as another user. */
export function asWorker(disk: Disk): Disk {
  return (disk.user?.uid ?? 0) === 0 ? { ...disk, user: { uid: 101, gid: 101 } } : disk;
}

function locationResponseFor(
  site: NginxSite,
  location: NginxLocation,
  disk: Disk,
  incoming: { readonly path: string; readonly request: Request },
): SiteResponse {
  const { path, request } = incoming;
  if (location.returned !== undefined) return returnDirectiveResponse(location.returned, request);
  const refusal = refusalOf(location.access, request, asWorker(disk));
  if (refusal !== undefined) return refusal;
  if (location.proxy !== undefined) return { status: 502, isProxied: true };
  // An index file and the fallback of try_files are internal redirects, to which the rules of their own location apply.
  const internalRedirect = (uri: string): SiteResponse => {
    const answer = serveStatic(location, disk, uri);
    const target = locationFor(site, uri.endsWith("/") ? uri + (answer.served?.path.split("/").at(-1) ?? "") : uri);
    return target === undefined || target === location
      ? answer
      : (refusalOf(target.access, request, asWorker(disk)) ?? answer);
  };
  const { tries } = location;
  if (tries === undefined) return internalRedirect(path);
  for (const candidate of tries.slice(0, -1)) {
    const name = candidate.replaceAll("$uri", path);
    const found = serveStatic(location, disk, name);
    const hasExpectedType = name.endsWith("/") === isDirectory(disk, filePathOf(location, name));
    if (found.served !== undefined && hasExpectedType) return found;
  }
  const last = tries.at(-1) ?? "";
  const named = site.locations.find(
    (candidate) => last.startsWith("@") && candidate.path === last && candidate.tries === undefined,
  );
  if (named?.proxy !== undefined)
    return { status: 502, body: "workbook: not simulated: proxy_pass in a named location\n" };
  if (named !== undefined) return locationResponseFor(site, named, disk, incoming);
  return last.startsWith("=") ? { status: Number(last.slice(1)) } : internalRedirect(last.replaceAll("$uri", path));
}

function returnDirectiveResponse([first = "", second]: readonly string[], request: Request): SiteResponse {
  const status = /^\d{3}$/.test(first) ? Number(first) : 302;
  const written = status === 302 && second === undefined && first !== "302" ? first : second;
  const text = written && expandRequestVariables(written, request);
  if (text === undefined) return status === 200 ? { status, body: "" } : { status };
  return status >= 300 && status < 400 ? { status, location: text } : { status, body: text };
}

function filePathOf({ root, alias, path: prefix }: NginxLocation, path: string): string {
  return alias === undefined ? absolutePath(root, `.${path}`) : absolutePath(alias, `./${path.slice(prefix.length)}`);
}

function serveFile(disk: Disk, path: string, file: File): SiteResponse {
  return canAccess(asWorker(disk), path, "read")
    ? { status: 200, body: file.text, served: { path, file } }
    : { status: 403 };
}

function serveStatic(location: NginxLocation, disk: Disk, path: string): SiteResponse {
  const filePath = filePathOf(location, path);
  if (!isDirectory(disk, filePath)) {
    const file = path.endsWith("/") ? undefined : fileAt(disk, filePath);
    return file === undefined ? { status: 404 } : serveFile(disk, filePath, file);
  }
  if (!path.endsWith("/")) return { status: 301, location: `${path}/` };
  for (const name of location.index) {
    const file = fileAt(disk, `${filePath}/${name}`);
    if (file !== undefined) return serveFile(disk, `${filePath}/${name}`, file);
  }
  return { status: 403 };
}
