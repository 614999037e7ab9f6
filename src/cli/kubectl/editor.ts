import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import type { CommandAnswer } from "@workbook/engine";
import type { Terminal } from "../terminal.ts";

const EDITOR = "vi";

/** Opens KUBE_EDITOR, or EDITOR, on the text in a file of that name. */
export function edit(path: string, text: string, { environment }: Terminal): CommandAnswer {
  const folder = mkdtempSync(join(tmpdir(), "workbook-edit-"));
  try {
    const place = join(folder, basename(path));
    writeFileSync(place, text);
    const editor = environment["KUBE_EDITOR"] || environment["EDITOR"] || EDITOR;
    const ended = launch(editor, place);
    if (ended.error !== undefined) return { kind: "unreachable", message: `unable to launch the editor "${editor}"` };
    return ended.status === 0 ? { kind: "file", text: readFileSync(place, "utf8") } : { kind: "missing" };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Only an editor with quotes needs a shell. Source: kubectl pkg/cmd/util/editor/editor.go defaultEnvEditor. */
function launch(editor: string, place: string): ReturnType<typeof spawnSync> {
  const options = { stdio: "inherit" } as const;
  if (/["'\\]/.test(editor)) return spawnSync("/bin/sh", ["-c", `${editor} "$1"`, "sh", place], options);
  const [program = EDITOR, ...words] = editor.split(" ");
  return spawnSync(program, [...words, place], options);
}
