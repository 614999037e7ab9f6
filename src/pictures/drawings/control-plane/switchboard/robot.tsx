// A component is a robot, which is gray and has a dark screen while it is stopped.
import type { ReactNode } from "react";
import type { Point } from "../../../views/geometry.ts";
import { Expression } from "../../kit/cluster/face.tsx";
import { placeAt } from "../../kit/shapes/shapes.tsx";
import { INK } from "../../kit/shapes/strokes.tsx";
import { ICONS } from "../../kit/shapes/symbols.ts";
import type { Component } from "./components.ts";

interface Props extends Point {
  readonly name: Component;
  readonly radius: number;
  readonly mood: "happy" | "stopped" | "disguised";
}

/** The paths are drawn for this radius. */
const RADIUS = 20;
export const PAINTS: Readonly<Record<Component, string>> = {
  "kube-apiserver": "#5b82e8",
  etcd: "#3a9fd0",
  "kube-controller-manager": "#e2843c",
  "kube-scheduler": "#9b6bd3",
  kubelet: "#2a9d8f",
  "kube-proxy": "#e0609a",
};
const FACE = { screen: "#fffaf0", ink: "#222838", off: "#39405a" };

export function Robot({ name, radius, mood, ...point }: Props): ReactNode {
  const isStopped = mood === "stopped";
  const paint = isStopped ? INK.edge : PAINTS[name];
  return (
    <g transform={placeAt(point, radius / RADIUS)}>
      <g fill={paint}>
        <rect x={-23} y={-11} width={46} height={11} rx={3} />
        <rect x={-19} y={-19} width={38} height={39} rx={9} />
        <rect x={-15} y={-15.5} width={30} height={21} rx={6} fill={isStopped ? FACE.off : FACE.screen} />
        {mood === "disguised" && (
          <path
            d="M-4-9c0-5 8-5 8 0c0 3-4 2.5-4 6M0 1v1"
            fill="none"
            stroke={FACE.ink}
            strokeWidth={2.2}
            strokeLinecap="round"
          />
        )}
        {mood === "happy" && <Expression x={0} y={-6} radius={14} mood={mood} ink={FACE.ink} />}
        <path d={ICONS[name]} transform="translate(0 12.6) scale(.66)" fill="none" stroke="#fff" strokeWidth={1.8} />
      </g>
    </g>
  );
}
