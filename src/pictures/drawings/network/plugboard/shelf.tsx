// Files on the node's disk: the conflist with its plugins, or the addresses that host-local has reserved.
import type { ReactNode } from "react";
import { plugboardText } from "../../../text/plugboard.ts";
import type { Point } from "../../../views/geometry.ts";
import { Clickable, type Clicks } from "../../kit/controls/clickable.tsx";
import { LINE } from "../../kit/layout/fit.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { around } from "../../kit/layout/seats.ts";
import { Badge } from "../../kit/shapes/shapes.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { Scene } from "./layout.ts";
import type { NodeFile } from "./model.ts";
import { wordingsOf } from "./pods.tsx";

interface Item extends NodeFile, Point {
  readonly kind: "Conflist" | "Plugin" | "File";
  readonly room: number;
}

const LABEL_OFFSET = 24;

function itemsOf({ board: { installation }, layout: { show, trays, rows } }: Scene): readonly Item[] {
  const place = (files: readonly NodeFile[], kindAt: (index: number) => Item["kind"]): readonly Item[] => {
    const room = trays.home.width / files.length;
    return files.map((file, index) => ({
      ...file,
      kind: kindAt(index),
      room,
      x: trays.home.x + (index + 0.5) * room,
      y: rows.shelf,
    }));
  };
  if (show.includes("files")) return place(installation.reservations, () => "File");
  return show.includes("plugins") ? place(installation.chain, (index) => (index === 0 ? "Conflist" : "Plugin")) : [];
}

function roleOf({ kind, exists }: Item): string {
  if (!exists) return plugboardText.removed();
  return kind === "Plugin" ? plugboardText.plugin() : plugboardText.configuration();
}

function labelsOf({ kind, name, exists }: Item): readonly string[] {
  const names = wordingsOf(name);
  return kind === "File" && !exists ? names.map((address) => plugboardText.free({ address })) : names;
}

export function Shelf(scene: Scene): ReactNode {
  const { trays, rows, show, isFlat } = scene.layout;
  const above = rows.shelf - LABEL_OFFSET - 1;
  return (
    <>
      {show.includes("files") && !isFlat && (
        <Text
          x={12}
          y={above}
          anchor="start"
          text={`${scene.board.installation.directory}/`}
          room={trays.home.width - LINE}
          ink={INK.quiet}
        />
      )}
      {itemsOf(scene).map((item) => {
        const { kind, name, exists, x, y, room } = item;
        return (
          <g key={name}>
            <g className={exists ? "plugboard-new" : undefined}>
              <Icon
                kind={kind === "Plugin" ? "process" : "file"}
                x={x}
                y={y}
                look={exists ? "solid" : "dashed"}
                ink={exists ? INK.cable : INK.quiet}
              />
            </g>
            <Text x={x} y={y + LABEL_OFFSET} text={labelsOf(item)} room={room} />
            {kind !== "File" && (
              <Text x={x} y={above} text={roleOf(item)} room={room} ink={exists ? INK.quiet : INK.bad} />
            )}
          </g>
        );
      })}
    </>
  );
}

export function ShelfControls({ clicks, ...scene }: Scene & { readonly clicks: Clicks }): ReactNode {
  return itemsOf(scene).map(({ kind, name, exists, x, y, room }) => (
    <Clickable key={name} target={{ kind, name, isUp: exists }} clicks={clicks}>
      <rect className="sheet-switch" {...around({ x, y: y + 8 }, room - 8, 50)} rx={8} />
      <Badge kind={exists ? "trash" : "restart"} x={x + 19} y={y + 4} color={INK.act} />
    </Clickable>
  ));
}
