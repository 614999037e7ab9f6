import type { Sketch } from "../../src/pictures/drawings/sketch/model.ts";
import { phraseText } from "../../src/pictures/text/sketch.ts";
import type { LabDrawing } from "../../src/runtime/protocol/lab-picture.ts";

/** What a sketch marks as bad, in words: first the parts of its diagram, then the notes in its charts. */
export function faultsIn(drawing: LabDrawing | undefined): readonly string[] {
  const { diagram, charts = [] } = drawing!.snapshot.pictures[0] as Sketch;
  const parts = diagram?.parts.filter(({ tone }) => tone === "bad") ?? [];
  const notes = charts
    .flatMap(({ rows }) => rows.flatMap((row) => row.notes ?? []))
    .filter(({ tone }) => tone === "bad");
  return [
    ...parts.map(({ name, note }) => `${phraseText(name)}: ${phraseText(note)}`),
    ...notes.map(({ text }) => phraseText(text)),
  ];
}
