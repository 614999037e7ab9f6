import { describeFailure, type Finding, words } from "@workbook/labs";
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, test } from "vitest";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { Inline } from "../../ui/prose.tsx";
import { findSlip } from "../editor/find-slip.ts";
import { gapLine, messageOf, storyLine } from "./findings.ts";

const SENTENCE = "The *menu* offers {found}, **{found}** and `{found}`.";
const labWords = words.labs["first-steps/run-a-pod"]!;
const card = {
  phrases: words.phrases,
  words: {
    ...labWords,
    messages: { tea: { expected: "tea", observed: "{found}", happened: SENTENCE, next: SENTENCE } },
    story: { served: SENTENCE },
    phrases: { ...labWords.phrases, inner: "{value}" },
  },
} as unknown as BenchCard;

const shown = (text = "") => renderToStaticMarkup(<Inline text={text} />).replaceAll(/<\/?(?:span|wbr)[^>]*>/g, "");

describe.each([
  "*/5 * * * *",
  "[see](https://example.com/)",
  "_http._tcp_",
  "__init__",
  "**",
  "echo `date`",
  "`",
  String.raw`a\*b*`,
  "DB_HOST",
])("the value %s stays text", (value) => {
  const expected = `The <em>menu</em> offers ${value}, <strong>${value}</strong> and <code>${value}</code>.`;

  test.each([[value], [[{ phrase: "inner", facts: { value } }]]])("in a failure and its story", (found) => {
    const finding = { id: "tea", reason: "tea", passed: false, facts: { found } } as unknown as Finding;
    expect(shown(describeFailure(card.words, finding, card.phrases))).toBe(expected);
    expect(shown(messageOf(card, finding).message)).toBe(expected);
    expect(shown(storyLine(card, { told: "served", atMillis: 0, facts: { found } }))).toBe(expected);
  });

  test("in what is not simulated", () => {
    expect(shown(gapLine(card, { command: value, what: value })).split(value)).toHaveLength(3);
  });
});

test("a slip quotes a file's name as it is", () => {
  const { phrases } = card.words;
  const slip = findSlip("_a_ `b`.yaml", "a:\n\tb: 1\n", { ...phrases, "slip-and-repair": "{file}" });
  expect(shown(slip?.text)).toBe("_a_ `b`.yaml");
});
