import { openInformer } from "../../api-client/informer.ts";
import type { Pod } from "./pod-type.ts";
import type { CriReply } from "../container-runtime/cri.ts";
import { relist, recordContainer, recordSandbox } from "./pleg.ts";
import { readManifests } from "./static-pods/manifests.ts";
import { watchLoad } from "./eviction/thresholds.ts";
import { callRuntime } from "./send.ts";
import type { KubeletTurn } from "./state.ts";

/** Restores a restarted kubelet's state from the runtime's container list, then starts to watch Pods. */
export function recover(turn: KubeletTurn, list: Extract<CriReply, { readonly kind: "list" }>): void {
  callRuntime(turn, { kind: "status" }, { call: "Status" });
  watchLoad(turn);
  for (const sandbox of list.sandboxes) recordSandbox(turn, sandbox);
  for (const container of list.containers.toSorted((one, other) => one.createdAt - other.createdAt))
    recordContainer(turn, container);
  relist(turn);
  turn.state = { ...turn.state, isRecovering: false };
  readManifests(turn);
  const opened = openInformer<Pod>(turn.state.pods.source);
  turn.state = { ...turn.state, pods: opened.informer };
  turn.effects.push(...opened.effects);
}
