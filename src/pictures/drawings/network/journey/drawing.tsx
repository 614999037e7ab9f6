import { lazy, type ReactNode, Suspense, useState } from "react";
import { journeyText } from "../../../text/journey.ts";
import type { DrawingProps } from "../../contract.ts";
import type { CallsPicture } from "./calls/model.ts";
import type { JourneyOptions } from "./journey.ts";
import { JourneyDrawing } from "./map-drawing.tsx";
import type { JourneyPicture } from "./reader.ts";

const Network = lazy(async () => ({ default: (await import("../../../views/network/network.tsx")).Network }));
const Calls = lazy(async () => ({ default: (await import("./calls/drawing.tsx")).CallsDrawing }));
const Chains = lazy(async () => ({ default: (await import("./chains-scene.tsx")).ChainsScene }));

export function Drawing({ data, ...props }: DrawingProps<JourneyPicture | CallsPicture, JourneyOptions>): ReactNode {
  if (!("connections" in data)) return <Exchange data={data} {...props} />;
  const { handle } = props;
  return handle === undefined ? <Calls data={data} {...props} /> : <Chains data={data} {...props} handle={handle} />;
}

/** One exchange, and the tracer that the reader can open in its place. */
function Exchange({ data, options, share }: DrawingProps<JourneyPicture, JourneyOptions>): ReactNode {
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
