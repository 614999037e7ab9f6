// Compares node_modules with the lock file, for the packages that one audience needs.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../run.ts";

/** A package in a lock file, which lists it under its path. */
interface Locked {
  readonly version?: string;
  readonly integrity?: string;
  readonly link?: boolean;
  /** The directory to which a link leads. */
  readonly resolved?: string;
  /** Whether only contributors need it. */
  readonly dev?: boolean;
  readonly optional?: boolean;
  readonly os?: readonly string[];
  readonly cpu?: readonly string[];
  readonly libc?: readonly string[];
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

/**
 * Who installs. Each has all packages of the one before it: `workbook` needs those of command/package.json, `npm start`
 * also those of reader/package.json, and a contributor all.
 */
export type Audience = "command" | "reader" | "contributor";

export const COMMAND_WORKSPACE = "src/tools/install/command";

/** @returns the packages that this system needs, and that node_modules lacks or has in another version */
export function findMissing(audience: Audience): string[] {
  const locked = readPackages("package-lock.json");
  const installed = readInstalled();
  const libc = findLibc();
  return pathsFor(audience, locked)
    .map((path) => [path, locked[path] ?? {}] as const)
    .filter(([path, wanted]) => path.includes("node_modules/") && !isList(wanted))
    .filter(([path, wanted]) => isNeeded(wanted, installed[path], libc))
    .filter(([path, wanted]) => !isSame(wanted, installed[path]) || !existsSync(join(root, path, "package.json")))
    .map(([path]) => path.replace(/.*node_modules\//, ""));
}

/** npm removes what an installation does not include, so a smaller audience must keep what a larger one has installed. */
export function includingInstalled(audience: Audience): Audience {
  const installed = readInstalled();
  if (Object.values(installed).some(({ dev }) => dev)) return "contributor";
  return audience === "command" && "node_modules/@workbook/reader" in installed ? "reader" : audience;
}

function pathsFor(audience: Audience, locked: Record<string, Locked>): string[] {
  if (audience !== "command") return Object.keys(locked).filter((path) => audience !== "reader" || !locked[path]?.dev);
  const reached = new Set([COMMAND_WORKSPACE]);
  // The loop also visits the paths that it adds.
  for (const path of reached) {
    const { link, resolved = "", dependencies, optionalDependencies } = locked[path] ?? {};
    if (link) reached.add(resolved);
    for (const name of Object.keys({ ...dependencies, ...optionalDependencies })) {
      const found = placesOf(name, path).find((place) => place in locked);
      if (found !== undefined) reached.add(found);
    }
  }
  return [...reached];
}

/** @returns where Node.js looks for a package that this directory imports, nearest first */
function placesOf(name: string, directory: string): string[] {
  if (directory === "") return [`node_modules/${name}`];
  return [`${directory}/node_modules/${name}`, ...placesOf(name, directory.replace(/\/?[^/]*$/, ""))];
}

/** The workspaces in this directory only list packages, so nothing imports their links. */
function isList({ link = false, resolved = "" }: Locked): boolean {
  return link && resolved.startsWith("src/tools/install/");
}

/** An optional package that names no system may be absent, because only another system's binary may depend on it. */
function isNeeded(wanted: Locked, installed: Locked | undefined, libc: string | undefined): boolean {
  if (!wanted.optional) return true;
  if (wanted.os === undefined) return installed !== undefined && !isSame(wanted, installed);
  const { os, cpu = [process.arch], libc: libraries } = wanted;
  return os.includes(process.platform) && cpu.includes(process.arch) && (libraries?.includes(libc ?? "") ?? true);
}

function isSame(wanted: Locked, installed: Locked | undefined): boolean {
  if (installed === undefined) return false;
  return wanted.link === true || (wanted.version === installed.version && wanted.integrity === installed.integrity);
}

/** @returns the C library that a binary for Linux must be built for. Alpine has musl. */
function findLibc(): "glibc" | "musl" | undefined {
  if (process.platform !== "linux") return undefined;
  // The report would otherwise look up a host name for every open socket.
  Object.assign(process.report, { excludeNetwork: true });
  const { header } = process.report.getReport() as { header: { glibcVersionRuntime?: string } };
  return header.glibcVersionRuntime === undefined ? "musl" : "glibc";
}

function readInstalled(): Record<string, Locked> {
  try {
    return readPackages("node_modules/.package-lock.json");
  } catch {
    return {}; // npm was interrupted while it wrote the file.
  }
}

function readPackages(file: string): Record<string, Locked> {
  const path = join(root, file);
  return existsSync(path)
    ? (JSON.parse(readFileSync(path, "utf8")) as { packages: Record<string, Locked> }).packages
    : {};
}
