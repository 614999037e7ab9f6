import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/review.json" with { type: "json" };

/** The text of the review page. */
export const reviewText: TextCatalog<typeof english> = textCatalog(english);
