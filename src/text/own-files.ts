import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/own-files.json" with { type: "json" };

export type OwnFilesText = TextCatalog<typeof english>;

/** Why a reader's files were refused or skipped. A sentence that starts with a verb follows the name of a file. */
export const ownFilesText: OwnFilesText = textCatalog(english);
