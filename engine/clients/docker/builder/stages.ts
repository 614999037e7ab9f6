// Builds the stages of a Dockerfile that the target needs, one instruction after another. After moby/buildkit frontend/dockerfile/dockerfile2llb.
import { completedSteps } from "../../../foundations/posix/tool.ts";
import { fullImageName } from "../../../node/container-runtime/image-store.ts";
import { isDirectory } from "../../../node/os/files/file-system.ts";
import {
  hashOf,
  manifestDigest,
  ownerNamed,
  publicImage,
  unpackImage,
} from "../../../node/container-runtime/registry/built-image.ts";
import type { BuiltImage, ImageConfig } from "../../../node/container-runtime/registry/image-format.ts";
import { resolveProblem } from "../../../node/container-runtime/registry/node-pull.ts";
import { notSimulatedError, type DockerSteps } from "../context.ts";
import { checkPlatform, findImage, imageNameError, toPodmanNameError } from "../store.ts";
import { download, pullFailure } from "../transfer.ts";
import { assumeAccounts } from "./assumptions.ts";
import { DIRECTORY } from "./copy.ts";
import { parseExecForm, expandWord, type Instruction, type Variables, expandWords } from "./dockerfile.ts";
import { beginStep, endStep, lineFailure, stepFailure } from "./progress.ts";
import { commandOf, SETTINGS, splitPair } from "./settings.ts";
import { evaluateRun } from "./run-instruction.ts";
import { copy } from "./copy-instruction.ts";
import {
  type Build,
  type InstructionChange,
  scopeOf,
  type Stage,
  type StageState,
  type StepFiles,
} from "./stage-state.ts";

export function* buildStage(build: Build, stage: Stage): DockerSteps<BuiltImage> {
  const done = build.built.get(stage);
  if (done !== undefined) return done;
  const [from, ...instructions] = stage.instructions;
  // The stages that it copies from come first, so that their output does not interrupt its own.
  for (const { flags } of instructions) {
    const other = earlierStage(build, stage, flags.get("from") ?? "");
    if (other !== undefined) yield* buildStage(build, other);
  }
  checkPlatform(from.flags.has("platform") ? expandWord(from.flags.get("platform") ?? "", build.globals) : undefined);
  const [name = ""] = expandWords(from.text, build.globals);
  const image = yield* imageFor(build, stage, from, name);
  const position = { ...stage, index: build.stages.indexOf(stage), stages: build.stages.length };
  const isLocal = name === "scratch" || earlierStage(build, stage, name) !== undefined;
  yield* beginStep(
    build,
    position,
    from,
    `FROM ${isLocal ? name : `${fullImageName(name).replace(/@.*/, "")}@${manifestDigest(image)}`}`,
  );
  yield* endStep(build, from, image.id, false);
  const current: StageState = { stage, image, args: new Map(), shell: ["/bin/sh", "-c"], hasOwnCommand: false };
  for (const instruction of instructions) {
    yield* beginStep(build, position, instruction, instruction.source);
    const isCached = yield* commitStep(
      build,
      current,
      instruction,
      yield* evaluateInstruction(build, current, instruction),
    );
    yield* endStep(build, instruction, current.image.id, isCached);
  }
  build.built.set(stage, current.image);
  return current.image;
}

function earlierStage({ stages }: Build, stage: Stage, reference: string): Stage | undefined {
  return stages
    .slice(0, stages.indexOf(stage))
    .find(({ name }, index) => [name, String(index)].includes(reference.toLowerCase()));
}

const CREATING = "creating build container: ";

/** An earlier stage, a local image, or one of a registry. */
function* imageFor(build: Build, stage: Stage, instruction: Instruction, name: string): DockerSteps<BuiltImage> {
  const { call, store } = build;
  const earlier = earlierStage(build, stage, name);
  if (earlier !== undefined) return yield* buildStage(build, earlier);
  const nameError = imageNameError(name);
  if (nameError !== undefined)
    throw lineFailure(
      build,
      instruction,
      `failed to parse stage name "${name}": ${nameError}`,
      CREATING + toPodmanNameError(nameError),
    );
  const local = name === "scratch" ? publicImage(name) : findImage(call, store, name)?.image;
  const resolved =
    local === undefined || (call.line.has("pull") && name !== "scratch") ? yield* download(call, name) : local;
  if (typeof resolved !== "string") return resolved;
  const full = fullImageName(name);
  if (call.isPodman) throw pullFailure(call, full, resolved, CREATING);
  const reason = resolveProblem(name, resolved);
  throw stepFailure(build, instruction, `${name}: failed to resolve source metadata for ${full}: ${reason}`);
}

function* evaluateInstruction(
  build: Build,
  current: StageState,
  instruction: Instruction,
): DockerSteps<InstructionChange> {
  const { keyword, text } = instruction;
  const scope = scopeOf(current);
  if (keyword === "RUN") return evaluateRun(build, current, instruction);
  if (keyword === "COPY" || keyword === "ADD") {
    const imageNamed = (name: string): DockerSteps<BuiltImage> => imageFor(build, current.stage, instruction, name);
    return withFiles(yield* copy(build, current, instruction, imageNamed));
  }
  if (keyword === "ARG") declareArgs(current.args, instruction, scope.variables, build);
  if (keyword === "SHELL") current.shell = parseExecForm(text) ?? current.shell;
  if (keyword === "CMD") current.hasOwnCommand = true;
  const config = SETTINGS[keyword]?.(text, scope) ?? {};
  if (typeof config === "string") {
    if (keyword === "EXPOSE" && build.call.isPodman) throw notSimulatedError("EXPOSE with an invalid port");
    throw lineFailure(build, instruction, config, `parsing main Dockerfile: ${build.file.path}: ${config}`);
  }
  return yield* withImpliedFiles(current.image, config);
}

/** `WORKDIR` creates its directory, and `USER` may need an account that only the real image has. */
function* withImpliedFiles(image: BuiltImage, config: Partial<ImageConfig>): DockerSteps<InstructionChange> {
  const { WorkingDir: path, User: user } = config;
  const accounts = user === undefined ? [] : yield* assumeAccounts(image, user);
  if (accounts.length > 0) return { config, ...withFiles({ files: accounts }) };
  if (path === undefined || isDirectory(unpackImage(image), path)) return { config };
  const owner = ownerNamed(unpackImage(image), image.config.User);
  return { config, ...withFiles({ files: [[path, { ...DIRECTORY, ...(owner === undefined ? {} : { owner }) }]] }) };
}

function withFiles(step: StepFiles): InstructionChange {
  return { inputs: step.files, files: () => completedSteps(step) as DockerSteps<StepFiles> };
}

/** `ARG NAME[=DEFAULT]…` */
export function declareArgs(
  args: Map<string, string>,
  { text }: Instruction,
  variables: Variables,
  { buildArgs, globals }: Pick<Build, "buildArgs" | "globals">,
): void {
  for (const [name, defaultValue] of expandWords(text, variables).map(splitPair)) {
    const value = buildArgs.get(name) ?? defaultValue ?? globals.get(name);
    if (value !== undefined) args.set(name, value);
  }
}

/** Adds the step to the image. The result is whether it came from the cache. */
function* commitStep(
  { call, store }: Build,
  current: StageState,
  instruction: Instruction,
  change: InstructionChange,
): DockerSteps<boolean> {
  const { image, args } = current;
  const { source, keyword, text, hereDocument } = instruction;
  const key = hashOf([image.id, source, hereDocument, change.config, change.inputs]);
  const cached = call.line.has("no-cache") ? undefined : store.cache.findLast(([cacheKey]) => cacheKey === key)?.[1];
  let step = cached;
  if (step === undefined) {
    const { files, isAssumed }: Partial<StepFiles> = change.files === undefined ? {} : yield* change.files();
    // The history of a RUN shows the build arguments, which is why they are no place for secrets.
    const shownArgs = args.size === 0 ? [] : [`|${args.size}`, ...[...args].map((pair) => pair.join("="))];
    step = {
      createdBy: keyword === "RUN" ? ["RUN", ...shownArgs, ...commandOf(text, current)].join(" ") : source,
      createdAt: call.now,
      sizeBytes: (files ?? []).reduce((sum, [, file]) => sum + file.sizeBytes, 0),
      ...(isAssumed === true ? { isAssumed } : {}),
      ...(files === undefined ? {} : { layer: { id: hashOf([key, files]), files } }),
    };
    store.cache = [...store.cache, [key, step]];
  }
  const config = { ...image.config, ...change.config };
  current.image = {
    ...image,
    id: hashOf([key, step.createdAt, step.layer?.id]),
    config,
    steps: [...image.steps, step],
  };
  return cached !== undefined;
}
