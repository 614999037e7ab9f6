import type { Headers, IpHeaders } from "@workbook/engine";
import type { ReactNode } from "react";
import { networkViewText } from "../../text/network-view.ts";
import { separator } from "../../../text/join.ts";
import type { PacketStep } from "./steps.ts";

/** One step: what happens, the table entry that decided it, and the packet's headers. */
export function StepCard({ step, number }: { readonly step: PacketStep; readonly number: number }): ReactNode {
  const { hop, matchLabel, before, after } = step;
  return (
    <div className="net-card">
      <p>
        <Marker step={step} number={number} /> <strong>{step.title + separator("period")}</strong>
        {step.text}
      </p>
      <div className="net-headers">
        <Layer
          title={
            after.inner === undefined
              ? step.packetName
              : networkViewText.outer({
                  tunnel: after.protocol === "IPIP" ? networkViewText.ipInIp() : networkViewText.vxlan(),
                })
          }
          before={(before.inner === undefined) === (after.inner === undefined) ? before : after}
          after={after}
        />
        {after.inner === undefined ? null : (
          <Layer title={networkViewText.inner({ packet: step.packetName })} before={after.inner} after={after.inner} />
        )}
      </div>
      <dl>
        {matchLabel === undefined || hop.match === undefined ? null : <Entry label={matchLabel}>{hop.match}</Entry>}
        {matchLabel === undefined || hop.chains === undefined ? null : (
          <Entry label={networkViewText.chains()}>{hop.chains.replaceAll(" > ", " → ")}</Entry>
        )}
        {hop.conntrack === undefined ? null : (
          <Entry
            label={networkViewText.conntrack()}
          >{`${networkViewText.original({ flow: hop.conntrack.original })}\n${networkViewText.reply({ flow: hop.conntrack.reply })}`}</Entry>
        )}
      </dl>
    </div>
  );
}

export function Marker({ step, number }: { readonly step: PacketStep; readonly number: number }): ReactNode {
  return (
    <span className="net-marker" data-state={step.kind}>
      {number}
    </span>
  );
}

function Entry({ label, children }: { readonly label: string; readonly children: string }): ReactNode {
  return (
    <>
      <dt>{label}</dt>
      <dd>{children}</dd>
    </>
  );
}

const FIELDS = [
  ["source", networkViewText.source],
  ["destination", networkViewText.destination],
  ["ttl", networkViewText.ttl],
  ["sourceMac", networkViewText.sourceMac],
  ["destinationMac", networkViewText.destinationMac],
] as const;

interface LayerProps {
  readonly title: string;
  readonly before: Headers;
  readonly after: IpHeaders & Partial<Headers>;
}

function Layer({ title, before, after }: LayerProps): ReactNode {
  return (
    <div className="net-layer">
      <strong>{title}</strong>
      <dl>
        {FIELDS.map(([field, label]) => {
          const old = before[field];
          const value = after[field];
          if (value === undefined || value === "") return null;
          return (
            <div key={field}>
              <dt>{label()}</dt>
              <dd>
                {old === undefined || old === value ? (
                  value
                ) : (
                  <>
                    <del>{old}</del> <span className="visually-hidden">{networkViewText.becomes()} </span>
                    <ins>{value}</ins>
                  </>
                )}
              </dd>
            </div>
          );
        })}
      </dl>
    </div>
  );
}
