// The server knows neither the window's width nor whether the reader allows motion. It therefore sends a frame for
// each case, of which explorable.css shows one until the figure's code and data have arrived.
import type { ComponentProps, ReactNode } from "react";
import { VIEW_OPTIONS } from "../../runtime/protocol/view-request.ts";
import { UnmeasuredContext } from "../drawings/kit/canvas/canvas.tsx";
import { needsEngineToPlay } from "./explorable-display.ts";
import { Pictures } from "./pictures.tsx";

/** The picture's width in a window of 1280 px, and in one of 390 px. */
const WIDTHS = { wide: 758, narrow: 354 };

type Props = ComponentProps<typeof Pictures>;

export function LiveFrame(props: Props): ReactNode {
  return (
    <div className="explore-frame">
      <Pictures {...props} />
    </div>
  );
}

interface ServedProps extends Props {
  /** A later figure loads before the reader reaches it, so on a phone it needs only its height. */
  readonly isOpening: boolean;
}

export function ServedFrames({ isOpening, ...props }: ServedProps): ReactNode {
  // One of the book's views has the same height at any width.
  if (props.spec.pictures.some(({ view }) => Object.hasOwn(VIEW_OPTIONS, view))) return <LiveFrame {...props} />;
  const hasStart = isOpening && props.spec.seconds !== undefined && !needsEngineToPlay(props.spec);
  return (hasStart ? ["end", "start"] : ["end"]).flatMap((moment) =>
    Object.entries(WIDTHS).map(([layout, width]) => {
      const isHollow = layout === "narrow" && !isOpening;
      const name = `${moment} ${isHollow ? "hollow" : layout}`;
      return (
        <div key={name} className="explore-frame" data-frame={name}>
          <UnmeasuredContext value={{ width, isHollow }}>
            <Pictures {...props} share={moment === "start" ? 0 : props.share} />
          </UnmeasuredContext>
        </div>
      );
    }),
  );
}
