// One worker serves every language. The page gives its own in the worker's name, and each translation is a part that loads on demand.
import type { Translation } from "@workbook/labs";
import { loadPart } from "./parts.ts";

/** Undefined on an English page. */
export function translationFor(use: "replays" | "generated"): Translation | undefined {
  const [, language = "en"] = self.name.split(" ");
  return language === "en" ? undefined : (loadPart(`text-${language}-${use}`)?.["default"] as Translation);
}
