// One request's road through the gates to its namespace.
import type { ReactNode } from "react";
import { pathsPictureText } from "../../text/paths-picture.ts";
import type { Point } from "../../views/geometry.ts";
import { LINE } from "../kit/fit.ts";
import { Icon } from "../kit/icons.tsx";
import { horizontal } from "../kit/lines.ts";
import { Barrier, Ending, Road } from "../kit/marks.tsx";
import { MARGIN, type Phases } from "../kit/phases.ts";
import { ResultBadge } from "../kit/shapes.tsx";
import { INK, Wire } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import { type Layout, ROAD_WIDTH, ROW, TARGET_HEIGHT } from "./layout.ts";
import type { Crossing, RequestMark, WebhookMark } from "./model.ts";

interface LaneProps {
  readonly request: RequestMark;
  readonly y: number;
  readonly layout: Layout;
  readonly phases: Phases;
  readonly webhooks: readonly WebhookMark[];
}

const FILE_X = 18;
const STOP_DISTANCE = 8;

export function Lane({ request, y, layout, phases, webhooks }: LaneProps): ReactNode {
  const { label, namespace, mustPass, hasPassed, crossings, code, isGood } = request;
  const { gates, gateWidth, roadEnd, right } = layout;
  const stopper = gates[decisiveOf(request, [])] ?? roadEnd;
  const stop = { x: hasPassed ? roadEnd : stopper - STOP_DISTANCE, y };
  const verdictInk = isGood ? INK.good : INK.bad;
  const ink = phases.result > 0 ? verdictInk : INK.act;
  const refusal = [`${pathsPictureText.rejected()} ${code ?? ""}`, pathsPictureText.rejected()];
  const middle = (roadEnd + right) / 2;
  const room = (gates[0] ?? roadEnd) - Math.min(gateWidth, ROW.max) / 2 - 2 * FILE_X;
  return (
    <>
      <Road x={FILE_X} y={y} width={roadEnd - FILE_X} height={ROAD_WIDTH} />
      <Wire points={horizontal(y, FILE_X, stop.x - 3)} share={phases.travel} ink={ink} width={3} />
      <Icon kind="file" x={FILE_X} y={y} look="outline" scale={0.9} />
      <Text x={2 * FILE_X - 2} y={y - ROAD_WIDTH} anchor="start" ink={INK.plain} text={label} room={room + FILE_X} />
      <Text
        x={2 * FILE_X - 2}
        y={y + ROAD_WIDTH}
        anchor="start"
        ink={INK.quiet}
        text={mustPass ? pathsPictureText.mustBeCreated() : pathsPictureText.mustFail()}
        room={room + MARGIN}
      />
      {gates.map((x, index) => (
        <Gate key={x} x={x} y={y} crossing={crossings[index] ?? "absent"} webhook={webhooks[index]} width={gateWidth} />
      ))}
      <Ending outcome={hasPassed ? "passed" : "stopped"} {...stop} ink={ink} scale={phases.result} />
      <rect
        x={roadEnd}
        y={y - TARGET_HEIGHT / 2}
        width={right - roadEnd}
        height={TARGET_HEIGHT}
        rx={8}
        className="sheet-tint"
        stroke="currentColor"
        strokeWidth={1.5}
      />
      <Text x={middle} y={y - LINE / 2} font="bold" text={namespace} room={right - roadEnd + 2} />
      <Text
        x={middle}
        y={y + LINE / 2}
        ink={verdictInk}
        opacity={phases.result}
        text={hasPassed ? pathsPictureText.created() : refusal}
        room={right - roadEnd}
      />
      <ResultBadge x={right - 2} y={y - TARGET_HEIGHT / 2 + 1} isGood={isGood} scale={0.7 * phases.result} />
    </>
  );
}

const OPEN_DEGREES = -105;

interface GateProps extends Point {
  readonly crossing: Crossing;
  readonly webhook: WebhookMark | undefined;
  readonly width: number;
}

/** A webhook that is not called has no barrier. */
function Gate({ crossing, webhook, width, x, y }: GateProps): ReactNode {
  const isClosed = crossing === "denied" || crossing === "failed";
  const isDown = crossing === "failed" || crossing === "ignored";
  const isCalled = crossing !== "skipped" && crossing !== "absent";
  // The request's own commands have stopped a webhook that runs now.
  const supposed = crossing === "failed" ? pathsPictureText.ifFailed() : pathsPictureText.ifIgnored();
  const known = isDown && webhook?.outage === undefined ? supposed : pathsPictureText[crossing]();
  const text = crossing === "absent" || webhook === undefined ? "" : known;
  return (
    <>
      {isCalled ? (
        <Barrier
          x={x}
          y={y - ROAD_WIDTH / 2 - 3}
          length={ROAD_WIDTH + 5}
          degrees={isClosed ? 0 : OPEN_DEGREES}
          ink={isDown ? INK.wait : INK.plain}
        />
      ) : null}
      <path
        d={`M${x} ${y + ROAD_WIDTH / 2 + 4}v${LINE - 4}`}
        stroke={INK.paper}
        strokeWidth={4}
        opacity={Math.sign(text.length)}
      />
      <Text
        x={x}
        y={y + ROAD_WIDTH + 1}
        ink={isDown ? INK.wait : INK.quiet}
        text={[text, text.replace(/^.*[,，:：] ?/, "")]}
        room={width + MARGIN}
      />
    </>
  );
}

/** The webhook that stopped a request, or the one that should have. */
export function decisiveOf(request: RequestMark | undefined, webhooks: readonly WebhookMark[]): number {
  if (request === undefined) return -1;
  const { crossings, namespace, hasPassed } = request;
  if (!hasPassed) return crossings.findIndex((crossing) => crossing === "failed" || crossing === "denied");
  return Math.max(
    0,
    webhooks.findIndex((webhook) => webhook.namespace === namespace),
  );
}
