// The whole path of each request: its client, the rule that takes it, the Service, and the Pods.
import type { ReactNode } from "react";
import { pathsPictureText } from "../../../text/paths-picture.ts";
import type { DrawingProps } from "../../contract.ts";
import { Bubble } from "../../kit/shapes/chip.tsx";
import { LabSheet } from "../../kit/canvas/lab-sheet.tsx";
import { Ring } from "../../kit/shapes/marks.tsx";
import { MARGIN, phasesOf } from "../../kit/layout/phases.ts";
import { describeRehearsal, RehearsalCaption } from "../../kit/canvas/rehearsal.tsx";
import { Stream } from "../../kit/cluster/stream.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Backends } from "./backends.tsx";
import { ClientRoads, Clients } from "./clients.tsx";
import type { RequestsContent } from "./model.ts";
import { PartsRow } from "./parts.tsx";
import { Routers, Rules, Weights } from "./routers.tsx";
import { Links, Services } from "./services.tsx";
import { layOutSheet } from "./sheet-layout.ts";
import { describe } from "./words.ts";

export function Drawing({ data, share, size }: DrawingProps<RequestsContent>): ReactNode {
  const { stream, isFailed, rehearsal } = data;
  const { isRoomy, headingY, layout, cause, shift, partsRow, streamBox } = layOutSheet(data, size);
  const { lanes, services, pods } = layout.columns;
  const hiddenCount = data.lanes.length - layout.lanes.length;
  const phases = phasesOf(share);
  const scene = { data, layout, phases };
  return (
    <LabSheet description={[...describeRehearsal(rehearsal), describe(data)].join(" ")} size={size}>
      {isRoomy && rehearsal && <RehearsalCaption command={rehearsal} width={size.width - 2 * MARGIN} />}
      <g color={INK.quiet} opacity={Number(isRoomy)}>
        {hiddenCount > 0 && (
          <Label x={lanes.x} y={headingY} anchor="start">
            {pathsPictureText.more({ count: hiddenCount })}
          </Label>
        )}
        <Label x={services.x + services.width / 2} y={headingY}>
          Service
        </Label>
        <Label x={pods.x + Math.max(...layout.backends.map(({ grid }) => grid.width)) / 2} y={headingY}>
          {pathsPictureText.pods()}
        </Label>
      </g>
      <g transform={`translate(0 ${shift})`}>
        {cause && <Ring {...cause.ring} share={phases.ring} />}
        <Routers {...scene} />
        <ClientRoads {...scene} />
        <Clients {...scene} mayWrap={isRoomy || stream === undefined} />
        <Rules {...scene} />
        <Links {...scene} />
        <Services {...scene} />
        <Weights {...scene} />
        <Backends {...scene} />
        {cause?.bubble && <Bubble {...cause.bubble} opacity={phases.ring} />}
      </g>
      <PartsRow {...partsRow} phases={phases} hasRing={isFailed && layout.culprit === undefined} />
      {stream && <Stream {...streamBox} stream={stream} share={phases.travel} />}
    </LabSheet>
  );
}
