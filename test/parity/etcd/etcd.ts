/**
 * Compares the simulated etcdctl and etcdutl with recordings of the real ones: `node test/parity/etcd/etcd.ts [--only
 * TEXT]`. IDs, times, ports, file sizes and client addresses are masked. Table borders are converted to upstream's
 * style, because Debian's newer table library draws boxes.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { scenarios } from "./scenarios.ts";
import { replayScenario } from "./etcd-world.ts";

interface Recording {
  readonly version: string;
  readonly scenes: readonly {
    readonly name: string;
    readonly steps: readonly {
      readonly line: string;
      readonly stdout: string;
      readonly stderr: string;
      readonly exitCode: number | null;
    }[];
  }[];
}

export interface Difference {
  readonly scene: string;
  readonly line: string;
  readonly expected: string;
  readonly found: string;
}

/** The lines of etcdctl's help that 3.6 no longer has. */
const REMOVED_COMMANDS = /^\tsnapshot (?:restore|status)\t.*\n/gm;

/** What differs between the recording and our own tools, and how much was compared. */
export function compare(): { readonly compared: number; readonly differences: readonly Difference[] } {
  const path = join(import.meta.dirname, "recording-3.5.30.json");
  const recording = JSON.parse(readFileSync(path, "utf8")) as Recording;
  const differences: Difference[] = [];
  let compared = 0;
  for (const recorded of recording.scenes) {
    const scenario = scenarios.find((candidate) => candidate.name === recorded.name);
    if (scenario === undefined) continue;
    const replayed = replayScenario(scenario);
    for (const [at, step] of recorded.steps.entries()) {
      const ours = replayed[at];
      compared += 1;
      const expected = sortMemberLines(
        maskOutput(`${step.exitCode}\n${withoutProse(step.stdout.replaceAll(REMOVED_COMMANDS, ""))}${step.stderr}`),
      );
      const found = sortMemberLines(
        maskOutput(`${ours?.exitCode}\n${withoutProse(ours?.stdout ?? "")}${ours?.stderr}`),
      );
      if (expected !== found) differences.push({ scene: scenario.name, line: step.line, expected, found });
    }
  }
  return { compared, differences };
}

/** The descriptions in our help are our own. Its sections, usage lines, commands, flags and defaults are compared. */
function withoutProse(text: string): string {
  if (!/^(?:USAGE|Usage):$/m.test(text)) return text;
  return text
    .replace(/^DESCRIPTION:\n(?:\t.*\n)*/m, "DESCRIPTION:\n")
    .replace(/^(NAME:\n\t.*? - ).*/m, "$1")
    .replaceAll(/^([\t ]+[^\t\n]+)\t.*/gm, "$1")
    .replaceAll(/^( +\S.*?) {2,}\S.*?( \(default .*\))?$/gm, "$1$2");
}

/** Members are listed by ID and endpoints by order of arrival. Both orders are random. */
function sortMemberLines(text: string): string {
  const isListed = (line: string): boolean => /^(ID,|http:|\| (?:ID|http))/.test(line);
  const lines = text.split("\n");
  const listed = lines.filter(isListed).toSorted();
  const others = lines.filter((line) => !isListed(line));
  const cluster = /ETCD_INITIAL_CLUSTER="(.*)"/;
  const named = others.map((line) => {
    const members = cluster.exec(line)?.[1];
    return members === undefined ? line : `ETCD_INITIAL_CLUSTER="${members.split(",").toSorted().join(",")}"`;
  });
  return [...named, ...listed].join("\n");
}

/** What differs from one run of a real etcd to the next, or between its versions 3.5 and 3.6 by name alone. */
export function maskOutput(text: string): string {
  return text
    .replaceAll(/[┌┬┐├┼┤└┴┘]/g, "+")
    .replaceAll("─", "-")
    .replaceAll("│", "|")
    .replaceAll(
      /\{"level":.*\n/g,
      (line) => `${/"error":"(?:rpc error: )?(.*)"\}/.exec(line)?.[1] ?? /"msg":"(.*?)"/.exec(line)?.[1] ?? ""}\n`,
    )
    .replaceAll(/code = DeadlineExceeded desc = .*/g, "code = DeadlineExceeded")
    .replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, "TIME")
    .replaceAll(/\b(?=\w*\d)[0-9a-f]{14,16}\b/g, "ID")
    .replaceAll(/\b\d{16,20}\b/g, "ID")
    .replaceAll(/\b3\.[56](\.\d+)?\b/g, "VERSION")
    .replaceAll(/took = [\d.]+(?:ms|µs|s)/g, "took = T")
    .replaceAll(/"took":"[\d.]+(?:ms|µs)"/g, '"took":"T"')
    .replaceAll(/\b[\d.]+ms\b/g, "T")
    .replaceAll(/\d+(?:\.\d)? [kM]?B\b/g, "SIZE")
    .replaceAll(/"(dbSize|dbSizeInUse|totalSize|hash|totalKey)":\d+/g, '"$1":N')
    .replaceAll(/"(DBSize|DBSizeInUse|Size|Hash|Keys)" : \d+/g, '"$1" : N')
    .replaceAll(/^[0-9a-f]{8}, (\d+), \d+,/gm, "HASH, $1, N,")
    .replaceAll(/\| [0-9a-f]{8} \| +(\d+) \| +\d+ \|/g, "| HASH | $1 | N |")
    .replaceAll(/ +\|/g, " |")
    .replaceAll(/\| +/g, "| ")
    .replaceAll(/-+\+/g, "-+")
    .replaceAll(/ +ID\b/g, " ID")
    .replaceAll(/http:\/\/127\.0\.0\.1:(\d)(\d{4})/g, "http://etcd-$1:$2")
    // The first leader is random, so only the existence of a leader is compared.
    .replaceAll(/etcd-\d(:2379(?:, ID, VERSION| \| ID \| VERSION))/g, "etcd-N$1");
}

if (import.meta.main) {
  const only = process.argv[process.argv.indexOf("--only") + 1] ?? "";
  const { compared, differences } = compare();
  for (const { scene, line, expected, found } of differences) {
    if (process.argv.includes("--only") && !line.includes(only) && scene !== only) continue;
    console.log(`≠ ${scene}: ${line}\n  expected ${JSON.stringify(expected)}\n  found    ${JSON.stringify(found)}`);
  }
  console.log(`${compared - differences.length} of ${compared} equal`);
}
