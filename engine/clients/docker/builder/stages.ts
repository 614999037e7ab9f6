// Builds the stages of a Dockerfile that the target needs, one instruction after another. After moby/buildkit frontend/dockerfile/dockerfile2llb.
import { reportGap } from "../../library/not-simulated.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { forChanged, get, set } from "../../../foundations/kernel/sorted-map.ts";
import { completedSteps } from "../../../foundations/posix/tool.ts";
import { fullImageName } from "../../../node/container-runtime/image-store.ts";
import { type Disk, isDirectory } from "../../../node/os/files/file-system.ts";
import {
  baseNamed,
  environmentOf,
  hashOf,
  manifestDigest,
  ownerNamed,
  publicImage,
  unpackImage,
} from "../../../node/container-runtime/registry/built-image.ts";
import type { BuiltImage, ImageConfig } from "../../../node/container-runtime/registry/image-format.ts";
import { resolveProblem } from "../../../node/container-runtime/registry/node-pull.ts";
import { notSimulatedError, hexOf, type DockerSteps } from "../context.ts";
import { type ContainerRunResult, execute, INIT_FAILED } from "../execute.ts";
import { checkPlatform, findImage, imageNameError, toPodmanNameError } from "../store.ts";
import { download, pullFailure } from "../transfer.ts";
import {
  assumeAccounts,
  hasSkippedProgram,
  isIncomplete,
  isPlaceholderName,
  mayLackFiles,
  mayReallySucceed,
  sayAssumption,
  standInsFor,
} from "./assumptions.ts";
import { copyFiles, DIRECTORY, fileOf, type FileTree, treeOf } from "./copy.ts";
import {
  parseExecForm,
  expandWord,
  type Instruction,
  substituteVariables,
  type Variables,
  expandWords,
} from "./dockerfile.ts";
import { type MountOptions, mountOptionsOf } from "./mount-options.ts";
import { boundFiles, createMounts, type MountSources, saveCaches, secretVariables } from "./mounts.ts";
import { beginStep, endStep, lineFailure, printOutput, type Progress, stepFailure } from "./progress.ts";
import { commandOf, type Scope, SETTINGS, splitPair } from "./settings.ts";

export interface Stage {
  readonly name: string | undefined;
  /** Its `FROM` is the first. */
  readonly instructions: readonly [Instruction, ...Instruction[]];
}

export interface Build extends Progress, MountSources {
  readonly stages: readonly Stage[];
  /** The values of `--build-arg`, and of the arguments before the first `FROM`. */
  readonly buildArgs: Variables;
  readonly globals: Variables;
  readonly built: Map<Stage, BuiltImage>;
}

/** A stage while it is built. */
interface StageState {
  readonly stage: Stage;
  readonly args: Map<string, string>;
  image: BuiltImage;
  shell: readonly string[];
  hasOwnCommand: boolean;
}

/** The effect of an instruction. `inputs` is part of the cache key, and `files` is called only on a cache miss. */
interface InstructionChange {
  readonly config?: Partial<ImageConfig>;
  readonly inputs?: unknown;
  readonly files?: () => DockerSteps<StepFiles>;
}

interface StepFiles {
  readonly files: FileTree;
  /** See `BuildStep`. */
  readonly isAssumed?: boolean;
}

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

function scopeOf({ image: { config }, args, shell, hasOwnCommand }: StageState): Scope {
  return { config, shell, hasOwnCommand, variables: new Map([...args, ...environmentOf(config)]) };
}

function* evaluateInstruction(
  build: Build,
  current: StageState,
  instruction: Instruction,
): DockerSteps<InstructionChange> {
  const { keyword, text } = instruction;
  const scope = scopeOf(current);
  if (keyword === "RUN") return evaluateRun(build, current, instruction);
  if (keyword === "COPY" || keyword === "ADD") return withFiles(yield* copy(build, current, instruction));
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

function evaluateRun(build: Build, current: StageState, instruction: Instruction): InstructionChange {
  const mounts = mountOptionsOf(build, instruction, scopeOf(current));
  const binds = mounts.filter(({ type }) => type === "bind");
  const missing = binds.find((bind) => bind.source !== "/" && boundFiles(bind, build.context).length === 0);
  if (missing !== undefined) throw missingSource(build, instruction, missing.source, undefined);
  // The contents of secrets and cache mounts are not part of the cache key.
  const inputs = [...current.args, current.shell, ...binds.map((bind) => boundFiles(bind, build.context))];
  return { inputs, files: () => run(build, current, instruction, mounts) };
}

function withFiles(step: StepFiles): InstructionChange {
  return { inputs: step.files, files: () => completedSteps(step) as DockerSteps<StepFiles> };
}

/** Such a build goes on with assumptions where another would stop at what is not simulated. */
function usesPlaceholder({ stages, globals }: Build, image: BuiltImage): boolean {
  const bases = stages.map(({ instructions: [from] }) => expandWords(from.text, globals)[0] ?? "");
  return (
    isIncomplete(image) || bases.some((base) => isPlaceholderName(base) && !stages.some(({ name }) => name === base))
  );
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

function* copy(build: Build, current: StageState, instruction: Instruction): DockerSteps<StepFiles> {
  const { keyword, text, flags, hereDocument } = instruction;
  const { variables, config } = scopeOf(current);
  const words =
    parseExecForm(text)?.map((word) => substituteVariables(word, variables)) ?? expandWords(text, variables);
  const sources = words.slice(0, -1);
  const last = words.at(-1) ?? "";
  if (sources.length === 0)
    throw stepFailure(
      build,
      instruction,
      `dockerfile parse error on line ${instruction.first}: ${keyword} requires at least two arguments, but only one was provided. Destination could not be determined`,
      `${keyword} requires at least one argument`,
    );
  if (sources.some((source) => /^(?:https?:\/\/|git@)/.test(source)))
    throw notSimulatedError(`${keyword} from the internet`);
  const from = flags.has("from")
    ? yield* imageFor(build, current.stage, instruction, flags.get("from") ?? "")
    : undefined;
  refuseToCopyPrograms(from, current.image, sources);
  let source: StepFiles = { files: build.context };
  if (hereDocument !== undefined) {
    const content = hereDocument.isQuoted ? hereDocument.text : substituteVariables(hereDocument.text, variables);
    source = { files: [[`/${hereDocument.name}`, fileOf(content)]] };
  } else if (from !== undefined) source = yield* filesToCopy(build, from, sources);
  const accounts = yield* assumeAccounts(current.image, expandWord(flags.get("chown") ?? "", variables));
  const disk = unpackImage(current.image);
  const root = accounts.reduce((files, [path, file]) => set(files, path, file), disk.root);
  const files = copyFiles(source.files, disk, {
    sources: hereDocument === undefined ? sources : [hereDocument.name],
    destination:
      absolutePath(config.WorkingDir || "/", last).replace(/\/$/, "") + (/(?:^|\/)\.?$/.test(last) ? "/" : ""),
    unpacks: keyword === "ADD",
    ...parseOwnerAndMode(build, instruction, { ...disk, root }, variables),
  });
  if (typeof files !== "string") return { ...source, files: [...accounts, ...files] };
  throw missingSource(build, instruction, files, from);
}

/** A modeled image's programs are not files, so an image without programs of its own would silently stay without any. */
function refuseToCopyPrograms(from: BuiltImage | undefined, to: BuiltImage, sources: readonly string[]): void {
  if (from === undefined || !sources.some((source) => ["/", "/bin"].includes(absolutePath("/", source)))) return;
  const hasPrograms = (image: BuiltImage): boolean => Boolean(unpackImage(image).layer?.programs.length);
  if (hasPrograms(from) && !hasPrograms(to)) throw notSimulatedError(`copying the programs of ${from.base}`);
}

/** The files of a stage or an image, with stand-ins for the sources that only the real one can have. */
function* filesToCopy(build: Build, from: BuiltImage, sources: readonly string[]): DockerSteps<StepFiles> {
  const tree = treeOf(unpackImage(from));
  if (!usesPlaceholder(build, from)) return { files: tree };
  const standIns = standInsFor(sources, tree).filter(([path]) => isIncomplete(from) || isSystemFile(from, path));
  for (const [path] of standIns)
    yield* sayAssumption(`${path} of ${from.base}`, "it is assumed to exist, and an empty stand-in is copied");
  return { files: [...tree, ...standIns], isAssumed: standIns.length > 0 || mayLackFiles(from, sources, tree) };
}

function parseOwnerAndMode(
  build: Build,
  instruction: Instruction,
  disk: Disk,
  variables: Variables,
): Pick<Parameters<typeof copyFiles>[2], "owner" | "mode"> {
  const chown = expandWord(instruction.flags.get("chown") ?? "", variables);
  const chmod = expandWord(instruction.flags.get("chmod") ?? "", variables);
  if (!/^[0-7]*$/.test(chmod ?? "")) throw notSimulatedError(`--chmod=${chmod}`, "give the mode in octal");
  const owner = chown ? ownerNamed(disk, /^\d+$/.test(chown) ? `${chown}:${chown}` : chown) : undefined;
  if (chown && owner === undefined)
    throw stepFailure(build, instruction, `workbook: the image has no user or group "${chown}"`);
  return { owner, mode: chmod ? Number.parseInt(chmod, 8) : undefined };
}

/** A real image has programs and system files that the catalogue's description lacks. */
function isSystemFile({ base }: BuiltImage, path: string): boolean {
  if (base === "scratch") return false;
  return (
    /^\/(?:s?bin|lib|etc|usr(?!\/share\/nginx))\b/.test(path) || Object.hasOwn(baseNamed(base).servers, path.slice(1))
  );
}

function missingSource(build: Build, instruction: Instruction, path: string, from: BuiltImage | undefined): Error {
  if (from !== undefined && isSystemFile(from, path))
    return notSimulatedError(`copying ${path}, which the simulation's ${from.base} does not have as a file`);
  const context = absolutePath(build.call.invocation.workingDirectory, build.call.line.operands[0] ?? ".");
  return stepFailure(
    build,
    instruction,
    `failed to compute cache key: failed to calculate checksum of ref ${hexOf(hashOf(build.file.text), 25)}::${hexOf(hashOf(path), 25)}: "${path}": not found`,
    from === undefined
      ? `checking on sources under "${context}": copier: stat: "${path}": no such file or directory`
      : `workbook: the source image has no ${path}`,
  );
}
