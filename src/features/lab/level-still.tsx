import type { ReactNode } from "react";
import { UnmeasuredContext } from "../../pictures/drawings/kit/canvas/canvas.tsx";
import { LabPicture, loadDrawing } from "../../pictures/drawings/picture.tsx";
import type { Size } from "../../pictures/views/geometry.ts";
import type { LabCard } from "../../runtime/protocol/card.ts";
import { Emblem } from "../../ui/emblem.tsx";
import { emblemOf } from "../../ui/emblem-names.ts";
import { useBenchCard } from "../../ui/loading/use-card.ts";
import { loadFirstFrame } from "./launcher.tsx";

/** The picture of an untouched level. The build draws it into the chapter's HTML, for the size that its box has in series.css. */
export function LevelStill({ id }: { readonly id: string }): ReactNode {
  const { firstPicture } = useBenchCard(id);
  if (firstPicture === undefined) return <Emblem name={emblemOf(id)} />;
  const size: Size = { width: 400, height: id.startsWith("packet/") ? 370 : 290 };
  return (
    <UnmeasuredContext value={size}>
      <LabPicture drawing={firstPicture} unmeasured={size} />
    </UnmeasuredContext>
  );
}

/** Loads the screen and the drawing that the level opens with, so that Play is instant. */
export async function preloadLevel(card: LabCard): Promise<void> {
  const { firstPicture } = (await loadFirstFrame(card)).card;
  if (firstPicture !== undefined) await loadDrawing(firstPicture);
}
