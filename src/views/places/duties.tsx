// The kubelet between the API server and its Pods. Each of its duties is tried in turn.
import type { ReactNode } from "react";
import { placesText } from "../../text/places.ts";
import type { DutiesPicture } from "../../worker/explorable/places/duties.ts";
import { during } from "../drawing/motion.ts";
import { Laptop, PodShape, ResultBadge, Tray } from "../drawing/shapes.tsx";
import type { PictureProps } from "../explorable/picture-props.ts";
import { Dot, INK, Label, PlacesCanvas, Wire } from "./canvas.tsx";
import { Icon, Named, Wall } from "./shapes.tsx";
import { Arrowhead } from "./trail.tsx";

const HEIGHT = 330;
const ROWS = { server: 42, label: 62, wall: 92, tray: 132, kubelet: 146, below: 188, pod: 266 } as const;
const ATTEMPT = 0.18;
const CLIENT_REQUESTS = 7;
/** When each attempt begins, as a share of the run. The client is connected before the fault. */
const STARTS = { heartbeat: 0.12, restart: 0.32, newPod: 0.52, logs: 0.72, serving: -ATTEMPT } as const;

type Duty = keyof typeof STARTS;

interface Attempt {
  readonly duty: Duty;
  readonly from: number;
  readonly to: number;
  /** Where it ends if it fails. */
  readonly stop: number;
}

function attemptsOf(isKubeletUp: boolean): readonly Attempt[] {
  const blocked = isKubeletUp ? ROWS.wall - 10 : ROWS.kubelet - 6;
  return [
    { duty: "heartbeat", from: ROWS.kubelet, to: ROWS.server, stop: isKubeletUp ? ROWS.wall + 28 : blocked },
    { duty: "restart", from: ROWS.below, to: ROWS.pod - 24, stop: ROWS.below + 6 },
    { duty: "newPod", from: ROWS.server, to: ROWS.pod - 24, stop: blocked },
    { duty: "logs", from: ROWS.server, to: ROWS.pod - 24, stop: blocked },
  ];
}

export function Duties({ data: { node, isKubeletUp, works }, share }: PictureProps<DutiesPicture>): ReactNode {
  const fault = during(share, 0.02, 0.1);
  const isStopped = !isKubeletUp && fault > 0.5;
  const isOver = (duty: Duty): boolean => share >= STARTS[duty] + ATTEMPT;
  const draw = (width: number): ReactNode => {
    const columns = {
      heartbeat: width * 0.07,
      restart: width * 0.18,
      newPod: width * 0.44,
      logs: width * 0.7,
      serving: width * 0.7,
    };
    const client = { x: width * 0.92, y: ROWS.pod };
    const served = { x: columns.serving + 26, y: ROWS.pod };
    const barWidth = width * 0.8;
    const attempts = attemptsOf(isKubeletUp);
    const ways = [
      ...attempts.map(({ duty, from, to, stop }) => ({
        duty,
        start: { x: columns[duty], y: from },
        end: { x: columns[duty], y: works[duty] ? to : stop },
      })),
      { duty: "serving" as const, start: client, end: served },
    ].map(({ duty, start, end }) => ({
      duty,
      end,
      line: { points: [start, end], share: during(share, STARTS[duty], STARTS[duty] + ATTEMPT), ink: INK.act },
    }));
    const walled = attempts.filter(({ duty }) => duty !== "restart" && !works[duty]).map(({ duty }) => columns[duty]);
    const wallLeft = Math.max(10, Math.min(...walled) - width * 0.12);
    const isReady = works.heartbeat || !isOver("heartbeat");
    const pods = [
      {
        duty: "restart",
        label: works.restart && isOver("restart") ? placesText.restartedPod() : placesText.killedPod(),
        idle: "failing",
      },
      { duty: "newPod", label: placesText.newPod(), idle: "dashed" },
      { duty: "serving", label: placesText.runningPod(), idle: "failing" },
    ] as const;
    return (
      <>
        <Tray x={1} y={ROWS.tray} width={barWidth + 18} height={HEIGHT - ROWS.tray - 1} />
        {attempts.map(({ duty, from, to }) => (
          <g key={duty}>
            <Wire
              points={[
                { x: columns[duty], y: from },
                { x: columns[duty], y: to },
              ]}
              ink={INK.edge}
              width={1.5}
              isDashed
            />
            <Label x={columns[duty] + 14} y={duty === "restart" ? ROWS.below + 21 : ROWS.label} anchor="start">
              {placesText[duty]()}
            </Label>
            <g color={works[duty] && isOver(duty) ? INK.act : INK.edge}>
              <Arrowhead
                from={{ x: columns[duty], y: from }}
                to={{ x: columns[duty], y: to }}
                share={1 - 18 / Math.abs(to - from)}
              />
            </g>
          </g>
        ))}
        {isKubeletUp && walled.length > 0 ? (
          <Wall
            x={wallLeft}
            y={ROWS.wall}
            width={Math.max(...walled) + width * 0.12 - wallLeft}
            height={18}
            share={fault}
          />
        ) : null}
        {ways.map(({ duty, line }) => (
          <Wire key={duty} {...line} width={4} />
        ))}
        <rect x={10} y={2} width={barWidth} height={ROWS.server - 2} rx={8} fill="var(--act-soft)" stroke={INK.act} />
        <Label x={22} y={21} anchor="start" font="bold">
          {placesText.apiServer()}
        </Label>
        <Label
          x={barWidth}
          y={21}
          anchor="end"
          font="bold"
          ink={isReady ? INK.good : INK.bad}
        >{`${node}: ${isReady ? "Ready" : "NotReady"}`}</Label>
        <Kubelet barWidth={barWidth} isStopped={isStopped} share={share} />
        {pods.map(({ duty, label, idle }) => (
          <Named key={duty} name={duty}>
            <PodShape
              x={columns[duty]}
              y={ROWS.pod}
              radius={25}
              look={works[duty] && (duty === "serving" || isOver(duty)) ? "solid" : idle}
            />
            <Label x={columns[duty]} y={ROWS.pod + 42} ink={INK.plain}>
              {label}
            </Label>
          </Named>
        ))}
        <Dot points={[client, served]} share={(share * CLIENT_REQUESTS) % 1} ink={INK.act} />
        <Laptop {...client} scale={0.75} color={INK.act} />
        <Label x={client.x + 3} y={ROWS.pod + 42}>
          {placesText.serving()}
        </Label>
        {ways.map(({ duty, end, line }) =>
          isOver(duty) ? <ResultBadge key={duty} {...end} isGood={works[duty]} /> : <Dot key={duty} {...line} />,
        )}
      </>
    );
  };
  return <PlacesCanvas height={HEIGHT} draw={draw} />;
}

interface KubeletProps {
  readonly barWidth: number;
  readonly isStopped: boolean;
  readonly share: number;
}

function Kubelet({ barWidth, isStopped, share }: KubeletProps): ReactNode {
  return (
    <g color={isStopped ? INK.bad : INK.cable}>
      <rect
        className="places-tint"
        x={10}
        y={ROWS.kubelet}
        width={barWidth}
        height={ROWS.below - ROWS.kubelet}
        rx={8}
        stroke="currentColor"
        strokeDasharray={isStopped ? "3 5" : undefined}
      />
      <Icon
        kind={isStopped ? "power" : "process"}
        x={barWidth / 2 - 40}
        y={ROWS.kubelet + 21}
        scale={0.85}
        degrees={isStopped ? 0 : share * 540}
      />
      <Label x={barWidth / 2 - 18} y={ROWS.kubelet + 21} anchor="start" font="bold">
        {isStopped ? placesText.kubeletStopped() : "kubelet"}
      </Label>
    </g>
  );
}
