import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { onTestFinished } from "vitest";

type Files = Readonly<Record<string, string | Uint8Array>>;

/** A directory that lasts until the test ends. */
export function directoryWith(files: Files): string {
  const root = createDirectory(files);
  onTestFinished(() => rmSync(root, { recursive: true }));
  return root;
}

/** A directory that the caller must remove. */
export function createDirectory(files: Files): string {
  const root = realpathSync(mkdtempSync(join(tmpdir(), "workbook-files-")));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content);
  }
  return root;
}
