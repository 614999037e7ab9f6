// A webhook's Pod and settings, above its gates.
import type { ReactNode } from "react";
import { pathsPictureText } from "../../../text/paths-picture.ts";
import type { Point } from "../../../views/geometry.ts";
import { LINE } from "../../kit/layout/fit.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { MARGIN } from "../../kit/layout/phases.ts";
import { Badge, Pod } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { HEAD } from "./layout.ts";
import type { Crossing, WebhookMark } from "./model.ts";

const POD = { y: 42, radius: 17 };
const LOW_POD = { y: 30, radius: 9 };
const GEAR = { roomy: { y: (HEAD.roomy + LINE) / 2, scale: 2 }, low: { y: LOW_POD.y, scale: 0.6 } };
const ROWS = { name: MARGIN + LINE / 2, loopCaption: 31, outage: 71, failurePolicy: 86, selector: 101 };
const LOCK_SCALE = 0.8;

/** A webhook that stands alone has the names of its fields beside their values. */
const NAMED_WIDTH = 180;
const NAMED_OVERHANG = 24;

/** The first request creates the webhook's own Pod. */
export function Loop({ from, x }: { readonly from: Point; readonly x: number }): ReactNode {
  const endX = x + POD.radius + MARGIN;
  return (
    <g color={INK.quiet}>
      <path
        d={`M${from.x} ${from.y}V${POD.y + LINE}q0 ${-LINE} ${-LINE} ${-LINE}H${endX}m8-5-8 5 8 5`}
        className="sheet-stroke"
        strokeWidth={1.8}
      />
      <Label x={(from.x + endX) / 2 + LINE} y={ROWS.loopCaption}>
        {pathsPictureText.ownPod()}
      </Label>
    </g>
  );
}

/** Several webhooks share the names of their fields, which stand on the left. */
export function FieldNames(): ReactNode {
  const lines = { webhook: ROWS.name, failurePolicy: ROWS.failurePolicy, selector: ROWS.selector };
  return Object.entries(lines).map(([field, y]) => (
    <Label key={field} x={MARGIN} y={y} anchor="start" ink={INK.quiet}>
      {field}
    </Label>
  ));
}

interface HeadProps {
  readonly webhook: WebhookMark | undefined;
  readonly x: number;
  readonly layout: { readonly gateWidth: number; readonly isRoomy: boolean };
  /** What it did wrongly with a request, which points to one of its settings. */
  readonly fault: Crossing | undefined;
}

export function Head({ webhook, x, layout, fault }: HeadProps): ReactNode {
  const { gateWidth, isRoomy } = layout;
  if (webhook === undefined) return <ApiServer x={x} isRoomy={isRoomy} />;
  const { name, outage } = webhook;
  const pod = isRoomy ? POD : LOW_POD;
  const lock = { x: x + pod.radius, y: pod.y + pod.radius / 2, scale: LOCK_SCALE };
  const withoutPrefix = name.replace(/^[^-]+-/, "");
  return (
    <>
      <Text x={x} y={ROWS.name} font="bold" text={fieldText("webhook", withoutPrefix, gateWidth)} room={gateWidth} />
      <Pod x={x} {...pod} look={outage === "noPod" || outage === "stopped" ? "dashed" : "solid"} color="currentColor" />
      {outage === "noCertificate" ? <Badge {...lock} kind="lock" color={INK.bad} /> : null}
      {isRoomy ? <Settings webhook={webhook} x={x} layout={layout} fault={fault} /> : null}
    </>
  );
}

/** It stands for the webhooks that the learner has yet to find. */
function ApiServer({ x, isRoomy }: { readonly x: number; readonly isRoomy: boolean }): ReactNode {
  return (
    <g color={INK.quiet}>
      <Label x={x} y={ROWS.name} font="bold">
        API server
      </Label>
      <Icon kind="process" x={x} {...(isRoomy ? GEAR.roomy : GEAR.low)} look="outline" />
    </g>
  );
}

function Settings({
  webhook,
  x,
  layout: { gateWidth },
  fault,
}: HeadProps & { readonly webhook: WebhookMark }): ReactNode {
  const { outage, failurePolicy, scope } = webhook;
  const room = gateWidth + (gateWidth > NAMED_WIDTH ? NAMED_OVERHANG : MARGIN);
  const state = outage === undefined ? "" : pathsPictureText[outage]();
  const policy = fieldText("failurePolicy", failurePolicy, gateWidth);
  const selector = fieldText("selector", scope || pathsPictureText.allNamespaces(), gateWidth);
  const isSelectorWrong = fault === "skipped" || fault === "failed";
  return (
    <>
      <Text x={x} y={ROWS.outage} ink={outage === "stopped" ? INK.wait : INK.bad} text={state} room={room} />
      <Text x={x} y={ROWS.failurePolicy} ink={fault === "ignored" ? INK.bad : INK.plain} text={policy} room={room} />
      <Text x={x} y={ROWS.selector} ink={isSelectorWrong ? INK.bad : INK.plain} text={selector} room={room} />
    </>
  );
}

function fieldText(field: string, value: string, gateWidth: number): string {
  return gateWidth > NAMED_WIDTH ? `${field}: ${value}` : value;
}
