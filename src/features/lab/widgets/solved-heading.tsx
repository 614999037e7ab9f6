import type { ReactNode } from "react";
import { loopText } from "../text/loop.ts";
import { DoneMark } from "../../../ui/done-mark.tsx";

/** The heading that announces a solved lab. */
export function SolvedHeading(): ReactNode {
  return (
    <h3>
      <DoneMark />
      {loopText.solved()}
    </h3>
  );
}
