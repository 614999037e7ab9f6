import replayText from "@generated/workbook/default/replay-text.json";
import { describeFaults } from "@workbook/labs";
import type { ReactNode } from "react";

type Arguments = Parameters<typeof describeFaults>;

/** All languages share a recording, so its faults are put into words here. */
export function FaultLines({ faults }: { readonly faults: Arguments[0] }): ReactNode {
  return describeFaults(faults, replayText as Arguments[1]).join("\n");
}
