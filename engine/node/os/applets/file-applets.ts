// The file tools that only containers and nodes have: chown, chgrp, truncate and fallocate. After BusyBox 1.36. The others are in engine/foundations/posix/files.
// cspell:ignore messagebus
import { parseByteSize } from "../../../foundations/posix/files/devices.ts";
import { MISSING, NO_SPACE } from "../../../foundations/posix/files/files.ts";
import { accessOf, isCapable, isReadOnlyAt, READ_ONLY, withAccess } from "../files/permissions.ts";
import { absolutePath } from "../../../foundations/formats/path.ts";
import { optionsOf } from "../../../foundations/posix/options.ts";
import { fail, notSimulated, stdoutResult } from "../../../foundations/posix/tool.ts";
import { type Disk, fileAt, isDirectory, namesIn, ROOT } from "../files/file-system.ts";
import { writeFile } from "../files/host-files.ts";
import { isDebian } from "../../applications/images/layer.ts";
import type { AppletCall, AppletResult } from "../processes/applet-call.ts";
import type { TaskContext, Program } from "../processes/task.ts";

/** `chown [-R] USER[:GROUP] FILE…`, `chgrp [-R] GROUP FILE…` */
function chown({ words, workingDirectory }: AppletCall, context: TaskContext): AppletResult {
  const [name = ""] = words;
  const { has, unknown, operands } = optionsOf(words, { letters: "R", long: { recursive: "R" } });
  const [owner, ...paths] = operands;
  if (unknown !== undefined || owner === undefined)
    return unknown === undefined ? fail(`${name}: missing operand`) : notSimulated(name, unknown);
  const [user, group = ""] = (name.endsWith("chgrp") ? `:${owner}` : owner).split(":");
  // `USER:` means that user's login group.
  const gid = owner.endsWith(":")
    ? idOf(context.disk, "/etc/passwd", user, 3)
    : idOf(context.disk, "/etc/group", group);
  const ids = { uid: idOf(context.disk, "/etc/passwd", user), gid };
  if (Number.isNaN(ids.uid)) return unknownAccount({ name, owner, kind: "user", account: user }, context);
  if (Number.isNaN(ids.gid)) return unknownAccount({ name, owner, kind: "group", account: group }, context);
  const problems = paths.flatMap((word) => {
    const problem = changeOwner(context, absolutePath(workingDirectory, word), ids, has("R"));
    const action =
      problem === MISSING ? "cannot access" : `changing ${name.endsWith("chgrp") ? "group" : "ownership"} of`;
    return problem === undefined
      ? []
      : [`${name}: ${isDebian(context.disk.layer) ? `${action} '${word}'` : word}: ${problem}`];
  });
  return problems.length === 0 ? stdoutResult("") : fail(problems.join("\n"));
}

/** The accounts of a Debian server that a node's files leave out. Source: passwd.master of base-passwd. */
const UNLISTED_ACCOUNT =
  /^(?:daemon|bin|sys|sync|games|man|lp|mail|news|uucp|proxy|backup|list|irc|_apt|sshd|messagebus|systemd-.*)$|\./;

/** An image may have accounts that the simulation does not know. A node has none for etcd or Kubernetes. */
function unknownAccount(
  { name, owner, kind, account }: Readonly<Record<"name" | "owner" | "kind" | "account", string>>,
  { programs }: TaskContext,
): AppletResult {
  const isNode = programs?.["crictl"] !== undefined;
  if (isNode && !UNLISTED_ACCOUNT.test(account)) return fail(`${name}: invalid ${kind}: '${owner}'`);
  return notSimulated(name, `the account ${owner}, which this image does not list`, {
    instead: "give a number",
    code: 0,
  });
}

/** Looks up an ID in /etc/passwd or /etc/group. Returns undefined for an empty name, and NaN for an unknown one. */
function idOf(disk: Disk, path: string, name: string, field = 2): number | undefined {
  if (/^\d*$/.test(name)) return name === "" ? undefined : Number(name);
  const line = fileAt(disk, path)
    ?.text.split("\n")
    .find((entry) => entry.startsWith(`${name}:`));
  return Number(line?.split(":")[field]);
}

function changeOwner(
  context: TaskContext,
  path: string,
  ids: Record<"uid" | "gid", number | undefined>,
  isRecursive: boolean,
): string | undefined {
  const { disk, now } = context;
  const isDir = isDirectory(disk, path);
  if (!isDir && fileAt(disk, path) === undefined) return MISSING;
  const refusal = context.refuseChange?.("chown");
  if (refusal !== undefined) return refusal;
  if (isReadOnlyAt(disk, path)) return READ_ONLY;
  const { uid, gid, groups = [] } = disk.user ?? { ...ROOT, groups: [] };
  const before = accessOf(disk, path).owner;
  const owner = { uid: ids.uid ?? before.uid, gid: ids.gid ?? before.gid };
  const isAllowedAsOwner = before.uid === uid && owner.uid === uid && [before.gid, gid, ...groups].includes(owner.gid);
  if (!isAllowedAsOwner && !isCapable(disk, "CHOWN")) return "Operation not permitted";
  context.disk = withAccess(disk, path, { owner }, now);
  const names = isRecursive && isDir ? namesIn(disk, path) : [];
  return names
    .map((name) => changeOwner(context, absolutePath(path, name), ids, true))
    .find((problem) => problem !== undefined);
}

/** Sets the size of a file, and returns an error message if that fails. Growing a sparse file uses no disk space. */
export function resizeFile(
  context: TaskContext,
  path: string,
  { sizeBytes, isSparse }: { readonly sizeBytes: number; readonly isSparse: boolean },
): string | undefined {
  const { text = "", sizeBytes: previousBytes = 0, holeBytes: hole = 0 } = fileAt(context.disk, path) ?? {};
  const holeBytes = isSparse ? Math.max(0, sizeBytes - (previousBytes - hole)) : 0;
  const content = text.slice(0, sizeBytes);
  return writeFile(context, path, content, { text: content, sizeBytes, holeBytes })?.replace(
    "nonexistent directory",
    MISSING,
  );
}

/** `truncate [-c] -s [+-]SIZE FILE…` */
function truncate({ words, workingDirectory }: AppletCall, context: TaskContext): AppletResult {
  const { has, value, unknown, operands } = optionsOf(words, { letters: "cs:" });
  const [, sign = "", size = ""] = /^([-+]?)(.*)$/.exec(value("s") ?? "") ?? [];
  if (unknown !== undefined || Number.isNaN(parseByteSize(size)) || operands.length === 0)
    return notSimulated("truncate", unknown ?? "anything but -s SIZE FILE");
  const problems = operands.flatMap((word) => {
    const path = absolutePath(workingDirectory, word);
    const previousBytes = fileAt(context.disk, path)?.sizeBytes;
    if (previousBytes === undefined && has("c")) return [];
    const sizeBytes = Math.max(
      0,
      sign === "" ? parseByteSize(size) : (previousBytes ?? 0) + Number(`${sign}1`) * parseByteSize(size),
    );
    const problem = resizeFile(context, path, { sizeBytes, isSparse: true });
    const what = isDebian(context.disk.layer) ? `cannot open '${word}' for writing` : `${word}: open`;
    return problem === undefined ? [] : [`truncate: ${what}: ${problem}`];
  });
  return problems.length === 0 ? stdoutResult("") : fail(problems.join("\n"));
}

/** `fallocate -l SIZE FILE`. It never shrinks a file, and on ext4 it keeps what it got before the disk was full. */
function fallocate({ words, workingDirectory }: AppletCall, context: TaskContext): AppletResult {
  const { value, unknown, operands } = optionsOf(words, { letters: "l:x", long: { length: "l", posix: "x" }, most: 1 });
  const isGnu = isDebian(context.disk.layer);
  const [, count = "", unit = ""] = (isGnu ? /^([\d.]+)(\D*)$/ : /^(\d+)(\D*)$/).exec(value("l") ?? "") ?? [];
  const [word] = operands;
  const requestedBytes = Math.floor(Number(count) * parseByteSize(`1${unit}`));
  if (unknown !== undefined || word === undefined || !(requestedBytes > 0))
    return notSimulated("fallocate", unknown ?? "anything but -l SIZE FILE");
  const path = absolutePath(workingDirectory, word);
  const sizeBytes = Math.max(requestedBytes, fileAt(context.disk, path)?.sizeBytes ?? 0);
  const problem = resizeFile(context, path, { sizeBytes, isSparse: false });
  if (problem === undefined) return stdoutResult("");
  const [gnu, busybox] =
    problem === NO_SPACE
      ? ["fallocate failed", `fallocate '${word}'`]
      : [`cannot open ${word}`, `can't open '${word}'`];
  return fail(`fallocate: ${isGnu ? gnu : busybox}: ${problem}`);
}

export const FILE_APPLETS: Readonly<Record<string, Program>> = {
  chown,
  chgrp: chown,
  truncate,
  fallocate,
};
