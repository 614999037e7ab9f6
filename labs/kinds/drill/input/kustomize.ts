// Runs `kubectl kustomize` without a cluster, and records which files it opens.
import { type CommandAnswer, type CommandAsk, kubectl } from "@workbook/engine";
import { directoryOf, joinPath } from "./paths.ts";
import type { DrillInput } from "../report.ts";
import { inHome, type Output, outputOf, ROOT } from "../tools.ts";

/** The text of a file, the names in a directory, or undefined if there is neither. */
export type ReadPath = (path: string) => string | readonly string[] | undefined;

export interface Built {
  /** The kustomization file. */
  readonly file: string;
  readonly output: Output;
  /** The files that the build opened, in order. */
  readonly read: readonly string[];
}

export function buildKustomization(file: string, read: ReadPath): Built {
  const opened = new Set([file]);
  const printed = { stdout: "", stderr: "" };
  const answer = (ask: CommandAsk): CommandAnswer => {
    if (ask.kind === "print") printed[ask.to] += ask.text;
    if (ask.kind === "now") return { kind: "now", millis: 0 };
    if (ask.kind !== "read") return { kind: "done" };
    const full = `${joinPath(ask.path, "")}/`;
    if (!full.startsWith(ROOT)) return { kind: "missing" };
    const path = joinPath(file.startsWith("/") ? "/" : ".", full.slice(ROOT.length));
    const found = read(path);
    if (found === undefined) return { kind: "missing" };
    if (typeof found !== "string") return { kind: "file", text: "", entries: found };
    opened.add(path);
    return { kind: "file", text: found };
  };
  const argv = ["kubectl", "kustomize", joinPath(inHome(directoryOf(file)), "")];
  const command = kubectl({ argv, environment: {}, workingDirectory: "/", server: "" });
  let step = command.next();
  while (step.done !== true) step = command.next(answer(step.value));
  return { file, output: outputOf({ ...printed, exitCode: step.value }), read: [...opened] };
}

/** A file that was not read appears empty. */
export function readerOf({ files, unread = [] }: Pick<DrillInput, "files" | "unread">): ReadPath {
  const texts = new Map([...unread.map((path) => [path, ""] as const), ...Object.entries(files)]);
  const directories = new Map<string, Set<string>>();
  for (const file of texts.keys()) {
    const parts = file.split("/");
    for (const [index, name] of parts.entries()) {
      const directory = joinPath(parts.slice(0, index).join("/") || (file.startsWith("/") ? "/" : "."), "");
      directories.set(directory, (directories.get(directory) ?? new Set<string>()).add(name));
    }
  }
  return (path) => {
    const names = directories.get(path);
    return texts.get(path) ?? (names && [...names]);
  };
}
