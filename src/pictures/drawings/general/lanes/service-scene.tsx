// The Service and its Pods at the displayed time. A request that finds the deleted Pod closed bounces off it.
import type { ReactNode } from "react";
import { timeLanesText } from "../../../text/time-lanes.ts";
import { type Curve, pathOf, type Point, pointAlong, straightCurve } from "../../../views/geometry.ts";
import { NARROW } from "../../kit/canvas/canvas.tsx";
import { ServiceCapsule } from "../../kit/shapes/capsule.tsx";
import { during, mix, progress } from "../../kit/layout/motion.ts";
import { Badge, Laptop, placeAt, Pod, Request } from "../../kit/shapes/shapes.tsx";
import { Sheet } from "../../kit/canvas/sheet.tsx";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { FLIGHT_MILLIS, type ServicePicture } from "./model.ts";

const HEIGHT = 158;
const ROWS = { first: 21, pitch: 35, service: 56, deleted: 103, rule: 122, pile: 146 } as const;
const RADIUS = { other: 15, deleted: 25, request: 4.5 } as const;
const SERVICE = { width: 84, height: 40 } as const;
const CLIENT_X = 26;
/** The room to the right of the Pods, for their state. */
const NOTE_WIDTH = { wide: 170, narrow: 142 } as const;
const PILE = { pitch: 15, crossScale: 0.72 };
/** The shares of the way to the Pods at which the Service stands, and at which a road from it bends. */
const ROAD = { fork: 0.4, bend: 0.6, width: 15 };
/** From the center of a shape to its label. */
const LABEL = { besidePod: RADIUS.deleted + 6, belowClient: 31, besideFall: 8, halfLine: 9 };
/** How long a lost request falls, and the signal takes to strike. */
const FALL_MILLIS = 500;
/** A Pod's outline glows after it has served a request. */
const GLOW = { millis: 250, width: 3, opacity: 0.3 };
const BOLT = "M3-12-6 2H-1L-3 12 6-3H1Z";

interface Props {
  readonly service: ServicePicture;
  readonly now: number;
}

interface Layout {
  readonly fork: Point;
  readonly podAt: (pod: number) => Point;
  readonly routeTo: (pod: number) => readonly Curve[];
}

type PartProps = Props & { readonly layout: Layout };

export function ServiceScene(props: Props): ReactNode {
  return <Sheet height={HEIGHT}>{(width) => <Scene {...props} layout={layOut(props.service, width)} />}</Sheet>;
}

function layOut({ pods }: ServicePicture, width: number): Layout {
  const podX = width - (width < NARROW ? NOTE_WIDTH.narrow : NOTE_WIDTH.wide);
  const fork = { x: Math.max(CLIENT_X + SERVICE.width, podX * ROAD.fork), y: ROWS.service };
  const isDeleted = (pod: number): boolean => pod === pods.length - 1;
  const podAt = (pod: number): Point => ({ x: podX, y: isDeleted(pod) ? ROWS.deleted : ROWS.first + pod * ROWS.pitch });
  const routeTo = (pod: number): readonly Curve[] => {
    const end = { x: podX - (isDeleted(pod) ? RADIUS.deleted : RADIUS.other), y: podAt(pod).y };
    const bend = mix(fork.x, end.x, ROAD.bend);
    return [
      straightCurve({ x: CLIENT_X, y: fork.y }, fork),
      [fork, { x: bend, y: fork.y }, { x: bend, y: end.y }, end],
    ];
  };
  return { fork, podAt, routeTo };
}

function Scene(props: PartProps): ReactNode {
  const { service, now, layout } = props;
  const { fork, podAt } = layout;
  const last = service.pods.length - 1;
  const isStale = now >= service.deletedAt;
  const isRerouted = now >= service.keptUntil;
  const staleText = now >= service.reroutedAt ? timeLanesText.stillConnected() : timeLanesText.stillRouted();
  return (
    <>
      {service.pods.map((name, pod) => (
        <RoadTo key={name} {...props} pod={pod} />
      ))}
      <Requests {...props} />
      <Laptop x={CLIENT_X} y={fork.y} />
      <Label x={CLIENT_X} y={fork.y + LABEL.belowClient} font="bold">
        {timeLanesText.users()}
      </Label>
      <ServiceCapsule {...fork} {...SERVICE} ink={INK.act} strokeWidth={2} />
      <Label {...fork} font="bold" ink={INK.act}>
        Service
      </Label>
      <Label
        x={podAt(last).x - LABEL.besidePod - LABEL.besideFall}
        y={ROWS.rule}
        anchor="end"
        font="bold"
        ink={isRerouted ? INK.quiet : INK.wait}
        opacity={Number(isStale)}
      >
        {isRerouted ? timeLanesText.ruleRemoved() : staleText}
      </Label>
      {service.pods.slice(0, last).map((name, pod) => (
        <g key={name}>
          <Glow {...props} pod={pod} radius={RADIUS.other} />
          <Pod {...podAt(pod)} radius={RADIUS.other} />
          <Label x={podAt(pod).x + LABEL.besidePod} y={podAt(pod).y} anchor="start" ink={INK.quiet}>
            {timeLanesText.serving()}
          </Label>
        </g>
      ))}
      <DeletedPod {...props} />
    </>
  );
}

/** All roads share the stretch from the client to the Service, which only the first one draws. */
function RoadTo({ service, now, layout, pod }: PartProps & { readonly pod: number }): ReactNode {
  const path = pathOf(layout.routeTo(pod).slice(pod === 0 ? 0 : 1));
  const isLast = pod === service.pods.length - 1;
  if (isLast && now >= service.keptUntil) return <path className="sheet-dashed" d={path} fill="none" />;
  const ink = isLast && now >= service.deletedAt ? "var(--wait-line)" : "var(--act-soft)";
  return <path d={path} fill="none" stroke={ink} strokeWidth={ROAD.width} />;
}

function Glow({ service, now, layout, ...own }: PartProps & Readonly<Record<"pod" | "radius", number>>): ReactNode {
  const latest = service.requests.findLast(({ at, pod, isOk }) => pod === own.pod && isOk && at <= now);
  const age = latest === undefined ? 1 : progress(now, latest.at, latest.at + GLOW.millis);
  const { x, y } = layout.podAt(own.pod);
  return <circle cx={x} cy={y} r={own.radius + GLOW.width} fill={INK.good} opacity={GLOW.opacity * (1 - age)} />;
}

function stateOf({ deletedAt, sigtermAt, closedAt }: ServicePicture, now: number): "serving" | "hook" | "signaled" {
  if (now >= closedAt) return "signaled";
  return now >= deletedAt && now < sigtermAt ? "hook" : "serving";
}

function DeletedPod(props: PartProps): ReactNode {
  const { service, now, layout } = props;
  const pod = service.pods.length - 1;
  const { x, y } = layout.podAt(pod);
  const state = stateOf(service, now);
  const isDeleted = now >= service.deletedAt;
  const lost = service.requests.filter(({ at, isOk }) => !isOk && at <= now).length;
  const strike = during(now, service.sigtermAt - FALL_MILLIS, service.sigtermAt);
  const note = { x: x + LABEL.besidePod, anchor: "start" } as const;
  return (
    <>
      <Glow {...props} pod={pod} radius={RADIUS.deleted} />
      <Pod
        x={x}
        y={y}
        radius={RADIUS.deleted}
        look={state === "signaled" ? "dashed" : "solid"}
        color={isDeleted ? "var(--leave)" : undefined}
      />
      {strike === 0 ? null : (
        <path
          d={BOLT}
          transform={placeAt({ x: x + (1 - strike) * RADIUS.deleted, y: y - (1 - strike) * RADIUS.deleted }, 1.25)}
          fill={INK.act}
          stroke={INK.paper}
        />
      )}
      <Label {...note} y={y - LABEL.halfLine} font="bold" ink="var(--leave)" opacity={Number(isDeleted)}>
        {timeLanesText.deleted()}
      </Label>
      <Label {...note} y={isDeleted ? y + LABEL.halfLine : y} ink={INK.quiet}>
        {timeLanesText[state]()}
      </Label>
      <Label
        {...note}
        y={ROWS.pile}
        font="bold"
        ink={lost > 0 ? INK.bad : INK.good}
        opacity={Number(lost > 0 || now >= service.reroutedAt)}
      >
        {timeLanesText.lost({ value: lost })}
      </Label>
    </>
  );
}

/** A request arrives at its own time, so it meets the Pod in the state that decided its outcome. */
function Requests({ service: { requests }, now, layout }: PartProps): ReactNode {
  const lost = requests.filter(({ isOk }) => !isOk);
  return requests.map((request, index) => {
    const { at, pod, isOk } = request;
    if (now <= at - FLIGHT_MILLIS || (isOk && now >= at)) return null;
    const { x, y } = pointAlong(layout.routeTo(pod), progress(now, at - FLIGHT_MILLIS, at));
    if (now < at) return <Request key={index} x={x} y={y} radius={RADIUS.request} color={INK.act} />;
    // It drops before it slides to its place, and so passes below the label of the road.
    const landedAt = at + FALL_MILLIS / 2;
    const [fall, slide] = [progress(now, at, landedAt), progress(now, landedAt, at + FALL_MILLIS)];
    const right = layout.podAt(pod).x + PILE.pitch;
    const pileX = right - lost.indexOf(request) * Math.min(PILE.pitch, (right - PILE.pitch) / lost.length);
    return (
      <Badge
        key={index}
        kind="cross"
        x={mix(x, pileX, slide)}
        y={mix(y, ROWS.pile, fall ** 2)}
        scale={PILE.crossScale}
      />
    );
  });
}
