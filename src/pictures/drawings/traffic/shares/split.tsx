// Requests pass a load balancer, and fan out to named Pods. A road is as wide as its share.
import type { ReactNode } from "react";
import { separator } from "../../../../text/join.ts";
import { labClusterText } from "../../../text/lab-cluster.ts";
import { pathsPictureText } from "../../../text/paths-picture.ts";
import type { Point } from "../../../views/geometry.ts";
import type { DrawingProps } from "../../contract.ts";
import { ServiceCapsule } from "../../kit/shapes/capsule.tsx";
import { CoverBadge } from "../../kit/controls/covered.tsx";
import { LINE, wrap } from "../../kit/layout/fit.ts";
import { curveOf, Flow, Person } from "../../kit/shapes/flow.tsx";
import { Icon } from "../../kit/shapes/icons.tsx";
import { LabSheet } from "../../kit/canvas/lab-sheet.tsx";
import { Tint } from "../../kit/shapes/marks.tsx";
import { inkOf, PodInState } from "../../kit/cluster/parts.tsx";
import { legOf, MARGIN, phasesOf, ROOMY_HEIGHT } from "../../kit/layout/phases.ts";
import { VersionedPod } from "../../kit/cluster/pod-group.tsx";
import { ResultBadge } from "../../kit/shapes/shapes.tsx";
import { sentence } from "../../kit/canvas/stage.tsx";
import { INK, Label, Wire } from "../../kit/shapes/strokes.tsx";
import { Text } from "../../kit/shapes/text.tsx";
import { nameAbove, SERVICE } from "./layout.ts";
import type { Server, SplitContent } from "./model.ts";

/** The middle of each column, as a share of the width. */
const COLUMNS = { client: 0.06, balancer: 0.36, servers: 0.62 };
const POD = { radiusMax: 28, pitchInRadii: 2.3 };
const FLOW = { min: 1.5, max: 12 };
const BADGE = { inRadii: 0.7, scale: 0.8 };
const ICON_RADIUS = 18;
const LEGS = 2;

export function Split({ data, share, size }: DrawingProps<SplitContent>): ReactNode {
  const { balancer, proxy, servers, count, failed, error, label } = data;
  const { travel } = phasesOf(share);
  const errorLines = size.height < ROOMY_HEIGHT ? 1 : 2;
  const changes = describeChanges(servers);
  const errorTop = size.height - errorLines * LINE - MARGIN;
  const bottom = changes === "" ? errorTop : errorTop - LINE;
  const pitch = bottom / servers.length;
  const radius = Math.min(POD.radiusMax, pitch / POD.pitchInRadii);
  const inColumn = (column: keyof typeof COLUMNS, y = bottom / 2): Point => ({ x: size.width * COLUMNS[column], y });
  const [client, middle] = [inColumn("client"), inColumn("balancer")];
  const placed = servers.map((server, index) => ({ server, at: inColumn("servers", (index + 0.5) * pitch) }));
  const failure = failed === 0 ? "" : pathsPictureText.someFailed({ count: failed, error });
  const sent = pathsPictureText.sentRequests({ count });
  const ownError = servers.some(({ isFailing }) => isFailing) ? error : "";
  const states = servers.map((server) =>
    sentence(server.name, resultOf(server, count), server.isFailing && error, goalOf(server)),
  );
  return (
    <LabSheet description={[changes, sentence(balancer, label, sent, failure), ...states].join(" ").trim()} size={size}>
      <Flow points={[client, middle]} share={legOf(travel, 0, LEGS)} width={FLOW.max} />
      {placed.map(({ server: { name, requests, cover }, at }) => {
        const points = curveOf(middle, at);
        const width = Math.max(FLOW.min, FLOW.max * (cover === undefined ? requests / count : 1 / servers.length));
        if (requests === 0) return <Wire key={name} points={points} ink={INK.edge} width={FLOW.min} isDashed />;
        return <Flow key={name} points={points} share={legOf(travel, 1, LEGS)} width={width} roadWidth={width} />;
      })}
      <Person {...client} />
      <Text x={MARGIN} y={client.y - 2 * LINE} anchor="start" text={label} room={middle.x - radius} ink={INK.act} />
      <Text x={MARGIN} y={client.y + 2 * LINE} anchor="start" text={sent} room={middle.x - radius} ink={INK.act} />
      {proxy === undefined ? (
        <>
          <ServiceCapsule {...middle} width={SERVICE.room} height={SERVICE.height} ink={INK.plain} />
          <Text {...middle} font="bold" ink={INK.plain} text={balancer} room={SERVICE.room} />
        </>
      ) : (
        <Tint color="teal">
          <VersionedPod pod={proxy} radius={radius} {...middle} />
          <Label {...nameAbove(middle, radius)} font="bold">
            {balancer}
          </Label>
        </Tint>
      )}
      {placed.map(({ server, at }) => (
        <ServerPod
          key={server.name}
          {...at}
          server={server}
          ownError={ownError}
          total={count}
          radius={radius}
          right={size.width}
        />
      ))}
      {changes === "" ? null : (
        <Text
          x={MARGIN}
          y={bottom + LINE / 2}
          anchor="start"
          font="bold"
          text={changes}
          room={size.width - 2 * MARGIN}
        />
      )}
      {wrap(ownError === "" ? failure : "", size.width - 2 * MARGIN, errorLines).map((line, index) => (
        <Label key={line} x={MARGIN} y={errorTop + (index + 0.5) * LINE} anchor="start" ink={INK.bad}>
          {line}
        </Label>
      ))}
    </LabSheet>
  );
}

function describeChanges(servers: readonly Server[]): string {
  const changes = servers.flatMap(({ name, change }) => (change ? pathsPictureText[`server.${change}`]({ name }) : []));
  return changes.length === 0 ? "" : pathsPictureText.inThisTest({ changes: changes.join(separator("semicolon")) });
}

function resultOf({ isDown, requests, cover }: Server, total: number): string {
  if (cover !== undefined) return "";
  const got = pathsPictureText.gotRequests({ count: requests, total });
  if (!isDown) return got;
  return requests === 0 ? pathsPictureText.down() : `${pathsPictureText.down()} · ${got}`;
}

function goalOf({ isGood, wanted, cover }: Server): string {
  return isGood || cover !== undefined || wanted === "some" ? "" : labClusterText.shouldTake({ count: wanted });
}

interface ServerProps extends Point, Readonly<Record<"total" | "radius" | "right", number>> {
  readonly server: Server;
  /** The error, if one of the servers returns it. Only that server is then marked. */
  readonly ownError: string;
}

/** A random sample cannot show that a share is right, and an idle server may be broken, so neither gets a check mark. */
function hasVerdict({ cover, isGood, isDown, wanted }: Server): boolean {
  return cover === undefined && (!isGood || (!isDown && wanted !== "some" && wanted > 0));
}

function ServerPod({ server, ownError, total, radius, right, x, y }: ServerProps): ReactNode {
  const { name, kind, address, cover, isDown, isFailing } = server;
  const isGood = server.isGood && !isFailing;
  const isJudged = ownError === "" ? hasVerdict(server) : isFailing;
  const lines = isFailing ? [ownError, resultOf(server, total)] : [resultOf(server, total), goalOf(server)];
  const [first = "", second = ""] = lines;
  const left = x + radius + MARGIN;
  const beside = { x: left, anchor: "start", room: right - left } as const;
  const ink = isJudged ? inkOf(isGood) : INK.quiet;
  const offset = radius * BADGE.inRadii;
  return (
    <Tint color="blue">
      {kind === "pods" ? (
        <PodInState x={x} y={y} radius={radius} state={isDown ? "missing" : "ready"} />
      ) : (
        <Icon kind="router" x={x} y={y} scale={radius / ICON_RADIUS} look={isDown ? "dashed" : "solid"} />
      )}
      <CoverBadge x={x - offset} y={y - offset} cover={cover} />
      {isJudged && <ResultBadge x={x - offset} y={y - offset} isGood={isGood} scale={BADGE.scale} />}
      <Text
        {...beside}
        y={y - LINE / 2}
        text={address === undefined ? name : [`${name} ${address}`, name]}
        font="bold"
      />
      <Text {...beside} y={y + LINE / 2} text={first} ink={ink} />
      {radius === POD.radiusMax && <Text {...beside} y={y + LINE / 2 + LINE} text={second} ink={ink} />}
    </Tint>
  );
}
