// Each query is a road from the Pod to the DNS server.
import type { ReactNode } from "react";
import { pathsPictureText } from "../../../text/paths-picture.ts";
import type { Point } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { Chip } from "../../kit/shapes/chip.tsx";
import { LINE, widthOf } from "../../kit/layout/fit.ts";
import { Named } from "../../kit/shapes/icons.tsx";
import { LabSheet } from "../../kit/canvas/lab-sheet.tsx";
import { Ring } from "../../kit/shapes/marks.tsx";
import { MARGIN, phasesOf } from "../../kit/layout/phases.ts";
import { Pod } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { layOut, POD, type Section } from "./layout.ts";
import type { Lookup, LookupsContent } from "./model.ts";
import { CompactRoads, TallRoads } from "./roads.tsx";

const SOCKET = { radius: 4.5, pitch: 12 };

export function Drawing({ data, share, size }: DrawingProps<LookupsContent>): ReactNode {
  const { ndots, isFailed } = data;
  const phases = phasesOf(share);
  const layout = layOut(data.lookups, size);
  const { pod, server, serverName, sections } = layout;
  const Roads = layout.isTall ? TallRoads : CompactRoads;
  const culprit = isFailed ? sections.find(({ lookup }) => !lookup.isGood) : undefined;
  const belowPod = { x: pod.x, y: pod.y + POD.radius + LINE };
  return (
    <LabSheet description={describe(data)} size={size}>
      {server && <rect {...server} rx={10} className="sheet-tray" />}
      <Label {...serverName} font="bold" ink={INK.quiet}>
        {pathsPictureText.dnsServer()}
      </Label>
      {culprit && <Ring {...culprit} x={culprit.x - MARGIN} width={culprit.width + MARGIN} share={phases.ring} />}
      {sections.map((section) => (
        <g key={section.lookup.name} fontSize={layout.fontSize}>
          <Heading {...section} ndots={ndots} result={phases.result} isTall={layout.isTall} />
          <Roads {...section} layout={layout} travel={phases.travel} />
        </g>
      ))}
      <Named name={data.pod}>
        <Pod {...pod} radius={POD.radius} look={ndots === undefined ? "dashed" : "solid"} color="currentColor" />
        <Text x={pod.x} y={pod.y - POD.radius - LINE} font="bold" text={data.pod} room={POD.room} />
      </Named>
      {couldNotAsk(data) && <Chip {...belowPod} text={pathsPictureText.notRunning()} tone="bad" />}
      {ndots !== undefined && <Chip {...belowPod} text={`ndots:${ndots}`} tone={culprit ? "bad" : "dark"} />}
    </LabSheet>
  );
}

interface HeadingProps extends Section {
  readonly ndots: number | undefined;
  readonly result: number;
  readonly isTall: boolean;
}

/** Beside a name are its dots and its number of queries, and below it the order in which the resolver searches. */
function Heading({ lookup, ndots, result, isTall, x, width, nameY, orderY }: HeadingProps): ReactNode {
  const { name, queries, maxQueries, isGood } = lookup;
  const title = (
    <Label x={x} y={nameY} anchor="start" font="bold" ink={INK.plain}>
      {isTall ? <DottedName name={name} /> : name}
    </Label>
  );
  if (ndots === undefined) return title;
  const nameWidth = (isTall ? widthOf(name, "code", "large") + SOCKET.pitch : widthOf(name, "bold")) + LINE;
  const room = width - nameWidth;
  const count = maxQueries === undefined ? "" : countText(lookup);
  const hasSockets = isTall && !name.endsWith(".") && ndots * SOCKET.pitch + widthOf(count, "bold") <= room;
  const order = orderText(name, ndots);
  const wordings = [order, order.replace(/.*(?:: |：)/, "")];
  return (
    <>
      {title}
      {hasSockets ? <Sockets x={x + nameWidth} y={nameY} count={ndots} filled={dotsIn(name)} /> : null}
      <Text
        x={x + width - MARGIN}
        y={nameY}
        anchor="end"
        font="bold"
        ink={isGood ? INK.good : INK.bad}
        opacity={result}
        text={[count, String(queries.length)]}
        room={room}
      />
      <Text x={x} y={orderY} anchor="start" ink={isTall ? INK.plain : INK.quiet} text={wordings} room={width} />
    </>
  );
}

function DottedName({ name }: { readonly name: string }): ReactNode {
  return name.split(/(\.)/).map((part, index) => (
    <tspan key={index} className="drawing-code" stroke={part === "." ? INK.act : undefined} strokeWidth={2.5}>
      {part}
    </tspan>
  ));
}

/** A socket for each dot that `ndots` asks for. The name's dots fill them. */
function Sockets({ x, y, count, filled }: Point & Readonly<Record<"count" | "filled", number>>): ReactNode {
  return Array.from({ length: count }, (_, index) => (
    <circle
      key={index}
      cx={x + index * SOCKET.pitch}
      cy={y}
      r={SOCKET.radius}
      stroke={INK.act}
      fill={index < filled ? INK.act : "none"}
    />
  ));
}

function dotsIn(name: string): number {
  return name.split(".").length - 1;
}

function orderText(name: string, ndots: number): string {
  if (name.endsWith(".")) return pathsPictureText.finalDot();
  const count = dotsIn(name);
  return count < ndots ? pathsPictureText.searchFirst({ count }) : pathsPictureText.nameFirst({ count });
}

function countText({ queries, maxQueries, isGood }: Lookup): string {
  const text = pathsPictureText.queries({ count: queries.length });
  return isGood || maxQueries === undefined ? text : pathsPictureText.atMost({ queries: text, count: maxQueries });
}

/** A Pod that finished after its queries has no `ndots` to read either. */
function couldNotAsk({ ndots, lookups }: LookupsContent): boolean {
  return ndots === undefined && lookups.every(({ queries }) => queries.length === 0);
}

function describe(content: LookupsContent): string {
  const { pod, lookups } = content;
  if (couldNotAsk(content)) return pathsPictureText.describe({ name: pod, state: pathsPictureText.notRunning() });
  return lookups.map((lookup) => pathsPictureText.describe({ name: lookup.name, state: countText(lookup) })).join(" ");
}
