// Loads and validates nginx's configuration at startup. The container's log names every directive whose effect is not
// simulated.
import { accessOf } from "./access.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { type Disk, fileAt, namesIn } from "../../os/files/file-system.ts";
import { addressesOf } from "../../os/connections/resolver.ts";
import type { TaskContext, ServerProgram } from "../../os/processes/task.ts";
import type { NginxLocation, NginxSite } from "./respond.ts";
import { type Directive, parse, type NginxSourcePosition, type NginxConfigError } from "./parse.ts";
import { withValuesSet } from "./set.ts";
import { nameServersIn, poolsIn, proxyPassOf, type ResolvedUpstreams } from "./upstreams.ts";
import { flattenDirectives, findInvalidDirective, notSimulatedNotices } from "./check-directives.ts";

const MAIN_CONFIG = "/etc/nginx/nginx.conf";

/** Source: docker-library/nginx, without its comments. */
export const NGINX_FILES: Readonly<Record<string, string>> = {
  [MAIN_CONFIG]: `
user  nginx;
worker_processes  auto;

error_log  /var/log/nginx/error.log notice;
pid        /run/nginx.pid;


events {
    worker_connections  1024;
}


http {
    include       /etc/nginx/mime.types;
    default_type  application/octet-stream;

    log_format  main  '$remote_addr - $remote_user [$time_local] "$request" '
                      '$status $body_bytes_sent "$http_referer" '
                      '"$http_user_agent" "$http_x_forwarded_for"';

    access_log  /var/log/nginx/access.log  main;

    sendfile        on;
    #tcp_nopush     on;

    keepalive_timeout  65;

    #gzip  on;

    include /etc/nginx/conf.d/*.conf;
}
`,
  "/etc/nginx/conf.d/default.conf": `server {
    listen       80;
    listen  [::]:80;
    server_name  localhost;

    #access_log  /var/log/nginx/host.access.log  main;

    location / {
        root   /usr/share/nginx/html;
        index  index.html index.htm;
    }

    #error_page  404              /404.html;

    # redirect server error pages to the static page /50x.html
    #
    error_page   500 502 503 504  /50x.html;
    location = /50x.html {
        root   /usr/share/nginx/html;
    }
}
`,
};

export type NginxConfigResult =
  | { readonly program: ServerProgram }
  /** Why it does not start. */
  | NginxConfigError;

/** Applies the container's configuration files to the server. The image's unchanged defaults need no parsing. */
export function configureNginx(program: ServerProgram, context: TaskContext): NginxConfigResult {
  const { disk } = context;
  const imageFiles = disk.layer?.files ?? {};
  const names = namesIn(disk, "/etc/nginx/conf.d");
  const isDefaultConfig =
    names.length === 1 &&
    [MAIN_CONFIG, `/etc/nginx/conf.d/${names[0] ?? ""}`].every((path) => fileAt(disk, path)?.text === imageFiles[path]);
  if (isDefaultConfig) return { program };
  const parsed = expandIncludes(
    [{ name: "include", words: [MAIN_CONFIG], place: { path: MAIN_CONFIG, line: 0 } }],
    disk,
  );
  if ("problem" in parsed) return parsed;
  const directives = parsed.map((directive) => withValuesSet(directive));
  const http = directives.flatMap(({ name, block }) => (name === "http" ? (block ?? []) : []));
  const error = findInvalidDirective(directives, undefined) ?? findMissingPart(directives, disk);
  if (error !== undefined) return error;
  const pools = poolsIn(flattenDirectives(http), (host) => addressesOf(host, context));
  if ("problem" in pools) return pools;
  const nameServers = nameServersIn(flattenDirectives(http), (host) => addressesOf(host, context));
  if ("problem" in nameServers) return nameServers;
  const sites = http
    .filter(({ name }) => name === "server")
    .flatMap((server) => siteOf(server, { root: rootOf(http, "/etc/nginx/html"), blocks: [http], pools, nameServers }));
  const ports = [...new Set(sites.map(({ port }) => port))].map((port) => ({
    port,
    protocol: "http" as const,
    ...(isLoopback(http, port) ? { isLoopback: true as const } : {}),
    ...(listensOf(http, port).some(({ words }) => words.includes("ssl")) ? { hasTls: true as const } : {}),
  }));
  const logLines = [...entrypointLines(program, disk), ...notSimulatedNotices(directives)];
  return { program: { ...program, documentRoot: undefined, ports, sites, logLines } };
}

function portOf({ words }: Directive): number {
  return Number(/(?:^|:)(\d+)$/.exec(words[0] ?? "")?.[1] ?? 80);
}

function listensOf(http: readonly Directive[], port: number): readonly Directive[] {
  return flattenDirectives(http).filter((directive) => directive.name === "listen" && portOf(directive) === port);
}

function isLoopback(http: readonly Directive[], port: number): boolean {
  const listens = listensOf(http, port);
  return listens.length > 0 && listens.every(({ words }) => /^(?:127\.|localhost|\[::1\])/.test(words[0] ?? ""));
}

/** The errors that nginx finds after it has read every file. They have no line number. */
function findMissingPart(directives: readonly Directive[], disk: Disk): NginxConfigError | undefined {
  const position = { path: MAIN_CONFIG, line: 0 };
  if (!directives.some(({ name }) => name === "events"))
    return { problem: 'no "events" section in configuration', place: position };
  const path = flattenDirectives(directives)
    .filter(({ name, words }) => name === "ssl_certificate" && words[0]?.includes("$") === false)
    .map(({ words }) => absolutePath("/etc/nginx", words[0] ?? ""))
    .find((file) => fileAt(disk, file) === undefined);
  return path === undefined
    ? undefined
    : { problem: `cannot load certificate "${path}": BIO_new_file() failed`, place: position };
}

export function entrypointLines({ logLines }: ServerProgram, disk: Disk): readonly string[] {
  return logLines.flatMap((line) => adjustIpv6Line(line, disk));
}

/** The image's entrypoint adds IPv6 to the file that it brought, where it can. Source: docker-library/nginx, 10-listen-on-ipv6-by-default.sh. */
function adjustIpv6Line(line: string, disk: Disk): readonly string[] {
  const path = "/etc/nginx/conf.d/default.conf";
  if (!line.includes("info:")) return [line];
  if (line.includes("Enabled")) return [];
  const reason =
    fileAt(disk, path) === undefined
      ? `${path} is not a file or does not exist`
      : `can not modify ${path} (read-only file system?)`;
  return [`10-listen-on-ipv6-by-default.sh: info: ${reason}`];
}

/** Replaces each `include` with the directives of its files. */
function expandIncludes(directives: readonly Directive[], disk: Disk): readonly Directive[] | NginxConfigError {
  const expanded: Directive[] = [];
  for (const directive of directives) {
    const { name, words, block } = directive;
    if (name === "include") {
      const contents = parseFiles(disk, words[0] ?? "", directive.place);
      if ("problem" in contents) return contents;
      expanded.push(...contents);
    } else if (block === undefined) {
      expanded.push(directive);
    } else {
      const children = expandIncludes(block, disk);
      if ("problem" in children) return children;
      expanded.push({ ...directive, block: children });
    }
  }
  return expanded;
}

function parseFiles(
  disk: Disk,
  pattern: string,
  position: NginxSourcePosition,
): readonly Directive[] | NginxConfigError {
  const path = absolutePath("/etc/nginx", pattern);
  const directory = path.slice(0, path.lastIndexOf("/"));
  const name = path.slice(path.lastIndexOf("/") + 1);
  const isPattern = name.includes("*");
  const ending = name.slice(name.indexOf("*") + 1);
  const paths = isPattern
    ? namesIn(disk, directory)
        .filter((entry) => entry.endsWith(ending) && !entry.startsWith("."))
        .map((entry) => `${directory}/${entry}`)
    : [path];
  const found: Directive[] = [];
  for (const filePath of paths.toSorted()) {
    // The types of files are known without their list.
    if (filePath === "/etc/nginx/mime.types") continue;
    const file = fileAt(disk, filePath);
    if (file === undefined)
      return { problem: `open() "${filePath}" failed (2: No such file or directory)`, place: position };
    const parsed = parse(file.text, filePath);
    const expanded = "problem" in parsed ? parsed : expandIncludes(parsed, disk);
    if ("problem" in expanded) return expanded;
    found.push(...expanded);
  }
  return found;
}

/** The first argument of a directive, wherever in the configuration it is. */
export function settingOf(disk: Disk, directive: string): string | undefined {
  const directives = parseFiles(disk, MAIN_CONFIG, { path: MAIN_CONFIG, line: 0 });
  return "problem" in directives
    ? undefined
    : flattenDirectives(directives).find(({ name }) => name === directive)?.words[0];
}

/** The files that contribute directives. */
export function configurationFiles(disk: Disk): readonly string[] {
  const directives = parseFiles(disk, MAIN_CONFIG, { path: MAIN_CONFIG, line: 0 });
  return "problem" in directives
    ? []
    : [...new Set(flattenDirectives(directives).map(({ place: position }) => position.path))];
}

/** What a block inherits. */
interface InheritedScope extends ResolvedUpstreams {
  readonly root: string;
  /** The innermost first. */
  readonly blocks: readonly (readonly Directive[])[];
}

function rootOf(directives: readonly Directive[], parent: string): string {
  const root = directives.findLast(({ name }) => name === "root")?.words[0];
  return root === undefined ? parent : absolutePath("/etc/nginx", root);
}

function siteOf({ block = [] }: Directive, parent: InheritedScope): readonly NginxSite[] {
  const scope = { ...parent, root: rootOf(block, parent.root), blocks: [block, ...parent.blocks] };
  const named = (wanted: string): readonly Directive[] => block.filter(({ name }) => name === wanted);
  const listens = named("listen");
  const fallback: Directive = { name: "location", words: ["/"], block, place: { path: "", line: 0 } };
  // A server's own `return` comes before any location is chosen.
  const locations = [...(named("return").length > 0 ? [] : named("location")), fallback].map((directive) =>
    locationOf(directive, scope),
  );
  const names = named("server_name").flatMap(({ words }) => words);
  return (listens.length === 0 ? [80] : [...new Set(listens.map(portOf))]).map((port) => {
    const isDefault = listens.some(
      (directive) => portOf(directive) === port && directive.words.includes("default_server"),
    );
    return { port, locations, names, isDefault };
  });
}

const MATCHES: Readonly<Record<string, NginxLocation["match"]>> = {
  "=": "exact",
  "^~": "first",
  "~": "pattern",
  "~*": "anycase",
};

function locationOf({ words, block = [] }: Directive, parent: InheritedScope): NginxLocation {
  const [sign = "", path = sign] = words;
  const wordsOf = (name: string): readonly string[] | undefined =>
    block.findLast((directive) => directive.name === name)?.words;
  const inherited = (name: string): readonly string[] | undefined =>
    [block, ...parent.blocks].flat().find((directive) => directive.name === name)?.words;
  const returned = wordsOf("return");
  const alias = wordsOf("alias")?.[0];
  const index = inherited("index") ?? ["index.html"];
  const tries = wordsOf("try_files");
  return {
    match: words.length > 1 ? (MATCHES[sign] ?? "prefix") : "prefix",
    path,
    root: rootOf(block, parent.root),
    ...passOf(block, parent),
    index,
    ...(alias === undefined ? {} : { alias }),
    ...(tries === undefined ? {} : { tries }),
    ...(returned === undefined ? {} : { returned }),
    ...(wordsOf("internal") === undefined ? {} : { isInternal: true }),
    ...(inherited("access_log")?.[0] === "off" && { isUnlogged: true }),
    access: accessOf([block, ...parent.blocks]),
  };
}

function passOf(block: readonly Directive[], scope: InheritedScope): Pick<NginxLocation, "proxy" | "returned"> {
  if (!block.some(({ name }) => name === "proxy_pass")) return {};
  const proxy = proxyPassOf([block, ...scope.blocks], scope);
  return proxy === undefined
    ? { returned: ["502", "workbook: not simulated: a variable in this proxy_pass\n"] }
    : { proxy };
}
