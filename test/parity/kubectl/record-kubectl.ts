// Writes down what a real kubectl 1.36 prints for the lines of test/parity/cheat-sheet, run against a served cluster of the workbook.
//   node test/parity/kubectl/record-kubectl.ts FOLDER [--sheets FOLDER] [--kubectl PATH] [--only TEXT] [--kubeconfig FILE [--clean COMMAND]]
// With --kubeconfig the cluster is one that is up, such as a real one; COMMAND makes it bare before each sheet.
// The result has the form of the recordings of a real cluster: `node test/parity/kubectl/kubectl.ts FOLDER` plays it to our kubectl inside one world, in seconds.
// The server of both is ours, so only what kubectl does is judged: its words, its requests, its exit codes.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import type { SheetStep } from "../transcript/cheat-sheet.ts";
import {
  close,
  type KubectlWorkspace,
  findKubectl,
  openWorkspace,
  openWorkspaceAt,
  run,
  readSheets,
  SPEED,
  writeTo,
} from "../transcript/workspace.ts";

const FIRST_PORT = 19_200;

/** The simulated home directory, which replaces local paths in a recording. */
const HOME = "/home/learner";

/** A step of a recording: see `KubectlStep` in kubectl.ts. */
type RecordedStep = Readonly<Record<string, string | number>>;

async function record(
  workspace: KubectlWorkspace,
  steps: readonly SheetStep[],
  speed: number,
): Promise<readonly RecordedStep[]> {
  const startedAt = Date.now();
  const recorded: RecordedStep[] = [];
  for (const step of steps) {
    if (step.kind === "file") {
      writeTo(workspace, step.path, step.text);
      recorded.push({ file: step.path, text: step.text });
      continue;
    }
    const at = Math.round(((Date.now() - startedAt) * speed) / 10) / 100;
    const { stdout, stderr, code } = await run(workspace, step.line);
    const portable = (text: string): string =>
      text.replaceAll(join(workspace.home, "work"), HOME).replaceAll(workspace.home, HOME);
    recorded.push(
      step.kind === "setup"
        ? { setup: step.line, at, code }
        : { cmd: step.line, at, stdout: portable(stdout), stderr: portable(stderr), code },
    );
    if (step.kind === "setup" && code !== 0) console.log(`    # setup: ${step.line}\n      exit ${code} ${stderr}`);
  }
  return recorded;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    kubectl: { type: "string" },
    only: { type: "string" },
    sheets: { type: "string" },
    kubeconfig: { type: "string" },
    clean: { type: "string" },
  },
});
const kubectl = findKubectl(values.kubectl);
const [directory] = positionals;
if (kubectl === undefined || directory === undefined) {
  console.log(
    directory === undefined
      ? "name the folder to write to"
      : "no kubectl 1.36 on this machine: name one with --kubectl",
  );
  process.exit(2);
}
mkdirSync(directory, { recursive: true });
for (const { id, steps } of readSheets(values.only, values.sheets)) {
  const { kubeconfig } = values;
  const served = kubeconfig === undefined;
  const workspace = served
    ? await openWorkspace("kubectl", kubectl, FIRST_PORT + Number.parseInt(id))
    : openWorkspaceAt(kubeconfig, kubectl);
  try {
    if (values.clean !== undefined) await run(workspace, values.clean);
    const recorded = await record(workspace, steps, served ? SPEED : 1);
    writeFileSync(join(directory, `${id}.json`), `${JSON.stringify({ id, steps: recorded }, null, 1)}\n`);
    console.log(`${id}  ${steps.filter(({ kind }) => kind === "line").length} lines`);
  } finally {
    close(workspace);
  }
}
