import type { ClusterView } from "@workbook/engine";
import { type ReactNode, useEffect, useMemo, useState, useSyncExternalStore } from "react";
import { DEMO, type DemoAct, perform, toldOf } from "../../session/demo.ts";
import { startRemote } from "../../session/remote.ts";
import type { Session } from "../../session/session.ts";
import { words } from "../../words/home.ts";
import { useLooked } from "../../workbench/use-looked.ts";
import { DemoFrame } from "./demo-frame.tsx";

interface Props {
  /** What the visitor asked for before the cluster was there. */
  readonly first: DemoAct;
  /** What is shown until then. */
  readonly waiting: ReactNode;
}

/** The running cluster of the first page. */
export function LiveDemo({ first, waiting }: Props): ReactNode {
  const [session] = useState(() => startRemote({ lab: DEMO, files: {} }));
  useEffect(() => {
    const stop = session.subscribe(() => {
      if (session.state().frame === undefined) return;
      stop();
      void perform(session, first);
    });
    return session.close;
  }, [session, first]);
  return <Shown session={session} waiting={waiting} />;
}

const NO_OPTIONS = {};

function Shown({ session, waiting }: { readonly session: Session; readonly waiting: ReactNode }): ReactNode {
  const { status, frame, log, trouble } = useSyncExternalStore(session.subscribe, session.state);
  const looked = useLooked(session, "cluster", NO_OPTIONS);
  const view = useMemo(
    () => (looked?.kind === "data" ? (JSON.parse(looked.json) as ClusterView) : undefined),
    [looked],
  );
  if (status === "failed") return <p className="warning">{words.failed(trouble ?? "")}</p>;
  if (looked?.kind === "failed") return <p className="warning">{words.failed(looked.message)}</p>;
  if (frame === undefined || view === undefined) return waiting;
  return (
    <DemoFrame
      view={view}
      now={frame.now}
      log={toldOf(log, frame.now)}
      state={frame.pace === 0 ? words.still() : words.running(frame.pace)}
      isReady
      onAct={(act) => void perform(session, act)}
    />
  );
}
