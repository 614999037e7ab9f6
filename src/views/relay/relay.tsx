import type { ReactNode } from "react";
import { gatesText } from "../../text/gates.ts";
import type { Component, RelayOptions, RelayPicture } from "../../worker/explorable/relay/relay.ts";
import { Svg, useWidth } from "../drawing/canvas.tsx";
import { during } from "../drawing/motion.ts";
import { Badge, Tray } from "../drawing/shapes.tsx";
import type { PictureProps } from "../explorable/picture-props.ts";
import { Icon } from "../gates/marks.tsx";
import { Change, type Moment, Trail, visitAt } from "./change.tsx";
import { layoutOf, pathThrough, type Station, wireTo } from "./layout.ts";
import { Pods, Traffic } from "./traffic.tsx";

/** Each component's name, and what it has done once the change has passed. */
const WORDS: Readonly<Record<Component, () => readonly [string, string]>> = {
  "kube-apiserver": () => [gatesText.apiServer(), gatesText.checked()],
  etcd: () => ["etcd", gatesText.stored()],
  "kube-controller-manager": () => [gatesText.controllers(), gatesText.created()],
  "kube-scheduler": () => [gatesText.scheduler(), gatesText.scheduled()],
  kubelet: () => ["kubelet", gatesText.started()],
  "kube-proxy": () => ["kube-proxy", gatesText.routed()],
};

/** One change visits the components in turn, while requests keep flowing to the Pods. */
export function Relay({
  data,
  options,
  share,
  controls,
  settings,
  onSet,
}: PictureProps<RelayPicture, RelayOptions>): ReactNode {
  const [element, width] = useWidth();
  const layout = layoutOf(data, width);
  const { height, kubectl, stations, trays } = layout;
  const moment = { data, layout, now: share * data.beats };
  const { control } = options;
  const clickOn = ({ component }: Station): (() => void) | undefined => {
    if (control === undefined || onSet === undefined) return undefined;
    return () =>
      onSet(control, settings?.[control] === component ? controls?.[control]?.options?.[0]?.value : component);
  };
  return (
    <div ref={element}>
      <Svg className="gates" isNarrow={layout.isNarrow} width={width} height={height}>
        {trays.map(({ name, ...box }) => (
          <g key={name} data-ink="quiet">
            <Tray {...box} />
            <text x={box.x + 9} y={box.y + box.height - 14} textAnchor="start">
              {name}
            </text>
          </g>
        ))}
        {stations.map((station, index) => (
          <path
            key={index}
            className="gates-road"
            strokeWidth={3}
            d={pathThrough([kubectl, ...wireTo(layout, station.door), station])}
          />
        ))}
        <Trail {...moment} />
        <circle cx={kubectl.x} cy={kubectl.y} r={18} fill="var(--surface)" />
        <Icon name="laptop" {...kubectl} scale={2} />
        <text className="drawing-bold" x={kubectl.x} y={kubectl.y + 31}>
          kubectl
        </text>
        <Traffic {...moment} />
        <Pods {...moment} />
        {stations.map((station, index) => (
          <Program key={index} {...moment} station={station} onClick={clickOn(station)} />
        ))}
        <Change {...moment} label={options.label ?? ""} />
      </Svg>
    </div>
  );
}

function Program({
  data,
  layout,
  now,
  station,
  onClick,
}: Moment & { readonly station: Station; readonly onClick: (() => void) | undefined }): ReactNode {
  const { component, x, y } = station;
  const { bar } = layout;
  const visit = visitAt(data, station);
  const done = visit?.outcome === "done" ? during(now, visit.end - 0.25, visit.end) : 0;
  const isStopped = component === data.stopped && now < (data.restartedAt ?? Infinity);
  const isBack = component === data.stopped && !isStopped;
  const [name, deed] = WORDS[component]();
  const step = data.visits.findIndex((other) => other.component === component) + 1;
  const note = done > 0 ? `${step}. ${deed}` : outageText(isStopped, isBack);
  const { ink, noteInk, fill, strokeDasharray } = lookOf(isStopped, done);
  const body = { className: "gates-paper", strokeDasharray, style: { fill } };
  const icon = isStopped ? "power" : component;
  const text = textPlaceOf(station);
  return (
    <g data-ink={ink} data-component={component} data-clickable={onClick && ""} onClick={onClick}>
      {component === "kube-apiserver" ? (
        <>
          <path d={`M${bar.x} ${y + 13}h${bar.width}v13q0 9-9 9H${bar.x + 9}q-9 0-9-9Z`} style={{ fill }} />
          <rect {...body} {...bar} rx={9} fillOpacity={isStopped ? 1 : 0} />
          <text x={x} y={y + 28}>
            <tspan className="drawing-bold">{name}</tspan>
            <tspan data-ink={noteInk} dx={8}>
              {note}
            </tspan>
          </text>
          {isStopped ? <Icon name={icon} x={x} y={y} scale={1.2} /> : null}
        </>
      ) : (
        <>
          <circle {...body} cx={x} cy={y} r={20 + 3 * Math.sin(done * Math.PI)} />
          <Icon name={icon} x={x} y={y} scale={1.35} />
          {isBack ? <Badge kind="power" x={x + 17} y={y - 12} /> : null}
          <text className="drawing-bold" {...text}>
            {name}
          </text>
          <text data-ink={noteInk} {...text} y={text.y + 16}>
            {note}
          </text>
        </>
      )}
    </g>
  );
}

function lookOf(
  isStopped: boolean,
  done: number,
): Readonly<Record<"ink" | "noteInk" | "fill" | "strokeDasharray", string>> {
  if (isStopped) return { ink: "bad", noteInk: "bad", fill: "var(--bad-soft)", strokeDasharray: "4 4" };
  const fill = `color-mix(in srgb, var(--act) ${(14 * done).toFixed(0)}%, var(--gates-fill, var(--surface)))`;
  return { ink: "plain", noteInk: "act", fill, strokeDasharray: "none" };
}

function textPlaceOf({ component, x, y }: Station): {
  readonly x: number;
  readonly y: number;
  readonly textAnchor?: "start" | "end";
} {
  if (component === "kube-controller-manager") return { x: x - 30, y: y - 3, textAnchor: "end" };
  return component === "kube-scheduler" ? { x: x + 30, y: y - 3, textAnchor: "start" } : { x, y: y + 36 };
}

function outageText(isStopped: boolean, isBack: boolean): string {
  if (isStopped) return gatesText.stopped();
  return isBack ? gatesText.restarted() : "";
}
