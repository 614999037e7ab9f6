// The table of shell lines that the recorder and the test share.
import { readFileSync } from "node:fs";

export const SHELLS = ["bash", "ash", "dash"] as const;
export type RealShell = (typeof SHELLS)[number];

/** Standard output, the exit code, and whether anything went to standard error. */
export type Result = readonly [stdout: string, code: number, hasErrors: boolean];

export const RECORDINGS: URL = new URL("recordings.json", import.meta.url);

/** The files that every line starts with. */
export const SET_UP = String.raw`mkdir -p d/sub; printf 'pear\napple\nfig\napple\n' > a.txt; printf 'one\ntwo\n' > b.txt; : > empty; echo logged > d/sub/x.log; echo h > d/.hidden; printf 'root:x:0\nada:x:1000\nweb:x:33\n' > users`;

export const ROWS: readonly { readonly line: string; readonly skipped: readonly string[] }[] = readFileSync(
  new URL("lines.txt", import.meta.url),
  "utf8",
)
  .split("\n")
  .filter((row) => row !== "" && !row.startsWith("#"))
  .map((row) => {
    const [head = "", names = ""] = /^\[(-[-a-z ]+)\] /.exec(row) ?? [];
    return { line: row.slice(head.length), skipped: names.match(/\w+/g) ?? [] };
  });
