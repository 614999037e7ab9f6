// Runs the real program at a pseudo-terminal of 80 by 24, which `script` provides.
import { spawn, spawnSync } from "node:child_process";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { stripVTControlCharacters } from "node:util";
import { expect, onTestFinished } from "vitest";
import { ROOT } from "../../src/cli/root.ts";

export const PROGRAM = join(ROOT, "src/cli/bin.mjs");
export const hasTerminals = spawnSync("script", ["--version"]).status === 0;
const environment = () => ({
  ...process.env,
  PATH: `${join(process.execPath, "..")}:${process.env["PATH"]}`,
  NO_COLOR: "1",
});

export const bash = (script: string, cwd: string, more = {}) =>
  spawnSync("bash", ["-c", script], { cwd, env: { ...environment(), ...more }, encoding: "utf8" });

/** Only a program that hangs takes this long. */
const SILENCE_MILLIS_MAX = 180_000;
export const PROMPT = /(?:^|[\r\n])(?:\S*\$|\S*#|\/ #) \r?$/;

export function launch(program: string, args: readonly string[], cwd: string) {
  const child = spawn(program, args, { cwd, env: { ...environment(), SHELL: "/bin/sh", TERM: "xterm" } });
  onTestFinished(() => void child.kill());
  let unread = "";
  let all = "";
  child.stdout.setEncoding("utf8").on("data", (chunk: string) => {
    unread += chunk;
    all += chunk;
  });
  const exited = new Promise((resolve) => child.on("close", resolve));
  /** Acts, and resolves to what is printed from then until the pattern matches. */
  const after = async (action: string | (() => void), pattern: RegExp): Promise<string> => {
    unread = "";
    if (typeof action === "string") child.stdin.write(action);
    else action();
    const deadline = performance.now() + SILENCE_MILLIS_MAX;
    while (!pattern.test(stripVTControlCharacters(unread)) && performance.now() < deadline) await wait(20);
    expect(stripVTControlCharacters(unread)).toMatch(pattern);
    return stripVTControlCharacters(unread);
  };
  return { after, exited, all: () => all };
}

/** `stty` afterwards shows whether the terminal was restored. The trap lets the shell outlive a Ctrl+C. */
export function openTerminal(cwd: string, words = "play") {
  const command = `trap : INT; tty; stty cols 80 rows 24; node "${PROGRAM}" ${words}; echo "code $?"; stty -a`;
  return launch("script", ["-qfec", command, "/dev/null"], cwd);
}

export type Session = ReturnType<typeof openTerminal>;

/** Types a line, and resolves to what is printed until the next prompt. */
export const enter = ({ after }: Session, line: string) =>
  after(`${line.replaceAll("\n", "\r")}\r`, new RegExp(`\\n[^]*${PROMPT.source}`));
