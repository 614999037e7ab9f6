// What a kubelet makes of its configuration file and its kubeconfig when it starts. Source of the errors: kubernetes cmd/kubelet/app/server.go.
import { KUBELET_CONFIG, KUBELET_CONFIG_TEXT } from "../../api/kubelet-configuration.ts";
import { get } from "../../kernel/sorted-map.ts";
import { hostPathKind, hostPlace, isLaid } from "../files/host-paths.ts";
import { connectionProblem } from "../pki/server-address.ts";
import type { RuntimeState } from "../state.ts";

function textAt(state: RuntimeState, path: string): string | undefined {
  const slash = path.lastIndexOf("/");
  const { folder, below } = hostPlace(state, path.slice(0, slash));
  return get(get(state.hostVolumes, folder)?.files ?? null, below + path.slice(slash))?.text;
}

/** Why the kubelet does not run with these files. They must have been created already: see `withBootFiles`. */
export function kubeletFileProblem(state: RuntimeState): string | undefined {
  const text = textAt(state, KUBELET_CONFIG);
  if (text === undefined)
    return `failed to load kubelet config file, path: ${KUBELET_CONFIG}, error: open ${KUBELET_CONFIG}: no such file or directory`;
  if (
    !/^kind: KubeletConfiguration\s*$/m.test(text) ||
    !/^apiVersion: kubelet\.config\.k8s\.io\/v1beta1\s*$/m.test(text)
  )
    return `failed to load kubelet config file, path: ${KUBELET_CONFIG}, error: failed to decode: wrong kind or apiVersion`;
  if (!isLaid(state)) return undefined;
  const authority = /^\s+clientCAFile: *["']?([^\s"']+)/m.exec(text)?.[1];
  if (authority !== undefined && textAt(state, authority) === undefined && hostPathKind(state, authority) !== "file")
    return `failed to construct kubelet dependencies: unable to load client CA file ${authority}: open ${authority}: no such file or directory`;
  const server = /^\s*server:\s*(\S+)/m.exec(textAt(state, "/etc/kubernetes/kubelet.conf") ?? "")?.[1];
  const problem =
    server === undefined
      ? undefined
      : connectionProblem(server, state.settings.network?.apiServer ?? state.settings.node.ip);
  return problem && `${problem} (workbook: not simulated: a real kubelet keeps running and retries; this one exits)`;
}

/** The changed lines of the configuration file that have no effect here. */
export function ignoredKubeletSettings(state: RuntimeState): readonly string[] {
  const original = KUBELET_CONFIG_TEXT.split("\n");
  return (textAt(state, KUBELET_CONFIG) ?? "")
    .split("\n")
    .filter((line) => !original.includes(line) && !/^\s*(?:#|$|failCgroupV1:|clientCAFile:)/.test(line))
    .map((line) => line.trim());
}
