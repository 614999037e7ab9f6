// kubectl plugins on this machine's PATH. Follows kubectl pkg/cmd/cmd.go HandlePluginCommand and
// pkg/cmd/plugin/plugin.go.
import { spawnSync } from "node:child_process";
import { accessSync, constants, readdirSync } from "node:fs";
import { basename, delimiter, join } from "node:path";
import { findOnWindows, programLaunch, thisHost } from "../../platform/platform.ts";
import type { Terminal } from "../terminal.ts";

/** Returns the built-in command that the arguments name, or "". */
type CommandIn = (args: readonly string[]) => string;

/**
 * Runs the named plugin or `plugin list`, and returns the exit code. Returns undefined if kubectl itself must handle
 * the command.
 */
export function runPlugin(args: readonly string[], terminal: Terminal, commandIn: CommandIn): number | undefined {
  const flags = args.filter((word) => word.startsWith("-"));
  const isList = args[0] === "plugin" && args[1] === "list" && flags.every((word) => word === "--name-only");
  if (isList) return listPlugins(terminal, flags.length > 0, commandIn);
  const flag = args.findIndex((word) => word.startsWith("-"));
  const names = flag < 0 ? args : args.slice(0, flag);
  const builtInCommand = commandIn(names);
  if (builtInCommand !== "" && !(builtInCommand === "create" && names.length > 1)) return undefined;
  const host = thisHost(terminal.environment);
  for (let length = names.length; length > (builtInCommand === "" ? 0 : 1); length--) {
    const name = ["kubectl", ...names.slice(0, length).map((word) => word.replaceAll("-", "_"))].join("-");
    const paths = pathOf(terminal).map((directory) => join(directory, name));
    const plugin = host.isWindows ? findOnWindows(name, host) : paths.find(isExecutable);
    if (plugin === undefined) continue;
    const { environment: env, workingDirectory: cwd } = terminal;
    const launch = programLaunch([plugin, ...args.slice(length)], host);
    const result = spawnSync(launch.file, launch.args, { ...launch.options, stdio: "inherit", env, cwd });
    return result.status ?? 1;
  }
  return undefined;
}

function pathOf({ environment }: Terminal): readonly string[] {
  return [...new Set((environment["PATH"] ?? "").split(delimiter))].filter((directory) => directory.trim() !== "");
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

function listPlugins(terminal: Terminal, isNameOnly: boolean, commandIn: CommandIn): number {
  const plugins = pathOf(terminal).flatMap((directory) => pluginsIn(directory, terminal));
  if (plugins.length === 0) terminal.error("error: unable to find any kubectl plugins in your PATH\n");
  else terminal.out("The following compatible plugins are available:\n\n");
  const seen = new Map<string, string>();
  let count = 0;
  for (const file of plugins) {
    terminal.out(`${isNameOnly ? basename(file) : file}\n`);
    const builtInCommand = commandIn(basename(file).split("-").slice(1));
    for (const warning of warningsAbout(file, seen.get(basename(file)), builtInCommand)) {
      terminal.error(`  - ${warning}\n`);
      count++;
    }
    if (!seen.has(basename(file))) seen.set(basename(file), file);
  }
  if (count > 0)
    terminal.error(`error: ${count === 1 ? "one plugin warning was" : `${count} plugin warnings were`} found\n`);
  return plugins.length === 0 || count > 0 ? 1 : 0;
}

function pluginsIn(directory: string, terminal: Terminal): readonly string[] {
  try {
    const entries = readdirSync(directory, { withFileTypes: true });
    const plugins = entries.filter((entry) => !entry.isDirectory() && entry.name.startsWith("kubectl-"));
    return plugins.map(({ name }) => join(directory, name)).toSorted();
  } catch {
    const reason = `open ${directory}: no such file or directory`;
    terminal.error(`Unable to read directory ${JSON.stringify(directory)} from your PATH: ${reason}. Skipping...\n`);
    return [];
  }
}

function warningsAbout(file: string, earlierPlugin: string | undefined, builtInCommand: string): readonly string[] {
  const name = basename(file);
  return [
    ...(isExecutable(file) ? [] : [`warning: ${file} identified as a kubectl plugin, but it is not executable`]),
    ...(earlierPlugin === undefined
      ? []
      : [`warning: ${file} is overshadowed by a similarly named plugin: ${earlierPlugin}`]),
    ...(builtInCommand === "" ? [] : [`warning: ${name} overwrites existing command: "kubectl ${builtInCommand}"`]),
  ];
}
