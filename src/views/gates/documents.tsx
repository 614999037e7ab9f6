// Gates that examine a document: an API request or a certificate.
import type { ReactNode } from "react";
import { gatesText } from "../../text/gates.ts";
import type { Gate } from "../../worker/explorable/gates/trip.ts";
import { mix } from "../drawing/motion.ts";
import { Badge } from "../drawing/shapes.tsx";
import type { Point } from "../geometry.ts";
import { arrivalOf, Lane, Pavement, type Scene } from "./lane.tsx";
import { Icon } from "./marks.tsx";
import { Document, Room, Sign } from "./signs.tsx";

/** The title of each stage, and its default rule. */
const STAGES: Readonly<Record<string, () => readonly string[]>> = {
  authentication: () => [gatesText.authentication(), gatesText.authenticationRule()],
  authorization: () => [gatesText.authorization(), gatesText.authorizationRule()],
  validation: () => [gatesText.validation(), gatesText.validationRule()],
  admission: () => [gatesText.admission(), gatesText.admissionRule()],
  storage: () => [gatesText.storage()],
  fields: () => [gatesText.fields()],
  values: () => [gatesText.values()],
};

function spread(count: number, from: number, to: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => mix(from, to, (index + 0.5) / count));
}

interface TerminusProps extends Point {
  readonly icon: "laptop" | "etcd" | "kube-apiserver";
  readonly name: string;
  readonly arrival?: number;
}

function Terminus({ x, y, icon, name, arrival = 0 }: TerminusProps): ReactNode {
  return (
    <>
      <circle className="gates-paper" cx={x} cy={y} r={22} />
      <Icon name={icon} x={x} y={y} scale={1.6} />
      <text className="drawing-bold" x={x} y={y - 29}>
        {name}
      </text>
      <Badge x={x + 14} y={y + 16} kind="check" scale={arrival} />
    </>
  );
}

export function ApiRequest(scene: Scene): ReactNode {
  const { trips, now, width, isNarrow } = scene;
  const [trip] = trips;
  if (trip === undefined) return null;
  const y = isNarrow ? 180 : 146;
  const margin = isNarrow ? 54 : 62;
  const pitch = (width - 2 * margin) / trip.gates.length;
  const isStaggered = pitch < 112;
  const road = {
    from: { x: 26, y },
    to: { x: width - 26, y },
    gates: spread(trip.gates.length, margin, width - margin),
  };
  return (
    <>
      <Room
        name=""
        label={gatesText.apiServer()}
        x={margin - 3}
        y={2}
        width={width - 2 * margin + 6}
        height={y + 154}
        side="end"
      />
      <Pavement road={road} />
      {trip.gates.map((gate, index) => {
        const [title = gate.id, rule] = STAGES[gate.id]?.() ?? [];
        const poles = isStaggered ? [y - 106, 8] : [22, 22];
        return (
          <Sign
            key={gate.id}
            scene={scene}
            gate={gate}
            x={road.gates[index] ?? 0}
            y={y}
            title={title}
            width={isStaggered ? 2 * pitch - 8 : pitch - 4}
            pole={poles[index % 2] ?? 0}
          >
            {scene.gates.find((option) => option.gate === gate.id)?.note ?? rule}
          </Sign>
        );
      })}
      <Document
        scene={scene}
        trip={trip}
        road={road}
        title={now < trip.end - 0.3 ? trip.subject : `${trip.subject} → ${trip.response ?? ""}`}
      />
      <Lane scene={scene} trip={trip} road={road} scale={isNarrow ? 0.9 : 1.1} />
      <Terminus {...road.from} icon="laptop" name="kubectl" />
      <Terminus {...road.to} icon="etcd" name="etcd" arrival={arrivalOf(trip, now)} />
    </>
  );
}

function certificateLine({ id, reads: value = "" }: Gate): string {
  if (id === "dates") return gatesText.expires({ value });
  return id === "address" ? gatesText.issuedFor({ value }) : gatesText.signedBy({ value });
}

function certificateTitle({ id }: Gate): string {
  if (id === "dates") return gatesText.today();
  return id === "address" ? gatesText.called() : gatesText.trusted();
}

/** The server's certificate travels to kubectl, and then the client's travels to the server. */
export function Certificates(scene: Scene): ReactNode {
  const { trips, now, width, isNarrow } = scene;
  return trips.map((trip, index) => {
    const isServers = index === 0;
    const side: Scene = { ...scene, clickOn: () => scene.clickOn(trip.subject) };
    const y = isNarrow ? 92 + index * 204 : 80 + index * 184;
    const client = { x: isNarrow ? 26 : 36, y };
    const server = { x: width - (isNarrow ? 32 : 44), y };
    const road = isServers
      ? { from: server, to: client, gates: isNarrow ? spread(3, width - 56, 28) : spread(3, width * 0.72, 60) }
      : { from: client, to: server, gates: spread(2, width * (isNarrow ? 0.22 : 0.5), width - 80) };
    return (
      <g key={index}>
        {isNarrow ? null : (
          <Room
            name={isServers ? "kubectl" : "kube-apiserver"}
            label=""
            side="end"
            x={isServers ? 1 : width * 0.48}
            y={y - 79}
            width={width * (isServers ? 0.73 : 0.52) - 1}
            height={110}
          />
        )}
        <Pavement road={road} scale={0.85} />
        {trip.gates.map((gate, at) => (
          <Sign
            key={gate.id}
            scene={side}
            gate={gate}
            x={road.gates[at] ?? 0}
            y={y + 6}
            width={isNarrow ? 85 : 110}
            pole={isNarrow ? 14 : 2}
            title={certificateTitle(gate)}
          >
            {gate.rule}
          </Sign>
        ))}
        <Document
          scene={scene}
          trip={trip}
          road={road}
          drop={23}
          format={certificateLine}
          title={isServers ? gatesText.serverCertificate() : gatesText.clientCertificate()}
        />
        <Lane scene={side} trip={trip} road={road} scale={0.85} />
        <Terminus {...client} icon="laptop" name="kubectl" arrival={isServers ? arrivalOf(trip, now) : 0} />
        <Terminus
          {...server}
          icon="kube-apiserver"
          name={gatesText.apiServer()}
          arrival={isServers ? 0 : arrivalOf(trip, now)}
        />
      </g>
    );
  });
}
