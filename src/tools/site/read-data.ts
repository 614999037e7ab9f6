// Replaces src/ui/loading/fetch-data.ts while the static pages are rendered.
import address from "@generated/workbook/default/data-address.json";
import directory from "@generated/workbook/default/data-directory.json";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { withCommonText } from "../../ui/loading/common-text.ts";

export function fetchData(name: string): Promise<unknown> {
  return withCommonText(name, readData);
}

async function readData(name: string): Promise<unknown> {
  const { hashes } = address as { readonly hashes: Record<string, string> };
  const file = `${name}.${hashes[name.slice(0, name.indexOf("-"))]}.json`;
  return JSON.parse(await readFile(join(directory as string, file), "utf8"));
}
