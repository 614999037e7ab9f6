import { lazy, type ReactNode, Suspense, useState } from "react";
import { journeyText } from "../../../text/journey.ts";
import type { JourneyOptions } from "./journey.ts";
import { JourneyDrawing } from "./map-drawing.tsx";
import type { JourneyPicture } from "./reader.ts";

const Network = lazy(async () => ({ default: (await import("../../../views/network/network.tsx")).Network }));

interface Props {
  readonly data: JourneyPicture;
  readonly options: JourneyOptions;
  readonly share: number;
}

/** The `journey` picture: the drawing, and the tracer that the reader can open in its place. */
export function Drawing({ data, options, share }: Props): ReactNode {
  const [isInspecting, setInspecting] = useState(false);
  const drawing = <JourneyDrawing journey={data} options={options} share={share} />;
  return (
    <>
      {isInspecting ? (
        <Suspense fallback={drawing}>
          <Network data={data.trace} options={{ show: "hops", detail: options.arp === true ? "arp" : "path" }} />
        </Suspense>
      ) : (
        drawing
      )}
      <button type="button" className="journey-inspect" onClick={() => setInspecting(!isInspecting)}>
        {isInspecting ? journeyText.back() : journeyText.inspect()}
      </button>
    </>
  );
}
