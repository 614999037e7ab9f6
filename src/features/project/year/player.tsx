import { SAMPLES_PER_DAY } from "@workbook/labs";
import { type ReactNode, useEffect, useRef, useState } from "react";
import { whenNear } from "../../../ui/loading/when-near.ts";
import { packYear, YEAR_PREFIX } from "./year-link.ts";
import type { ToldYear } from "../story/year-story.ts";
import { yearText } from "../text/year.ts";
import { useWidth } from "../../../pictures/drawings/kit/canvas.tsx";
import { copyToClipboard } from "../../../ui/clipboard.ts";
import { Player } from "../../../ui/player/player.tsx";
import { usePlayback } from "../../../ui/player/use-playback.ts";
import { YearPicture } from "./picture.tsx";
import { saveImage } from "./save-image.tsx";
import { Totals } from "./totals.tsx";

/** Long enough to read what happens. */
const DAY_MILLIS = 3000;

const LEGEND = ["good", "bad", "paged", "unready", "leaving"] as const;

interface Props {
  readonly year: ToldYear;
  readonly isShareable: boolean;
}

/** Plays a year as far as both sides have been simulated, once its controls are nearly in view. */
export function YearPlayer({ year, isShareable }: Props): ReactNode {
  const { plan, sides } = year;
  const [element, width] = useWidth();
  const known = Math.min(...sides.map(({ samples }) => samples.length)) / (plan.days.length * SAMPLES_PER_DAY);
  const controls = useRef<HTMLDivElement>(null);
  const [isNear, setNear] = useState(false);
  useEffect(() => whenNear(controls.current, () => setNear(true)), []);
  const playback = usePlayback(plan.days.length * DAY_MILLIS, isNear ? known : 0);
  const hasPages = sides.some(({ samples }) => samples.some(({ isPaged }) => isPaged === true));
  return (
    <>
      <div ref={element} className="year-picture">
        <YearPicture {...year} width={width} share={isNear ? Math.min(playback.share, known) : known} />
      </div>
      <ul className="year-legend">
        {LEGEND.filter((tone) => tone !== "paged" || hasPages).map((tone) => (
          <li key={tone} data-tone={tone}>
            {yearText[`legend.${tone}`]()}
          </li>
        ))}
      </ul>
      <div ref={controls} className="year-controls">
        {known > 0 ? <Player playback={playback} /> : null}
        {known === 1 && isShareable ? <Share {...year} /> : null}
      </div>
      {known === 1 ? <Totals {...year} /> : null}
    </>
  );
}

function Share(year: ToldYear): ReactNode {
  const [label, setLabel] = useState<"copyLink" | "copied" | "notCopied">("copyLink");
  const [isUnsaved, setUnsaved] = useState(false);
  const copy = async (): Promise<void> => {
    history.replaceState(history.state, "", YEAR_PREFIX + (await packYear(year.plan, year.sides)));
    setLabel((await copyToClipboard(location.href)) ? "copied" : "notCopied");
  };
  return (
    <>
      <button type="button" onClick={() => void saveImage(year).catch(() => setUnsaved(true))}>
        {yearText.saveImage()}
      </button>
      <button type="button" aria-live="polite" onClick={() => void copy()} onBlur={() => setLabel("copyLink")}>
        {yearText[label]()}
      </button>
      <small role="status">{isUnsaved ? yearText.notSaved() : yearText.linkHelp()}</small>
    </>
  );
}
