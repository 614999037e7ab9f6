// `node test/bench/package-size.ts DIRECTORY`: the size of an installed package, with and without its translations.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { languages } from "../../src/translations/languages.ts";

/** In bytes. A file belongs to a translation if its path names the language, or if only that language's pages need it. */
export function packageSize(directory: string): { readonly whole: number; readonly english: number } {
  const neededBy = (base: string): readonly string[] => {
    const list = readFileSync(join(directory, "build", base, "offline.json"), "utf8");
    return (JSON.parse(list) as { readonly urls: readonly string[] }).urls.map((url) => `build${url}`);
  };
  const translated = new Set(languages().flatMap(neededBy));
  for (const path of neededBy("")) translated.delete(path);
  const isEnglish = (path: string): boolean =>
    !translated.has(path.replace(/\.br$/, "")) && !languages().some((language) => path.includes(language));
  const paths = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(directory, join(entry.parentPath, entry.name)).replaceAll(sep, "/"));
  const sizeOf = (files: readonly string[]): number =>
    files.reduce((sum, path) => sum + statSync(join(directory, path)).size, 0);
  return { whole: sizeOf(paths), english: sizeOf(paths.filter(isEnglish)) };
}

if (import.meta.main) {
  const { whole, english } = packageSize(process.argv[2] ?? "node_modules/kube-workbook");
  const [all, without] = [whole, english].map((bytes) => (bytes / 2 ** 20).toFixed(1));
  console.log(`${all} MiB, and ${without} MiB without translations: ${(whole / english).toFixed(2)} times as much`);
}
