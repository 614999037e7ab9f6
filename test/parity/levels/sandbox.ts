import { join } from "node:path";
import { openRealShell, type RealShell } from "../incidents/sandbox.ts";

interface Sandbox {
  /** Replaces the previous cluster. Its machines are always new, but its control plane may be the previous one, emptied. */
  readonly build: (cluster: readonly string[]) => Promise<RealShell>;
  readonly close: () => Promise<void>;
}

const CONTROL_PLANE = new Set(["network", "registry", "start_control_plane"]);
/** The commands that `remove_nodes` undoes. */
const REMOVABLE = /^(?:start_node|route_pod_cidrs|join_node|await_nodes|pull)\b/;

export function openSandbox(print?: (text: string) => void): Sandbox {
  let shell: RealShell | undefined;
  let isReusable = false;
  const close = async (): Promise<void> => {
    await shell?.[Symbol.asyncDispose]();
    shell = undefined;
  };
  const build: Sandbox["build"] = async (cluster) => {
    const own = cluster.filter((line) => !CONTROL_PLANE.has(line));
    const hasControlPlane = cluster.includes("start_control_plane");
    if (!isReusable || !hasControlPlane) await close();
    const lines = shell === undefined ? cluster : ["remove_nodes", ...own];
    shell ??= printing(openRealShell(join(import.meta.dirname, "cluster.sh")), print);
    isReusable = hasControlPlane && own.every((line) => REMOVABLE.test(line));
    await runAll(shell, lines);
    return shell;
  };
  return { build, close };
}

export async function runAll(shell: RealShell, lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    const { output, exitCode } = await shell.run(line);
    if (exitCode !== 0) throw new Error(`\`${line}\` exited with ${exitCode}:\n${output}`);
  }
}

function printing(shell: RealShell, print?: (text: string) => void): RealShell {
  const run: RealShell["run"] = async (line) => {
    print?.(`$ ${line}`);
    const result = await shell.run(line);
    if (result.output !== "") print?.(result.output);
    return result;
  };
  return { ...shell, run };
}
