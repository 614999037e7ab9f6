import type { ReactNode } from "react";
import { linkedText } from "../../text/linked.ts";
import { placeAt } from "../drawing/sheet.tsx";
import { type Curve, pathOf, pointAlong } from "../geometry.ts";
import type { Link } from "./layout.ts";
import type { LinkedMoment } from "./moment.ts";

interface Props {
  readonly link: Link;
  readonly curve: Curve;
  readonly moment: LinkedMoment;
  readonly isAcross: boolean;
  readonly showsPolicy: boolean;
}

/** A link grows when it is made. A deletion runs along it in red, and stops at a barrier if the object survives. */
export function LinkLine({ link, curve, moment, isAcross, showsPolicy }: Props): ReactNode {
  const { before, after, past, travel } = moment;
  const old = before.get(link.to);
  const target = after.get(link.to);
  const source = after.get(link.from);
  const existed = past.some(({ objects }) =>
    objects.some(({ id, parents }) => id === link.to && parents.includes(link.from)),
  );
  if (target === undefined || source === undefined || !(existed || target.parents.includes(link.from))) return null;
  const isSourceGone = (travel < 1 ? before.get(link.from) : source)?.status === "deleted";
  const isTargetGone = (travel < 1 ? old : target)?.status === "deleted";
  const isBroken = isSourceGone || isTargetGone || !target.parents.includes(link.from);
  const isSpared = target.status === "Released" || target.status === "orphan";
  const outlivedSource = past.some(
    ({ objects }) =>
      objects.some(({ id, status }) => id === link.from && status === "deleted") &&
      objects.some(({ id, status }) => id === link.to && status === undefined),
  );
  // Deleting a Pod never deletes its claim.
  const cascades = outlivedSource && target.status !== undefined && target.kind !== "PersistentVolumeClaim";
  const reach = (old?.status === target.status ? 1 : travel) * (isSpared ? 0.42 : 1);
  const path = pathOf([curve]);
  const policy = (showsPolicy || cascades) && travel + Number(existed) >= 1 ? target.reclaimPolicy : undefined;
  return (
    <>
      {isBroken ? <path className="sheet-dashed" d={path} /> : <Stroke curve={curve} reach={existed ? 1 : travel} />}
      {cascades ? (
        <g className="sheet-bad">
          <Stroke curve={curve} reach={reach} />
        </g>
      ) : null}
      <g transform={placeAt(pointAlong([curve], 0.5))} className={cascades && !isSpared ? "sheet-bad" : "sheet-ink"}>
        {isSpared || policy === "Retain" ? (
          <rect
            className="sheet-solid sheet-good"
            x={-17}
            y={-2}
            width={34}
            height={7}
            rx={3}
            transform={isAcross ? "rotate(90)" : undefined}
          />
        ) : null}
        {policy !== undefined && isAcross ? <text y={-43}>{linkedText.policy()}</text> : null}
        {policy === undefined ? null : (
          <text className="sheet-label sheet-code" x={isAcross ? 0 : 46} y={isAcross ? -25 : 5}>
            {policy}
          </text>
        )}
      </g>
    </>
  );
}

function Stroke({ curve, reach }: { readonly curve: Curve; readonly reach: number }): ReactNode {
  const points = Array.from({ length: 21 }, (_, index) => pointAlong([curve], (reach * index) / 20));
  return (
    <>
      <polyline className="sheet-line" points={points.map(({ x, y }) => `${x.toFixed(1)},${y.toFixed(1)}`).join(" ")} />
      <circle className="sheet-solid" r={reach < 1 ? 5.5 : 3} transform={placeAt(pointAlong([curve], reach))} />
    </>
  );
}
