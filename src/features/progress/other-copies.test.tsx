import { renderToStaticMarkup } from "react-dom/server";
import { expect, onTestFinished, test, vi } from "vitest";
import { OtherCopies } from "./other-copies.tsx";

vi.mock("../../ui/contents/contents.ts", () => ({}));
vi.mock("../../ui/contents/course.ts", () => ({}));
vi.mock("../../workbench/practice/use-attempts.ts", () => ({
  useAttempts: () => [5000, 20_000].map((savedAt) => ({ id: `copy@${savedAt}`, savedAt, copy: { id: "play/free" } })),
}));

test("two copies from the same minute look different", () => {
  vi.stubGlobal("document", { documentElement: { lang: "en" } });
  onTestFinished(() => void vi.unstubAllGlobals());
  const rows = renderToStaticMarkup(<OtherCopies onOpen={() => {}} />).match(/<fieldset>.*?<\/fieldset>/g);
  expect(new Set(rows).size).toBe(2);
});
