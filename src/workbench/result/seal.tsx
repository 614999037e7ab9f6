import "./result.css";
import type { ClusterView } from "@workbook/engine";
import { type MouseEvent, type ReactNode, useEffect, useState } from "react";
import type { Session } from "../../session/session.ts";
import { watchText } from "../../text/watch.ts";
import { useSession } from "../use-session.ts";
import { looksHealthy } from "./looks-healthy.ts";

interface Props {
  readonly session: Session;
  readonly title: string;
  readonly note?: string | undefined;
  readonly children?: ReactNode;
}

/** Covers the picture of a cluster that is empty or red although the answer is right. The next command uncovers it. */
export function Seal({ session, title, note, children }: Props): ReactNode {
  const commands = useSession(session, ({ frame }) => (frame?.ended ?? 0) + Number(frame?.isBusy === true));
  const [commandsBefore] = useState(commands);
  const [isShown, setShown] = useState(false);
  useEffect(() => {
    void session
      .look({ name: "cluster", options: {} })
      .then((result) => setShown(result.kind === "data" && !looksHealthy(JSON.parse(result.json) as ClusterView)));
  }, [session]);
  if (!isShown || commands !== commandsBefore) return null;
  const dismiss = ({ currentTarget }: MouseEvent): void => {
    const view = currentTarget.closest(".wb-stage")?.querySelector<HTMLElement>(".wb-view");
    setShown(false);
    requestAnimationFrame(() => view?.focus());
  };
  return (
    <div className="wb-seal">
      <svg viewBox="0 0 80 80" aria-hidden="true">
        <circle cx="40" cy="40" r="37" pathLength="1" />
        <path d="m24 41 11 11 21-23" pathLength="1" />
      </svg>
      <div>
        <strong>{title}</strong>
        {note === undefined ? null : <p>{note}</p>}
        {children}
        <button type="button" className="button-text" onClick={dismiss}>
          {watchText.showCluster()}
        </button>
      </div>
    </div>
  );
}
