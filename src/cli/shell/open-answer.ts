// `workbook shell DIR` for a lab or a project: a copy of the answer, applied, or in the test run of one check.
import { type Drawn, familyOf, type FileTexts, isPrediction, type Lab, stage, stepInto } from "@workbook/labs";
import { loadCustomLabs, refuseBrokenSetUp } from "../custom-labs/loaded-labs.ts";
import { examOf } from "../exercises/paper-files.ts";
import { idsMarkedBy, readSubmissionAt } from "../collect/grade-targets.ts";
import { InvalidInput, shownPath } from "../invalid.ts";
import { worldFor } from "../exercises/lab-world.ts";
import { folded } from "../output/folded.ts";
import { printable } from "../output/printable.ts";
import { diskDirectory } from "../input/file-tree.ts";
import { MARKER } from "../input/submission-directory.ts";
import type { ParsedSubmission } from "../submission/submission.ts";
import type { Terminal } from "../terminal.ts";
import { poolOf } from "../threads/start-thread.ts";
import { cliText, joinList } from "../text.ts";
import { transcriptOf } from "../threads/level/copy-cluster.ts";
import { integerOption, SEED_MAX } from "../input/whole-number.ts";
import { applyInChild, ChildShell } from "./child-shell.ts";
import { answerFilesIn, FileDraft } from "../cluster-shell/draft.ts";
import { FailedRunShell } from "./failed-run-shell.ts";
import { RealTimeShell, type Shell, type ShellOptions } from "../cluster-shell/real-time-shell.ts";
import { isTerminal } from "./session.ts";

type Options = Readonly<Partial<Record<"lab" | "labs" | "seed" | "check" | "run" | "at", string | undefined>>>;

export type ShellFactory = (options: ShellOptions) => Shell;

/** Rejects with `SimulationStopped` if the answer exceeds a limit. */
export async function openAnswer(path: string, options: Options, terminal: Terminal, speed = 1): Promise<ShellFactory> {
  const answer = answerAt(path, options, terminal);
  const { lab, submission } = answer;
  const seed = integerOption("--seed", options.seed, { from: 0, to: SEED_MAX });
  const { check } = options;
  const hasDraft = check === undefined && canSave(lab, path);
  const directory = printable(shownPath(path, terminal.workingDirectory));
  const notice = hasDraft ? "" : folded(`${cliText.shellHasCopy({ directory })}\n`);
  const withDraft = (shell: Shell, files: () => FileTexts): Shell =>
    hasDraft ? Object.assign(shell, { draft: new FileDraft(path, lab, files) }) : shell;
  // The text waits until the shell opens, because the terminal may still show that the answer is being checked.
  const announcing =
    (text: string, open: ShellFactory): ShellFactory =>
    (shellOptions) => {
      terminal.error(text);
      return open(shellOptions);
    };
  if (check === undefined && lab.stage === undefined) {
    const applied = await applyInChild(answer, { seed, speed }, poolOf(terminal));
    return announcing(notice + applied.transcript, (shellOptions) => {
      const shell = new ChildShell(applied, shellOptions);
      return withDraft(shell, () => shell.answerFiles);
    });
  }
  if (check === undefined) {
    // A project's shell is a place to work for hours, which the limits of one grade would end.
    const { world, ran } = stage(lab, submission, worldFor(lab.id, seed));
    return announcing(notice + transcriptOf(ran), (shellOptions) => {
      const shell = new RealTimeShell(world, shellOptions);
      return withDraft(shell, () => answerFilesIn(shell.now(), lab));
    });
  }
  const checks = lab.checks.filter((candidate) => !isPrediction(candidate)).map(({ id }) => id);
  if (checks.length === 0) throw new InvalidInput(cliText.stepNoRuns({ id: lab.id }));
  if (!checks.includes(check))
    throw new InvalidInput(cliText.stepUnknownCheck({ check: printable(check), known: joinList(checks) }));
  const drawn = options.run === undefined ? undefined : parseRun(options.run, lab, check);
  const atMillis = options.at === undefined ? undefined : parseMillis(options.at);
  // The test run is played in this process, so the answer's commands must first stay within the limits in another.
  if (submission.commands.length > 0) (await applyInChild(answer, { seed, speed }, poolOf(terminal))).simulator.close();
  const run = stepInto(lab, { submission, check, seed, drawn, atMillis });
  if (run.isRefused) throw new InvalidInput(cliText.stepNotApplied(), { file: path });
  const reached = run.world.simulation.now - run.start.simulation.now;
  if (reached < (atMillis ?? 0)) throw new InvalidInput(cliText.stepTooLate({ count: reached / 1000 }));
  return announcing(
    notice,
    (shellOptions) => new FailedRunShell({ lab: lab.id, project: lab.stage?.project, check, run }, shellOptions),
  );
}

/** A copy of a lab of commands lacks the script, which is the answer. So it does not open at a terminal, where work would be lost. */
function canSave(lab: Lab, path: string): boolean {
  if (lab.takesCommands !== true || lab.stage !== undefined) return true;
  if (isTerminal()) throw new InvalidInput(cliText.shellCannotSave({ marker: MARKER, id: lab.id }), { file: path });
  return false;
}

function answerAt(path: string, options: Options, terminal: Terminal): ParsedSubmission {
  loadCustomLabs(options.labs, terminal);
  const id = options.lab ?? idsMarkedBy(diskDirectory(path).list())[0];
  if (id === undefined) throw new InvalidInput(cliText.shellNoWork({ marker: MARKER }), { file: path });
  if (familyOf(id) !== undefined || examOf(id) !== undefined)
    throw new InvalidInput(cliText.shellOwnCluster(), { file: path });
  refuseBrokenSetUp(id);
  return readSubmissionAt(path, id);
}

/** Parses `NAME=N,NAME=N`. A parameter that is left out has its simplest value. */
function parseRun(text: string, { play }: Lab, check: string): Drawn {
  const day = play.days?.find(({ checks }) => checks.includes(check));
  const parameters = new Map(
    Object.entries(play.parameters).filter(([name]) => day?.parameters.includes(name) ?? true),
  );
  const drawn = new Map([...parameters].map(([name, { simplest }]) => [name, simplest]));
  for (const pair of text.split(",")) {
    const [, name = "", value] = /^(.*)=(.*)$/.exec(pair) ?? [];
    const range = parameters.get(name);
    if (range === undefined) throw new InvalidInput(cliText.stepUnknownParameter({ pair: printable(pair) }));
    drawn.set(name, integerOption(`--run ${name}`, value, range) ?? range.simplest);
  }
  return Object.fromEntries(drawn);
}

function parseMillis(seconds: string): number {
  if (!/^\d{1,9}(?:\.\d+)?$/.test(seconds)) throw new InvalidInput(cliText.stepSeconds({ text: printable(seconds) }));
  return Math.round(Number(seconds) * 1000);
}
