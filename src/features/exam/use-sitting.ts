import type { PaperSheet } from "@workbook/labs";
import { useEffect, useState } from "react";
import { ifReadable } from "../../runtime/storage/attempt-store.ts";
import { claimLab } from "../../runtime/storage/claim-lab.ts";
import { examStore } from "../../kinds/exam/exam-attempt.ts";
import { type Sitting, startSitting } from "./exam-sitting.ts";
import { startRemote } from "../../runtime/client/remote.ts";

/** The running attempt, unless another tab has it, and a way to start it again from what is stored. */
export function useSitting(
  sheet: PaperSheet,
  isOpenedHere: boolean,
): readonly [Sitting | "elsewhere" | undefined, () => void] {
  const [sitting, setSitting] = useState<Sitting | "elsewhere" | undefined>(isOpenedHere ? undefined : "elsewhere");
  const [startCount, setStartCount] = useState(isOpenedHere ? 1 : 0);
  useEffect(() => {
    const stored = ifReadable(examStore.find(sheet.id));
    if (stored === undefined || startCount === 0) return undefined;
    const started = startSitting(sheet, stored, startRemote);
    // The sitting is an external system that this effect starts.
    // oxlint-disable-next-line react/set-state-in-effect
    setSitting(started);
    const releaseClaim = claimLab(sheet.id, (cause) => {
      started.stop();
      setSitting(cause === "elsewhere" ? cause : undefined);
      if (cause === "restored") setStartCount(startCount + 1);
    });
    addEventListener("pagehide", started.save);
    return () => {
      removeEventListener("pagehide", started.save);
      releaseClaim();
      started.save();
      started.stop();
    };
  }, [sheet, startCount]);
  return [sitting, () => setStartCount(startCount + 1)];
}
