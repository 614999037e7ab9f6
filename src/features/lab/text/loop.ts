import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/loop.json" with { type: "json" };

/** The texts around a lab's steps, and below its picture. */
export const loopText: TextCatalog<typeof english> = textCatalog(english);
