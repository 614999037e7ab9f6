// `@workbook/labs/files` under Node.js. It is type-checked with `src`, and `src/lab-files/bundled.ts` replaces it in bundles.
import { casesText, chapterIds, chapterSource, chapterText, textIds } from "../../src/lab-files/chapters.ts";
import { dataFiles } from "../../src/lab-files/generated.ts";
import type * as Unavailable from "./unavailable.ts";

void ({ casesText, chapterIds, chapterSource, chapterText, dataFiles, textIds } satisfies typeof Unavailable);

export { casesText, chapterIds, chapterSource, chapterText, dataFiles, textIds };
