import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/project.json" with { type: "json" };

/** The text of a project's scorecard, and of the dialog for its files. */
export const projectText: TextCatalog<typeof english> = textCatalog(english);
