// Requests cross the line of each webhook, which hangs from the Pod that the API server calls.
import type { ReactNode } from "react";
import { pathsPictureText } from "../../../text/paths-picture.ts";
import type { DrawingProps } from "../../contract.ts";
import { CoverBadge } from "../../kit/controls/covered.tsx";
import { LabSheet } from "../../kit/canvas/lab-sheet.tsx";
import { vertical } from "../../kit/layout/lines.ts";
import { colorOf, Ring, Tint } from "../../kit/shapes/marks.tsx";
import { phasesOf } from "../../kit/layout/phases.ts";
import { INK, Wire } from "../../kit/shapes/strokes.tsx";
import { FieldNames, Head, Loop } from "./head.tsx";
import { blocks, Lane } from "./lane.tsx";
import { gateBox, layOut, TARGET_HEIGHT } from "./layout.ts";
import type { Crossing, RequestMark, WebhookMark, WebhooksContent } from "./model.ts";

export function Drawing({ data, share, size }: DrawingProps<WebhooksContent>): ReactNode {
  const phases = phasesOf(share);
  const layout = layOut(data, size);
  const { gates, roadY, isRoomy } = layout;
  const webhooks = data.cover ? [] : data.webhooks;
  const requests = data.cover ? layout.requests.map(withOneGate) : layout.requests;
  const culprit = data.isFailed ? culpritOf(requests, webhooks) : undefined;
  const culpritX = culprit && gates[culprit.column];
  const namespaces = [...new Set([...requests, ...webhooks].map(({ namespace }) => namespace))];
  const guardsOwnPod = webhooks.length === 1 && requests[0]?.namespace === webhooks[0]?.namespace;
  const firstTarget = { x: (layout.roadEnd + layout.right) / 2, y: roadY(0) - TARGET_HEIGHT / 2 };
  const lastRoadY = roadY(requests.length - 1);
  return (
    <LabSheet description={describe(data)} size={size}>
      <g transform={`translate(0 ${layout.top})`}>
        {isRoomy && webhooks.length > 1 ? <FieldNames /> : null}
        {gates.map((x, index) => (
          <Tint key={x} color={colorOf(webhooks[index]?.namespace ?? "", namespaces)}>
            <Wire points={vertical(x, layout.headHeight, lastRoadY)} ink={INK.edge} width={1.5} isDashed />
            <CoverBadge x={x} y={(layout.headHeight + roadY(0)) / 2 - TARGET_HEIGHT / 4} cover={data.cover} />
            <Head
              webhook={webhooks[index]}
              x={x}
              layout={layout}
              fault={index === culprit?.column ? culprit.crossing : undefined}
            />
          </Tint>
        ))}
        {isRoomy && guardsOwnPod ? <Loop x={gates[0] ?? 0} from={firstTarget} /> : null}
        {requests.map((request, row) => (
          <Tint key={row} color={colorOf(request.namespace, namespaces)}>
            <Lane request={request} y={roadY(row)} layout={layout} phases={phases} webhooks={webhooks} />
          </Tint>
        ))}
        {culprit === undefined || culpritX === undefined ? null : (
          <Ring {...gateBox(layout, culpritX, culprit.row)} share={phases.ring} />
        )}
      </g>
    </LabSheet>
  );
}

interface Culprit {
  readonly row: number;
  readonly column: number;
  readonly crossing: Crossing | undefined;
}

/** The webhook to blame for the first request that went wrong. */
function culpritOf(requests: readonly RequestMark[], webhooks: readonly WebhookMark[]): Culprit | undefined {
  const request = requests.find(({ isGood }) => !isGood);
  if (request === undefined) return undefined;
  const inSameNamespace = webhooks.findIndex(({ namespace }) => namespace === request.namespace);
  const shouldHaveBlocked = inSameNamespace === -1 ? 0 : inSameNamespace;
  const column = request.hasPassed ? shouldHaveBlocked : request.crossings.findIndex(blocks);
  return { row: requests.indexOf(request), column, crossing: request.crossings[column] };
}

/** While the webhooks are hidden for the learner to find, a request crosses a single gate: the API server. */
function withOneGate(request: RequestMark): RequestMark {
  return { ...request, crossings: [request.hasPassed ? "absent" : "failed"] };
}

function describe({ requests, webhooks, cover }: WebhooksContent): string {
  const stateOf = ({ hasPassed, crossings }: RequestMark): string =>
    [
      hasPassed ? pathsPictureText.created() : pathsPictureText.rejected(),
      ...(cover ? [] : crossings).map((crossing, index) => `${webhooks[index]?.name} ${pathsPictureText[crossing]()}`),
    ].join(", ");
  return requests
    .map((request) =>
      pathsPictureText.describe({ name: `${request.namespace}, ${request.label}`, state: stateOf(request) }),
    )
    .join(" ");
}
