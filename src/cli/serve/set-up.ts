import { readFileSync } from "node:fs";
import { exec, type World } from "@workbook/engine";
import { InvalidInput } from "../invalid.ts";
import { systemErrorMessage } from "../output/system-error.ts";
import { cliText } from "../text.ts";

/** Runs the script of `workbook serve --set-up` in the simulated terminal. It stops at the first command that fails. */
export function afterSetUp(world: World, file: string | undefined): World {
  if (file === undefined) return world;
  const result = exec(world, `set -e; ${scriptIn(file)}\nset +e`);
  if (result.exitCode === 0) return result.world;
  throw new InvalidInput(cliText.setUpFailed({ exitCode: result.exitCode, output: result.stderr.trim() }), { file });
}

function scriptIn(file: string): string {
  try {
    return readFileSync(file, "utf8")
      .replace(/^\uFEFF/, "")
      .replaceAll("\r\n", "\n");
  } catch (error) {
    throw new InvalidInput(systemErrorMessage(error), { file });
  }
}
