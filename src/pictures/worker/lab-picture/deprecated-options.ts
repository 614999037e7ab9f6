// Options that teachers' labs may still have. The book's labs draw their checks' own experiments instead.
import type { LabPicture, PictureOptions } from "@workbook/labs";
import type { PictureRun } from "../../drawings/contract.ts";
import type { LabReader } from "../../drawings/read.ts";
import { worldAfter } from "../../drawings/reading/commands.ts";

type Deprecated = Pick<PictureOptions["requests"], "rehearsals"> & Pick<PictureOptions["shares"], "thenAfter">;

/** `rehearsals` and `thenAfter` are tried in turn, until a failed run shows trouble. */
export function withRehearsal(run: PictureRun, reader: LabReader, picture: LabPicture): PictureRun {
  const { thenAfter, rehearsals = thenAfter && [thenAfter] } = picture as Deprecated;
  if (rehearsals === undefined || run.told === undefined || reader.showsTrouble(reader.read(run))) return run;
  for (const commands of rehearsals) {
    const command = commands.findLast((line) => !line.startsWith("sleep ")) ?? commands.join("; ");
    const experiment = { command, worlds: [worldAfter(run.world, commands)] };
    const rehearsed = { ...run, told: { ...run.told, experiment } };
    if (reader.showsTrouble(reader.read(rehearsed))) return rehearsed;
  }
  return run;
}
