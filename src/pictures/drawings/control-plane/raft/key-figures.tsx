// The teapot and the customer. Each is drawn around the origin.
import type { ReactNode } from "react";
import { Face, type Mood } from "../../kit/cluster/face.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";
import type { RaftShop } from "./key-model.ts";

const GLAZES = ["#e2683c", "#2a9d8f", "#d99a14", "#9b6bd3", "#e0609a"];
const FACES: Readonly<Record<RaftShop["status"], Mood>> = {
  client: "happy",
  currentRead: "happy",
  waits: "waiting",
  committed: "happy",
  conflict: "waiting",
  staleRead: "waiting",
  lostUpdate: "waiting",
  miscounted: "waiting",
  timedOut: "waiting",
};
const CONFETTI = 14;

export function glazeOf(index: number): string {
  return GLAZES[index % GLAZES.length] ?? INK.edge;
}

export function Teapot({ ink, isMissing = false }: { readonly ink: string; readonly isMissing?: boolean }): ReactNode {
  return (
    <g
      stroke={ink}
      strokeWidth={isMissing ? 1 : 2}
      strokeLinejoin="round"
      strokeDasharray={isMissing ? "2 1.5" : undefined}
    >
      <path d="M-5 8Q-10 5-13-4L-8-1Q-6-7 0-7C10-7 11 4 5 8ZM0-11a1 1 0 1 0 .01 0" fill={isMissing ? "none" : ink} />
      <path d="M7-4C16-6 15 5 8 4" fill="none" />
      <path d="M-5-3H5" stroke="#fff" strokeWidth={1} />
    </g>
  );
}

/** Only a win gets confetti. */
export function Shopper({
  shop: { status, call, steps },
  isWon,
}: {
  readonly shop: RaftShop;
  readonly isWon: boolean;
}): ReactNode {
  // In a figure, only a sale hands over a teapot.
  const isServed = status === "committed" && (steps === undefined || call?.isSale === true);
  return (
    <g key={status} className="raft-shopper" data-mood={status}>
      {Array.from({ length: isWon ? CONFETTI : 0 }, (_, index) => (
        <g key={index} transform={`translate(6 18) scale(1.4 0.9) rotate(${(360 * index) / CONFETTI})`}>
          <rect className="raft-pop" x={32 + 5 * (index % 2)} width={5} height={3} fill={glazeOf(index)} />
        </g>
      ))}
      <path d="M-20 44C-22 8 22 8 20 44Z" fill={INK.cable} />
      <Face x={0} y={0} radius={19} mood={isWon ? "delighted" : FACES[status]} />
      {(isServed || status === "lostUpdate") && (
        <g transform="translate(29 26) scale(1.5)">
          <g className="raft-handover">
            <Teapot ink={isServed ? glazeOf(Number(call?.value)) : INK.bad} isMissing={!isServed} />
          </g>
        </g>
      )}
    </g>
  );
}
