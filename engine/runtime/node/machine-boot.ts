// How a node's machine starts: GRUB's files, the kernel's command line, and whether the kubelet runs on what it finds. After Debian 12 (/etc/default/grub,
// update-grub(8)), systemd's kernel-command-line(7), kubernetes v1.36 cmd/kubelet/app/server.go. Not modelled: other settings of theirs, and
// how long a machine takes to boot.
import { isLaid } from "../files/host-paths.ts";
import { rfc3339 } from "../../formats/time.ts";
import type { Millis } from "../../kernel/process.ts";
import { get, set } from "../../kernel/sorted-map.ts";
import { type Printed, say } from "../../posix/tool.ts";
import { EMPTY_VOLUME, type File, fileAt, withFile } from "../files/file-system.ts";
import { KUBELET_CONFIG, KUBELET_CONFIG_TEXT } from "../../api/kubelet-configuration.ts";
import { filesOf } from "../files/sandbox-files.ts";
import { kubeletFileProblem } from "./kubelet-files.ts";
import { pki } from "../pki/index.ts";
import type { RuntimeState } from "../state.ts";
import type { Context } from "../processes/task.ts";

const DEFAULTS = "/etc/default/grub";
const MENU = "/boot/grub/grub.cfg";
const KERNEL = "/boot/vmlinuz-6.1.0-40-amd64";

/** With this word systemd mounts the first version of cgroups. */
const FIRST_VERSION = "systemd.unified_cgroup_hierarchy=0";

/** What the kernel was started with, beside its root. */
function argumentsOf({ kernelArguments, settings }: RuntimeState): string {
  return kernelArguments ?? (settings.node.cgroupVersion === 1 ? `${FIRST_VERSION} quiet` : "quiet");
}

export function commandLine(state: RuntimeState): string {
  return `BOOT_IMAGE=${KERNEL} root=/dev/vda ro ${argumentsOf(state)}\n`;
}

export function cgroupVersionOf(state: RuntimeState): 1 | 2 {
  return argumentsOf(state).split(" ").includes(FIRST_VERSION) ? 1 : 2;
}

/** The files are there from the first time that somebody looks. */
export function withBootFiles(state: RuntimeState): RuntimeState {
  if (get(state.hostVolumes, folderOf(DEFAULTS)) !== undefined) return state;
  const isFirst = cgroupVersionOf(state) === 1;
  const texts = {
    [DEFAULTS]: defaultsText(isFirst ? FIRST_VERSION : ""),
    [MENU]: menuText(argumentsOf(state)),
    // A kubelet that runs on the first version was told to.
    [KUBELET_CONFIG]: KUBELET_CONFIG_TEXT + (isFirst ? "failCgroupV1: false\n" : ""),
  };
  let { hostVolumes } = state;
  for (const [path, text] of Object.entries(texts)) {
    const folder = folderOf(path);
    const volume = get(hostVolumes, folder) ?? EMPTY_VOLUME;
    const name = path.slice(folder.length);
    const file = get(filesOf({ [name]: text }, 0), name) as File;
    hostVolumes = set(hostVolumes, folder, { ...volume, files: set(volume.files, name, file) });
  }
  return { ...state, hostVolumes };
}

function folderOf(path: string): string {
  return path.slice(0, path.lastIndexOf("/"));
}

function defaultsText(always: string): string {
  return `# If you change this file, run 'update-grub' afterwards to update
# /boot/grub/grub.cfg.
GRUB_DEFAULT=0
GRUB_TIMEOUT=5
GRUB_CMDLINE_LINUX_DEFAULT="quiet"
GRUB_CMDLINE_LINUX="${always}"
`;
}

function menuText(words: string): string {
  return `menuentry 'Debian GNU/Linux' {\n\tlinux\t${KERNEL} root=/dev/vda ro ${words}\n}\n`;
}

/** `update-grub`: what stands in the settings goes into the menu, from which the next boot reads. */
export function updateGrub(context: Context): Printed {
  const text = fileAt(context.disk, DEFAULTS)?.text ?? "";
  const valueOf = (name: string): string =>
    new RegExp(`^\\s*${name}=(["']?)(.*?)\\1\\s*$`, "m").exec(text)?.[2]?.trim() ?? "";
  const words = [valueOf("GRUB_CMDLINE_LINUX"), valueOf("GRUB_CMDLINE_LINUX_DEFAULT")].filter((one) => one !== "");
  const menu = menuText(words.join(" "));
  const file = { text: menu, sizeBytes: menu.length, modifiedAt: context.now, isDirectory: false };
  context.disk = withFile(context.disk, MENU, file);
  const found = `Found linux image: ${KERNEL}\nFound initrd image: ${KERNEL.replace("vmlinuz", "initrd.img")}\n`;
  return { ...say(""), stderr: `Generating grub configuration file ...\n${found}done\n` };
}

/** The words of the menu, as the kernel gets them at the next boot. */
export function nextArguments(state: RuntimeState): string | undefined {
  const menu = get(get(state.hostVolumes, folderOf(MENU))?.files ?? null, "/grub.cfg")?.text;
  return menu === undefined ? state.kernelArguments : (/ ro (.*)$/m.exec(menu)?.[1] ?? "");
}

/** Why the kubelet ends as soon as it is started. Source: the journal of a kubelet 1.36.1 on such a machine. */
export function kubeletRefusal(state: RuntimeState, now: Millis): string | undefined {
  if (isLaid(state) && pki.kubeletEnd(state) <= now) return UNKNOWN;
  const known = withBootFiles(state);
  const problem = kubeletFileProblem(known);
  if (problem !== undefined || cgroupVersionOf(state) === 2) return problem;
  const text = get(get(known.hostVolumes, folderOf(KUBELET_CONFIG))?.files ?? null, "/config.yaml")?.text ?? "";
  return /^failCgroupV1:\s*false\s*(?:#.*)?$/m.test(text) ? undefined : REFUSAL;
}

/** What a kubelet has said that ended so; the last one, where it runs now. */
export function kubeletComplaint(state: RuntimeState, now: Millis): readonly string[] {
  const refusal = kubeletRefusal(state, now) ?? (state.settings.node.cgroupVersion === 1 ? REFUSAL : UNKNOWN);
  const end = refusal === UNKNOWN && isLaid(state) ? pki.kubeletEnd(state) + state.epochMillis : 0;
  const date = rfc3339(end).replace("T", " ").replace("Z", " +0000 UTC");
  const expired = `part of the existing bootstrap client certificate in /etc/kubernetes/kubelet.conf is expired: ${date}`;
  return [
    ...(end === 0 ? [] : [`bootstrap.go:266] "Unhandled Error" err="${expired}"`]),
    `run.go:72] "command failed" err="${refusal}"`,
  ];
}

/** Source: kubernetes/kubernetes issue 98150. */
const UNKNOWN =
  "failed to run Kubelet: unable to load bootstrap kubeconfig: stat /etc/kubernetes/bootstrap-kubelet.conf: no such file or directory";

const REFUSAL =
  "failed to validate kubelet configuration, error: kubelet is configured to not run on a host using cgroup v1. " +
  "cgroup v1 support is unsupported and will be removed in a future release, path: &TypeMeta{Kind:,APIVersion:,}";
