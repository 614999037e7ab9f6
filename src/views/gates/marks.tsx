// The small shapes of the Gates and Relay drawings. Each takes its color from the nearest `data-ink`.
import type { ReactNode } from "react";
import { useNames } from "../drawing/names.ts";
import { Laptop, placeAt, PodShape } from "../drawing/shapes.tsx";
import { clamp, type Point } from "../geometry.ts";
import { textWidth } from "../text-fit.ts";
import "./gates.css";

export type Ink = "good" | "bad" | "wait" | "act" | "quiet" | "plain";

export const NARROW_WIDTH = 520;

/** Strokes in a square of 16 around the origin. */
const ICONS = {
  good: "M-5 0-1.5 4 5-4",
  bad: "M-4-4 4 4M4-4-4 4",
  wait: "M-2.5-4v8M2.5-4v8",
  power: "M0-7v7M-4-4.5a6 6 0 1 0 8 0",
  users: "M0-7a3 3 0 1 0 .01 0ZM-6 7a6 5.5 0 0 1 12 0",
  host: "M-7-6.5H7v5H-7ZM-7 1.5H7v5H-7Z",
  etcd: "M-6-4.5a6 2.5 0 1 0 12 0a6 2.5 0 1 0-12 0v9a6 2.5 0 0 0 12 0v-9",
  "kube-apiserver": "M-7-3H6L3-6M7 3H-6L-3 6",
  "kube-controller-manager": "M5.5-2.5A6 6 0 1 0 5.5 2.5M6.5-7v4.5H2",
  "kube-scheduler": "M-7 0h4L3-5h4M-3 0 3 5h4M4.5-7.5 7-5 4.5-2.5",
  kubelet: "M0-7.5 6.5-4v8L0 7.5-6.5 4v-8ZM-6.5-4 0-.5 6.5-4M0-.5v8",
  "kube-proxy": "M0-7V7M0-1Q-6 0-6 7M0-1Q6 0 6 7",
} as const;

export function Icon({
  name,
  scale,
  ...point
}: Point & { readonly name: keyof typeof ICONS | "laptop"; readonly scale: number }): ReactNode {
  if (name === "laptop") return <Laptop {...point} scale={scale * 0.37} />;
  return <path className="gates-icon" d={ICONS[name]} transform={placeAt(point, scale)} />;
}

export const BADGE_KINDS = { good: "check", bad: "cross", wait: "pause" } as const;

interface PodProps extends Point {
  readonly name: string;
  readonly scale?: number;
  /** From 0, a dashed outline, to 1, a running Pod. */
  readonly level?: number;
  readonly isLabeled?: boolean;
}

export function Pod({ name, scale = 1, level = 1, isLabeled = false, ...point }: PodProps): ReactNode {
  const names = useNames();
  return (
    <g {...names(name)}>
      {level < 1 ? <PodShape {...point} radius={19 * scale} look="dashed" /> : null}
      <PodShape {...point} radius={19 * scale * level} isLabeled={isLabeled} />
    </g>
  );
}

export function tagWidth(text: string): number {
  return textWidth(text) + 18;
}

/** The label of a moving request. It stays within a drawing of the given width. */
export function Tag({ x, y, text, within }: Point & { readonly text: string; readonly within: number }): ReactNode {
  const half = tagWidth(text) / 2;
  return (
    <g className="gates-tag" transform={placeAt({ x: clamp(x, half, within - half), y })}>
      <rect x={-half} y={-11} width={2 * half} height={22} rx={5} />
      <text y={4.5}>{text}</text>
    </g>
  );
}
