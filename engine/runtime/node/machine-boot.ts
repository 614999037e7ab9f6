// How a node's machine starts: its own files, GRUB and the kernel's command line. After Debian 12 (/etc/default/grub,
// update-grub(8)), systemd's kernel-command-line(7). Not modelled: other settings of theirs, and
// how long a machine takes to boot.
import { get, set } from "../../kernel/sorted-map.ts";
import { type Printed, say } from "../../posix/tool.ts";
import { EMPTY_VOLUME, type File, fileAt, withFile } from "../files/file-system.ts";
import { KUBELET_CONFIG, KUBELET_CONFIG_TEXT } from "../../api/kubelet-configuration.ts";
import { filesOf } from "../files/sandbox-files.ts";
import { KUBELET_BYTES, KUBELET_ENVIRONMENT, KUBELET_PROGRAM, KUBELET_UNITS } from "./kubelet-unit.ts";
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
    ...KUBELET_ENVIRONMENT,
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
  let root = get(hostVolumes, "/")?.files ?? null;
  for (const [path, file] of ROOT_FILES) root = set(root, path, file);
  root = filesOf({ "/etc/hostname": `${state.settings.node.name}\n` }, 0, {}, root);
  return { ...state, hostVolumes: set(hostVolumes, "/", { ...EMPTY_VOLUME, files: root }) };
}

const EMPTY: File = { text: "", sizeBytes: 0, modifiedAt: 0, isDirectory: false };

/** Source of the name server: test/parity/data/kubelet/28-inside-a-pod, the resolv.conf of a Pod with the node's network. */
const ROOT_FILES: readonly (readonly [string, File])[] = [
  ...[["/etc/resolv.conf", "nameserver 172.18.0.1\n"] as const, ...KUBELET_UNITS].map(
    ([path, text]) => [path, { ...EMPTY, text, sizeBytes: text.length }] as const,
  ),
  ["/etc/systemd/system", { ...EMPTY, isDirectory: true }],
  [KUBELET_PROGRAM, { ...EMPTY, sizeBytes: KUBELET_BYTES, mode: 0o755 }],
];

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
