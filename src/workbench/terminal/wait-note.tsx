import { type ReactNode, useEffect, useState } from "react";
import type { Session } from "../../runtime/protocol/session.ts";
import { Inline } from "../../ui/prose.tsx";
import { useSession } from "../session/use-session.ts";
import { workbenchText } from "../text/workbench.ts";
import type { explainWait } from "./explain-wait.ts";

/** A routine wait is over by then, and must not move the terminal. */
const DELAY_MILLIS = 3000;

/** What a long command waits for. With `busy`, only that the first terminal takes no other command meanwhile. */
export function WaitNote({
  session,
  says,
}: {
  readonly session: Session;
  readonly says: "reason" | "busy";
}): ReactNode {
  const command = useSession(session, ({ frame }) => frame?.wait?.command);
  const [long, setLong] = useState<{ readonly explain: typeof explainWait }>();
  useEffect(() => {
    let isCurrent = true;
    const show = async (): Promise<void> => {
      // If the module cannot be fetched, the terminal works without the note.
      const loaded = await import("./explain-wait.ts").catch(() => undefined);
      if (isCurrent) setLong(loaded && { explain: loaded.explainWait });
    };
    const timer = command === undefined ? undefined : setTimeout(() => void show(), DELAY_MILLIS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
      setLong(undefined);
    };
  }, [command]);
  const text = useSession(session, ({ frame }) => {
    const isBlocked = frame?.isBusy === true && frame.lastCommand === "running";
    return frame?.wait && (says === "reason" || isBlocked) ? long?.explain(frame.wait)[says] : undefined;
  });
  const awaitsEngine = useSession(session, ({ frame }) => frame?.awaitsEngine === true);
  if (says === "busy") return text && <p className="lab-next">{text}</p>;
  return (
    <p className="wb-wait" role="status">
      {awaitsEngine ? workbenchText.starting() : text && <Inline text={text} />}
    </p>
  );
}
