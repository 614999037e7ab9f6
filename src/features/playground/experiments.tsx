import type { ClusterView } from "@workbook/engine";
import type { ReactNode } from "react";
import { EXPERIMENTS } from "../../runtime/protocol/free-cluster.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import { playgroundText } from "./text/playground.ts";

interface Props {
  readonly session: Session;
  readonly onRun: (lines: readonly string[]) => void;
}

/** Applies the starter file only if its Deployment is missing, so that no experiment undoes another. */
async function setUpOf(session: Session): Promise<readonly string[]> {
  const result = await session.look({ name: "cluster", options: {} });
  const workloads = result.kind === "data" ? (JSON.parse(result.json) as ClusterView).workloads : [];
  return workloads.some(({ kind, name }) => kind === "Deployment" && name === "web")
    ? []
    : ["kubectl apply -f web.yaml"];
}

/** Buttons that type a few commands, for a visitor who does not know what to try. */
export function Experiments({ session, onRun }: Props): ReactNode {
  const run = async (lines: readonly string[]): Promise<void> => onRun([...(await setUpOf(session)), ...lines]);
  return (
    <fieldset className="pg-experiments">
      <legend>{playgroundText.experiments()}</legend>
      {Object.entries(EXPERIMENTS).map(([name, lines]) => (
        <button key={name} type="button" title={lines.join("\n")} onClick={() => void run(lines)}>
          {playgroundText[name as keyof typeof EXPERIMENTS]()}
        </button>
      ))}
      <small>{playgroundText.faultHelp()}</small>
    </fieldset>
  );
}
