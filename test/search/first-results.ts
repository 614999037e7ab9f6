// Prints how many symptoms of explanations.yaml have a section that explains them as the built site's first result.
import { findPages } from "../../src/features/book/search/find-pages.ts";
import { fetchBuilt, indexAt } from "./built-index.ts";
import { explanations, isExplanation } from "./explanations.ts";

Object.assign(globalThis, { fetch: fetchBuilt });
for (const [half, languages] of Object.entries(explanations))
  for (const [language, symptoms] of Object.entries(languages)) {
    const index = await indexAt(language === "en" ? "/" : `/${language}/`);
    let first = 0;
    for (const [text, sections] of Object.entries(symptoms))
      first += Number(isExplanation((await findPages(index, text)).at(0), sections));
    console.log(`${half}, ${language}: ${first} of ${Object.keys(symptoms).length}`);
  }
