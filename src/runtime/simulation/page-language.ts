// One worker serves every language. The page gives its own in the worker's name, and each translation is a part that loads on demand.
import type { Translation } from "@workbook/labs";
import { loadPart } from "./parts.ts";

/** Undefined on an English page, and in Node.js. */
export function translationFor(use: "replays" | "generated"): Translation | undefined {
  const [, language = "en"] = globalThis.self?.name.split(" ") ?? [];
  return language === "en" ? undefined : (loadPart(`text-${language}-${use}`)?.["default"] as Translation);
}
