// After client-go tools/clientcmd (loader.go, overrides, client_config.go).
import { ADMINISTRATOR_FILES } from "../../library/client-identity.ts";
import type { Kubeconfig } from "./connection.ts";
import { goQuote } from "../../../api/go/quote.ts";
import { decodeBase64Text } from "../../../foundations/formats/encoding/base64.ts";
import { absolutePath, isWindowsDirectory } from "../../../foundations/formats/path.ts";
import type { ClientCertificate, Invocation } from "../../library/command.ts";
import { accessOf, readCaCertificate, serverNameOf, skipsVerification, withPluginPath } from "./access.ts";
import { checkConfig, checkCredentials } from "./check.ts";
import { exitError, commandError } from "../../library/failure.ts";
import type { Flags } from "../../../foundations/formats/pflag.ts";
import { intFlag, isGiven, listFlag, textFlag } from "../flags/flag-set.ts";
import { fields, fieldsAt, list, rowsAt, text, textAt, type Fields } from "../../library/json.ts";
import { logLine } from "../log-line.ts";
import { checkKeyPair, verificationProblem } from "./tls.ts";
import { serverUrl } from "./server-url.ts";
import { printStderr, now, type CommandSteps } from "../session.ts";
import { type ParsedDocument, parseDocument } from "../../library/yaml-text.ts";

/** The kubeconfig files in order of precedence. `explicit` means that --kubeconfig named the file. */
export interface ConfigFiles {
  readonly paths: readonly string[];
  readonly explicit: boolean;
}

export function configFiles(invocation: Invocation, flags: Flags): ConfigFiles {
  const flagValue = textFlag(flags, "kubeconfig");
  if (flagValue !== "") return { paths: [flagValue], explicit: true };
  const environment = invocation.environment["KUBECONFIG"] ?? "";
  const isWindows = isWindowsDirectory(invocation.workingDirectory);
  const home = invocation.environment["HOME"] ?? (isWindows ? invocation.environment["USERPROFILE"] : "") ?? "";
  if (environment !== "")
    return { paths: environment.split(isWindows ? ";" : ":").filter((path) => path !== ""), explicit: false };
  return { paths: [`${home}/.kube/config`], explicit: false };
}

/**
 * Why the configuration is loaded. `show` leaves relative paths unresolved. Only `use` requires an explicit file to
 * exist.
 */
export type KubeconfigPurpose = "use" | "show" | "flatten";

/** The merged configuration as the fields of a Config object; empty where there is no file. */
export function* loadConfig(invocation: Invocation, flags: Flags, purpose: KubeconfigPurpose): CommandSteps<Fields> {
  const { paths, explicit } = configFiles(invocation, flags);
  let merged: Fields = {};
  for (const path of paths) {
    const reply = yield { kind: "read", path };
    if (reply.kind === "denied") throw commandError(`error loading config file ${goQuote(path)}: ${reply.message}`);
    if (reply.kind === "file") {
      if (purpose === "use" && intFlag(flags, "v") >= CONFIG_LOG_LEVEL)
        yield* printStderr(logLine("I", yield* now(), `loader.go:407] Config loaded from file:  ${path}`));
      const config = parseConfig(path, reply.text);
      const directory = absolutePath(invocation.workingDirectory, path).replace(/[^/]*$/, "");
      merged = mergeConfigs(
        merged,
        purpose === "show" ? config : resolveLocalPaths(config, directory, purpose === "use"),
      );
    } else if (explicit && purpose === "use") throw commandError(`stat ${path}: no such file or directory`);
  }
  return merged;
}

/** The lowest `-v` level that logs which file was loaded. */
const CONFIG_LOG_LEVEL = 6;

/**
 * Resolves relative file paths against the kubeconfig's directory. Source: client-go tools/clientcmd/loader.go
 * ResolveLocalPaths.
 */
function resolveLocalPaths(config: Fields, directory: string, isUsed: boolean): Fields {
  const resolvePart = (part: "clusters" | "users"): unknown =>
    config[part] === undefined || config[part] === null
      ? config[part]
      : rowsAt(config, part).map((row) => {
          const key = part === "clusters" ? "cluster" : "user";
          const inner = fieldsAt(row, key);
          const paths = FILE_MEMBERS.filter((name) => text(inner[name]) !== "");
          const resolved = paths.map((name) => [name, absolutePath(directory, text(inner[name]))]);
          return {
            ...row,
            [key]: { ...(isUsed ? withPluginPath(inner, directory) : inner), ...Object.fromEntries(resolved) },
          };
        });
  return { ...config, clusters: resolvePart("clusters"), users: resolvePart("users") };
}

/** Members of a cluster or a user that name files. */
export const FILE_MEMBERS: readonly string[] = [
  "certificate-authority",
  "client-certificate",
  "client-key",
  "tokenFile",
];

/** Caches parsed kubeconfigs by content, because every command reads the same file. */
const parseCache = new Map<string, ParsedDocument>();
const PARSE_CACHE_MAX = 16;

function parseCached(source: string): ParsedDocument {
  const parsed = parseCache.get(source) ?? parseDocument(source);
  if (parseCache.size >= PARSE_CACHE_MAX) parseCache.clear();
  parseCache.set(source, parsed);
  return parsed;
}

function parseConfig(path: string, source: string): Fields {
  const parsed = parseCached(source);
  const prefix = `error loading config file ${goQuote(path)}:`;
  if (parsed.kind === "refused")
    throw commandError(`${prefix} ${parsed.message.replace("error converting YAML to JSON: ", "")}`);
  const config = fields(parsed.value);
  const kind = text(config["kind"]);
  if (kind !== "" && kind !== "Config")
    throw commandError(
      `${prefix} no kind ${goQuote(kind)} is registered for version "v1" in scheme "k8s.io/client-go/tools/clientcmd/api/latest/latest.go:50"`,
    );
  return config;
}

function mergeConfigs(first: Fields, second: Fields): Fields {
  const merged: Record<string, unknown> = { ...second, ...first };
  const current = text(first["current-context"]) || text(second["current-context"]);
  if (current !== "") merged["current-context"] = current;
  for (const part of ["clusters", "contexts", "users"]) {
    const names = new Set(rowsAt(first, part).map((row) => text(row["name"])));
    const all = [...rowsAt(first, part), ...rowsAt(second, part).filter((row) => !names.has(text(row["name"])))];
    merged[part] = all.length === 0 ? null : all;
  }
  return merged;
}

/** client-go's default server. */
const LEGACY_SERVER = "http://localhost:8080";

/** Source: client-go tools/clientcmd; errors of validation are printed without `error:`. */
export function* resolveConfig(invocation: Invocation, flags: Flags): CommandSteps<Kubeconfig> {
  const config = yield* withPodDefaults(invocation, flags, yield* loadConfig(invocation, flags, "use"));
  const context = contextOf(config, flags);
  const user = userOf(config, context, flags);
  const configuredServer = clusterServer(config, context, flags);
  // Without any kubeconfig, use the terminal's server. A kubeconfig without a server gets client-go's default.
  const terminalServer =
    Object.keys(config).length === 0 && textFlag(flags, "kubeconfig") === "" ? invocation.server : "";
  const server = serverUrl(textFlag(flags, "server") || configuredServer || defaultServer(invocation, terminalServer));
  const flagValue = textFlag(flags, "namespace");
  const clusterName = textFlag(flags, "cluster") || textAt(context, "context", "cluster");
  const cluster = findConfigEntry(config, "clusters", clusterName) ?? { name: clusterName };
  yield* checkConfig({ user: userToValidate(invocation, user), cluster }, flags);
  const selected = { cluster: fieldsAt(cluster, "cluster"), user: fieldsAt(user, "user") };
  const impersonation = impersonationOf(flags, user);
  const client = yield* clientCertificate(user, flags);
  const isSimulated = usesSimulatedTls(invocation, [configuredServer || textFlag(flags, "server"), server]);
  const verificationError = isSimulated ? yield* checkSimulatedTls(selected, client, flags) : undefined;
  const serverName = serverNameOf(selected.cluster, flags);
  return {
    ...(serverName === "" ? {} : { serverName }),
    ...(invocation.usesNetwork === true
      ? { access: { ...(yield* accessOf(invocation, selected, flags)), impersonation } }
      : {}),
    server,
    namespace: flagValue || textAt(context, "context", "namespace") || "default",
    namespaceGiven: flagValue !== "",
    token: textFlag(flags, "token") || textAt(user, "user", "token"),
    client: presentedCertificate(client, invocation, user),
    ...(verificationError === undefined ? {} : { verificationError }),
    trustsAll: skipsVerification(selected.cluster, flags),
    impersonation,
    isForeignServer: !isSimulated && isForeignServer(server, flags, [invocation.server, configuredServer]),
  };
}

function defaultServer({ environment }: Invocation, terminalServer: string): string {
  return environment["KUBERNETES_MASTER"] || terminalServer || LEGACY_SERVER;
}

const SERVICE_ACCOUNT_DIRECTORY = "/var/run/secrets/kubernetes.io/serviceaccount";

/** Without a kubeconfig, kubectl in a Pod uses the Pod's ServiceAccount. Source: client-go tools/clientcmd, inClusterClientConfig. */
function* withPodDefaults({ environment }: Invocation, flags: Flags, config: Fields): CommandSteps<Fields> {
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port, POD_NAMESPACE: podNamespace } = environment;
  if (!host || !port || rowsAt(config, "clusters").length > 0 || isGiven(flags, "server")) return config;
  const token = yield { kind: "read", path: `${SERVICE_ACCOUNT_DIRECTORY}/token` };
  const namespace = yield { kind: "read", path: `${SERVICE_ACCOUNT_DIRECTORY}/namespace` };
  if (token.kind !== "file") return config;
  const name = "in-cluster";
  const context = {
    cluster: name,
    user: name,
    namespace: podNamespace ?? (namespace.kind === "file" ? namespace.text.trim() : ""),
  };
  return {
    "current-context": name,
    contexts: [{ name, context }],
    clusters: [
      {
        name,
        cluster: { server: `https://${host}:${port}`, "certificate-authority": `${SERVICE_ACCOUNT_DIRECTORY}/ca.crt` },
      },
    ],
    users: [{ name, user: { token: token.text.trim() } }],
  };
}

/** Checks what real TLS would check. Returns why the server's certificate is rejected, if it is. */
function* checkSimulatedTls(
  { cluster, user }: Readonly<Record<"cluster" | "user", Fields>>,
  client: ClientCertificate | undefined,
  flags: Flags,
): CommandSteps<string | undefined> {
  checkCredentials(user, flags);
  if (text(cluster["proxy-url"]) !== "") throw commandError("not simulated: proxy-url in a kubeconfig");
  if (client !== undefined) checkKeyPair(client);
  const caCertificate = yield* readCaCertificate(cluster, flags);
  if (!skipsVerification(cluster, flags)) return verificationProblem(caCertificate);
  if (caCertificate !== undefined)
    throw commandError("specifying a root certificates file with the insecure flag is not allowed");
  return undefined;
}

/**
 * Omits the administrator's certificate and key from validation. In a simulation, those two files do not exist, and
 * their names suffice.
 */
function userToValidate({ hasTerminal }: Invocation, user: Fields): Fields {
  const certificate = textAt(user, "user", "client-certificate");
  const key = textAt(user, "user", "client-key");
  const isAdministrator = certificate === "/home/learner/.kube/admin.crt" && key === "/home/learner/.kube/admin.key";
  return hasTerminal === undefined && isAdministrator ? { name: text(user["name"]) } : user;
}

function presentedCertificate(
  read: ClientCertificate | undefined,
  invocation: Invocation,
  user: Fields,
): ClientCertificate | undefined {
  return (
    read ??
    (userToValidate(invocation, user) === user || invocation.usesNetwork === true ? undefined : ADMINISTRATOR_FILES)
  );
}

function usesSimulatedTls({ usesNetwork }: Invocation, urls: readonly string[]): boolean {
  return usesNetwork !== true && urls.every((url) => url.startsWith("https:"));
}

function isForeignServer(
  server: string,
  flags: Flags,
  [terminalServer = "", configuredServer = ""]: readonly string[],
): boolean {
  if (!isGiven(flags, "server") && server !== LEGACY_SERVER) return false;
  return terminalServer !== "" && ![terminalServer, configuredServer].map(hostAndPort).includes(hostAndPort(server));
}

/** The certificate and its key, from the flags, the configuration's own data, or the files that it names. */
function* clientCertificate(user: Fields | undefined, flags: Flags): CommandSteps<ClientCertificate | undefined> {
  const certificate = yield* credential(user, flags, "client-certificate");
  const key = yield* credential(user, flags, "client-key");
  return certificate === "" || key === "" ? undefined : { certificate, key };
}

function* credential(user: Fields | undefined, flags: Flags, name: string): CommandSteps<string> {
  const flagValue = textFlag(flags, name);
  const inline = textAt(user, "user", `${name}-data`);
  if (flagValue === "" && inline !== "") return decodeBase64Text(inline);
  const path = flagValue || textAt(user, "user", name);
  const reply = path === "" ? undefined : yield { kind: "read", path };
  return reply?.kind === "file" ? reply.text : "";
}

function contextOf(config: Fields, flags: Flags): Fields | undefined {
  const name = textFlag(flags, "context") || text(config["current-context"]);
  const context = findConfigEntry(config, "contexts", name);
  if (context === undefined && name !== "")
    throw exitError(`Error in configuration: context was not found for specified context: ${name}`);
  return context;
}

/** Returns the selected user. If the context names an unknown user, the entry has only the name. */
function userOf(config: Fields, context: Fields | undefined, flags: Flags): Fields {
  // `create rolebinding` has a --user of its own, a list of subjects.
  const flagValue = flags.defined.get("user")?.type === "string" ? textFlag(flags, "user") : "";
  const name = flagValue || textAt(context, "context", "user");
  const user = findConfigEntry(config, "users", name);
  if (user === undefined && flagValue !== "") throw commandError(`auth info ${goQuote(flagValue)} does not exist`);
  return user ?? { name };
}

function clusterServer(config: Fields, context: Fields | undefined, flags: Flags): string {
  const flagValue = textFlag(flags, "cluster");
  const cluster = findConfigEntry(config, "clusters", flagValue || textAt(context, "context", "cluster"));
  if (cluster === undefined && flagValue !== "")
    throw commandError(`no server found for cluster ${goQuote(flagValue)}`);
  return textAt(cluster, "cluster", "server");
}

function hostAndPort(server: string): string {
  return server
    .replace(/^\w+:\/\//, "")
    .replace("localhost", "127.0.0.1")
    .split("/")[0];
}

export function findConfigEntry(config: Fields, part: string, name: string): Fields | undefined {
  return rowsAt(config, part).find((row) => row["name"] === name);
}

/** Each `--as` flag replaces the setting of the same meaning in the kubeconfig. */
function impersonationOf(flags: Flags, entry: Fields): Readonly<Record<string, string>> | undefined {
  const caller = text(entry["name"]);
  const stored = fieldsAt(entry, "user");
  const user = textFlag(flags, "as") || text(stored["as"]);
  const uid = textFlag(flags, "as-uid") || text(stored["as-uid"]);
  const groups = isGiven(flags, "as-group") ? listFlag(flags, "as-group") : list(stored["as-groups"]).map(text);
  const extras = isGiven(flags, "as-user-extra")
    ? listFlag(flags, "as-user-extra")
    : Object.entries(fieldsAt(stored, "as-user-extra")).flatMap(([key, values]) =>
        list(values).map((value) => `${key}=${text(value)}`),
      );
  if (user === "" && uid === "" && groups.length === 0 && extras.length === 0) return undefined;
  if (user === "")
    throw commandError(`requesting uid, groups or user-extra for ${caller} without impersonating a user`);
  const headers: Record<string, string> = {};
  headers["impersonate-user"] = user;
  for (const extra of extras) {
    const equals = extra.indexOf("=");
    const header = `impersonate-extra-${extra.slice(0, equals).toLowerCase()}`;
    const value = extra.slice(equals + 1);
    headers[header] = headers[header] === undefined ? value : `${headers[header]}\n${value}`;
  }
  if (uid !== "") headers["impersonate-uid"] = uid;
  if (groups.length > 0) headers["impersonate-group"] = groups.join("\n");
  return headers;
}
