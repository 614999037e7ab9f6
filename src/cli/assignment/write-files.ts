import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { utf8 } from "@workbook/engine";
import { InvalidInput } from "../invalid.ts";
import { systemErrorMessage } from "../output/system-error.ts";
import { cliText } from "../text.ts";

export type Files = Readonly<Record<string, string>>;

/** Writes files below a directory. If one of them exists already, none is written. */
export function writeNewFiles(path: string, files: Files): void {
  const file = Object.keys(files)
    .map((name) => join(path, name))
    .find((target) => existsSync(target));
  if (file !== undefined) throw new InvalidInput(cliText.existsAlready(), { file });
  try {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(path, name)), { recursive: true });
      writeFileSync(join(path, name), Uint8Array.from(utf8(text)), {
        flag: "wx",
        mode: name.endsWith(".sh") ? 0o755 : 0o644,
      });
    }
  } catch (error) {
    throw new InvalidInput(cliText.cannotWrite({ cause: systemErrorMessage(error) }), { file: path });
  }
}
