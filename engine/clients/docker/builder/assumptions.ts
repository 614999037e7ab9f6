// What a build assumes if it uses an image outside the catalogue, whose compilers and package managers do not run.
// cspell:ignore zoneinfo venv
import { mayBePublic, repositoryOf } from "../../../api/image-name.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { SKIPPED_PROGRAM } from "../../../node/applications/images/placeholder.ts";
import { baseNamed, unpackImage } from "../../../node/container-runtime/registry/built-image.ts";
import type { BuiltImage } from "../../../node/container-runtime/registry/image-format.ts";
import { fileAt } from "../../../node/os/files/file-system.ts";
import { reportGap } from "../../library/not-simulated.ts";
import { type DockerSteps, printLines } from "../context.ts";
import type { ContainerRunResult } from "../execute.ts";
import { DIRECTORY, fileOf, type FileTree, matchedPart } from "./copy.ts";

/** Even a quiet build says what it assumes. */
export function* sayAssumption(what: string, instead: string): DockerSteps<void> {
  yield* printLines([`workbook: not simulated: ${what}; ${instead}`], "stderr");
  yield* reportGap({ command: "", what, instead });
}

export function isPlaceholderName(name: string): boolean {
  return mayBePublic(name) && baseNamed(name).isPlaceholder === true;
}

/** Whether the real image may have files that this one lacks. */
export function isIncomplete({ base, steps }: BuiltImage): boolean {
  return baseNamed(base).isPlaceholder === true || hasAssumedStep({ steps });
}

function hasAssumedStep({ steps }: Pick<BuiltImage, "steps">): boolean {
  return steps.some(({ isAssumed }) => isAssumed === true);
}

export function hasSkippedProgram({ gaps }: ContainerRunResult): boolean {
  return gaps.some(({ what }) => what.endsWith(SKIPPED_PROGRAM));
}

const ALWAYS_FAILS = /(?:^|&&|;|\n)\s*(?:false|exit [1-9]\d*)\s*$/;
const NOT_FOUND = 127;

/** Whether a RUN instruction may have failed only because of what the simulation leaves out. */
export function mayReallySucceed(image: BuiltImage, script: string, result: ContainerRunResult): boolean {
  if (ALWAYS_FAILS.test(script) || result.problem?.startsWith("unable to find user") === true) return false;
  return isIncomplete(image) || result.gaps.length > 0 || result.code === NOT_FOUND;
}

/** The names that build tools give to the directories of their output. */
const DIRECTORY_NAME =
  /\/(?:dist|build|out|publish|public|static|standalone|browser|node_modules|vendor|wheels|install|bin|lib|zoneinfo|certs|[\w-]+-packages|\.?(?:venv|next|output|local))$|\/\.?$/;

/** Returns a stand-in for each source that is missing from the tree. */
export function standInsFor(sources: readonly string[], tree: FileTree): FileTree {
  return sources.flatMap((source): FileTree => {
    const pattern = absolutePath("/", source);
    if (pattern === "/" || tree.some(([path]) => matchedPart(pattern, path) !== undefined)) return [];
    const path = pattern.replaceAll(/\*+/g, "placeholder");
    // A program is a file with a size but no text.
    return [[path, DIRECTORY_NAME.test(`/${source}`) ? DIRECTORY : { ...fileOf(""), sizeBytes: 1, mode: 0o755 }]];
  });
}

/** Whether a source is a directory or a pattern, or a stand-in, to which a program that did not run may have added. */
export function mayLackFiles(from: BuiltImage, sources: readonly string[], tree: FileTree): boolean {
  const isKnown = (source: string): boolean =>
    tree.some(([path, { text }]) => path === absolutePath("/", source) && text !== "");
  return hasAssumedStep(from) && !sources.every(isKnown);
}

/** These images add no account that `systemOf` lacks. */
const KNOWN_ACCOUNTS = /^(?:node|python|golang|rust|ruby|php|gcr\.io\/distroless\/.+)$/;
/** Debian or Alpine has these, but the simulation's copies do not. */
const SYSTEM_ACCOUNTS = "daemon bin sys sync games man lp mail news uucp proxy backup list irc guest ftp".split(" ");
const FIRST_ASSUMED_ID = 1001;

/** Adds the names in `USER[:GROUP]` that the image lacks, if the real one may have them. Returns the changed files. */
export function* assumeAccounts(image: BuiltImage, owner: string): DockerSteps<FileTree> {
  if (!isIncomplete(image)) return [];
  const disk = unpackImage(image);
  const { "/etc/passwd": passwd = "", "/etc/group": groups = "" } = Object.fromEntries(
    ["/etc/passwd", "/etc/group"].map((path) => [path, fileAt(disk, path)?.text]),
  );
  const isUnknownBase = baseNamed(image.base).isPlaceholder === true && !KNOWN_ACCOUNTS.test(repositoryOf(image.base));
  const isMissing = (name: string, file: string): boolean =>
    /^[a-z_][\w.-]*$/i.test(name) &&
    !`\n${file}`.includes(`\n${name}:`) &&
    (isUnknownBase ||
      SYSTEM_ACCOUNTS.includes(name) ||
      image.steps.some(
        ({ isAssumed, createdBy }) => isAssumed === true && (createdBy.includes(name) || createdBy.includes("/passwd")),
      ));
  const [user, group = ""] = owner.split(":");
  const lacksUser = isMissing(user, passwd);
  const lacksGroup = isMissing(group, groups);
  if (!lacksUser && !lacksGroup) return [];
  let id = FIRST_ASSUMED_ID;
  while ((passwd + groups).includes(`:${id}:`)) id++;
  yield* sayAssumption(`the accounts of ${image.base}`, `${owner} is assumed to exist, with the made-up number ${id}`);
  const row = `${user}:x:${id}:${id}::/:/bin/sh\n`;
  return [
    ["/etc/passwd", fileOf(lacksUser ? passwd + row : passwd)],
    ["/etc/group", fileOf(`${groups}${lacksGroup ? group : user}:x:${id}:\n`)],
  ];
}
