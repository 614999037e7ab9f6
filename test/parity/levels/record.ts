// Plays each level's starter, one wrong answer and its reference on real nodes, and writes test/parity/data/levels.
//   node test/parity/levels/record.ts PREFIX…   the levels whose ids begin like this, such as cni/ or etcd/stale-read
//   node test/parity/levels/record.ts           the levels that have no recording, or have changed since
//   --timed   also the levels that depend on timing, three times each. Use an otherwise idle machine.
//   --try     plays each level once, prints all output, and writes nothing
// It needs what start-nodes.sh needs. The exit code is 1 if a level could not be played, or a verdict differs.
import { parseArgs } from "node:util";
import type { RealShell } from "../incidents/sandbox.ts";
import { observeCheck, shorten } from "./observe.ts";
import { pinOf, readRecording, type Run, simulatedFailures, TIMED_ROUNDS, writeRecording } from "./recording.ts";
import { openSandbox, runAll } from "./sandbox.ts";
import { type Answer, digestOf, type Play, readPlays, type Script, scriptOf } from "./script.ts";
import { substitutionsIn } from "./substitutions.ts";

const { values: flags, positionals: prefixes } = parseArgs({
  options: { timed: { type: "boolean", default: false }, try: { type: "boolean", default: false } },
  allowPositionals: true,
});
const plays = [...readPlays()].filter(([, { isTimed }]) => isTimed !== true || flags.timed || flags.try);
const named = prefixes.flatMap((prefix) => {
  const found = plays.filter(([id]) => id.startsWith(prefix));
  if (found.length === 0) throw new Error(`No play begins with "${prefix}". A timed one needs --timed or --try.`);
  return found;
});

const sandbox = openSandbox(flags.try ? (text) => log(shorten(text)) : undefined);
for (const [id, play] of prefixes.length > 0 ? named : plays) {
  try {
    const script = scriptOf(id, play);
    if (prefixes.length > 0 || !isCurrent(id, script)) await record(id, play, script);
  } catch (error) {
    log(`${id} FAILED: ${String(error)}`);
    process.exitCode = 1;
    await sandbox.close();
  }
}
await sandbox.close();

function isCurrent(id: string, script: Script): boolean {
  const recording = readRecording(id);
  return recording?.pin === pinOf(id) && recording.digest === digestOf(script);
}

async function record(id: string, play: Play, script: Script): Promise<void> {
  const rounds = play.isTimed === true && !flags.try ? TIMED_ROUNDS : 1;
  const runs: Run[] = [];
  let software = "";
  for (const answers of Array.from({ length: rounds }, () => byCluster(script.answers)).flat()) {
    const shell = await sandbox.build(script.cluster);
    await runAll(shell, [...writing(script.files), ...script.setUp]);
    software = (await shell.run("versions")).output;
    for (const [at, answer] of answers.entries()) {
      if (at > 0) await runAll(shell, script.undo);
      const run = { answer: answer.name, follows: answers[at - 1]?.name, ...(await playAnswer(shell, script, answer)) };
      report(id, run);
      runs.push(run);
    }
  }
  const substitutions = substitutionsIn(script, play);
  if (!flags.try) writeRecording(id, { pin: pinOf(id), digest: digestOf(script), software, substitutions, runs });
}

function byCluster(answers: readonly Answer[]): readonly (readonly Answer[])[] {
  const groups: Answer[][] = [];
  for (const answer of answers) {
    if (answer.startsOver) groups.push([]);
    groups.at(-1)?.push(answer);
  }
  return groups;
}

async function playAnswer(shell: RealShell, script: Script, answer: Answer): Promise<Omit<Run, "answer">> {
  await runAll(shell, writing(answer.files));
  let transcript = "";
  const errors: string[] = [];
  for (const line of answer.lines) {
    const { output, exitCode } = await shell.run(line);
    const entry = [`$ ${line}`, output, exitCode === 0 ? "" : `[exit ${exitCode}]`].filter(Boolean).join("\n");
    transcript += `${entry}\n`;
    if (exitCode !== 0) errors.push(shorten(entry));
  }
  await runAll(shell, script.during);
  const fails: string[] = [];
  const saw: Record<string, readonly string[]> = {};
  for (const [check, conditions] of Object.entries(script.checks)) {
    const observed = await observeCheck(shell, conditions, transcript);
    saw[check] = observed.saw;
    if (!observed.holds) fails.push(check);
  }
  return { ...(errors.length > 0 && { errors }), fails, saw };
}

function writing(files: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(files).map(([path, text]) => `cat >${path} <<'END-OF-FILE'\n${text.trimEnd()}\nEND-OF-FILE`);
}

function report(id: string, run: Run): void {
  const { answer, fails, errors, saw } = run;
  const simulated = simulatedFailures(id, run);
  if (fails.join() === simulated.join()) return log(`${id}, ${answer}: agrees`);
  log(`${id}, ${answer}: DIFFERS, failing [${fails.join()}] for [${simulated.join()}]`);
  console.log(JSON.stringify({ errors, saw }));
  process.exitCode = 1;
}

function log(text: string): void {
  console.log(`${new Date().toISOString().slice(11, 19)} ${text}`);
}
