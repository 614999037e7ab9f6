// A webhook's Pod and settings, above its gates.
import type { ReactNode } from "react";
import { pathsPictureText } from "../../text/paths-picture.ts";
import type { Point } from "../../views/geometry.ts";
import { LINE } from "../kit/fit.ts";
import { Icon } from "../kit/icons.tsx";
import { MARGIN } from "../kit/phases.ts";
import { Badge, Pod } from "../kit/shapes.tsx";
import { INK, Label } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import { HEAD } from "./layout.ts";
import type { Crossing, WebhookMark } from "./model.ts";

const POD = { y: 42, radius: 17, lowY: 30, lowRadius: 9 };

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
      <Label x={(from.x + endX) / 2 + LINE} y={POD.y - LINE + 4}>
        {pathsPictureText.ownPod()}
      </Label>
    </g>
  );
}

/** Several webhooks share the names of their fields, which stand on the left. */
export function FieldNames(): ReactNode {
  const lines = { webhook: MARGIN + LINE / 2, failurePolicy: lineY(1), selector: lineY(2) };
  return Object.entries(lines).map(([field, y]) => (
    <Label key={field} x={MARGIN} y={y} anchor="start" ink={INK.quiet}>
      {field}
    </Label>
  ));
}

function lineY(index: number): number {
  return POD.y + POD.radius + (index + 0.8) * LINE;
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
  const pod = isRoomy ? { x, y: POD.y, radius: POD.radius } : { x, y: POD.lowY, radius: POD.lowRadius };
  if (webhook === undefined)
    return (
      <g color={INK.quiet}>
        <Label x={x} y={MARGIN + LINE / 2} font="bold">
          API server
        </Label>
        <Icon
          kind="process"
          x={x}
          y={isRoomy ? (HEAD.roomy + LINE) / 2 : pod.y}
          scale={isRoomy ? 2 : 0.6}
          look="outline"
        />
      </g>
    );
  const { name, outage, failurePolicy, scope } = webhook;
  const outageTexts = {
    noPod: pathsPictureText.noPod,
    noCertificate: pathsPictureText.noCertificate,
    stopped: pathsPictureText.stopped,
  };
  const named = (field: string, value: string): string => (gateWidth > NAMED_WIDTH ? `${field}: ${value}` : value);
  const overhang = gateWidth > NAMED_WIDTH ? NAMED_OVERHANG : MARGIN;
  const lines = [
    { text: outage === undefined ? "" : outageTexts[outage](), ink: outage === "stopped" ? INK.wait : INK.bad },
    { text: named("failurePolicy", failurePolicy), ink: fault === "ignored" ? INK.bad : INK.plain },
    {
      text: named("selector", scope || pathsPictureText.allNamespaces()),
      ink: fault === "skipped" || fault === "failed" ? INK.bad : INK.plain,
    },
  ];
  return (
    <>
      <Text
        x={x}
        y={MARGIN + LINE / 2}
        font="bold"
        text={named("webhook", name.replace(/^[^-]+-/, ""))}
        room={gateWidth}
      />
      <Pod {...pod} look={outage === "noPod" || outage === "stopped" ? "dashed" : "solid"} color="currentColor" />
      <Badge
        x={x + pod.radius}
        y={pod.y + pod.radius / 2}
        kind="lock"
        color={INK.bad}
        scale={outage === "noCertificate" ? 0.8 : 0}
      />
      {(isRoomy ? lines : []).map(({ text, ink }, index) => (
        <Text key={index} x={x} y={lineY(index)} ink={ink} text={text} room={gateWidth + overhang} />
      ))}
    </>
  );
}
