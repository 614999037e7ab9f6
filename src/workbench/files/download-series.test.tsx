import { labOf, labs, words } from "@workbook/labs";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test, vi } from "vitest";
import { benchCard } from "../../cards/lab-cards.ts";
import { noProgress } from "../../runtime/storage/progress.ts";
import { useProgress } from "../../ui/use-progress.ts";
import { DownloadSeries } from "./download-series.tsx";

vi.mock(import("../../ui/use-progress.ts"), () => ({ useProgress: vi.fn<typeof useProgress>() }));
vi.mock(import("../../ui/loading/use-card.ts"), () => ({}));

const level = benchCard(labOf("termination/save-the-requests")!, words, 0, labs).level!;

function withoutWorkOn(...numbers: readonly number[]): string {
  const begun = level.levels.filter((_, index) => !numbers.includes(index + 1));
  const work = Object.fromEntries(begun.map(({ id }) => [id, {} as never]));
  vi.mocked(useProgress).mockReturnValue({ progress: { ...noProgress, labs: work }, storageError: undefined });
  return renderToStaticMarkup(<DownloadSeries level={level} isGrading={false} />);
}

test("the download of a series says which levels it lacks", () => {
  expect(withoutWorkOn(2, 7)).toContain("It lacks levels 2, 7,");
  expect(withoutWorkOn(3)).toContain("It lacks level 3,");
  expect(withoutWorkOn()).not.toContain("lacks");
});
