import { digest, record, replay } from "@workbook/engine";
import { RECORDING_SCHEMA } from "../protocol/moment.ts";
import type { LabState } from "./lab-state.ts";

/** What a learner downloads: the lab and everything that was done in it. `workbook replay` runs it again. */
export function recordingOf(state: LabState): string {
  const { id: lab, version } = state.lab;
  const recording = { schema: RECORDING_SCHEMA, lab, version, digest: replayDigest(state), ...record(state.head) };
  return `${JSON.stringify(recording, null, 2)}\n`;
}

/** The digest that a replay on this engine reaches. Help texts are not recorded, so a world that used them is replayed to find it. */
export function replayDigest({ head, manuals }: LabState): string {
  return digest(manuals === undefined ? head : replay(record(head)));
}
