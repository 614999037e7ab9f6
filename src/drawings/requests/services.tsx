import type { ReactNode } from "react";
import { pathsPictureText } from "../../text/paths-picture.ts";
import { interpolate, type Point } from "../../views/geometry.ts";
import { Chip } from "../kit/chip.tsx";
import { fit } from "../kit/fit.ts";
import { curveOf, Flow } from "../kit/flow.tsx";
import { keep, legOf } from "../kit/phases.ts";
import { ResultBadge } from "../kit/shapes.tsx";
import { INK, Label, Wire } from "../kit/strokes.tsx";
import { Text } from "../kit/text.tsx";
import { SERVICE_HEIGHT, TAG } from "./layout.ts";
import type { Link, ServiceMark } from "./model.ts";
import { isFault, LEGS, type SceneProps, socketsOf } from "./scene-props.ts";

const CORNER = 13;
const NAME_OFFSET = -8;
const PORTS_OFFSET = 8;
export const TAG_OVERHANG = 30;

/** A Service has its ports in it, and its selector below it. */
export function Services({ data, layout }: SceneProps): ReactNode {
  const { x, width } = layout.columns.services;
  const middle = x + width / 2;
  return layout.services.map(({ item: service, y }) => {
    const { name, type } = service;
    const isMissing = type === undefined;
    const wanted = data.backends.filter((backend) => backend.name in (layout.culprit?.wanted ?? {}));
    const isWrong = (pair: string): boolean =>
      (isFault(layout, name, "selector", "strays") && wanted.some(({ labels }) => !labels.includes(pair))) ||
      (isFault(layout, name, "strays") &&
        wanted.every(({ labels }) => service.selector.every((one) => labels.includes(one))));
    const selector = data.hidesDetails ? [`${pathsPictureText.selector()} ?`] : service.selector;
    const tags =
      (layout.tagsMax > 0 && layout.columns.sockets.width > 0) || selector.some(isWrong)
        ? keep(selector, layout.tagsMax, (pair) => Number(isWrong(pair)))
        : [];
    const wordings = data.hidesDetails ? ["? → ?"] : [portsText(service, isFault(layout, name, "exposed"))];
    const ports = fit([...wordings, ...(isMissing ? [] : [`→ ${service.targetPort}`])], width);
    const calm = data.hidesDetails ? "quiet" : "dark";
    const arePortsWrong = isMissing || isFault(layout, name, "port", "target", "protocol", "exposed");
    return (
      <g key={name}>
        <rect
          x={x}
          y={y - SERVICE_HEIGHT / 2}
          width={width}
          height={SERVICE_HEIGHT}
          rx={CORNER}
          fill={INK.paper}
          stroke={isMissing ? INK.edge : INK.plain}
          strokeWidth={1.5}
          strokeDasharray={isMissing ? "4 4" : undefined}
        />
        <Text x={middle} y={y + NAME_OFFSET} font="bold" ink={INK.plain} text={name} room={width - PORTS_OFFSET} />
        <Label x={middle} y={y + PORTS_OFFSET} ink={arePortsWrong ? INK.bad : INK.quiet}>
          {isFault(layout, name, "target") ? (
            <>
              <tspan fill={INK.quiet}>{ports.replace(/\S+$/, "")}</tspan>
              <tspan fontWeight={600}>{ports.replace(/.* /, "")}</tspan>
            </>
          ) : (
            ports
          )}
        </Label>
        {tags.map((pair, index) => (
          <Chip
            key={pair}
            x={middle}
            y={y + SERVICE_HEIGHT / 2 + (index + 0.6) * TAG}
            text={pair}
            tone={isWrong(pair) ? "alarm" : calm}
            widthMax={width + TAG_OVERHANG}
            isTag
          />
        ))}
      </g>
    );
  });
}

function portsText({ type, port, targetPort, protocol }: ServiceMark, isExposed: boolean): string {
  if (type === undefined) return pathsPictureText.notCreated();
  if (isExposed) return type;
  return protocol === "https" ? `${port} → https` : `${port} → ${targetPort}`;
}

/** A port on which nothing listens is drawn this far above the real socket. */
export const GHOST_OFFSET = 21;

/** The roads from each Service to its endpoints, and the ones that it lacks. */
export function Links(props: SceneProps): ReactNode {
  const { data, layout, phases } = props;
  const { services, sockets } = layout.columns;
  return layout.services.map(({ item: service, y }) => {
    const from = { x: services.x + services.width, y };
    const lanes = data.lanes.filter((lane) => lane.services.includes(service.name));
    const isHidden = data.hidesDetails && !lanes.every(({ isGood }) => isGood);
    const links = isHidden ? [] : service.links;
    const isBroken = isFault(layout, service.name, "selector", "strays", "noService");
    const wanted = lanes.flatMap((lane) =>
      lane.services.length === 1 && (isHidden || isBroken) ? Object.keys(lane.wanted) : [],
    );
    const lacked = layout.backends.filter(
      ({ item }) => wanted.includes(item.name) && !links.some(({ backend }) => backend === item.name),
    );
    return (
      <g key={service.name}>
        {lacked.map(({ item, y: toY }) => (
          <g key={item.name}>
            <Wire
              points={curveOf(from, { x: sockets.x, y: toY })}
              ink={isHidden ? INK.edge : INK.bad}
              width={2}
              isDashed
            />
            <ResultBadge
              {...interpolate(from, { x: sockets.x, y: toY }, 0.5)}
              isGood={false}
              scale={isHidden ? 0 : 0.75 * phases.result}
            />
          </g>
        ))}
        {links.map((link) => (
          <Road key={link.backend} {...props} service={service} link={link} from={from} />
        ))}
      </g>
    );
  });
}

interface RoadProps extends SceneProps {
  readonly service: ServiceMark;
  readonly link: Link;
  readonly from: Point;
}

function Road({ data, layout, phases, service, link, from }: RoadProps): ReactNode {
  const { backend, percent, isListening, port } = link;
  const placed = layout.backends.find(({ item }) => item.name === backend);
  if (placed === undefined) return null;
  const offset = socketsOf(placed.item, layout).find((socket) => socket.port === port)?.offset ?? -GHOST_OFFSET;
  const to = { x: layout.columns.sockets.x, y: placed.y + offset };
  const lanes = data.lanes.filter(({ services, shares }) => services.includes(service.name) && backend in shares);
  const isStray = lanes.some(
    ({ fault, wanted }) => fault?.kind === "strays" && layout.culprit?.fault.kind === "strays" && !(backend in wanted),
  );
  const isSplit =
    layout.routers.length === 0 &&
    layout.services.length === 1 &&
    lanes.some(({ wanted, shares }) => Object.keys({ ...wanted, ...shares }).length > 1);
  const isWrong = isStray || isFault(layout, service.name, "share");
  const middle = interpolate(from, to, 0.5);
  return (
    <>
      <Flow
        points={curveOf(from, to)}
        share={lanes.length > 0 ? legOf(phases.travel, 2, LEGS) : 0}
        ink={isStray || !isListening ? INK.bad : INK.act}
        width={isSplit ? 1 + percent / 14 : 2.5}
      />
      {isSplit ? <Chip {...middle} text={`${Math.round(percent)}%`} tone={isWrong ? "alarm" : "act"} /> : null}
      {isListening || layout.columns.sockets.width === 0 ? null : (
        <Chip {...to} text={`:${port ?? service.targetPort}`} tone="bad" anchor="start" isDashed />
      )}
    </>
  );
}
