import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import type { CommandAnswer } from "@workbook/engine";
import { writeAtomically } from "../../disk/files.ts";
import { defaultEditor, editorLaunch, thisHost } from "../../platform/platform.ts";
import type { Terminal } from "../terminal.ts";

export const EDITOR: string = defaultEditor(thisHost());

/** Opens KUBE_EDITOR, or EDITOR, on the text in a file of that name. */
export function edit(path: string, text: string, { environment }: Terminal): CommandAnswer {
  const directory = mkdtempSync(join(tmpdir(), "workbook-edit-"));
  try {
    const file = join(directory, basename(path));
    writeAtomically(file, text);
    const editor = environment["KUBE_EDITOR"] || environment["EDITOR"] || EDITOR;
    const result = launch(editor, file);
    if (result.error !== undefined) return { kind: "unreachable", message: `unable to launch the editor "${editor}"` };
    return result.status === 0 ? { kind: "file", text: readFileSync(file, "utf8") } : { kind: "missing" };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Opens a file in an editor, which is a command line, and waits until it exits. */
export function launch(editor: string, file: string): ReturnType<typeof spawnSync> {
  const { file: program, args, options } = editorLaunch({ editor, file }, thisHost());
  return spawnSync(program, args, { ...options, stdio: "inherit" });
}

interface Opening {
  readonly editor: string;
  readonly file: string;
}

// cspell:ignore emacsclient gedit subl
const TAKES_PLUS = /^(?:vi|[gmn]?vim|nano|pico|emacs|emacsclient|micro|kak|joe|gedit)$/;
const TAKES_GOTO = /^(?:code|code-insiders|codium|cursor)$/;
const TAKES_SUFFIX = /^(?:hx|subl|zed)$/;

/** Adds a line to open the file at. An editor that is not known to take one gets none, because it would take it for a file. */
export function atLine({ editor, file }: Opening, line: number | undefined): Opening {
  const [program = ""] = /"[^"]*"|'[^']*'|\S+/.exec(editor) ?? [];
  const name = program.replaceAll(/^.*[\\/]|["']|\.(?:exe|cmd)(?=["']?$)/gi, "").toLowerCase();
  if (line === undefined || /\s--(?:\s|$)/.test(editor)) return { editor, file };
  if (TAKES_PLUS.test(name)) return { editor: `${editor} +${line}`, file };
  if (TAKES_GOTO.test(name)) return { editor: `${editor} --goto`, file: `${file}:${line}` };
  return { editor, file: TAKES_SUFFIX.test(name) ? `${file}:${line}` : file };
}
