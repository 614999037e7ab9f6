import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

export interface RealShell extends AsyncDisposable {
  readonly run: (line: string) => Promise<{ readonly output: string; readonly exitCode: number }>;
}

/** Opens one bash with the functions of a file, in the sandbox of start-nodes.sh. Whatever it starts ends with it. */
export function openRealShell(functions: string = join(import.meta.dirname, "cluster.sh")): RealShell {
  const directory = mkdtempSync(join(tmpdir(), "workbook-incident-"));
  const file = join(directory, "line");
  const shell = spawn("bash", ["../start-nodes.sh", "shell.sh", functions], {
    cwd: import.meta.dirname,
    stdio: ["pipe", "pipe", "inherit"],
  });
  const exit = once(shell, "exit");
  const replies = createInterface(shell.stdout)[Symbol.asyncIterator]();
  return {
    async run(line) {
      writeFileSync(file, `${line}\n`);
      shell.stdin.write(`${file}\n`);
      const reply = await replies.next();
      if (reply.done === true) throw new Error(`The sandbox ended at \`${line}\`.`);
      return { output: readFileSync(`${file}.out`, "utf8").trimEnd(), exitCode: Number(reply.value) };
    },
    async [Symbol.asyncDispose]() {
      shell.stdin.end();
      await exit;
      rmSync(directory, { recursive: true });
    },
  };
}
