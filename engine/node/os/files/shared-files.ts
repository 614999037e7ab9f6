// The files that the kubelet and the runtime mount into every container of a Pod. Each container has a copy in its root,
// which is quicker to look up than a mount, and a change is copied to the others.
// Source: kubernetes pkg/kubelet/kubelet_pods.go, makeHostsMount; containerd internal/cri/server, linuxContainerMounts.
import { HOSTS_PATH } from "../../../foundations/formats/hosts.ts";
import { get, set } from "../../../foundations/kernel/sorted-map.ts";
import { type Container, containersIn, type RuntimeState, sandboxOf, withContainer } from "../../state.ts";
import type { Disk, Files } from "./file-system.ts";

const SANDBOX_FILES = ["/etc/hostname", "/etc/resolv.conf"];

const SHARED_FILES = [HOSTS_PATH, ...SANDBOX_FILES];

/** Only a container's disk has a user. */
export function isSharedFile({ user, isPlainDirectory }: Disk, path: string): boolean {
  return user !== undefined && isPlainDirectory === undefined && SHARED_FILES.includes(path);
}

/** Copies what a container has changed in those files to the other containers of its Pod. */
export function withSharedFiles(state: RuntimeState, container: Container, root: Files): RuntimeState {
  if (root === container.root) return state;
  const changed = SHARED_FILES.filter((path) => get(root, path) !== get(container.root, path));
  return changed.length === 0 ? state : copyToOthers(state, { ...container, root }, changed);
}

/** Adds a new container. The kubelet has written the hosts file again for it, while the others are as old as the sandbox. */
export function withNewContainer(state: RuntimeState, container: Container): RuntimeState {
  const [other] = othersOf(state, container);
  if (other === undefined) return withContainer(state, container);
  const joined = { ...container, root: copied(other.root, container.root, SANDBOX_FILES) };
  const isHostsSame = get(other.root, HOSTS_PATH)?.text === get(container.root, HOSTS_PATH)?.text;
  return withContainer(isHostsSame ? state : copyToOthers(state, joined, [HOSTS_PATH]), joined);
}

function copyToOthers(state: RuntimeState, source: Container, paths: readonly string[]): RuntimeState {
  return othersOf(state, source).reduce(
    (current, other) => withContainer(current, { ...other, root: copied(source.root, other.root, paths) }),
    state,
  );
}

function othersOf(state: RuntimeState, container: Container): readonly Container[] {
  return containersIn(state, sandboxOf(state, container)).filter(({ view }) => view.id !== container.view.id);
}

function copied(from: Files, to: Files, paths: readonly string[]): Files {
  return paths.reduce((files, path) => {
    const file = get(from, path);
    return file === undefined ? files : set(files, path, file);
  }, to);
}
