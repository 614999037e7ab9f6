import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/lab-picture.json" with { type: "json" };

/** The labels of the labs' pictures. */
export const labPictureText: TextCatalog<typeof english> = textCatalog(english);
