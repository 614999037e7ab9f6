import type { ReactNode } from "react";
import { linkedText } from "../../text/linked.ts";
import { NARROW } from "../kit/canvas.tsx";
import { NodeTray } from "../kit/node-tray.tsx";
import { fit } from "../kit/fit.ts";
import type { LinkedObject } from "./graph.ts";
import { HEIGHT, type Slot } from "./layout.ts";

interface Props {
  /** Every object of the run. */
  readonly objects: readonly LinkedObject[];
  readonly namespace: LinkedObject | undefined;
  readonly slots: ReadonlyMap<string, Slot>;
  readonly width: number;
  readonly isAcross: boolean;
}

function headingOf({ kind, node }: LinkedObject): string {
  if (kind === "Image") return node === undefined ? linkedText.registry() : linkedText.cache();
  if (kind === "PersistentVolumeClaim") return linkedText.claim();
  return kind === "PersistentVolume" ? linkedText.volume() : kind;
}

/** The names of the levels, the nodes' trays and the namespace's outline. */
export function Backdrop({ objects, namespace, slots, width, isAcross }: Props): ReactNode {
  const placed = objects.flatMap((object) => {
    const slot = slots.get(object.id);
    return slot === undefined ? [] : [{ ...object, ...slot }];
  });
  const levels = [...new Map(placed.map((object) => [object.level, object])).values()];
  const pods = placed.filter(({ kind, node }) => kind === "Pod" && node !== undefined);
  const hasRoom = (level: number): boolean =>
    width >= NARROW || isAcross || placed.every((object) => object.level !== level || object.x - object.rx > 84);
  return (
    <>
      {[...Map.groupBy(pods, ({ node }) => node)].map(([node, members]) => {
        const left = Math.min(...members.map(({ x, room }) => x - room / 2)) + 2;
        const right = Math.max(...members.map(({ x, room }) => x + room / 2)) - 2;
        return (
          <g key={node}>
            <NodeTray x={left} y={112} width={right - left} height={HEIGHT - 113} />
            <text className="sheet-label sheet-ink" x={(left + right) / 2} y={HEIGHT - 8}>
              {node}
            </text>
          </g>
        );
      })}
      {pods.length > 0 && !hasRoom(0) ? (
        <text x={width / 2} y={16}>
          {linkedText.registry()}
        </text>
      ) : null}
      {namespace === undefined ? null : (
        <g className={namespace.status === "deleted" ? "sheet-bad" : namespace.status && "sheet-wait"}>
          <rect
            stroke="var(--name-color)"
            strokeDasharray={namespace.status === "deleted" ? "3 6" : undefined}
            x={1}
            y={1}
            width={width - 2}
            height={HEIGHT - 2}
            rx={14}
          />
          <text x={width - 12} y={22} textAnchor="end">
            {linkedText.namespace({ name: namespace.name })}
          </text>
          <text className="sheet-label" x={width - 12} y={41} textAnchor="end">
            {namespace.status === "deleted" ? linkedText.deleted() : namespace.status}
          </text>
        </g>
      )}
      {levels
        .filter(({ level }) => hasRoom(level))
        .map((object) => (
          <text
            key={object.level}
            x={isAcross ? object.x : 10}
            y={isAcross ? Math.min(...placed.map(({ y, ry }) => y - ry)) - 18 : object.y + 4}
            textAnchor={isAcross ? "middle" : "start"}
          >
            {fit([headingOf(object)], 90, "sans", "large")}
          </text>
        ))}
    </>
  );
}

/** An emptyDir is part of its Pod, so the Pod's outline is stretched around both. */
export function Enclosures({
  objects,
  slots,
}: Pick<Props, "slots"> & { readonly objects: ReadonlyMap<string, LinkedObject> }): ReactNode {
  return [...objects.values()].map(({ id, kind, parents: [parent = ""] }) => {
    const pod = slots.get(parent);
    const disk = slots.get(id);
    if (kind !== "emptyDir" || pod === undefined || disk === undefined || pod.x !== disk.x) return null;
    const half = disk.rx + 3 + Number(disk.room > 100) * 4;
    return (
      <path
        key={id}
        className={objects.get(parent)?.status === "deleted" ? "sheet-dashed" : "sheet-outline"}
        data-color="blue"
        d={`M${pod.x} 1l${half} 14V${HEIGHT - 9}l${-half} 8l${-half} -8V15Z`}
      />
    );
  });
}
