// The rows of the other objects that a change in Git may delete or create.
import type { Bar, Row } from "../../sketch/model.ts";
import { faultIn, say } from "../../sketch/reading.ts";
import { labelOf, THIN_ROW } from "./chart.ts";
import { periodsOf } from "./history.ts";
import type { State } from "./states.ts";

export function keptRow(states: readonly State[], object: string, index: number): Row {
  const periods = periodsOf(states, ({ kept }) => kept[index]);
  const [original, next] = periods;
  const bars = periods.map(({ value: uid, ...span }): Bar => {
    if (uid === undefined) return { ...span, paint: "bad", style: "hollow", text: say("missing") };
    if (uid === original?.value) return { ...span, paint: "teal", text: say("original") };
    return { ...span, paint: "bad", text: say("recreated") };
  });
  const notes = next ? [faultIn({ from: next.from, to: periods.at(-1)?.to ?? next.to }, say("wasDeleted"))] : [];
  return { title: object, ...THIN_ROW, bars, notes };
}

/** The object that the task replaces, which must be gone in the end. */
export function formerRow(states: readonly State[], object: string, field: string): Row {
  const periods = periodsOf(states, ({ former }) => former);
  const bars = periods.map(({ value, ...span }, place): Bar =>
    value === undefined
      ? { ...span, paint: "gray", style: "hollow", text: say("deleted") }
      : { ...span, paint: place === 0 ? "violet" : "blue", text: labelOf(value) },
  );
  const last = periods.at(-1);
  return {
    title: object.replace(/.*\//, ""),
    subtitle: field.split(".").at(-1),
    glyph: "node",
    color: "gray",
    isMinor: true,
    bars,
    notes: last?.value === undefined ? [] : [faultIn(last, say("stillThere"))],
  };
}

export function jobsRow(states: readonly State[]): Row {
  const original = states[0]?.jobs ?? [];
  const periods = periodsOf(states, ({ jobs }) => {
    if (jobs.some((uid) => !original.includes(uid))) return "recreated";
    return jobs.length > 0 ? "original" : "none";
  });
  const looks = {
    original: { paint: "teal" },
    recreated: { paint: "bad" },
    none: { paint: "gray", style: "hollow" },
  } as const;
  const repeated = periods.find(({ value }) => value === "recreated");
  return {
    title: "Job",
    glyph: "program",
    color: "gray",
    isMinor: true,
    bars: periods.map(({ value, ...span }): Bar => ({ ...span, ...looks[value], text: say(value) })),
    notes: repeated ? [faultIn(repeated, say("runsAgain"))] : [],
  };
}
