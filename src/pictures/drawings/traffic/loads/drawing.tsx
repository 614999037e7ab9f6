import "../../kit/canvas/sheet.css";
import "./loads.css";
import { type CSSProperties, lazy, type ReactNode } from "react";
import { loadsText } from "../../../text/loads.ts";
import { spreadText } from "../../../text/spread.ts";
import type { DrawingProps, Verdict } from "../../contract.ts";
import { Svg } from "../../kit/canvas/canvas.tsx";
import { widthOf } from "../../kit/layout/fit.ts";
import { around } from "../../kit/layout/seats.ts";
import { INK, Label } from "../../kit/shapes/strokes.tsx";
import { Balancers, roleOf } from "./balancers.tsx";
import { Connections } from "./connections.tsx";
import { LoadControls } from "./controls.tsx";
import { PodCup } from "./cups.tsx";
import { describeEntrances, Entrances, Nodes } from "./entrances.tsx";
import { GoalLabels, GoalOutlines } from "./goals.tsx";
import { failurePoint, layOut } from "./layout.ts";
import type { Loads } from "./model.ts";
import { arrivedOf, ordersAt } from "./moment.ts";
import { notesOf } from "./notes.ts";
import { Orders } from "./orders.tsx";
import { Tallies } from "./tallies.tsx";

const PicksScene = lazy(async () => ({ default: (await import("./picks-scene.tsx")).PicksScene }));

const OPEN: Verdict = { isSolved: false, passed: [] };
/** An overload that the task asks for is drawn as a success. */
const WANTED_DAMAGE = { "--bad": "var(--good)", "--bad-soft": "var(--good-soft)" } as CSSProperties;

export function Drawing(props: DrawingProps<Loads, object>): ReactNode {
  const { handle } = props;
  return handle === undefined ? <Scene {...props} /> : <PicksScene {...props} handle={handle} />;
}

function Scene({ data: loads, size, share, verdict, ...handles }: DrawingProps<Loads, unknown>): ReactNode {
  const played = share === 1 ? (verdict ?? { ...OPEN, isSolved: loads.isSolved === true }) : OPEN;
  const layout = layOut(loads, size);
  const scene = { loads, layout };
  const shown = ordersAt(loads, share);
  const arrived = arrivedOf(shown);
  const isOutside = loads.entrances !== undefined;
  // Outside the cluster, a failed request lies at the entrance that it tried, and needs no sign.
  const failure = isOutside ? "" : failureOf({ ...loads, orders: arrived });
  const Route = isOutside ? Entrances : Balancers;
  const failed = failurePoint(scene);
  const sign = { ...failed, y: failed.y + 22 };
  const [lost, ...others] = new Set(arrived.filter(({ pod }) => pod === "").map(({ path }) => path));
  return (
    <div>
      <Svg className="drawing-sheet" width={size.width} height={size.height} isNarrow>
        <g
          role="img"
          aria-label={describe(loads)}
          style={played.isSolved && loads.wantsOverload ? WANTED_DAMAGE : undefined}
        >
          <Nodes {...scene} />
          <GoalOutlines {...scene} verdict={played} />
          {layout.isFlat ? null : <Connections {...scene} shown={shown} />}
          {loads.pods.map((pod) => (
            <PodCup key={pod.name} {...scene} pod={pod} own={arrived.filter((order) => order.pod === pod.name)} />
          ))}
          <Orders {...scene} shown={shown} share={share} />
          {layout.isFlat ? null : <Route {...scene} />}
          {loads.isFigure && !isOutside && <Tallies {...scene} shown={shown} />}
          <GoalLabels {...scene} verdict={played} />
          {failure !== "" && (
            <>
              <rect {...around(sign, widthOf(failure, "bold") + 12, 20)} rx={10} fill={INK.paper} stroke={INK.bad} />
              <Label {...sign} font="bold" ink={INK.bad}>
                {failure}
              </Label>
              {loads.unit === "paths" && !layout.isFlat && (
                <Label x={sign.x} y={sign.y + 20} font="code" ink={INK.bad} room={2 * (size.width - sign.x)}>
                  {others.length > 0 ? `${lost}, …` : lost}
                </Label>
              )}
            </>
          )}
        </g>
        {loads.isFigure ? null : <LoadControls {...scene} handles={handles} />}
      </Svg>
    </div>
  );
}

const BAD_GATEWAY = 502;

function failureOf({ orders, upstream, isFigure }: Loads): string {
  const status = orders.find(({ pod }) => pod === "")?.status;
  if (status === undefined) return "";
  if (upstream?.kind === "loop") return loadsText.callsItself();
  if (upstream?.kind === "gone") return isFigure ? loadsText.callsAllOld() : loadsText.callsOld({ ip: upstream.ip });
  if (upstream !== undefined && "port" in upstream && [0, BAD_GATEWAY].includes(status))
    return loadsText.calls({ port: String(upstream.port) });
  return status === 0 ? loadsText.noResponse() : `HTTP ${status}`;
}

function describe(loads: Loads): string {
  const { orders, pods, proxies } = loads;
  return [
    spreadText.connections({ count: new Set(orders.map(({ connection }) => connection)).size }),
    ...describeEntrances(loads),
    ...proxies.map((proxy) => `${proxy.name}, ${roleOf(loads, proxy)}`),
    ...pods.flatMap((pod) => [
      loadsText.load({ name: pod.label, count: orders.filter((order) => order.pod === pod.name).length }),
      ...pod.exposure,
      ...notesOf(loads, pod).map(([text = ""]) => text),
      pod.wantedPaths.length > 0 && !loads.isFigure ? loadsText.goal({ wanted: pod.wantedPaths.join(", ") }) : "",
    ]),
    failureOf(loads),
  ]
    .filter((part) => part !== "")
    .join("; ");
}
