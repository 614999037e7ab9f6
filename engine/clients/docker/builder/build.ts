// `docker build` and `podman build`: reads the Dockerfile and the context, and names the result.
import { absolutePath } from "../../../foundations/formats/path.ts";
import type { BuiltImage } from "../../../node/container-runtime/registry/image-format.ts";
import {
  type DockerContext,
  dockerError,
  notSimulatedError,
  hexOf,
  printLines,
  readText,
  type DockerSteps,
} from "../context.ts";
import {
  addImage,
  checkPlatform,
  saveStore,
  localName,
  imageNameError,
  openStore,
  toPodmanNameError,
} from "../store.ts";
import { upload } from "../transfer.ts";
import { readContext } from "./copy.ts";
import { type Instruction, parseDockerfile, type Variables } from "./dockerfile.ts";
import { lineFailure, type Progress, report } from "./progress.ts";
import { readSecrets } from "./secrets.ts";
import { SETTINGS, splitPair } from "./settings.ts";
import type { Build, Stage } from "./stage-state.ts";
import { buildStage, declareArgs } from "./stages.ts";
import { suggestion } from "./suggestion.ts";

export function* build(call: DockerContext): DockerSteps<void> {
  const { line, invocation } = call;
  const [directory = "."] = line.operands;
  const secrets = yield* readSecrets(call);
  checkOptions(call, directory);
  const context = directory === "-" ? [] : yield* readContext(call, directory);
  if (context === undefined)
    throw dockerError(
      call,
      `ERROR: failed to build: unable to prepare context: path "${directory}" not found`,
      `context must be a directory: "${absolutePath(invocation.workingDirectory, directory)}"`,
    );
  const progress: Progress = { call, file: yield* readDockerfile(call, directory), number: 1 };
  yield* report(progress, [`[internal] load build definition from ${progress.file.name}`, "DONE 0.0s", ""]);
  const buildArgs = new Map(
    line.values("build-arg").flatMap((word) => {
      const [name, value = invocation.environment[name]] = splitPair(word);
      return value === undefined ? [] : [[name, value] as const];
    }),
  );
  const store = yield* openStore(call);
  const job: Build = {
    ...progress,
    ...planStages(progress, buildArgs),
    buildArgs,
    store,
    context,
    secrets,
    usedCaches: new Set(),
    built: new Map(),
  };
  const targetName = line.value("target")?.toLowerCase();
  const target = job.stages.findLast(({ name }) => targetName === undefined || name === targetName);
  if (target === undefined) throw missingTarget(job, targetName);
  try {
    yield* exportImage(job, yield* buildStage(job, target));
  } finally {
    // The steps before a failed one stay in the cache.
    yield* saveStore(call, store);
  }
}

function missingTarget({ call, file, stages }: Build, targetName = ""): Error {
  const buildError = (docker: string, podman: string): Error =>
    dockerError(call, `ERROR: failed to build: failed to solve: ${docker}`, podman);
  if (file.text === "") return buildError("the Dockerfile cannot be empty", `no contents in "${file.path}"`);
  if (stages.length === 0)
    return buildError(
      parseDockerfile(file.text).length === 0 ? "file with no instructions" : "dockerfile contains no stages to build",
      "building: no stages to build",
    );
  const names = stages.flatMap(({ name }) => name ?? []);
  return buildError(
    `target stage "${targetName}" could not be found${suggestion(targetName, names)}`,
    `The target "${targetName}" was not found in the provided Dockerfile`,
  );
}

function checkOptions(call: DockerContext, directory: string): void {
  checkPlatform(call.line.value("platform"));
  if (/^(?:\w+:\/\/|git@|github\.com\/)/.test(directory)) throw notSimulatedError("a build context on the internet");
  for (const tag of call.line.values("t")) {
    const problem = imageNameError(tag);
    if (problem !== undefined)
      throw dockerError(
        call,
        `ERROR: failed to build: invalid tag "${tag}": ${toPodmanNameError(problem)}`,
        `tag ${tag}: ${problem.replace(/ \(.*\)/, "")}`,
      );
  }
}

function* readDockerfile(call: DockerContext, directory: string): DockerSteps<Progress["file"]> {
  const fileFlag = directory === "-" ? "-" : call.line.value("f");
  const defaultNames = [call.isPodman ? "Containerfile" : "Dockerfile", call.isPodman ? "Dockerfile" : "dockerfile"];
  const paths = fileFlag === undefined ? defaultNames.map((name) => `${directory}/${name}`) : [fileFlag];
  const name = fileFlag === undefined || fileFlag === "-" ? "Dockerfile" : fileFlag.replace(/^.*\//, "");
  for (const path of paths) {
    const text = yield* readText(path);
    if (text !== undefined) return { name, path: absolutePath(call.invocation.workingDirectory, path), text };
  }
  throw dockerError(
    call,
    `ERROR: failed to build: failed to solve: failed to read dockerfile: open ${name}: no such file or directory`,
    `stat ${absolutePath(call.invocation.workingDirectory, paths.at(-1) ?? "")}: no such file or directory`,
  );
}

/** The flags that each instruction may have. `--link` changes only how fast a real build is. */
const FLAGS: Readonly<Record<string, RegExp>> = {
  FROM: /^platform=/,
  COPY: /^(?:from|chown|chmod|link)=/,
  ADD: /^(?:chown|chmod|link)=/,
  RUN: /^mount=./,
  HEALTHCHECK: /./,
  ARG: /^$/,
  SHELL: /^$/,
};

const INSTRUCTIONS_MAX = 200;

const PLATFORM = {
  BUILDPLATFORM: "linux/amd64",
  TARGETPLATFORM: "linux/amd64",
  TARGETOS: "linux",
  TARGETARCH: "amd64",
};

const NO_FROM = "no FROM statement found";

function planStages(progress: Progress, buildArgs: Variables): Pick<Build, "stages" | "globals"> {
  const labels = progress.call.line.values("label").map((pair) => `\nLABEL ${JSON.stringify(pair)}`);
  // Each `--label key=value` becomes a trailing instruction `LABEL key="value"`.
  const instructions = parseDockerfile(progress.file.text + labels.join("").replaceAll(/"([^=\n]*)=/g, '$1="'));
  if (instructions.length > INSTRUCTIONS_MAX)
    throw notSimulatedError(`a Dockerfile of more than ${INSTRUCTIONS_MAX} instructions`);
  const globals = new Map(Object.entries(PLATFORM));
  const stages: (Stage & { readonly instructions: Instruction[] })[] = [];
  for (const instruction of instructions) {
    const isBeforeFrom = stages.length === 0 && !["ARG", "FROM"].includes(instruction.keyword);
    if (isBeforeFrom && progress.call.isPodman && instructions.some(({ keyword }) => keyword === "FROM"))
      throw notSimulatedError(`${instruction.keyword} before the first FROM`);
    const problem = validateInstruction(instruction);
    const { keyword, text, first } = instruction;
    if (problem !== undefined) {
      const [docker, podman] = problem;
      const hasStage = stages.length > 0 || keyword === "FROM";
      throw lineFailure(
        progress,
        instruction,
        `dockerfile parse error on line ${first}: ${docker}`,
        hasStage ? podman : NO_FROM,
      );
    }
    if (keyword === "FROM") stages.push({ name: text.split(/\s+/)[2]?.toLowerCase(), instructions: [instruction] });
    else if (stages.length > 0) stages.at(-1)?.instructions.push(instruction);
    else if (keyword === "ARG") declareArgs(globals, instruction, globals, { buildArgs, globals });
    else throw lineFailure(progress, instruction, "no build stage in current context", NO_FROM);
  }
  return { stages, globals };
}

function validateInstruction({
  keyword,
  flags,
  text,
  source,
}: Instruction): readonly [docker: string, podman: string] | undefined {
  const step = `building at STEP "${keyword} "`;
  if (keyword === "ONBUILD") throw notSimulatedError(keyword);
  const known = Object.keys({ ...FLAGS, ...SETTINGS });
  const [word = ""] = source.split(/\s/);
  // The real Podman appends a dump of its internal data.
  if (!known.includes(keyword))
    return [
      `unknown instruction: ${word}${suggestion(word, known)}`,
      `${step}: Build error: Unknown instruction: "${keyword}"`,
    ];
  const unsupportedFlag = [...flags].find((flag) => FLAGS[keyword]?.test(flag.join("=")) !== true);
  if (unsupportedFlag !== undefined) throw notSimulatedError(`${keyword} --${unsupportedFlag[0]}`);
  if (keyword === "FROM" && !/^\S+(?:\s+as\s+\S+)?$/i.test(text))
    return [
      "FROM requires either one or three arguments",
      "FROM requires either one argument, or three: FROM <source> [as <name>]",
    ];
  if (text !== "") return undefined;
  if (/^(?:RUN|CMD|ENTRYPOINT|COPY|ADD)$/.test(keyword)) throw notSimulatedError(`${keyword} without arguments`);
  const problem = `${keyword} requires ${/^(?:WORKDIR|USER|STOPSIGNAL|MAINTAINER)$/.test(keyword) ? "exactly" : "at least"} one argument`;
  return [problem, `${step}: ${problem}`];
}

function* exportImage(job: Build, image: BuiltImage): DockerSteps<void> {
  const { call, store } = job;
  const { line, isPodman } = call;
  const names = line.values("t").map((tag) => localName(call, tag));
  addImage(store, image, names);
  job.number += 1;
  yield* report(
    job,
    [
      "exporting to image",
      `writing image ${image.id} done`,
      ...names.map((name) => `naming to ${name} done`),
      "DONE 0.0s",
    ],
    [["COMMIT", ...line.values("t").slice(0, 1)].join(" "), ...names.map((name) => `Successfully tagged ${name}`)],
  );
  for (const name of line.has("push") ? names : []) {
    yield* upload(call, store, image, name);
    yield* report(job, [`pushing ${name} done`]);
  }
  const path = line.value("iidfile");
  if (path !== undefined) yield { kind: "write", path, text: image.id };
  if (isPodman || line.has("q")) yield* printLines([isPodman ? hexOf(image.id) : image.id]);
}
