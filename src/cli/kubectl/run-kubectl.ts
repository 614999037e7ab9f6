import { isatty } from "node:tty";
import { parseArgs } from "node:util";
import { clusterFlagIn, commandIn, kubectl as script, targetOf } from "@workbook/engine/kubectl";
import type { Target } from "../cluster-client/target.ts";
import { InvalidInput } from "../invalid.ts";
import type { Terminal } from "../terminal.ts";
import { cliText } from "../text.ts";
import { integerOption, SEED_MAX } from "../input/whole-number.ts";
import type { ClusterServer } from "./cluster-server.ts";
import { LocalCommandHost } from "./local-host.ts";
import { HttpServer } from "./http-server.ts";
import { runPlugin } from "./plugins.ts";

/** The file descriptor of standard input. */
const STDIN = 0;

/** The cluster of a command that names no server: that of a lab, or an empty one. */
export type MakeCluster = (lab: string | undefined, seed: number | undefined) => ClusterServer;

/**
 * Runs the workbook's kubectl and returns its exit code. Without `makeCluster`, returns undefined if neither a flag nor
 * KUBECONFIG names a server.
 */
export async function runKubectl(
  args: readonly string[],
  terminal: Terminal,
  makeCluster: MakeCluster,
): Promise<number>;
export async function runKubectl(args: readonly string[], terminal: Terminal): Promise<number | undefined>;
export async function runKubectl(
  args: readonly string[],
  terminal: Terminal,
  makeCluster?: MakeCluster,
): Promise<number | undefined> {
  const end = endOfWorkbookOptions(args);
  const { values } = parseArgs({ args: args.slice(0, end), options: OPTIONS });
  if (values.server !== undefined && values.lab !== undefined)
    throw new InvalidInput(cliText.excludesLab({ flag: "server" }));
  const kubectlArgs = args.slice(args[end] === "--" ? end + 1 : end);
  const exitCode = runPlugin(kubectlArgs, terminal, commandIn);
  if (exitCode !== undefined) return exitCode;
  const environment = environmentOf(terminal);
  const flag = clusterFlagIn(kubectlArgs);
  if (flag !== undefined && values.lab !== undefined) throw new InvalidInput(cliText.excludesLab({ flag }));
  const url = values.server;
  const seed = integerOption("--seed", values.seed, { from: 0, to: SEED_MAX });
  const isConfigured = values.lab === undefined && (flag !== undefined || (environment["KUBECONFIG"] ?? "") !== "");
  const isServed = url !== undefined || isConfigured;
  const cluster = isServed ? new HttpServer(url, terminal) : makeCluster?.(values.lab, seed);
  if (cluster === undefined) return undefined;
  const host = new LocalCommandHost(terminal, cluster);
  try {
    const invocation = {
      argv: ["kubectl", ...kubectlArgs],
      environment,
      workingDirectory: terminal.workingDirectory,
      hasTerminal: isatty(STDIN),
      usesNetwork: isServed,
      server: url ?? (isConfigured ? "" : "https://127.0.0.1:6443"),
    };
    return await host.run(script(invocation));
  } finally {
    cluster.close();
  }
}

/** The server and credentials of a kubeconfig's current context, read exactly as `workbook kubectl` reads them. */
export async function targetIn(kubeconfig: string, terminal: Terminal): Promise<Target> {
  const invocation = {
    argv: ["kubectl", `--kubeconfig=${kubeconfig}`],
    environment: environmentOf(terminal),
    workingDirectory: terminal.workingDirectory,
    hasTerminal: isatty(STDIN),
    usesNetwork: true,
    server: "",
  };
  const found = await new LocalCommandHost(terminal, new HttpServer(undefined, terminal)).run(targetOf(invocation));
  if (typeof found === "string") throw new InvalidInput(found, { file: kubeconfig });
  if (found.access?.configuredServer === "") throw new InvalidInput(cliText.noCurrentContext(), { file: kubeconfig });
  return found;
}

function environmentOf({ environment }: Terminal): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(environment).map(([name, value]) => [name, value ?? ""]));
}

const OPTIONS = { server: { type: "string" }, lab: { type: "string" }, seed: { type: "string" } } as const;

/**
 * Returns the index of the first argument that is not one of `OPTIONS`. It and the rest belong to kubectl, after an
 * optional `--`.
 */
function endOfWorkbookOptions(args: readonly string[]): number {
  let index = 0;
  for (let word = args[0]; word !== undefined; word = args[index]) {
    const [name, value] = word.split("=");
    if (!name.startsWith("--") || !Object.hasOwn(OPTIONS, name.slice(2))) break;
    index += value === undefined ? 2 : 1;
  }
  return index;
}
