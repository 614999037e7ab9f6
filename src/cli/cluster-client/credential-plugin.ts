// Runs a kubeconfig's exec credential plugin. Follows client-go plugin/pkg/client/auth/exec/exec.go.
import { spawn } from "node:child_process";
import { isatty } from "node:tty";
import { systemErrorMessage } from "../output/system-error.ts";
import { programLaunch, thisHost } from "../../platform/platform.ts";
import type { Terminal } from "../terminal.ts";
import type { Target } from "./target.ts";

type Plugin = NonNullable<NonNullable<Target["access"]>["plugin"]>;

/** The `status` of an ExecCredential. */
export interface Credential {
  readonly token?: string;
  readonly clientCertificateData?: string;
  readonly clientKeyData?: string;
  readonly expirationTimestamp?: string;
}

const VERSIONS = ["client.authentication.k8s.io/v1", "client.authentication.k8s.io/v1beta1"];

/** Runs an exec credential plugin and returns the credential that it prints. */
export async function runCredentialPlugin(plugin: Plugin, target: Target, terminal: Terminal): Promise<Credential> {
  const { apiVersion, interactiveMode } = plugin;
  if (!VERSIONS.includes(apiVersion)) throw new Error(`exec plugin: invalid apiVersion ${JSON.stringify(apiVersion)}`);
  const interactive = interactiveMode !== "Never" && isatty(0);
  if (interactiveMode === "Always" && !interactive)
    throw failure("exec plugin cannot support interactive mode: standard input is not a terminal");
  const spec = { interactive, ...(plugin.wantsCluster ? { cluster: clusterOf(target, plugin) } : {}) };
  const KUBERNETES_EXEC_INFO = JSON.stringify({ kind: "ExecCredential", apiVersion, spec });
  const { file, args, options } = programLaunch([plugin.command, ...plugin.args], thisHost(terminal.environment));
  const child = spawn(file, args, {
    ...options,
    cwd: terminal.workingDirectory,
    env: { ...terminal.environment, ...plugin.environment, KUBERNETES_EXEC_INFO },
    stdio: [interactive ? "inherit" : "ignore", "pipe", "pipe"],
  });
  let output = "";
  child.stdout.setEncoding("utf8").on("data", (text: string) => (output += text));
  child.stderr.setEncoding("utf8").on("data", terminal.error);
  const code = await new Promise<number | null>((resolve, reject) => {
    child.on("error", (error) => reject(spawnError(plugin, error))).on("close", resolve);
  });
  if (code !== 0) throw failure(`exec: executable ${plugin.command} failed with exit code ${code ?? -1}`);
  return parseCredential(output, apiVersion);
}

function clusterOf({ to, access, trustsAll }: Target, { clusterConfig }: Plugin): object {
  const entries = Object.entries({
    server: to,
    "tls-server-name": access?.serverName,
    "insecure-skip-tls-verify": trustsAll,
    "certificate-authority-data": Buffer.from(access?.authority ?? "").toString("base64"),
    "proxy-url": access?.proxyUrl,
    config: clusterConfig ?? null,
  });
  return Object.fromEntries(entries.filter(([, value]) => value !== ""));
}

function spawnError({ command, installHint }: Plugin, error: NodeJS.ErrnoException): Error {
  if (error.code !== "ENOENT" || command.includes("/"))
    return failure(`exec: fork/exec ${command}: ${systemErrorMessage(error)}`);
  const paragraphs = [
    `exec: executable ${command} not found`,
    "It looks like you are trying to use a client-go credential plugin that is not installed.",
    "To learn more about this feature, consult the documentation available at:\n      https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins",
    ...(installHint === "" ? [] : [installHint]),
  ];
  return failure(paragraphs.join("\n\n"));
}

function parseCredential(output: string, expectedVersion: string): Credential {
  let printed: { readonly apiVersion?: string; readonly status?: Credential | null } | null;
  try {
    printed = JSON.parse(output) as typeof printed;
  } catch {
    // The parser's message would quote the output, which may contain a token.
    throw failure("decoding stdout: the output is not JSON");
  }
  const { apiVersion, status } = printed ?? {};
  if (apiVersion !== expectedVersion)
    throw failure(
      `exec plugin is configured to use API version ${expectedVersion}, plugin returned version ${apiVersion ?? ""}`,
    );
  if (status === undefined || status === null) throw failure("exec plugin didn't return a status field");
  const { token = "", clientCertificateData: certificate = "", clientKeyData: key = "" } = status;
  if (token === "" && certificate === "" && key === "")
    throw failure("exec plugin didn't return a token or cert/key pair");
  if ((certificate === "") !== (key === "")) throw failure("exec plugin returned only certificate or key, not both");
  return status;
}

function failure(cause: string): Error {
  return new Error(`getting credentials: ${cause}`);
}
