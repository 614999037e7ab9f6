// Prints the built site's top three results for each line of a file.
import { readFileSync } from "node:fs";
import { findPages } from "../../src/features/book/search/find-pages.ts";
import { fetchBuilt, indexAt } from "./built-index.ts";

const [file, language = "en"] = process.argv.slice(2);
if (file === undefined) {
  console.error("Usage: node test/search/run.ts FILE [LANGUAGE]");
  process.exit(2);
}
Object.assign(globalThis, { fetch: fetchBuilt });
const index = await indexAt(language === "en" ? "/" : `/${language}/`);
for (const query of readFileSync(file, "utf8").match(/\S.*/g) ?? []) {
  console.log(`\n${query}`);
  for (const [at, { url, excerpt }] of (await findPages(index, query)).slice(0, 3).entries())
    console.log(`  ${at + 1}. ${url}\n     ${excerpt.join("")}`);
}
