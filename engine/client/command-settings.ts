import { API_SERVER_NAMES, type HostNames, hostProblem } from "../api/x509/host-names.ts";
import type { Address } from "../kernel/process.ts";
import type { SortedMap } from "../kernel/sorted-map.ts";
import type { CallPlace, ShellMemory } from "./command.ts";
import type { FileTimes } from "./file-times.ts";
import type { Manuals } from "./manuals.ts";
import type { Caller } from "./requests.ts";

/** A server that a command may mean, by the URL that it gives it. */
export interface NamedServer {
  readonly url: string;
  readonly address: Address;
  /** What stands before every path that is asked for there. */
  readonly below?: string;
}

/** How a command-host process is started. */
export interface CommandSettings {
  readonly line: string;
  /** Its machine and number, and how many numbers before its own are reserved for its jobs. */
  readonly own?: { readonly machine: string; readonly command: number; readonly reserved: number };
  readonly environment: Readonly<Record<string, string>>;
  readonly workingDirectory: string;
  /** What the lines before have left. */
  readonly memory?: ShellMemory;
  /** The lines typed so far, this one too; absent where it does not ask for them. */
  readonly history?: readonly string[];
  readonly files: SortedMap<string, string>;
  readonly fileTimes?: FileTimes;
  readonly manuals?: Manuals | undefined;
  /** What the learner's editor saves, for commands that open one; `undefined` leaves the text as it is. */
  readonly edited?: string;
  readonly server: Address;
  /** Servers that a command may mean instead, by the URL that a kubeconfig gives them, and ports of this machine that are served; none when absent. */
  readonly servers?: readonly NamedServer[];
  /** The number of the job, for a line that runs beside the prompt: `LINE &`. */
  readonly job?: number;
  /** Why no client believes the API server, in the words of Go's crypto/tls; absent where all do. */
  readonly distrust?: string;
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

/** Why a client rejects the API server's certificate, if it does. `serverName` is the client's `tls-server-name`. */
export function rejection(
  { distrust, certified, isOnlyNameWrong }: CommandSettings,
  { to = "", serverName }: { readonly to?: string; readonly serverName?: string },
): string | undefined {
  if (serverName === undefined) return distrust;
  const usual = {
    hosts: ["control-plane", ...API_SERVER_NAMES],
    addresses: ["10.96.0.1", ...(/\d+(?:\.\d+){3}/.exec(to) ?? [])],
  };
  const problem = hostProblem(certified ?? usual, serverName);
  if (problem !== undefined) return `tls: failed to verify certificate: x509: ${problem}`;
  return isOnlyNameWrong === true ? undefined : distrust;
}
