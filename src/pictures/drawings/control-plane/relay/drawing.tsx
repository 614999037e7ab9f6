import "../../kit/canvas/sheet.css";
import { lazy, type ReactNode } from "react";
import { gatesText } from "../../../text/gates.ts";
import { switchboardText } from "../../../text/switchboard.ts";
import type { DrawingProps } from "../../contract.ts";
import { Svg, useWidth } from "../../kit/canvas/canvas.tsx";
import { NodeTray } from "../../kit/cluster/node-tray.tsx";
import { LINE } from "../../kit/layout/fit.ts";
import { INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { Bar, Kubectl } from "../switchboard/parts.tsx";
import { Change, Trail } from "./change.tsx";
import { Heartbeats, Manifests, Watches } from "./extras.tsx";
import { layoutOf, wireFromDoor, wireTo } from "./layout.ts";
import type { RelayOptions, RelayPicture } from "./model.ts";
import { PowerSwitch, Program } from "./program.tsx";
import { isDone, type RelayMoment, statusOf } from "./status.ts";
import { Traffic } from "./traffic.tsx";
import { Contents, Tray } from "./worker.tsx";

const WIDTH_MAX = 760;
const WING = { nameY: 92, height: 120 };

const ChainScene = lazy(async () => ({ default: (await import("./chain-scene.tsx")).ChainScene }));

export function Drawing(props: DrawingProps<RelayPicture, RelayOptions>): ReactNode {
  return props.handle === undefined ? <Relay {...props} /> : <ChainScene {...props} handle={props.handle} />;
}

/** One change visits the components in turn, while requests keep flowing to the Pods. */
function Relay(props: DrawingProps<RelayPicture, RelayOptions>): ReactNode {
  const { data, options, share, controls, settings, onSet } = props;
  const [element, width] = useWidth(WIDTH_MAX);
  const { control, label = "" } = options;
  const layout = layoutOf(data, width);
  const { height, stations, trays } = layout;
  const moment = { data, layout, now: share * data.beats };
  const switchesFor = (name: string): ReactNode =>
    stations.map((station) => {
      const isChosen = settings?.[name] === station.component;
      // A second click on a component returns to the control's first option.
      const onPress = (): void => onSet?.(name, isChosen ? controls?.[name]?.options?.[0]?.value : station.component);
      return <PowerSwitch key={station.component + station.node} {...{ station, layout, isChosen, onPress }} />;
    });
  return (
    <div ref={element}>
      <Svg className="drawing-sheet" width={width} height={height} isNarrow>
        <ControlPlane {...moment} />
        {trays.map((tray) => (
          <Tray key={tray.node.name} tray={tray} {...moment} />
        ))}
        <Wires {...moment} />
        <Client {...moment} />
        <Traffic {...moment} />
        {trays.map((tray) => (
          <Contents key={tray.node.name} tray={tray} {...moment} />
        ))}
        {stations.map((station) => (
          <Program key={station.component + station.node} station={station} {...moment} />
        ))}
        {data.show === "watches" && <Watches {...moment} />}
        {data.show === "heartbeats" && <Heartbeats {...moment} />}
        {data.show === "manifests" && <Manifests {...moment} />}
        {control !== undefined && switchesFor(control)}
        <g pointerEvents="none">
          <Change {...moment} label={label} />
        </g>
      </Svg>
    </div>
  );
}

/** Its name stands beside it, with a line for each word. If its own kubelet is drawn, a wing holds both. */
function ControlPlane({ data, layout: { controlPlane } }: RelayMoment): ReactNode {
  const words = switchboardText.controlPlane().split(" ");
  const hasWing = data.show === "manifests";
  const nameY = hasWing ? WING.nameY : 12;
  return (
    <>
      {hasWing && <NodeTray x={1} y={controlPlane.y} width={2 * controlPlane.x} height={WING.height} />}
      <NodeTray {...controlPlane} />
      {words.map((word, line) => (
        <Label
          key={word}
          x={controlPlane.x - (hasWing ? 16 : 6)}
          y={nameY + line * LINE}
          anchor="end"
          font="bold"
          ink={INK.quiet}
        >
          {word}
        </Label>
      ))}
    </>
  );
}

function Wires(moment: RelayMoment): ReactNode {
  const { layout } = moment;
  const stopped = layout.stations.filter((station) => statusOf(moment, station).isStopped);
  return (
    <>
      <g opacity={0.5}>
        {layout.stations.map((station) => {
          const first = station.component === "kube-apiserver" ? [layout.kubectl] : wireTo(layout, station.door);
          const key = station.component + station.node;
          return (
            <Wire
              key={key}
              points={[...first, ...wireFromDoor(station)]}
              ink={INK.edge}
              isDashed={stopped.includes(station)}
            />
          );
        })}
      </g>
      <Trail {...moment} />
      <Bar box={layout.bar} isUp={stopped.every(({ component }) => component !== "kube-apiserver")} />
    </>
  );
}

/** kubectl gets its reply as soon as the change is stored or refused, and hears nothing of the later steps. */
function Client(moment: RelayMoment): ReactNode {
  const { data, layout, now } = moment;
  const { x, y } = layout.kubectl;
  const isRefused = data.visits.slice(0, 2).some(({ outcome, end }) => outcome === "refused" && now >= end);
  const reply = isDone(moment, "stored") ? `✓ ${data.reply ?? "OK"}` : "";
  return (
    <>
      <Kubectl x={x} y={y} />
      <Label x={x} y={y - 26} font="bold" ink={isRefused ? INK.bad : INK.good}>
        {isRefused ? `✕ ${gatesText.error()}` : reply}
      </Label>
    </>
  );
}
