// Runs command lines with a real kubectl 1.36 and with `workbook kubectl`, each against a served cluster of its own, and lists what differs.
//   node test/parity/side-by-side.ts [--kubectl PATH] [--only TEXT] [--line TEXT] [--json FILE]
// Both clusters are made alike; each line runs in both at the same time. The lines are in test/parity/cheat-sheet, a file for each theme.
import { writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import type { SheetStep } from "./transcript/cheat-sheet.ts";
import {
  close,
  type KubectlWorkspace,
  findKubectl,
  openWorkspace,
  type WorkspaceOutput,
  run,
  readSheets,
  writeTo,
} from "./transcript/workspace.ts";
import { mask } from "./transcript/mask.ts";

const FIRST_PORT = 19_300;

export interface Difference {
  readonly line: string;
  readonly part: "stdout" | "stderr" | "code";
  readonly kubectl: string;
  readonly workbook: string;
}

/** Ports of the two clusters differ, and the version of the client by its last digit. */
function normalize(text: string): string {
  return mask(text)
    .replaceAll(/127\.0\.0\.1:\d+/g, "<server>")
    .replaceAll(/\/tmp\/side-(kubectl|workbook)-\w+/g, "<home>")
    .replaceAll(/v1\.36\.\d/g, "v1.36.x")
    .replaceAll(/^([IWE])\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ /gm, "$1<klog> ")
    .replaceAll(/("?(?:gitCommit|buildDate|goVersion)"?: ).*/g, "$1<build>")
    .replaceAll(/\b(LIVE|MERGED)-\d+/g, "$1-<n>");
}

function compare(line: string, real: WorkspaceOutput, ours: WorkspaceOutput): Difference | undefined {
  for (const part of ["stdout", "stderr"] as const) {
    const realLines = normalize(real[part]).split("\n");
    const ourLines = normalize(ours[part]).split("\n");
    for (let index = 0; index < Math.max(realLines.length, ourLines.length); index++) {
      if (realLines[index] !== ourLines[index])
        return {
          line,
          part,
          kubectl: `${index + 1}: ${realLines[index] ?? "<nothing>"}`,
          workbook: ourLines[index] ?? "<nothing>",
        };
    }
  }
  if (real.code === ours.code) return undefined;
  return { line, part: "code", kubectl: String(real.code), workbook: String(ours.code) };
}

/** Runs a step in both workspaces. Returns undefined for a step that writes a file. */
async function runStep(
  workspaces: readonly KubectlWorkspace[],
  step: SheetStep,
): Promise<readonly [WorkspaceOutput, WorkspaceOutput] | undefined> {
  if (step.kind !== "file") {
    const printed = await Promise.all(workspaces.map((workspace) => run(workspace, step.line)));
    return printed as unknown as readonly [WorkspaceOutput, WorkspaceOutput];
  }
  for (const workspace of workspaces) writeTo(workspace, step.path, step.text);
  return undefined;
}

export interface Sheet {
  readonly id: string;
  readonly total: number;
  readonly differences: readonly Difference[];
}

/** Runs one file of command lines with both clients. */
export async function playSheet(
  kubectl: string,
  sheet: { readonly id: string; readonly steps: readonly SheetStep[]; readonly port: number; readonly line?: string },
): Promise<Sheet> {
  const workspaces = await Promise.all([
    openWorkspace("kubectl", kubectl, sheet.port),
    openWorkspace("workbook", kubectl, sheet.port + 1),
  ]);
  const differences: Difference[] = [];
  let total = 0;
  try {
    for (const step of sheet.steps) {
      const isLeftOut = step.kind === "line" && sheet.line !== undefined && !step.line.includes(sheet.line);
      const printed = isLeftOut ? undefined : await runStep(workspaces, step);
      if (printed === undefined || step.kind !== "line") continue;
      total++;
      const difference = compare(step.line, ...printed);
      if (difference !== undefined) differences.push(difference);
    }
  } finally {
    for (const workspace of workspaces) close(workspace);
  }
  return { id: sheet.id, total, differences };
}

/** How much of a differing line is shown. */
const SHOWN_MAX = 300;

function truncate(line: string): string {
  return line.length > SHOWN_MAX ? `${line.slice(0, SHOWN_MAX)}…` : line;
}

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      kubectl: { type: "string" },
      only: { type: "string" },
      line: { type: "string" },
      json: { type: "string" },
    },
  });
  const kubectl = findKubectl(values.kubectl);
  if (kubectl === undefined) {
    console.log("no kubectl 1.36 on this machine: name one with --kubectl, or put it into .cache/kubectl");
    process.exitCode = 2;
    return;
  }
  const played: Sheet[] = [];
  for (const sheet of readSheets(values.only)) {
    const line = values.line === undefined ? {} : { line: values.line };
    const result = await playSheet(kubectl, { ...sheet, ...line, port: FIRST_PORT + 2 * Number.parseInt(sheet.id) });
    played.push(result);
    console.log(
      `${result.differences.length === 0 ? "=" : "≠"} ${result.id}  ${result.total - result.differences.length}/${result.total}`,
    );
    for (const each of result.differences)
      console.log(
        `    $ ${each.line}\n      ${each.part} ${truncate(each.kubectl)}\n      workbook: ${truncate(each.workbook)}`,
      );
  }
  const total = played.reduce((sum, each) => sum + each.total, 0);
  const equal = total - played.reduce((sum, each) => sum + each.differences.length, 0);
  if (values.json !== undefined) writeFileSync(values.json, JSON.stringify({ equal, total, played }, null, 1));
  console.log(`${equal} of ${total} lines equal (${((100 * equal) / Math.max(1, total)).toFixed(1)} %)`);
  process.exitCode = equal === total ? 0 : 1;
}

if (process.argv[1] === import.meta.filename) await main();
