// RUN: executes a command in the image so far, and collects the files that it changed.
import { reportGap } from "../../library/not-simulated.ts";
import { forChanged, get } from "../../../foundations/kernel/sorted-map.ts";
import { notSimulatedError, type DockerSteps } from "../context.ts";
import { type ContainerRunResult, execute, INIT_FAILED } from "../execute.ts";
import { hasSkippedProgram, mayReallySucceed, sayAssumption } from "./assumptions.ts";
import { fileOf, type FileTree } from "./copy.ts";
import type { Instruction } from "./dockerfile.ts";
import { type MountOptions, mountOptionsOf } from "./mount-options.ts";
import { boundFiles, createMounts, saveCaches, secretVariables } from "./mounts.ts";
import { printOutput, stepFailure } from "./progress.ts";
import { commandOf } from "./settings.ts";
import { missingSource } from "./copy-instruction.ts";
import {
  type Build,
  type InstructionChange,
  scopeOf,
  type StageState,
  type StepFiles,
  usesPlaceholder,
} from "./stage-state.ts";

export function evaluateRun(build: Build, current: StageState, instruction: Instruction): InstructionChange {
  const mounts = mountOptionsOf(build, instruction, scopeOf(current));
  const binds = mounts.filter(({ type }) => type === "bind");
  const missing = binds.find((bind) => bind.source !== "/" && boundFiles(bind, build.context).length === 0);
  if (missing !== undefined) throw missingSource(build, instruction, missing.source, undefined);
  // The contents of secrets and cache mounts are not part of the cache key.
  const inputs = [...current.args, current.shell, ...binds.map((bind) => boundFiles(bind, build.context))];
  return { inputs, files: () => run(build, current, instruction, mounts) };
}

function* run(
  build: Build,
  current: StageState,
  instruction: Instruction,
  mounts: readonly MountOptions[],
): DockerSteps<StepFiles> {
  const missing = mounts.find(({ isRequired, source }) => isRequired && !build.secrets.has(source));
  if (missing !== undefined) throw stepFailure(build, instruction, `secret ${missing.source}: not found`);
  const { image, args } = current;
  const words = commandOf(scriptOf(instruction), current);
  const config = {
    ...image.config,
    Env: [...[...args].map((pair) => pair.join("=")), ...image.config.Env, ...secretVariables(mounts, build.secrets)],
  };
  const result = execute({ ...image, config }, words, build.call, createMounts(mounts, build));
  const { log, problem, before, disk } = result;
  saveCaches(mounts, disk, build);
  yield* printOutput(
    build,
    problem === undefined ? log : [{ at: 0, stream: "stderr", text: startErrorMessage(build, problem) }],
  );
  const isExcused =
    result.code !== 0 && usesPlaceholder(build, image) && mayReallySucceed(image, scriptOf(instruction), result);
  if (isExcused)
    yield* sayAssumption(
      `the rest of the RUN instruction in line ${instruction.first}, which failed without the real programs and files`,
      "it is assumed to succeed",
    );
  else yield* requireSuccess(build, instruction, words, result);
  const files: FileTree[number][] = [];
  forChanged(before.root, disk.root, (path) => {
    files.push([path, { ...(get(disk.root, path) ?? { ...fileOf(""), isRemoved: true }), modifiedAt: 0 }]);
  });
  return { files, isAssumed: isExcused || hasSkippedProgram(result) };
}

function* requireSuccess(
  build: Build,
  instruction: Instruction,
  words: readonly string[],
  { code, problem, gaps: [first] }: ContainerRunResult,
): DockerSteps<void> {
  const status = problem === undefined ? code : 1;
  if (code !== 0 && first !== undefined)
    throw notSimulatedError(`${first.command} in a RUN instruction (${first.what})`, first.instead);
  yield* reportGap(first);
  if (code !== 0)
    throw stepFailure(
      build,
      instruction,
      `process ${JSON.stringify(words.join(" "))} did not complete successfully: exit code: ${status}`,
      `while running runtime: exit status ${status}`,
    );
}

/** Returns the script of a RUN instruction. After a bare `<<EOF`, the here-document itself is the script. */
function scriptOf({ text, hereDocument }: Instruction): string {
  if (hereDocument === undefined) return text;
  if (text.startsWith("<<") && !text.includes(" ")) return hereDocument.text;
  return `${text}\n${hereDocument.text}${hereDocument.name}\n`;
}

function startErrorMessage({ call }: Build, problem: string): string {
  if (call.isPodman) return `workbook: the container did not start: ${problem}`;
  return problem.startsWith("exec: ") ? `runc run failed: ${INIT_FAILED}: ${problem}` : problem;
}
