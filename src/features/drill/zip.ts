// It has the code that packs archives, so load it on demand.
import { utf8 } from "@workbook/engine";
import { zipSync } from "fflate";

export function zipOf(directory: string, files: Readonly<Record<string, string>>): Uint8Array<ArrayBuffer> {
  const entries = Object.entries(files).map(([path, text]) => [`${directory}/${path}`, Uint8Array.from(utf8(text))]);
  return Uint8Array.from(zipSync(Object.fromEntries(entries)));
}
