// The check that `test/book/test-chapter.ts` applies to the commands of every chapter.
import { describe, expect, test } from "vitest";
import { matches, runChapter } from "./run-chapter.ts";

describe("the check itself", () => {
  const fenced = (head: string, text: string): string => `\`\`\`${head}\n${text}\n\`\`\`\n`;

  test("notices wrong output, a failing command, and a command that should have failed", () => {
    const text = fenced("sh", "echo one") + fenced("text", "two") + fenced("sh", "false") + fenced("sh fails", "true");
    const { problems, corrections } = runChapter("pods", text);
    expect(problems.map((problem) => problem.split(":")[0])).toEqual(["line 4", "line 7", "line 10"]);
    expect(corrections.map((one) => one.text)).toEqual(["one"]);
  });

  test("lets an ellipsis replace whole lines only", () => {
    expect(matches("…\nb.\n…\nd", "a\nb.\nc\nd")).toBe(true);
    expect(matches("…\nb.\n…", "a\nbc\nd")).toBe(false);
    expect(matches("a", "a\nb")).toBe(false);
  });
});
