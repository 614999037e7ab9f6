// The switches and buttons. Each is drawn only in a level that binds it to a command.
import type { ReactNode } from "react";
import { switchboardText } from "../../../text/switchboard.ts";
import type { Point } from "../../../views/geometry.ts";
import { BUTTON, Clickable, type Clicks } from "../../kit/controls/clickable.tsx";
import { around } from "../../kit/layout/seats.ts";
import { Badge, placeAt } from "../../kit/shapes/shapes.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import type { Component } from "./components.ts";
import type { SwitchboardScene } from "./layout.ts";

/** Each kind is stopped in its own way. */
const KINDS: Readonly<Partial<Record<Component, string>>> = { kubelet: "Kubelet", "kube-proxy": "Proxy" };

export function BoardControls({ board, layout, clicks }: SwitchboardScene & { readonly clicks: Clicks }): ReactNode {
  const { stations, bar, radius, seats, isFlat } = layout;
  const seat = seats.at(-1);
  const pod = seat?.pod ?? board.pods[0];
  const buttons = { Pod: switchboardText.delete(), Process: switchboardText.crash() };
  return (
    <>
      {stations.map(({ name, worker, state, x, y }) => {
        const isBar = name === "kube-apiserver" && !isFlat;
        const isUp = state !== "down";
        const corner = isBar ? { x: bar.x + bar.width - 18, y } : { x: x + radius + 8, y: y + radius * 0.5 };
        return (
          <Clickable
            key={`${name} ${worker}`}
            target={{ kind: KINDS[name] ?? "StaticPod", name, isUp }}
            clicks={clicks}
          >
            <rect className="sheet-switch" {...(isBar ? bar : around({ x, y }, 2.5 * radius, 2.1 * radius))} rx={10} />
            {board.show === "battery" ? (
              <Battery {...corner} isIn={isUp} />
            ) : (
              <Badge kind="power" {...corner} scale={1.15} color={isUp ? INK.act : INK.quiet} />
            )}
          </Clickable>
        );
      })}
      {seat &&
        pod &&
        Object.entries(buttons).map(([kind, text]) => {
          const middle = { x: seat.x + radius * 1.4 + 40, y: seat.y + (isFlat ? 1 : radius * 0.3) };
          return (
            <Clickable key={kind} target={{ kind, name: pod.name }} clicks={clicks} text={text}>
              <rect className="sheet-switch" {...around(seat, 2.8 * radius, 2 * radius)} rx={10} />
              <rect {...around(middle, 64, 26)} rx={13} {...BUTTON} />
              <Label {...middle} font="bold" ink={INK.act}>
                {text}
              </Label>
            </Clickable>
          );
        })}
    </>
  );
}

function Battery({ isIn, ...point }: Point & { readonly isIn: boolean }): ReactNode {
  return (
    <g transform={placeAt(point)} strokeWidth={1.6}>
      <path d="M-9-12h5v-3h8v3h5v26H-9Z" fill={isIn ? "#ffcf33" : INK.paper} stroke={isIn ? INK.plain : INK.act} />
      <path d="M2-8-5 3h4l-1 8 7-12H1Z" fill={isIn ? "#222838" : "var(--line)"} />
    </g>
  );
}
