// Files on the node's disk: the conflist with its plugins, or the addresses that host-local has reserved.
import type { ReactNode } from "react";
import { plugboardText } from "../../../text/plugboard.ts";
import type { Point } from "../../../views/geometry.ts";
import { BUTTON, Clickable, type Clicks } from "../../kit/controls/clickable.tsx";
import { LINE } from "../../kit/layout/fit.ts";
import { Icon } from "../../kit/shapes/icons.tsx";
import { around } from "../../kit/layout/seats.ts";
import { Badge, placeAt } from "../../kit/shapes/shapes.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import type { PlugboardScene } from "./layout.ts";
import { leaksOf, type NodeFile, type Plugboard, UNSEEN } from "./model.ts";
import { SIGN } from "./nodes.tsx";
import { wordingsOf } from "./pods.tsx";

interface Item extends NodeFile, Point {
  readonly kind: "Conflist" | "Plugin" | "File";
  readonly role: "conflist" | "plugin" | "ipam" | undefined;
  readonly room: number;
}

const LABEL_OFFSET = 24;
const ROLES = ["conflist", "plugin", "ipam"] as const;
/** A file that shows its sandbox ID is a wide page with a folded corner. */
const PAGE = { outline: "M-24-13H17l7 7V13H-24Z", room: 44 };

function itemsOf({ board: { installation }, layout: { show, trays, rows } }: PlugboardScene): readonly Item[] {
  const place = (files: readonly NodeFile[], kindAt: (index: number) => Item["kind"]): readonly Item[] => {
    const room = trays.home.width / files.length;
    return files.map((file, index) => ({
      ...file,
      kind: kindAt(index),
      role: kindAt(index) === "File" ? undefined : ROLES[index],
      room,
      x: trays.home.x + (index + 0.5) * room,
      y: rows.shelf,
    }));
  };
  if (show.includes("files")) return place(installation.reservations, () => "File");
  return show.includes("plugins") ? place(installation.chain, (index) => (index === 0 ? "Conflist" : "Plugin")) : [];
}

function labelsOf({ kind, name, exists }: Item): readonly string[] {
  if (kind !== "File") return [name, name.replace(".conflist", "")];
  const names = wordingsOf(name);
  return exists ? names : names.map((address) => plugboardText.free({ address }));
}

/** In a figure, a leaked file names the Pod that had it. */
function leakLabelsOf({ name, sandbox }: Item, { earlier = [] }: Plugboard): readonly string[] {
  const owner = earlier.flatMap(({ pods }) => pods).find((pod) => sandbox !== undefined && pod.sandbox === sandbox);
  if (owner === undefined) return [plugboardText.leaked({ address: name })];
  const leftBy = plugboardText.leftBy({ name: owner.name });
  return [`${name}: ${leftBy}`, leftBy];
}

/** A node may have several conflists, of which only the one in use is drawn. */
function captionsOf(role: (typeof ROLES)[number]): readonly string[] {
  return [...(role === "conflist" ? [plugboardText["conflist.inUse"]()] : []), plugboardText[role]()];
}

export function Shelf(scene: PlugboardScene): ReactNode {
  const { trays, rows, show, isFlat } = scene.layout;
  const above = rows.shelf - LABEL_OFFSET - 1;
  // In a level, the learner has to find the leak.
  const leaks = scene.board.earlier === undefined ? [] : leaksOf(scene.board);
  const isCrowded = isFlat || (show.includes("routes") && above - LINE < rows.link + SIGN.addressDrop);
  return (
    <>
      {show.includes("files") && !isCrowded && (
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
        const { name, role, exists, cannotRun = false, x, y, room } = item;
        const hasLeaked = leaks.includes(name);
        const fault = cannotRun ? plugboardText.notExecutable() : plugboardText.missing();
        return (
          <g key={x}>
            <g className={exists ? "plugboard-new" : undefined}>
              <FileShape {...item} />
            </g>
            {hasLeaked && <Badge kind="cross" x={x + PAGE.room / 2 + 12} y={y} />}
            <Text
              x={x}
              y={y + LABEL_OFFSET}
              text={[...(hasLeaked ? leakLabelsOf(item, scene.board) : []), ...labelsOf(item)]}
              room={room}
              ink={hasLeaked ? INK.bad : undefined}
            />
            {role !== undefined && (
              <Text
                x={x}
                y={above}
                text={exists && !cannotRun ? captionsOf(role) : fault}
                room={room}
                ink={exists && !cannotRun ? INK.quiet : INK.bad}
              />
            )}
          </g>
        );
      })}
    </>
  );
}

function FileShape({ kind, name, exists, sandbox, x, y }: Item): ReactNode {
  const ink = exists && name !== UNSEEN ? INK.cable : INK.quiet;
  if (sandbox === undefined)
    return (
      <Icon kind={kind === "Plugin" ? "process" : "file"} x={x} y={y} look={exists ? "solid" : "dashed"} ink={ink} />
    );
  return (
    <>
      <path className="sheet-tint" d={PAGE.outline} transform={placeAt({ x, y })} color={ink} stroke={ink} />
      <Text x={x} y={y} text={sandbox} room={PAGE.room} ink={ink} />
    </>
  );
}

export function ShelfControls({ clicks, ...scene }: PlugboardScene & { readonly clicks: Clicks }): ReactNode {
  return itemsOf(scene).map(({ kind, name, exists, x, y, room }) => (
    <Clickable key={x} target={{ kind, name, isUp: exists }} clicks={clicks}>
      <rect className="sheet-switch" {...around({ x, y: y + 9 }, room - 8, 52)} rx={8} {...BUTTON} />
      <Badge kind={exists ? "trash" : "restart"} x={x + 19} y={y + 4} color={INK.act} />
    </Clickable>
  ));
}
