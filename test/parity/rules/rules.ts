/** Reads the tables of `test/parity/rules`. */
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { KubernetesObject } from "../../../engine/api/object.ts";

/**
 * A block: `# name`, `Kind {…}`, perhaps `PATCH type [/subresource] {…}`, then the code, the message, `C` with the fields of its causes, `W` for each warning, and `= path value`
 * for what must stand at a place of the object.
 */
export interface Rule {
  readonly name: string;
  readonly object: KubernetesObject;
  readonly patch: Patch | undefined;
  readonly expected: string;
}

interface Patch {
  readonly type: string;
  readonly subresource: string;
  readonly body: unknown;
}

const directory = fileURLToPath(new URL(".", import.meta.url));

export const ruleFiles: readonly string[] = readdirSync(directory).filter((name) => name.endsWith(".txt"));

export function rulesIn(file: string): readonly Rule[] {
  return readFileSync(`${directory}/${file}`, "utf8")
    .split("\n\n")
    .flatMap((block) => {
      const [title = "", objectLine = "", ...rest] = block.trim().split("\n");
      if (!title.startsWith("# ")) return [];
      const isPatch = rest[0]?.startsWith("PATCH ") === true;
      return [
        {
          name: title.slice(2),
          object: JSON.parse(objectLine.slice(objectLine.indexOf(" ") + 1)) as KubernetesObject,
          patch: isPatch ? patchOf(rest[0] ?? "") : undefined,
          expected: rest.slice(isPatch ? 1 : 0).join("\n"),
        },
      ];
    });
}

function patchOf(line: string): Patch {
  const [, type = "", subresource = "", body = ""] = /^PATCH (\S+) (?:(\/\S+) )?(.*)$/.exec(line) ?? [];
  return { type, subresource, body: JSON.parse(body) as unknown };
}
