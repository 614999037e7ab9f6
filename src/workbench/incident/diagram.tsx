// The diagram of an application. It shows only the health that its `moment` has.
import type { ReactNode } from "react";
import { incidentReportText } from "../../text/incident-report.ts";
import { Canvas } from "../../drawings/kit/canvas.tsx";
import { Badge, placeAt, Request } from "../../drawings/kit/shapes.tsx";
import { pathOf, pointAlong } from "../../views/geometry.ts";
import { widthOf } from "../../drawings/kit/fit.ts";
import {
  centerOf,
  frameOf,
  HEIGHT,
  isInUpperRow,
  type Layout,
  type Part,
  type Replay,
  wireTo,
} from "./diagram-layout.ts";
import { ApiServer, Customers, Entry, Pods, type PodState, type Tier } from "./diagram-shapes.tsx";
import type { Fault, Moment } from "./replay-moment.ts";
import "../../drawings/kit/sheet.css";
import "./diagram.css";

interface Props {
  readonly diagram: Replay["diagram"];
  readonly moment: Moment;
}

/** Cool colors only, because red, amber and green mean health. */
const COLORS: Readonly<Record<Tier, string>> = {
  web: "teal",
  api: "blue",
  cache: "violet",
  worker: "teal",
  db: "blue",
  queue: "violet",
  cronJob: "violet",
  recipient: "teal",
  replicas: "violet",
};
const WIDTH_MAX = 640;

export function Diagram({ diagram, moment }: Props): ReactNode {
  return (
    <Canvas className="drawing-sheet sheet-muted diagram" height={HEIGHT} widthMax={WIDTH_MAX}>
      {(width) => (
        <>
          <Namespaces diagram={diagram} width={width} />
          <Wires diagram={diagram} moment={moment} width={width} />
          {moment.dots.map(({ key, part, share, stopsShort }) => {
            const wire = wireTo(part, { diagram, width });
            const { x, y } = pointAlong(stopsShort ? wire.pathToMark : wire.path, share);
            return <Request key={key} x={x} y={y} radius={5.5} color="var(--ink)" />;
          })}
          <Parts diagram={diagram} moment={moment} width={width} />
          {moment.faults.map((fault) => (
            <FaultMark key={`${fault.part} ${fault.isInside}`} fault={fault} layout={{ diagram, width }} />
          ))}
        </>
      )}
    </Canvas>
  );
}

type LayerProps = Props & Layout;

/** The name of a frame in the lower row is on its lower edge, because a wire may enter from above. */
function Namespaces(layout: Layout): ReactNode {
  return [...new Set(layout.diagram.tiers.map(({ namespace }) => namespace))].map((name) => {
    const { hasUpperRow, ...frame } = frameOf(name, layout);
    const label = incidentReportText.namespace({ name });
    const labelWidth = widthOf(label, "sans", "large");
    const x = Math.max(frame.x + Math.min(frame.width / 2, frame.width - labelWidth / 2), labelWidth / 2);
    return (
      <g key={name}>
        <rect className="diagram-namespace" {...frame} rx={12} />
        <g transform={placeAt({ x, y: frame.y + (hasUpperRow ? 0 : frame.height) })}>
          <rect className="diagram-plate" x={-labelWidth / 2} y={-9} width={labelWidth} height={18} rx={9} />
          <text y={4}>{label}</text>
        </g>
      </g>
    );
  });
}

const ARROWS = { right: "M-2-5 3 0-2 5", left: "M2-5-3 0 2 5", down: "M-5-2 0 3 5-2" };

const WIRE_ORDER = ["idle", "broken", "slow", "passed"];

/** The wires to the dependencies share a stretch, on which the one that is drawn last shows. */
function Wires({ diagram, moment, width }: LayerProps): ReactNode {
  const wires = diagram.places.map(({ part }) => ({ part, state: moment.wires[part] ?? "idle" }));
  return wires
    .toSorted((a, b) => WIRE_ORDER.indexOf(a.state) - WIRE_ORDER.indexOf(b.state))
    .map(({ part, state }) => {
      const { path, mark, direction } = wireTo(part, { diagram, width });
      return (
        <g key={part} className="diagram-wire" data-state={state}>
          <path className="diagram-gap" d={pathOf(path)} />
          <path d={pathOf(path)} />
          <path transform={placeAt(mark)} d={ARROWS[direction]} />
        </g>
      );
    });
}

function Parts({ diagram, moment, width }: LayerProps): ReactNode {
  const layout = { diagram, width };
  const customers = centerOf("customers", layout);
  return (
    <>
      <Labeled part="customers" name={incidentReportText.customers()} layout={layout}>
        <Customers />
      </Labeled>
      {moment.badge === undefined ? null : <Badge kind={moment.badge} x={customers.x - 22} y={customers.y + 15} />}
      <Labeled part="entry" name={incidentReportText[`entry.${diagram.entry}`]()} layout={layout}>
        <Entry kind={diagram.entry} />
      </Labeled>
      {diagram.places.some(({ part }) => part === "settings") ? (
        <Labeled part="settings" name={incidentReportText.kubernetes()} layout={layout}>
          <ApiServer />
        </Labeled>
      ) : null}
      {diagram.tiers.map(({ tier, name, replicas }) => {
        const known = moment.pods[tier];
        const states = known ?? Array.from({ length: replicas }, (): PodState => "ready");
        return (
          <g key={tier} data-color={COLORS[tier]} data-unknown={known === undefined}>
            <Labeled part={tier} name={name} note={moment.notes?.[tier]} layout={layout}>
              <Pods tier={tier} states={states} room={width / 4 - 32} />
            </Labeled>
          </g>
        );
      })}
    </>
  );
}

interface LabeledProps {
  readonly part: Part | "customers";
  readonly name: string;
  /** In place of its role. */
  readonly note?: string | undefined;
  readonly layout: Layout;
  readonly children: ReactNode;
}

/** Labels are above the upper row and below the lower one, which leaves the space between them to the wires. */
function Labeled({ part, name, note, layout, children }: LabeledProps): ReactNode {
  const role = part === "customers" || part === "entry" ? undefined : incidentReportText[`role.${part}`]();
  const above = role === undefined ? -29 : -44;
  const y = isInUpperRow(layout.diagram, part) ? above : 37;
  // A name is never cut, because the learner has to type it. `large` allows for a wider font than the site's.
  const scale = Math.min(1, (layout.width / 4 + 8) / widthOf(name, "bold", "large"));
  return (
    <g transform={placeAt(centerOf(part, layout))}>
      {children}
      <text className="sheet-label" y={y} fontSize={`${scale.toFixed(2)}em`}>
        {name}
      </text>
      <text y={y + 15}>{note ?? role}</text>
    </g>
  );
}

/** A cross while requests fail there, and afterwards only their number. */
function FaultMark({ fault, layout }: { readonly fault: Fault; readonly layout: Layout }): ReactNode {
  const { part, isInside, isCurrent, count, scale } = fault;
  const center = centerOf(part, layout);
  const point = isInside ? { x: center.x + 26, y: center.y + 18 } : wireTo(part, layout).mark;
  const beside = isInside ? { x: -29, y: 14 } : { x: -28, y: 4 };
  const offset = !isInside && isInUpperRow(layout.diagram, part) ? { x: 0, y: 27 } : beside;
  return (
    <g className="diagram-fault sheet-bad" data-part={part} data-current={isCurrent} transform={placeAt(point)}>
      {isCurrent ? <Badge kind="cross" x={0} y={0} scale={scale} /> : <circle className="sheet-outline" r={11.5} />}
      <text className="sheet-label" {...(isCurrent ? offset : { y: 4.5 })}>
        {isCurrent ? `×${count}` : count}
      </text>
    </g>
  );
}
