import { type TextCatalog, textCatalog } from "@workbook/engine/text-catalog";
import english from "./en/claims.json" with { type: "json" };

/** Every word of the claims pages' frame. The claims themselves stand in docs/claims.json. */
export const claimsText: TextCatalog<typeof english> = textCatalog(english);
