import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/paths-picture.json" with { type: "json" };

/** The labels of the labs' drawings about the way of a request. */
export const pathsPictureText: TextCatalog<typeof english> = textCatalog(english);
