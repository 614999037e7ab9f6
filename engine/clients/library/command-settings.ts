import { API_SERVER_NAMES, ENDPOINT_NAME, type HostNames, hostProblem } from "../../api/x509/host-names.ts";
import type { Address } from "../../foundations/kernel/process.ts";
import type { SortedMap } from "../../foundations/kernel/sorted-map.ts";
import type { CallPlace, ShellMemory } from "./command.ts";
import type { FileTimes } from "./file-times.ts";
import type { Manuals } from "./manuals.ts";
import type { Caller } from "../../api-client/requests.ts";

/** A server that a command can reach by URL. */
export interface NamedServer {
  readonly url: string;
  readonly address: Address;
  /** The `kubectl port-forward` that owns this port, its stream, and the port of the Pod. */
  readonly tunnel?: {
    readonly owner: Address;
    readonly stream: number;
    readonly port: number;
  };
}

/** The settings of the process that runs one command line. */
export interface CommandSettings {
  readonly line: string;
  /** This command's machine and number. The `reserved` numbers just below it are for its jobs. */
  readonly own?: { readonly machine: string; readonly command: number; readonly reserved: number };
  readonly environment: Readonly<Record<string, string>>;
  readonly workingDirectory: string;
  /** The shell state that earlier command lines left. */
  readonly memory?: ShellMemory;
  /** The command lines typed so far, including this one. Set only if this one uses the history. */
  readonly history?: readonly string[];
  readonly files: SortedMap<string, string>;
  readonly fileTimes?: FileTimes;
  /** How many writes of each command `files` includes, by the command's number: see shared-files.ts. */
  readonly appliedWrites?: Readonly<Record<number, number>>;
  /** The numbers of the running commands that use the same files. */
  readonly peers?: readonly number[];
  readonly manuals?: Manuals | undefined;
  /** What the learner's editor saves, for commands that open one; `undefined` leaves the text as it is. */
  readonly edited?: string;
  readonly server: Address;
  /** Other servers, by their kubeconfig URL, and the local ports that are listening. */
  readonly servers?: readonly NamedServer[];
  /** The job number, if the command line runs in the background. */
  readonly job?: number;
  /** Go's crypto/tls error, if clients do not trust the API server's certificate. */
  readonly serverCertificateError?: string;
  /** Whether that is only because the certificate lacks the server's address. */
  readonly isOnlyNameWrong?: boolean;
  /** The names in the API server's certificate; those that kubeadm gives it when absent. */
  readonly certified?: HostNames;
  readonly caller: Caller;
  /** Without credentials of its own, a request has no identity instead of the caller's. */
  readonly isAnonymous?: true;
  /** Servers that a command may call; none when absent. */
  readonly calls?: readonly CallPlace[];
}

const SERVER_SETTINGS = [
  "server",
  "servers",
  "serverCertificateError",
  "isOnlyNameWrong",
  "certified",
  "caller",
  "isAnonymous",
  "calls",
] as const;

/** The settings that say which servers a command reaches, and as whom. */
export type KnownServers = Pick<CommandSettings, (typeof SERVER_SETTINGS)[number]>;

export function knownServersOf(settings: CommandSettings): KnownServers {
  const present = SERVER_SETTINGS.filter((name) => name in settings);
  return Object.fromEntries(present.map((name) => [name, settings[name]])) as KnownServers;
}

/** Why a client rejects the API server's certificate, if it does. `serverName` is the client's `tls-server-name`. */
export function certificateRejection(
  { serverCertificateError, certified: known, isOnlyNameWrong }: CommandSettings,
  {
    to = "",
    certified = known,
    serverName = to.includes(`//${ENDPOINT_NAME}:`) ? ENDPOINT_NAME : undefined,
  }: { readonly to?: string; readonly serverName?: string; readonly certified?: HostNames },
): string | undefined {
  if (serverName === undefined) return serverCertificateError;
  const defaultNames = {
    hosts: ["control-plane", ...API_SERVER_NAMES],
    addresses: ["10.96.0.1", ...(/\d+(?:\.\d+){3}/.exec(to) ?? [])],
  };
  const problem = hostProblem(certified ?? defaultNames, serverName);
  if (problem !== undefined) return `tls: failed to verify certificate: x509: ${problem}`;
  return isOnlyNameWrong === true ? undefined : serverCertificateError;
}
