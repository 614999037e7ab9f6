// Credentials for a registry, in the file that `kubectl create secret generic --from-file` can take.
import { decodeBase64Text, encodeBase64 } from "../../foundations/formats/encoding/base64.ts";
import { isRecord } from "../../foundations/formats/record.ts";
import type { Credentials } from "../../node/container-runtime/cri.ts";
import type { RegistryReply, RegistryRequest } from "../../node/container-runtime/registry/server.ts";
import {
  type DockerContext,
  dockerError,
  notSimulatedError,
  printLines,
  readText,
  type DockerSteps,
} from "./context.ts";

type Fields = Readonly<Record<string, unknown>>;

function authFilePaths({ invocation: { environment }, isPodman }: DockerContext): readonly [string, ...string[]] {
  const docker = `${environment["DOCKER_CONFIG"] ?? `${environment["HOME"] ?? ""}/.docker`}/config.json`;
  const podman = `${environment["XDG_RUNTIME_DIR"] ?? "/run/user/1000"}/containers/auth.json`;
  return isPodman ? [environment["REGISTRY_AUTH_FILE"] ?? podman, docker] : [docker];
}

function* readAuthFile(path: string): DockerSteps<Fields & { readonly auths: Fields }> {
  const text = (yield* readText(path))?.trim() || "{}";
  try {
    const config = JSON.parse(text) as Fields;
    return { ...config, auths: isRecord(config["auths"]) ? config["auths"] : {} };
  } catch {
    throw notSimulatedError(`the error for the invalid JSON in ${path}`, "correct or remove the file");
  }
}

const hostOf = (server: string): string => server.replace(/^https?:\/\//, "").replace(/\/.*/, "");

export function* credentialsFor(context: DockerContext, host: string): DockerSteps<readonly Credentials[]> {
  const pairs = [...context.line.values("creds")];
  for (const path of authFilePaths(context))
    for (const [server, entry] of Object.entries((yield* readAuthFile(path)).auths))
      if (hostOf(server) === host && isRecord(entry)) pairs.push(decodeBase64Text(String(entry["auth"])));
  return pairs.slice(0, 1).map((pair) => {
    const [username, ...rest] = pair.split(":");
    return { username, password: rest.join(":") };
  });
}

/** Returns undefined if the host is not a simulated registry. */
export function* callRegistry(
  context: DockerContext,
  host: string,
  request: Omit<RegistryRequest, "kind">,
): DockerSteps<RegistryReply | undefined> {
  const message = { ...request, kind: "registry" };
  const response = yield {
    kind: "call",
    url: `ssh://${host}@registry`,
    hasCertificate: true,
    message,
    timeoutMillis: 15_000,
  };
  if (response.kind === "reply") return response.message as RegistryReply;
  if (response.kind === "unreachable" && response.message === "no such host") return undefined;
  const problem = response.kind === "timeout" ? "did not respond" : "refused the connection";
  throw dockerError(context, `workbook: the registry ${host} ${problem}. The real error message is not simulated.`);
}

export function unknownRegistryError(host: string): Error {
  return notSimulatedError(
    `the registry ${host}`,
    "use the registry that the lab names, or else registry.workbook.example as the user learner with the password secret",
  );
}

export function* login(context: DockerContext): DockerSteps<void> {
  const { line, isPodman } = context;
  const host = hostOf(line.operands[0] ?? "docker.io");
  if (line.has("p") && line.has("password-stdin"))
    throw dockerError(
      context,
      "conflicting options: cannot specify both --password and --password-stdin",
      "Can't specify both --password-stdin and --password",
    );
  const username = line.value("u");
  const password = line.has("password-stdin") ? (yield* readText("-"))?.replace(/\r?\n$/, "") : line.value("p");
  const hasCredentials = username !== undefined && password !== undefined;
  const credentials = hasCredentials ? [{ username, password }] : yield* credentialsFor(context, host);
  const reply = yield* callRegistry(context, host, { credentials });
  if (reply === undefined) throw unknownRegistryError(host);
  if (!hasCredentials)
    throw notSimulatedError(
      "the prompts for a user and a password",
      "give -u USER, and -p PASSWORD or --password-stdin",
    );
  const [path] = authFilePaths(context);
  const warn = (text: string): DockerSteps<void> => printLines(isPodman ? [] : [text], "stderr");
  if (line.has("p")) yield* warn("WARNING! Using --password via the CLI is insecure. Use --password-stdin.");
  if (reply.problem !== undefined)
    throw dockerError(
      context,
      `Error response from daemon: login attempt to https://${host}/v2/ failed with status: 401 Unauthorized`,
      `logging into "${host}": invalid username/password`,
    );
  const config = yield* readAuthFile(path);
  const auths = { ...config.auths, [host]: { auth: encodeBase64(`${username}:${password}`) } };
  yield { kind: "write", path, text: JSON.stringify({ ...config, auths }, undefined, "\t") };
  yield* warn(
    `\nWARNING! Your credentials are stored unencrypted in '${path}'.\nConfigure a credential helper to remove this warning. See\nhttps://docs.docker.com/go/credential-store/\n`,
  );
  yield* printLines([`Login Succeeded${isPodman ? "!" : ""}`]);
}

export function* logout(context: DockerContext): DockerSteps<void> {
  const server = context.line.operands[0];
  const host = hostOf(server ?? "docker.io");
  const [path] = authFilePaths(context);
  const config = yield* readAuthFile(path);
  const remaining = Object.entries(config.auths).filter(([key]) => hostOf(key) !== host);
  if (remaining.length < Object.keys(config.auths).length)
    yield {
      kind: "write",
      path,
      text: JSON.stringify({ ...config, auths: Object.fromEntries(remaining) }, undefined, "\t"),
    };
  else if (context.isPodman) throw dockerError(context, `not logged into ${host}`);
  const shown = server === undefined && !context.isPodman ? "https://index.docker.io/v1/" : host;
  yield* printLines([`${context.isPodman ? "Removed" : "Removing"} login credentials for ${shown}`]);
}
