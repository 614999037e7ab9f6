import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";

interface ManualPage {
  /** The document's id in Docusaurus, such as `guide/install`. */
  readonly id: string;
  readonly text: string;
}

/** The pages of the user manual, in English. */
export function readManual(siteDir: string): readonly ManualPage[] {
  const directory = join(siteDir, "docs/guide");
  return readdirSync(directory)
    .filter((file) => file.endsWith(".md"))
    .toSorted()
    .map((file) => {
      const id = `guide/${basename(file, ".md")}`;
      const text = readFileSync(join(directory, file), "utf8");
      return { id, text };
    });
}
