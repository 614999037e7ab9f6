import type { HostView, InterfaceView, NetworkView } from "@workbook/engine";
import type { ReactNode } from "react";
import { networkViewText } from "../../text/network-view.ts";
import { AsText } from "../as-text.tsx";
import { gap } from "../../../text/join.ts";
import { nameOf } from "./sentences.ts";
import type { PacketStep } from "./steps.ts";

interface Props {
  readonly data: NetworkView;
  readonly steps: readonly PacketStep[];
  readonly hosts: readonly HostView[];
}

function lineOf({ name, kind, isUp, addresses, master }: InterfaceView): string {
  return [
    `${name}: ${kind}`,
    isUp ? "UP" : "DOWN",
    ...addresses,
    ...(master === undefined ? [] : [`master ${master}`]),
  ].join(" ");
}

/** Everything that the picture shows, and the routing tables. */
export function Texts({ data, steps, hosts }: Props): ReactNode {
  return (
    <AsText summary={steps.length === 0 ? networkViewText.asText() : networkViewText.stepsAsText()}>
      {steps.length === 0 ? null : (
        <ol>
          {steps.map(({ text, hop, matchLabel }, index) => (
            <li key={index}>
              {text + gap()}
              {matchLabel === undefined ? null : <code>{hop.match}</code>}
            </li>
          ))}
        </ol>
      )}
      <ul>
        {hosts.flatMap((host) =>
          host.namespaces.map(({ id, kind, interfaces, routes }) => (
            <li key={id}>
              <strong>{nameOf(data, id)}</strong>
              {kind === "root" ? "" : ` ${networkViewText.on({ node: host.name })}`}
              <div className="view-code">
                {[...interfaces.map(lineOf), ...routes.map((route) => networkViewText.route({ route }))].join("\n")}
              </div>
            </li>
          )),
        )}
      </ul>
    </AsText>
  );
}
