// Which languages the site is built in, and where each finds its sources.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Edition, openEdition } from "../../translations/edition.ts";
import { languages } from "../../translations/languages.ts";
import { findSources } from "../../translations/sources.ts";
import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import type book from "../../text/en/book.json";
import type claims from "../../features/book/text/en/claims.json";
import type frame from "../../text/en/frame.json";
import type incidents from "../../features/incident/text/en/incidents.json";
import type playground from "../../features/playground/text/en/playground.json";

/** Those that `SITE_LANGUAGES` lists, or all. The first is at the base URL, and each other one in a directory of its name. */
export function siteLanguages(setting: string = process.env["SITE_LANGUAGES"] ?? ""): readonly [string, ...string[]] {
  const known = ["en", ...languages()];
  const [first = "en", ...others] =
    setting.trim() === "" ? known : new Set(setting.split(",").map((name) => name.trim()));
  const unknown = [first, ...others].find((name) => !known.includes(name));
  if (unknown !== undefined)
    throw new Error(`SITE_LANGUAGES has the unknown language "${unknown}"; the languages are ${known.join(", ")}`);
  return [first, ...others];
}

/** Docusaurus loads the configuration and the sidebars again for each language that it builds. */
export function currentLanguage(): string {
  const all = siteLanguages();
  return all.find((language) => language === process.env["DOCUSAURUS_CURRENT_LOCALE"]) ?? all[0];
}

/** The directory that has the site's sources in a language, each under the path of its English file. */
export function sourceDirOf(root: string, language: string): string {
  return language === "en" ? root : join(root, ".cache/i18n", language);
}

/** The pages, and the data that the page's code imports. The labs' own texts reach the page in their cards. */
const SITE_SOURCE = /^(?:docs|engine)\/|^src\/(?!cli|translations)|^labs\/.*\.json$/;

function sitePaths(root: string): readonly string[] {
  return findSources(root).flatMap(({ path }) => (SITE_SOURCE.test(path) ? [path] : []));
}

/** Makes the bundler take the translation of each JSON file that the page imports. */
export function catalogAliases(root: string, language: string): Readonly<Record<string, string>> {
  const paths = language === "en" ? [] : sitePaths(root).filter((path) => path.endsWith(".json"));
  return Object.fromEntries(paths.map((path) => [join(root, path), join(sourceDirOf(root, language), path)]));
}

/** Fills `sourceDirOf`. An unchanged file is left alone, so that the bundler's cache and watcher skip it. */
export function writeSources(root: string, language: string): void {
  if (language === "en") return;
  const directory = sourceDirOf(root, language);
  const edition = openEdition(root, language);
  const paths = sitePaths(root);
  for (const path of paths) {
    const file = join(directory, path);
    const text = withNotices(edition, path);
    if (existsSync(file) && readFileSync(file, "utf8") === text) continue;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  const wanted = new Set(paths.map((path) => join(directory, path)));
  for (const entry of readdirSync(directory, { recursive: true, withFileTypes: true }))
    if (entry.isFile() && !wanted.has(join(entry.parentPath, entry.name)))
      rmSync(join(entry.parentPath, entry.name), { force: true });
}

/** For each file of entries: its list, the field that names an entry, and the text that can take the notice. */
const ENTRIES: Readonly<Record<string, readonly [list: string, name: string, text: string]>> = {
  "docs/glossary.json": ["terms", "term", "meaning"],
  "docs/claims.json": ["claims", "id", "correction"],
};

/** The localized file, in which each entry that remains partly in English says so. A page has its notices already. */
export function withNotices({ localize, notice }: Edition, path: string): string {
  const { text, fallbacks } = localize(path);
  const [list, name = "", field = ""] = ENTRIES[path] ?? [];
  if (list === undefined) return text;
  const data = JSON.parse(text) as Record<string, Record<string, string>[]>;
  for (const entry of data[list] ?? [])
    if (fallbacks.some((key) => key.startsWith(`${list}.${entry[name]}.`))) entry[field] += ` ${notice}`;
  return JSON.stringify(data);
}

interface Catalogs {
  readonly book: typeof book;
  readonly claims: typeof claims;
  readonly frame: typeof frame;
  readonly incidents: typeof incidents;
  readonly playground: typeof playground;
}

const HOMES: Readonly<Record<keyof Catalogs, string>> = {
  book: "src",
  claims: "src/features/book",
  frame: "src",
  incidents: "src/features/incident",
  playground: "src/features/playground",
};

/** A catalog for the build's own code, which writes every language in one process and therefore cannot import it. */
export function readCatalog<Name extends keyof Catalogs>(sourceDir: string, name: Name): TextCatalog<Catalogs[Name]> {
  return textCatalog(
    JSON.parse(readFileSync(join(sourceDir, HOMES[name], `text/en/${name}.json`), "utf8")) as Catalogs[Name],
  );
}
