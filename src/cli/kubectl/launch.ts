import { rmSync } from "node:fs";
import { spawnSync } from "node:child_process";
import { dirname } from "node:path";
import type { CommandAnswer, CommandAsk } from "@workbook/engine";
import { writeAtomically } from "../../disk/files.ts";
import { programLaunch, thisHost } from "../../platform/platform.ts";
import type { Terminal } from "../terminal.ts";

/** Writes temporary files, runs a program, and removes the files' directories. */
export function launch(
  { words, files }: Extract<CommandAsk, { readonly kind: "launch" }>,
  { environment, workingDirectory: cwd }: Terminal,
): CommandAnswer {
  const directories = new Set(files.map(([path]) => dirname(path)));
  try {
    for (const [path, text] of files) writeAtomically(path, text);
    const { file, args, options } = programLaunch(words, thisHost(environment));
    const stdio = ["inherit", "pipe", "pipe"] as const;
    const result = spawnSync(file, args, { ...options, cwd, env: environment, encoding: "utf8", stdio: [...stdio] });
    if (result.error !== undefined) return { kind: "missing" };
    return { kind: "ended", stdout: result.stdout, stderr: result.stderr, exitCode: result.status ?? 1 };
  } finally {
    for (const directory of directories) rmSync(directory, { recursive: true, force: true });
  }
}
