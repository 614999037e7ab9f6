// The Pods, their containers, and each container's main process.
import type { ReactNode } from "react";
import { bakeryText } from "../../../text/bakery.ts";
import { placesText } from "../../../text/places.ts";
import type { Point } from "../../../views/geometry.ts";
import { widthOf } from "../../kit/layout/fit.ts";
import { Icon, Named } from "../../kit/shapes/icons.tsx";
import { Badge } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { MoveButton, NameTag } from "./buttons.tsx";
import { DELIVERY, type BakeryPartProps, ROWS, type BakeryStage } from "./layout.ts";
import { type Bakery, type Memory, type ContainerName, CONTAINER_NAMES } from "./model.ts";
import { PodFrame, titlePlaceOf } from "./pod-frame.tsx";
import { strayPathOf } from "./shelves.tsx";

/** The suffix of a Deployment's Pod, which does not fit on a phone. */
const GENERATED = /-[a-z\d]{6,10}-[a-z\d]{5}$/;
const ADDRESS = { inset: 12, gap: 4 };
const GEAR = { radius: 16, degrees: 180 };
/** In a low picture, a note is level with the volume, which reaches into both containers. */
const DISK_CLEARANCE = 36;

export function Rooms(props: BakeryPartProps): ReactNode {
  const { data, stage, handles } = props;
  const { pods, heads, room, floor } = stage;
  return (
    <>
      {pods.map((pod) => (
        <Frame key={pod.x} {...props} pod={pod} />
      ))}
      {CONTAINER_NAMES.map((side) => {
        if (data[side].pod === undefined) return null;
        const { x } = heads[side];
        const box = { x: x - room / 2, y: ROWS.top, width: room, height: floor - ROWS.top };
        const isSidecar = data.hasGoals && side === "baker" && data.shop.pod === data.baker.pod;
        const look = isDown(data, side) ? { color: INK.bad, strokeDasharray: "6 6" } : { strokeOpacity: 0.4 };
        const noun = bakeryText[isSidecar ? "sidecar" : "container"]();
        return (
          <Named key={side} name={data[side].name}>
            <rect className="sheet-tint" {...box} {...look} rx={8} stroke="currentColor" />
            {stage.isLow ? null : <NameTag x={x} y={ROWS.name} noun={noun} name={data[side].name} handles={handles} />}
          </Named>
        );
      })}
    </>
  );
}

function Frame({
  data,
  stage,
  handles,
  pod,
}: BakeryPartProps & { readonly pod: BakeryStage["pods"][number] }): ReactNode {
  const { name, x, width } = pod;
  const box = { x, y: ROWS.pod, width, height: stage.podEnd - ROWS.pod };
  const title = titlePlaceOf(box);
  const isUp = CONTAINER_NAMES.some((side) => data[side].pod === name && data[side].state === "running");
  if (name === undefined)
    return (
      <>
        <PodFrame {...box} look="dashed" />
        <Label {...title} font="bold">
          {bakeryText.noPod()}
        </Label>
      </>
    );
  return (
    <>
      <PodFrame {...box} look={isUp ? "solid" : "outline"} />
      <NameTag
        {...title}
        noun={data.isNewPod && name === data.shop.pod ? placesText.newPod() : "Pod"}
        name={name.replace(GENERATED, "-…")}
        room={x + width - title.x - 6}
        handles={handles}
      />
      {data.show.includes("address") ? <Address data={data} x={x + width - ADDRESS.inset} y={title.y} /> : null}
    </>
  );
}

/** It ends at its point. */
function Address({ data: { shop, lostAddress }, x, y }: Point & { readonly data: Bakery }): ReactNode {
  const { address = "" } = shop;
  return (
    <>
      <Label x={x} y={y} anchor="end" font="bold" ink={INK.cable}>
        {address}
      </Label>
      {lostAddress === undefined ? null : (
        <Label x={x - widthOf(address, "bold") - ADDRESS.gap} y={y} anchor="end" ink={INK.bad} isStruck>
          {lostAddress}
        </Label>
      )}
    </>
  );
}

export function Processes({ data, stage, share, played, handles }: BakeryPartProps): ReactNode {
  const { heads, headRadius, noteY, room } = stage;
  return CONTAINER_NAMES.map((side) => {
    if (data[side].pod === undefined) return null;
    const { x, y } = heads[side];
    const problem = share >= DELIVERY ? problemOf(data, side) : undefined;
    const note = problem ?? noteOf(data, side);
    const text = stage.isLow ? [`${data[side].name} ${note}`, note] : note;
    const isUp = data[side].state === "running";
    const isRestarted = headRadius > 0 && data.show.includes("restarts") && data[side].restarts > 0;
    const look = isDown(data, side) ? ({ look: "dashed", ink: INK.bad } as const) : { degrees: played * GEAR.degrees };
    const target = { kind: "Container", name: side, isUp };
    return (
      <Named key={side} name={data[side].name}>
        <Icon kind="process" x={x} y={y} scale={headRadius / GEAR.radius} {...look} />
        {isRestarted ? <Badge kind="restart" x={x + headRadius + 14} y={y} color={INK.wait} /> : null}
        <Text
          x={x}
          y={noteY}
          text={text}
          font="bold"
          ink={problem && INK.bad}
          room={room - (stage.isLow ? DISK_CLEARANCE : 6)}
        />
        <MoveButton x={x} y={noteY + 23} text={bakeryText.restart()} target={target} handles={handles} />
      </Named>
    );
  });
}

/** A container that a signal has ended is drawn so, although it is restarted at once. */
function isDown(data: Bakery, side: ContainerName): boolean {
  return data[side].state !== "running" || (data.signal !== undefined && data[side].restarts > 0);
}

function problemOf(data: Bakery, side: ContainerName): string | undefined {
  if (data[side].state === "refused") return bakeryText.portTaken();
  if (data[side].state === "pending" && data.placement?.isStatusSeen !== false) return bakeryText.pending();
  if (isDown(data, side)) return bakeryText[data.signal === undefined ? "stopped" : "killed"]();
  const path = side === "shop" ? strayPathOf(data) : undefined;
  // Inside a PID namespace, a call's error would read as the signal's.
  const hasCalled = data.call?.from === side && (data.hasGoals || data.signal === undefined);
  return (hasCalled ? data.call?.error : undefined) ?? (path && bakeryText.mountedAt({ path }));
}

function noteOf(data: Bakery, side: ContainerName): string {
  const { restarts, process, port, hostname } = data[side];
  if (data.show.includes("restarts")) return bakeryText.restarts({ count: restarts });
  if (data.show.includes("hostname")) return bakeryText.hostname({ name: hostname });
  if (data.memory) return memoryNoteOf(data, side, data.memory);
  if (data.signal && process) return `PID ${process.pid}: ${process.name.replace(/:$/, "")}`;
  if (!data.hasGoals && data.call?.from === side) return `wget ${data.call.address}`;
  return data.show.includes("ports") && port !== undefined ? bakeryText.port({ port }) : "";
}

/** The hostname is part of the answer, so until then the shop says where it looks. */
function memoryNoteOf(data: Bakery, side: ContainerName, { directory, subdirectory }: Memory): string {
  if (data.orders.every(({ quality }) => quality === "fresh"))
    return bakeryText.hostname({ name: data[side].hostname });
  return side === "shop" ? `SHELF=${directory}/${subdirectory}` : bakeryText.hostname({ name: "?" });
}
