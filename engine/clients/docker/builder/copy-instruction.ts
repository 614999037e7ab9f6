// COPY and ADD: finds their sources in the context, a here-document or another image.
import { absolutePath } from "../../../foundations/formats/path.ts";
import { set } from "../../../foundations/kernel/sorted-map.ts";
import type { Disk } from "../../../node/os/files/file-system.ts";
import { baseNamed, hashOf, ownerNamed, unpackImage } from "../../../node/container-runtime/registry/built-image.ts";
import type { BuiltImage } from "../../../node/container-runtime/registry/image-format.ts";
import { notSimulatedError, hexOf, type DockerSteps } from "../context.ts";
import { assumeAccounts, isIncomplete, mayLackFiles, sayAssumption, standInsFor } from "./assumptions.ts";
import { copyFiles, fileOf, treeOf } from "./copy.ts";
import {
  parseExecForm,
  expandWord,
  type Instruction,
  substituteVariables,
  type Variables,
  expandWords,
} from "./dockerfile.ts";
import { stepFailure } from "./progress.ts";
import { type Build, scopeOf, type StageState, type StepFiles, usesPlaceholder } from "./stage-state.ts";

/** `imageNamed` builds or pulls what `--from` names. */
export function* copy(
  build: Build,
  current: StageState,
  instruction: Instruction,
  imageNamed: (name: string) => DockerSteps<BuiltImage>,
): DockerSteps<StepFiles> {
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
  const from = flags.has("from") ? yield* imageNamed(flags.get("from") ?? "") : undefined;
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

export function missingSource(
  build: Build,
  instruction: Instruction,
  path: string,
  from: BuiltImage | undefined,
): Error {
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
