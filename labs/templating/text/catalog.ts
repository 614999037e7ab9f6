import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import { catalogIn, type Translation } from "../../text/translation.ts";
import english from "./en.json" with { type: "json" };

export const templatingText: TextCatalog<typeof english> = /* @__PURE__ */ textCatalog(english);

export function templatingTextIn(translation: Translation | undefined): TextCatalog<typeof english> {
  return textCatalog(catalogIn(translation, "labs/templating/text/en.json", english));
}
