// `apt-get install`, `upgrade` and `remove`, after apt 2.6. Not modeled: dependencies, sizes and the packages' scripts, apart from reloading systemd.
import type { Line } from "../../../foundations/formats/grammar.ts";
import { fail, joinLines, type ToolResult, stdoutResult } from "../../../foundations/posix/tool.ts";
import { fileAt, withoutFile } from "../files/file-system.ts";
import { KUBELET_BYTES, KUBELET_PROGRAM, KUBELET_UNITS, unitFilesOn } from "../system/kubelet-unit.ts";
import { KUBERNETES_PACKAGES, type NodeSystem, systemOf, withSystem } from "../system/system.ts";
import { candidateOf, installedOf, isNewer, matches, offersOf, releaseOf, upgradable } from "./catalog.ts";
import { confirm, runUntilFailure, type ToolInvocation, combineOutputs, withText } from "./session.ts";

/** An absent version means that the package is not installed. */
interface Change {
  readonly name: string;
  readonly from: string | undefined;
  readonly to: string | undefined;
}

const READING = stdoutResult(
  "Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done\n",
);

const UNAVAILABLE = `is not available, but is referred to by another package.
This may mean that the package is missing, has been obsoleted, or
is only available from another source\n\n`;

export function install(session: ToolInvocation, line: Line, names: readonly string[]): ToolResult {
  const system = systemOf(session.machine.state);
  const changes: Change[] = [];
  const notes = [...new Set(names)].map((word): ToolResult => {
    const [name, pattern] = word.split("=");
    const from = installedOf(name, system);
    const candidate = candidateOf(name, system);
    if (candidate === undefined) return fail(`E: Unable to locate package ${name}`, 100);
    const versions = [...offersOf(name, system).map(({ version }) => version), from ?? candidate];
    const to = pattern === undefined ? candidate : versions.find((version) => matches(pattern, version));
    if (to === undefined)
      return {
        ...fail(`E: Version '${pattern}' for '${name}' was not found`, 100),
        stdout: `Package ${name} ${UNAVAILABLE}`,
      };
    if (from === undefined && line.has("only-upgrade"))
      return stdoutResult(`Skipping ${name}, it is not installed and only upgrades are requested.\n`);
    if (to === from && !line.has("reinstall")) return stdoutResult(`${name} is already the newest version (${to}).\n`);
    changes.push({ name, from, to });
    return stdoutResult("");
  });
  return runUntilFailure(READING, combineOutputs(notes), () => applyChanges(session, line, changes));
}

export function upgrade(session: ToolInvocation, line: Line, names: readonly string[]): ToolResult {
  const system = systemOf(session.machine.state);
  const unheld = upgradable(system).filter((name) => !system.held.includes(name));
  // Like the real one, `upgrade PACKAGE` upgrades every other package too.
  if (names.length > 0)
    return install(session, line, [...unheld.filter((name) => !names.some((word) => word.startsWith(name))), ...names]);
  const changes = unheld.map((name) => ({ name, from: installedOf(name, system), to: candidateOf(name, system) }));
  const keptBack = formatPackageList(
    "packages have been kept back",
    upgradable(system).filter((name) => !unheld.includes(name)),
  );
  return runUntilFailure(READING, stdoutResult(`Calculating upgrade... Done\n${keptBack}`), () =>
    applyChanges(session, line, changes),
  );
}

export function remove(session: ToolInvocation, line: Line, names: readonly string[]): ToolResult {
  const system = systemOf(session.machine.state);
  const changes = [...new Set(names)].map((name) => ({ name, from: installedOf(name, system), to: undefined }));
  const absent = changes
    .filter(({ from }) => from === undefined)
    .map(({ name }) =>
      candidateOf(name, system) === undefined
        ? fail(`E: Unable to locate package ${name}`, 100)
        : stdoutResult(`Package '${name}' is not installed, so not removed\n`),
    );
  return runUntilFailure(READING, combineOutputs(absent), () =>
    applyChanges(
      session,
      line,
      changes.filter(({ from }) => from !== undefined),
    ),
  );
}

function formatPackageList(what: string, names: readonly string[]): string {
  return names.length === 0 ? "" : `The following ${what}:\n  ${names.toSorted().join(" ")}\n`;
}

function kindOf({ from, to }: Change): "new" | "removed" | "reinstalled" | "upgraded" | "downgraded" {
  if (from === undefined || to === undefined) return from === undefined ? "new" : "removed";
  if (from === to) return "reinstalled";
  return isNewer(to, from) ? "upgraded" : "downgraded";
}

function applyChanges(
  session: ToolInvocation,
  { has, operands: [verb] }: Line,
  changes: readonly Change[],
): ToolResult {
  const system = systemOf(session.machine.state);
  const namesOfKind = (kind: string): readonly string[] =>
    changes.filter((change) => kindOf(change) === kind).map(({ name }) => name);
  const held = changes
    .filter(({ name, from, to }) => from !== to && system.held.includes(name))
    .map(({ name }) => name);
  const optionalCounts = ["reinstalled", "downgraded"].map((kind) =>
    namesOfKind(kind).length === 0 ? "" : `${namesOfKind(kind).length} ${kind}, `,
  );
  const notUpgradedCount = upgradable(system).filter((name) => !changes.some((change) => change.name === name)).length;
  const plan = stdoutResult(
    formatPackageList("packages will be REMOVED", namesOfKind("removed")) +
      formatPackageList("NEW packages will be installed", namesOfKind("new")) +
      formatPackageList("held packages will be changed", held) +
      formatPackageList("packages will be upgraded", namesOfKind("upgraded")) +
      formatPackageList("packages will be DOWNGRADED", namesOfKind("downgraded")) +
      `${namesOfKind("upgraded").length} upgraded, ${namesOfKind("new").length} newly installed, ${optionalCounts.join("")}${namesOfKind("removed").length} to remove and ${notUpgradedCount} not upgraded.\n`,
  );
  const risks = [
    ...(namesOfKind("downgraded").length > 0 ? [["allow-downgrades", "Packages were downgraded"]] : []),
    ...(held.length > 0 ? [["allow-change-held-packages", "Held packages were changed"]] : []),
  ];
  const [flag, risk] = risks.find(([allowFlag = ""]) => !has(allowFlag)) ?? [];
  const confirmChanges = (): ToolResult => {
    if (has("y"))
      return flag === undefined ? stdoutResult("") : fail(`E: ${risk} and -y was used without --${flag}.`, 100);
    if (changes.length === 0 || (verb === "install" && risks.length === 0)) return stdoutResult("");
    const reply = confirm("Do you want to continue? [Y/n] ", session.call);
    return reply.code === 0 ? reply : { ...reply, stdout: `${reply.stdout}Abort.\n` };
  };
  return runUntilFailure(plan, confirmChanges, () => unpack(session, changes));
}

function unpack(session: ToolInvocation, changes: readonly Change[]): ToolResult {
  for (const change of changes) if (KUBERNETES_PACKAGES.includes(change.name)) replaceFiles(session, change);
  const unpacked = changes.flatMap(({ name, from, to }) =>
    to === undefined
      ? [`Removing ${name} (${from}) ...`]
      : [
          ...(from === undefined ? [`Selecting previously unselected package ${name}.`] : []),
          `Preparing to unpack .../${name}_${to}_amd64.deb ...`,
          `Unpacking ${name} (${to}) ${from === undefined ? "" : `over (${from}) `}...`,
        ],
  );
  return stdoutResult(
    joinLines([
      ...unpacked,
      ...changes.flatMap(({ name, to }) => (to === undefined ? [] : [`Setting up ${name} (${to}) ...`])),
    ]),
  );
}

/** A running kubelet keeps its version until it is restarted. */
function replaceFiles({ context, machine }: ToolInvocation, { name, from, to }: Change): void {
  const { packages: before, held } = systemOf(machine.state);
  const others = Object.fromEntries(Object.entries(before).filter(([other]) => other !== name));
  const packages: NodeSystem["packages"] = to === undefined ? others : { ...others, [name]: releaseOf(to) };
  machine.state = withSystem(machine.state, { packages, held: held.filter((other) => other !== name || from === to) });
  const [unit, text = ""] = KUBELET_UNITS[["kubelet", "kubeadm"].indexOf(name)] ?? [];
  if (unit === undefined) return;
  const modifiedAt = context.now;
  context.disk =
    to === undefined ? withoutFile(context.disk, unit) : withText(context.disk, unit, text, { modifiedAt });
  if (name === "kubelet" && to === undefined) {
    context.disk = withoutFile(context.disk, KUBELET_PROGRAM);
    machine.emit({ kind: "service", name, to: "stopped" });
  } else if (name === "kubelet") {
    context.disk = withText(context.disk, KUBELET_PROGRAM, "", { sizeBytes: KUBELET_BYTES, mode: 0o755, modifiedAt });
    if (fileAt(context.disk, KUBELET_DEFAULTS_PATH) === undefined)
      context.disk = withText(context.disk, KUBELET_DEFAULTS_PATH, "KUBELET_EXTRA_ARGS=\n");
  }
  machine.state = { ...machine.state, kubelet: { ...machine.state.kubelet, units: unitFilesOn(context.disk) } };
}

const KUBELET_DEFAULTS_PATH = "/etc/default/kubelet";
