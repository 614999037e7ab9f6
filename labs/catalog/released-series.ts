// A series can gain, lose and reorder levels. Learners and classes who began with an earlier release still have its series.
import series080 from "./series-0.8.0.json" with { type: "json" };
import series090 from "./series-0.9.0.json" with { type: "json" };

/** Oldest first. Each has the names of every series' levels. */
const RELEASES = [series080, series090].map((release) => new Map<string, string>(Object.entries(release)));

/** The ids of a series' levels in each release that had it, in order. The last id of each was its finale. */
export function releasedLevelsOf(series: string): readonly (readonly string[])[] {
  return RELEASES.flatMap((release) => release.get(series) ?? []).map((names) =>
    names.split(" ").map((name) => `${series}/${name}`),
  );
}
