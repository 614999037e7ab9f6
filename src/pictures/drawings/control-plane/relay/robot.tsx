// A component is a robot, which sleeps while it is stopped.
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
  readonly mood: "happy" | "asleep" | "disguised";
}

/** The paths are drawn for this radius. */
const RADIUS = 20;
const PAINTS: Readonly<Record<Component, string>> = {
  "kube-apiserver": "#5b82e8",
  etcd: "#3a9fd0",
  "kube-controller-manager": "#e2843c",
  "kube-scheduler": "#9b6bd3",
  kubelet: "#2a9d8f",
  "kube-proxy": "#e0609a",
};
const FACE = { screen: "#fffaf0", ink: "#222838", off: "#39405a" };

export function Robot({ name, radius, mood, ...point }: Props): ReactNode {
  const isAsleep = mood === "asleep";
  const paint = isAsleep ? INK.edge : PAINTS[name];
  return (
    <g transform={placeAt(point, radius / RADIUS)}>
      <g transform={isAsleep ? "rotate(-9)" : undefined} fill={paint}>
        <rect x={-23} y={-11} width={46} height={11} rx={3} />
        <rect x={-19} y={-19} width={38} height={39} rx={9} />
        <rect x={-15} y={-15.5} width={30} height={21} rx={6} fill={isAsleep ? FACE.off : FACE.screen} />
        {mood === "disguised" ? (
          <path
            d="M-4-9c0-5 8-5 8 0c0 3-4 2.5-4 6M0 1v1"
            fill="none"
            stroke={FACE.ink}
            strokeWidth={2.2}
            strokeLinecap="round"
          />
        ) : (
          <Expression x={0} y={-6} radius={14} mood={mood} ink={isAsleep ? FACE.screen : FACE.ink} />
        )}
        <path d={ICONS[name]} transform="translate(0 12.6) scale(.66)" fill="none" stroke="#fff" strokeWidth={1.8} />
      </g>
      {isAsleep && <path d="M24-12h4l-4 5h4M31-19h6l-6 7h6" fill="none" stroke={INK.quiet} strokeWidth={1.4} />}
    </g>
  );
}
