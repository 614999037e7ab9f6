import { type ReactNode, useState } from "react";
import { cardNameOf, type LevelCard } from "../../runtime/protocol/card.ts";
import { seriesText } from "../../text/series.ts";
import { download } from "../../ui/download.ts";
import { loadBenchCard } from "../../ui/loading/use-card.ts";
import { useProgress } from "../../ui/use-progress.ts";

interface Props {
  readonly level: LevelCard;
  /** The download waits for a grade, because work becomes the best only when it has one. */
  readonly isGrading: boolean;
}

/** Saves the work on all levels of a series in one file. */
export function DownloadSeries({ level: { series, levels }, isGrading }: Props): ReactNode {
  const { progress } = useProgress();
  const [hasFailed, setFailed] = useState(false);
  const begun = levels.map(({ id }) => id).filter((id) => progress.labs[id] !== undefined);
  const save = async (): Promise<void> => {
    try {
      const cards = await Promise.all(begun.map((id) => loadBenchCard(id)));
      const { seriesArchive } = await import("./series-archive.ts");
      download(`${cardNameOf(series)}.series.zip`, seriesArchive(cards, progress), "application/zip");
      setFailed(false);
    } catch {
      setFailed(true);
    }
  };
  if (begun.length === 0) return null;
  const lacking = levels.flatMap(({ id }, index) => (begun.includes(id) ? [] : [index + 1]));
  return (
    <>
      <button type="button" disabled={isGrading} onClick={() => void save()}>
        {seriesText.download()}
      </button>
      {lacking.length === 0 ? null : (
        <p>{seriesText.downloadLacks({ count: lacking.length, numbers: lacking.join(", ") })}</p>
      )}
      {hasFailed ? <p role="alert">{seriesText.downloadFailed()}</p> : null}
    </>
  );
}
