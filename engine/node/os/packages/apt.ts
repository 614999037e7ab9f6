// The command lines of apt, apt-get, apt-cache and apt-mark 2.6, and their queries.
import { type Line, parseLine } from "../../../foundations/formats/grammar.ts";
import { fail, joinLines, notSimulated, type ToolResult, stdoutResult } from "../../../foundations/posix/tool.ts";
import { KUBERNETES_PACKAGES, type NodeSystem, systemOf, withSystem } from "../system/system.ts";
import { install, remove, upgrade } from "./apt-install.ts";
import { readAptSources, update } from "./apt-update.ts";
import { candidateOf, DESCRIPTIONS, installedOf, matches, offersOf, PACKAGE_NAMES } from "./catalog.ts";
import type { ToolInvocation } from "./session.ts";

// cspell:ignore autoclean autopurge autoremove changelog dotty dselect dumpavail gencaches indextargets markauto pkgnames rdepends showauto showhold showholds showinstall showmanual showpkg showpurge showremove showsrc unhold unmarkauto xvcg
const MUTATING_OPERATIONS =
  "update install reinstall upgrade dist-upgrade full-upgrade remove purge autoremove autopurge clean autoclean";
const APT_GET_OPERATIONS = `${MUTATING_OPERATIONS} auto-clean auto-remove build-dep changelog check download dselect-upgrade indextargets markauto moo satisfy source unmarkauto`;
const APT_CACHE_OPERATIONS =
  "madison policy depends dotty dump dumpavail gencaches pkgnames rdepends search show showpkg showsrc stats unmet xvcg";

/** Every operation of the real programs. */
const OPERATIONS: Readonly<Record<string, string>> = {
  apt: `${APT_GET_OPERATIONS} list edit-sources info policy depends rdepends search show showsrc`,
  "apt-get": APT_GET_OPERATIONS,
  "apt-cache": APT_CACHE_OPERATIONS,
  "apt-mark":
    "hold unhold showhold showholds showheld auto manual minimize-manual showauto showmanual install remove purge showinstall showremove showpurge markauto unmarkauto",
};

const OPTIONS = `y|yes|assume-yes q|quiet? allow-change-held-packages allow-downgrades only-upgrade reinstall no-install-recommends purge
  a|all-versions installed upgradable|upgradeable`;

type Operation = (session: ToolInvocation, line: Line, names: readonly string[]) => ToolResult;

const doNothing: Operation = () => stdoutResult("");

const SIMULATED: Readonly<Record<string, Operation>> = {
  install,
  upgrade,
  "dist-upgrade": upgrade,
  "full-upgrade": upgrade,
  remove,
  purge: remove,
  autoremove: remove,
  reinstall: (session, line, names) =>
    install(session, { ...line, has: (flag) => flag === "reinstall" || line.has(flag) }, names),
  clean: doNothing,
  autoclean: doNothing,
  hold: mark,
  unhold: mark,
  list,
  madison,
  policy,
  show,
  showhold: ({ machine }, _, names) =>
    stdoutResult(
      joinLines(
        systemOf(machine.state)
          .held.filter((name) => names.length === 0 || names.includes(name))
          .toSorted(),
      ),
    ),
};

export function apt(session: ToolInvocation): ToolResult {
  const printed = runOperation(session);
  const isSilent = session.args.includes("update") && session.args.some((word) => /^-y?qq+y?$/.test(word));
  return isSilent ? { ...printed, stdout: "" } : printed;
}

function runOperation(session: ToolInvocation): ToolResult {
  const { program, args, context } = session;
  // -qq implies -y.
  const line = parseLine(
    OPTIONS,
    args.flatMap((word) => (/^-y?q+y?$/.test(word) && word !== "-q" ? ["-q", "-y"] : [word])),
    { syntax: "getopt" },
  );
  const [verb = "help", ...words] = line.operands;
  if (line.refusal !== undefined) return notSimulated(program, line.refusal.word, { code: 100 });
  if (verb !== "help" && OPERATIONS[program]?.split(" ").includes(verb) !== true)
    return fail(`E: Invalid operation ${verb}`, 100);
  const sources = readAptSources(context.disk);
  if ("code" in sources) return sources;
  if (verb === "update")
    return words.length > 0 ? fail("E: The update command takes no arguments", 100) : update(session, sources);
  const operation = program === "apt-mark" && !verb.includes("hold") ? undefined : SIMULATED[verb];
  if (operation === undefined) return notSimulated(program, verb, { code: 100 });
  const names = words.flatMap(expandWildcard);
  return unknownPackage(program, operation, names) ?? operation(session, line, names);
}

function expandWildcard(word: string): readonly string[] {
  const found = /^[^=]*\*[^=]*$/.test(word) ? PACKAGE_NAMES.filter((name) => matches(word, name)) : [];
  return found.length === 0 ? [word] : found;
}

function unknownPackage(program: string, operation: Operation, names: readonly string[]): ToolResult | undefined {
  const known = [remove, madison, policy, show].includes(operation) ? KUBERNETES_PACKAGES : PACKAGE_NAMES;
  const unknown = names.find((word) => !known.includes(word.replace(/=.*/, "")));
  const instead = "kubeadm, kubectl and kubelet can be changed; containerd and the usual tools are installed already";
  return unknown === undefined
    ? undefined
    : notSimulated(program, `this operation on the package ${unknown}`, { instead, code: 100 });
}

function mark({ machine }: ToolInvocation, { operands: [verb] }: Line, names: readonly string[]): ToolResult {
  const system = systemOf(machine.state);
  const found = names.filter((name) => candidateOf(name, system) !== undefined);
  const errors = [
    ...names.filter((name) => !found.includes(name)).map((name) => `E: Unable to locate package ${name}`),
    ...(found.length === 0 ? ["E: No packages found"] : []),
  ];
  const lines = found.map((name) => {
    const isHeld = system.held.includes(name);
    if (verb === "hold") return `${name} ${isHeld ? "was already " : ""}set on hold.`;
    return isHeld ? `Canceled hold on ${name}.` : `${name} was already not on hold.`;
  });
  const others = system.held.filter((name) => !found.includes(name));
  machine.state = withSystem(machine.state, { held: verb === "hold" ? [...new Set([...others, ...found])] : others });
  return { code: errors.length === 0 ? 0 : 100, stdout: joinLines(lines), stderr: joinLines(errors) };
}

function madison({ machine }: ToolInvocation, _: Line, names: readonly string[]): ToolResult {
  const rows = names.flatMap((name) =>
    offersOf(name, systemOf(machine.state)).map(
      ({ version, url }) => `${name.padStart(10)} | ${version} | ${url}  Packages`,
    ),
  );
  return stdoutResult(joinLines(rows));
}

/** The offered versions and the installed one. */
function versionsOf(name: string, system: NodeSystem): readonly string[] {
  const all = [
    candidateOf(name, system),
    ...offersOf(name, system).map(({ version }) => version),
    installedOf(name, system),
  ];
  return [...new Set(all)].filter((version) => version !== undefined);
}

function policy({ program, machine }: ToolInvocation, _: Line, names: readonly string[]): ToolResult {
  if (names.length === 0) return notSimulated(program, "policy without a package", { code: 100 });
  const system = systemOf(machine.state);
  const lines = names.flatMap((name) => {
    const installed = installedOf(name, system);
    const candidate = candidateOf(name, system);
    const table = versionsOf(name, system).flatMap((version) => {
      const origins = offersOf(name, system).flatMap((offer) =>
        offer.version === version ? [`        500 ${offer.url}  Packages`] : [],
      );
      const head = `${version === installed ? " ***" : "    "} ${version} ${origins.length > 0 ? 500 : 100}`;
      return [head, ...origins, ...(version === installed ? ["        100 /var/lib/dpkg/status"] : [])];
    });
    return candidate === undefined
      ? []
      : [
          `${name}:`,
          `  Installed: ${installed ?? "(none)"}`,
          `  Candidate: ${candidate}`,
          "  Version table:",
          ...table,
        ];
  });
  return stdoutResult(joinLines(lines));
}

function show({ program, machine }: ToolInvocation, { has }: Line, words: readonly string[]): ToolResult {
  const records = words.flatMap((word) => {
    const [name, pattern = "*"] = word.split("=");
    return versionsOf(name, systemOf(machine.state))
      .filter((version) => matches(pattern, version))
      .slice(0, program === "apt" && !has("a") ? 1 : undefined)
      .map((version) => `Package: ${name}\nVersion: ${version}\nDescription: ${DESCRIPTIONS[name]}\n`);
  });
  return records.length === 0 ? fail("E: No packages found", 100) : stdoutResult(joinLines(records));
}

function list({ machine }: ToolInvocation, { has }: Line, names: readonly string[]): ToolResult {
  const system = systemOf(machine.state);
  const rows = (names.length === 0 ? KUBERNETES_PACKAGES : names).flatMap((name) => {
    const installed = installedOf(name, system);
    const candidate = candidateOf(name, system);
    if (has("installed") && installed === undefined) return [];
    if (has("upgradable") && (installed === undefined || installed === candidate)) return [];
    const first = has("installed") ? installed : candidate;
    return versionsOf(name, system)
      .filter((version) => has("a") || version === first)
      .map((version) => {
        const origin = [
          offersOf(name, system).some((offer) => offer.version === version) && "unknown",
          version === installed && "now",
        ];
        return `${name}/${origin.filter(Boolean).join(",")} ${version} amd64${statusOf(version, installed, candidate)}`;
      });
  });
  const stderr =
    names.length === 0 && !has("upgradable") ? "apt: not simulated: the list of Debian's own packages\n" : "";
  return { ...stdoutResult(joinLines(["Listing... Done", ...rows])), stderr };
}

function statusOf(version: string, installed: string | undefined, candidate: string | undefined): string {
  if (version === installed) return version === candidate ? " [installed]" : ` [installed,upgradable to: ${candidate}]`;
  return version === candidate && installed !== undefined ? ` [upgradable from: ${installed}]` : "";
}
