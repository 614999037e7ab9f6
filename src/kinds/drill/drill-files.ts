// Chooses the files that the drill reads. The limits apply to those that matter, and the others are read while there is room.
import { helmIgnoreRules, isIgnoredByHelm } from "@workbook/engine";
import type { OwnFilesText } from "../../text/own-files.ts";
import { contentOf } from "../../runtime/own-files/content.ts";
import { decodeText } from "../../runtime/own-files/decode.ts";
import { ENTRIES_MAX, FILE_MIB_MAX, MIB, TOTAL_MIB_MAX } from "../../runtime/own-files/limits.ts";
import { type Listed, startIntake } from "../../runtime/own-files/own-files.ts";

/** Asks for the first bytes of a file, and is answered with undefined if they are not available. */
export type Choosing<File> = Generator<File, ReadonlySet<File>, Uint8Array | undefined>;

const YAML_OR_JSON = /\.(?:ya?ml|json)$/i;

/** Returns the files to read. Throws `RefusedFiles` if those that matter are beyond a limit. */
export function* chooseDrillFiles<File extends Listed>(files: readonly File[], text: OwnFilesText): Choosing<File> {
  const all = fitting(files);
  if (all.size === files.length) return all;
  const rules = new Map<string, readonly string[]>();
  const charts = outermostCharts(files);
  for (const chart of charts) {
    const file = files.find(({ path }) => path === `${chart}.helmignore`);
    rules.set(chart, helmIgnoreRules(file === undefined ? "" : contentOf(file.path, (yield file) ?? new Uint8Array())));
  }
  const intake = startIntake(text);
  const needed = new Set<File>();
  for (const file of files) {
    const { path, size } = file;
    const chart = charts.find((prefix) => path.startsWith(prefix));
    const matters =
      chart === undefined ? yield* isManifest(file) : isInChart(path.slice(chart.length), rules.get(chart) ?? []);
    if (matters && intake.admit(path, size)) needed.add(file);
  }
  const rank = ({ path }: File): number => Number(!YAML_OR_JSON.test(path) && !/\.tgz$|\.env$/.test(path));
  const others = files.filter((file) => !needed.has(file)).toSorted((a, b) => rank(a) - rank(b) || a.size - b.size);
  return fitting([...needed, ...others]);
}

/** The first files that are within the limits together. */
function fitting<File extends Listed>(files: readonly File[]): ReadonlySet<File> {
  const chosen = new Set<File>();
  let room = TOTAL_MIB_MAX * MIB;
  for (const file of files) {
    if (file.size > Math.min(room, FILE_MIB_MAX * MIB) || chosen.size >= ENTRIES_MAX) continue;
    chosen.add(file);
    room -= file.size;
  }
  return chosen;
}

/** Each is empty or ends with `/`. */
function outermostCharts(files: readonly Listed[]): readonly string[] {
  const all = files.flatMap(({ path }) => /^(|.*\/)Chart\.yaml$/.exec(path)?.[1] ?? []);
  return all.filter((chart) => !all.some((other) => other !== chart && chart.startsWith(other)));
}

function isInChart(path: string, rules: readonly string[]): boolean {
  const parts = path.split("/");
  const isIgnored = (count: number): boolean =>
    rules.some((rule) => isIgnoredByHelm(rule, parts.slice(0, count).join("/"), count < parts.length));
  return path === ".helmignore" || !parts.some((_, index) => isIgnored(index + 1));
}

/** A file whose beginning has only comments, or cannot be seen, may be one too. */
function* isManifest<File extends Listed>(file: File): Generator<File, boolean, Uint8Array | undefined> {
  if (/(?:^|\/)(?:kustomization\.ya?ml|Kustomization)$|-v?\d+\.\d+\.\d+[^/]*\.tgz$/.test(file.path)) return true;
  if (!YAML_OR_JSON.test(file.path)) return false;
  const head = decodeText((yield file) ?? new Uint8Array()).text.replaceAll("\0", "");
  return /\bapiVersion\b/.test(head) || head.replaceAll(/^(?:---|[ \t]*#.*)/gm, "").trim() === "";
}
