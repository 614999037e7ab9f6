import { useMemo, useState } from "react";
import { countCovers } from "../../../pictures/drawings/reading/sight.ts";
import { isLook } from "../../../runtime/protocol/command-summary.ts";
import type { LabDrawing } from "../../../runtime/protocol/lab-picture.ts";
import { useSession } from "../../../workbench/session/use-session.ts";
import type { RunningLab } from "../loop/use-loop.ts";
import type { Scene } from "./reaction.ts";

/** A picture is drawn after its command, so the one that is shown when a command begins is still that from before it. */
export function useLook({ session, state }: RunningLab, drawing: LabDrawing | null | undefined): Scene["look"] {
  const lineCount = useSession(session, ({ frame }) => frame?.typed.length);
  const command = useSession(session, ({ frame }) => frame?.commands.at(-1));
  const covers = useMemo(() => countCovers(drawing?.snapshot.pictures), [drawing]);
  const now = { lineCount, covers, action: state.result?.action };
  const [before, setBefore] = useState(now);
  if (before.lineCount !== lineCount) setBefore(now);
  if (command === undefined || !isLook(command)) return undefined;
  const hasLostCover = [...before.covers].some(([offer, count]) => (covers.get(offer) ?? 0) < count);
  return hasLostCover && before.action === now.action && !command.line.startsWith("sleep ")
    ? "uncovered"
    : "nothing new";
}
