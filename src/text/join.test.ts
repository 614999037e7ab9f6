import { afterEach, expect, test } from "vitest";
import { ROOT } from "../cli/root.ts";
import { openEdition } from "../translations/edition.ts";
import catalog from "./en/punctuation.json" with { type: "json" };
import { aside, gap, separator } from "./join.ts";

const english = { ...catalog };
afterEach(() => void Object.assign(catalog, english));

const joined = () => `a${separator("colon")}b${separator("listComma")}c${aside("d")}${separator("period")}e${gap()}f`;

test("narrow marks are followed by a space", () => {
  expect(joined()).toBe("a: b, c (d). e f");
});

test("full-width marks are not", () => {
  Object.assign(catalog, JSON.parse(openEdition(ROOT, "zh-Hans").localize("src/text/en/punctuation.json").text));
  expect(joined()).toBe("a：b、c（d）。ef");
});
