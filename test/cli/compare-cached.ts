// Grades solutions with the bundled command twice: from simulated clusters, and from the cached ones.
// `node test/cli/compare-cached.ts [ID…]` does so for these exercises, or for every lab.
import { execFileSync, spawnSync } from "node:child_process";
import { globSync, mkdtempDisposableSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";

const PROGRAM = join(import.meta.dirname, "../../src/cli/bin.mjs");

/** `starts` are the arguments of the commands that write the solutions. */
export function gradeTwice(starts: readonly (readonly string[])[]) {
  using home = mkdtempDisposableSync(join(tmpdir(), "workbook-cached-"));
  const options = { cwd: home.path, encoding: "utf8", maxBuffer: 2 ** 28 } as const;
  const directories = starts.map((args, index) => {
    const env = { ...process.env, WORKBOOK_CACHE: "off" };
    execFileSync(process.execPath, [PROGRAM, ...args, `answer-${index}`, "--solution"], { ...options, env });
    return `answer-${index}`;
  });
  const env = { ...process.env, WORKBOOK_CACHE: "", XDG_CACHE_HOME: home.path };
  // With a second thread, the first grade could already read what the first thread has stored.
  const grade = (directory: string) => {
    const args = [PROGRAM, "grade", directory, "--reporter=json", "--threads=1"];
    const { stdout, stderr } = spawnSync(process.execPath, args, { ...options, env });
    if (stdout === "") throw new Error(stderr);
    return JSON.parse(stdout, (key, value) => (key === "durationMs" ? undefined : value)).labs;
  };
  const listEntries = () =>
    globSync(join(home.path, "kube-workbook/workbook-world-*")).map((file) => `${file} ${statSync(file).mtimeMs}`);
  const simulated = directories.flatMap(grade);
  const entries = listEntries();
  const cached = directories.flatMap(grade);
  return { simulated, cached, entries: entries.length, wasSimulatedAgain: !isDeepStrictEqual(entries, listEntries()) };
}

if (import.meta.main) {
  const listed = execFileSync(process.execPath, [PROGRAM, "list", "--json"], { encoding: "utf8", maxBuffer: 2 ** 28 });
  const ids: string[] = process.argv.length > 2 ? process.argv.slice(2) : JSON.parse(listed).labs.map(({ id }) => id);
  const isStage = (id: string) => id.startsWith("project/");
  const starts = [ids.filter((id) => !isStage(id)), ...ids.filter(isStage).map((id) => [id])];
  const { simulated, cached, entries, wasSimulatedAgain } = gradeTwice(
    starts.filter((some) => some.length > 0).map((some) => ["start", ...some, "--assignment"]),
  );
  const different = simulated.filter((lab, index) => !isDeepStrictEqual(lab, cached[index]));
  const passed = cached.filter((lab) => lab.passed).length;
  console.log({ labs: simulated.length, passed, entries, wasSimulatedAgain, different: different.map(({ id }) => id) });
  process.exitCode = different.length > 0 || wasSimulatedAgain ? 1 : 0;
}
