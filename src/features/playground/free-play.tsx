import "../../workbench/studio.lazy.css";
import "./playground.lazy.css";
import Link from "@docusaurus/Link";
import { useHistory, useLocation } from "@docusaurus/router";
import { type ReactNode, useEffect, useState } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { useBenchCard } from "../../ui/loading/use-card.ts";
import { useOpenLab } from "../../ui/use-open-lab.ts";
import type { Transcript } from "../../runtime/console/console.ts";
import { keepInStep } from "./branches.ts";
import { ETCD_CLUSTER, FREE_CLUSTER } from "../../runtime/protocol/free-cluster.ts";
import { startRemote } from "../../runtime/client/remote.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import { playgroundText } from "./text/playground.ts";
import { separator } from "../../text/join.ts";
import { useMayMove } from "../../ui/use-motion.ts";
import { Menu } from "../../workbench/menu.tsx";
import { OpenInAnotherTab, Notices } from "../../workbench/notices.tsx";
import { ReplacedHistory } from "../../workbench/replaced-history.tsx";
import { Starting, useStatus } from "../../workbench/starting.tsx";
import { StepButtons, TimeControl } from "../../workbench/cluster/time-control.tsx";
import { type ManagedSession, useManagedSession } from "../../workbench/session/use-managed-session.ts";
import { useSession } from "../../workbench/session/use-session.ts";
import { useViewChoice } from "../../workbench/cluster/view-choice.tsx";
import { Branch } from "./branch.tsx";
import { confirmThen } from "../../ui/confirm.ts";

/** The playground: a cluster without a task. */
export function FreePlay(): ReactNode {
  const id = new URLSearchParams(useLocation().search).get("lab") === ETCD_CLUSTER ? ETCD_CLUSTER : FREE_CLUSTER;
  return <Playground key={id} id={id} />;
}

function Playground({ id }: { readonly id: string }): ReactNode {
  const card = useBenchCard(id);
  const managed = useManagedSession(card, useOpenLab(id).link);
  const { session } = managed;
  const isReady = useStatus(session) === "ready";
  return (
    <div className="studio pg" data-bench={card.id}>
      {session !== undefined && isReady && !managed.isElsewhere ? (
        <Running key={managed.sessionKey} card={card} managed={managed} session={session} />
      ) : (
        <div className="studio-wait">
          <h1>{playgroundText.title()}</h1>
          {managed.isElsewhere ? (
            <OpenInAnotherTab onContinue={managed.openSavedWork} />
          ) : (
            <Starting session={session} isRestored={managed.isRestored} onStartOver={() => void managed.startOver()} />
          )}
        </div>
      )}
    </div>
  );
}

interface Props {
  readonly card: BenchCard;
  readonly managed: ManagedSession;
  readonly session: Session;
}

interface Fork {
  readonly session: Session;
  readonly transcript: Transcript;
}

function Running({ card, managed, session }: Props): ReactNode {
  const [fork, setFork] = useState<Fork>();
  const choice = useViewChoice(card, session);
  const unsaved = useSession(session, (state) => state.frame?.unsavedFiles);
  const unsavedCount = Object.keys(unsaved ?? {}).length;
  const [isForking, setForking] = useState(false);
  const isForkReady = useStatus(fork?.session) === "ready";
  useEffect(() => {
    if (fork === undefined) return undefined;
    const stop = keepInStep(session, fork.session);
    return () => {
      stop();
      fork.session.close();
    };
  }, [session, fork]);
  const startsByItself = useMayMove() && !managed.isRestored;
  useEffect(() => {
    if (startsByItself) session.setPace(1);
  }, [session, startsByItself]);
  const toggleFork = async (): Promise<void> => {
    if (fork !== undefined)
      return confirmThen(playgroundText.closeSure(), playgroundText.closeFork(), () => setFork(undefined));
    setForking(true);
    session.seek(Number.MAX_SAFE_INTEGER);
    const moment = await session.moment({ isComplete: true });
    const unsavedFiles = session.state().frame?.unsavedFiles;
    setFork({
      session: startRemote({ lab: card.id, files: {}, moment, unsavedFiles }),
      transcript: { ...managed.transcript },
    });
    setForking(false);
  };
  const renderFork = (branch: Fork): ReactNode =>
    isForkReady ? (
      <Branch
        card={card}
        clock={session}
        {...branch}
        name={playgroundText.branchB()}
        remark={playgroundText.unsaved()}
      />
    ) : (
      <div className="studio-wait">
        <Starting session={branch.session} isRestored={false} onStartOver={() => setFork(undefined)} />
      </div>
    );
  return (
    <>
      <div className="studio-bar" data-ready>
        <h1>{playgroundText.title()}</h1>
        <TimeControl session={session} />
        <button type="button" onClick={() => (isForking ? undefined : void toggleFork())}>
          {fork === undefined ? playgroundText.fork() : playgroundText.closeFork()}
        </button>
        <Menu card={card} session={session} view={choice.view} onReset={() => void managed.startOver()}>
          {unsavedCount === 0 ? null : <p>{playgroundText.notSaved({ count: unsavedCount })}</p>}
          <div className="pg-steps">
            <StepButtons session={session} />
          </div>
          {fork === undefined ? <TopologyChoice id={card.id} /> : null}
          <Link to="/drill/">{playgroundText.drill()}</Link>
          <Link to="/guide/playground/">{playgroundText.help()}</Link>
        </Menu>
      </div>
      <Notices card={card} managed={managed} session={session} />
      {fork === undefined ? null : (
        <ReplacedHistory
          session={fork.session}
          prefix={playgroundText.branchB() + separator("colon")}
          // The fork returns to its latest moment, and the original has the clock.
          onRestore={() => session.seek(Number.MAX_SAFE_INTEGER)}
        />
      )}
      <div className="pg-branches" data-forked={fork !== undefined}>
        {fork === undefined ? <h2 className="visually-hidden">{playgroundText.branchA()}</h2> : null}
        <Branch
          card={card}
          session={session}
          clock={session}
          choice={choice}
          transcript={managed.transcript}
          drafts={managed.drafts}
          name={fork && playgroundText.branchA()}
        />
        {fork === undefined ? null : renderFork(fork)}
      </div>
    </>
  );
}

/** Each topology is a cluster of its own, and keeps its state while the other one is shown. */
function TopologyChoice({ id }: { readonly id: string }): ReactNode {
  const history = useHistory();
  return (
    <select
      className="wb-select"
      aria-label={playgroundText.cluster()}
      value={id}
      onChange={({ target }) => history.replace({ search: `?lab=${target.value}` })}
    >
      <option value={FREE_CLUSTER}>{playgroundText.stacked()}</option>
      <option value={ETCD_CLUSTER}>{playgroundText.external()}</option>
    </select>
  );
}
