import { closeSync, lstatSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { InvalidInput } from "../invalid.ts";
import { shellWord } from "../output/printable.ts";
import { withWriteError, writeWhole } from "../output/write-whole.ts";
import type { Terminal } from "../terminal.ts";
import { cliText } from "../text.ts";
import { kubeconfigFor, type UpdatedKubeconfig, withServer } from "./kubeconfig-entries.ts";

/** The file in which kubectl finds a served cluster. */
export interface KubeconfigFile {
  /** Returns the path. */
  readonly write: (server: string) => string;
  /** Removes the file if it is a temporary one. */
  readonly close: () => void;
}

export function openKubeconfig(name: string | undefined, terminal: Terminal): KubeconfigFile {
  const named = name === undefined ? undefined : resolve(terminal.workingDirectory, name);
  // Refuses an unsuitable file before the cluster boots.
  if (named !== undefined) withWriteError(named, () => updatedContents(named, "https://127.0.0.1"));
  let directory: string | undefined;
  return {
    write: (server) => {
      if (named === undefined) directory = mkdtempSync(join(tmpdir(), "workbook-"));
      const path = named ?? join(directory ?? "", "kubeconfig");
      const { contextToUse } = withWriteError(path, () => update(path, server));
      if (contextToUse !== undefined) {
        const advice =
          contextToUse === "" ? cliText.addContext() : cliText.useContext({ context: shellWord(contextToUse) });
        terminal.error(`${advice}\n`);
      }
      return path;
    },
    close: () => {
      if (directory !== undefined) rmSync(directory, { recursive: true, force: true });
    },
  };
}

/** Replaces the file in one step while holding kubectl's lock file, so that no reader sees half of it and no other writer's change is lost. */
function update(path: string, server: string): UpdatedKubeconfig {
  mkdirSync(dirname(path), { recursive: true });
  const lock = `${path}.lock`;
  if (lstatSync(lock, { throwIfNoEntry: false }) !== undefined)
    throw new InvalidInput(cliText.kubeconfigLocked(), { file: lock });
  closeSync(openSync(lock, "wx"));
  try {
    const next = updatedContents(path, server);
    writeWhole(path, next.text, { mode: 0o600 });
    return next;
  } finally {
    rmSync(lock, { force: true });
  }
}

function updatedContents(path: string, server: string): UpdatedKubeconfig {
  const status = statSync(path, { throwIfNoEntry: false });
  if (status !== undefined && !status.isFile() && !status.isDirectory())
    throw new InvalidInput(cliText.kubeconfigNotRegular(), { file: path });
  const text = status === undefined ? "" : readFileSync(path, "utf8");
  const next = text.trim() === "" ? { text: kubeconfigFor(server) } : withServer(text, server);
  if (next !== undefined) return next;
  throw new InvalidInput(cliText.kubeconfigForeign(), {
    file: path,
  });
}
