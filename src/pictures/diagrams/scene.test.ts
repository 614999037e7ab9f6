import { expect, test } from "vitest";
import { widthOf as drawnWidthOf } from "../drawings/kit/layout/fit.ts";
import { widthOf, wrap } from "./scene.ts";

const linesOf = (text: string, width: number) => wrap(width, [text, "note"]).lines.map((line) => line.text);

test("a Chinese character is at least as wide as its font is high", () => {
  expect(widthOf("就绪探针，", "note")).toBeGreaterThanOrEqual(5 * 12);
  expect(widthOf("就绪探针，", "label")).toBeGreaterThanOrEqual(5 * 12.5);
  expect(drawnWidthOf("就绪探针，", "code", "large")).toBeGreaterThanOrEqual(5 * 12);
});

test("Chinese wraps without spaces, and keeps punctuation with its text and English words whole", () => {
  const text = "探针失败后，kubelet 会重启容器（“存活”探针）。其他容器、卷不受影响";
  for (let width = 70; width < 200; width++) {
    const lines = linesOf(text, width);
    expect(wrap(width, [text, "note"]).problems).toEqual([]);
    expect(lines.join("").replaceAll(" ", "")).toBe(text.replaceAll(" ", ""));
    expect(lines.filter((line) => /^[，。、）”]|[（“]$/.test(line))).toEqual([]);
    expect(lines.some((line) => line.includes("kubelet"))).toBe(true);
  }
});
