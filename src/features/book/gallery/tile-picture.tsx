import { type ReactNode, useEffect, useRef, useState } from "react";
import type { ExplorableCard } from "../../../runtime/protocol/explorable.ts";
import { Emblem } from "../../../ui/emblem.tsx";
import { fetchData } from "../../../ui/loading/fetch-data.ts";
import { whenNear } from "../../../ui/loading/when-near.ts";

/** A figure's own picture in small, which loads when it comes near the window. */
export function TilePicture({ id }: { readonly id: string }): ReactNode {
  const frame = useRef<HTMLDivElement>(null);
  const [picture, setPicture] = useState<ReactNode>();
  useEffect(() => {
    // If this fails, the emblem stays. The figure's page tries again and reports the error.
    const stop = whenNear(frame.current, () => {
      stop();
      loadPicture(id).then(setPicture, () => undefined);
    });
    return stop;
  }, [id]);
  return (
    <div ref={frame} className="gallery-picture" aria-hidden="true">
      {picture ?? <Emblem name="cluster" />}
    </div>
  );
}

async function loadPicture(id: string): Promise<ReactNode> {
  const [card, { loadMiniature }] = await Promise.all([
    fetchData(`explorable-${id}`),
    import("../../../pictures/explorable/miniature.tsx"),
  ]);
  return loadMiniature(card as ExplorableCard);
}
