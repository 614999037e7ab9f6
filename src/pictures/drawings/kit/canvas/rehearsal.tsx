// Names the command that a check has tried on a copy of the cluster.
import type { ReactNode } from "react";
import { labClusterText } from "../../../text/lab-cluster.ts";
import { fit, widthOf } from "../layout/fit.ts";
import { MARGIN } from "../layout/phases.ts";
import { INK, Label } from "../shapes/strokes.tsx";

export const CAPTION_HEIGHT = 22;
const GAP = 4;

export function RehearsalCaption({ command, width }: { readonly command: string; readonly width: number }): ReactNode {
  const lead = labClusterText.rehearsal();
  const indent = widthOf(lead, "bold") + GAP;
  const y = MARGIN + CAPTION_HEIGHT / 2 - GAP;
  const wordings = [command, command.replace(/--image=\S+ /, "… ")];
  return (
    <>
      <Label x={MARGIN} y={y} anchor="start" font="bold" ink={INK.plain}>
        {lead}
      </Label>
      <Label x={MARGIN + indent} y={y} anchor="start" font="code" ink={INK.act}>
        {fit(wordings, width - indent, "code", "large")}
      </Label>
    </>
  );
}

export function describeRehearsal(command: string | undefined): readonly string[] {
  return command === undefined ? [] : [`${labClusterText.rehearsal()} ${command}.`];
}
