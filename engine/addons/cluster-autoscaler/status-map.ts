import type { ConfigMap } from "../../api/generated/types.ts";
import { recordEvent, type Sync } from "../../control-plane/controllers/library/sync.ts";

/** Events about node groups are recorded on this object. Source: config/flags/flags.go status-config-map-name. */
export const statusMap: ConfigMap = {
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "cluster-autoscaler-status", namespace: "kube-system" },
};

export function* recordGroupEvent(reason: string, message: string): Sync<void> {
  yield* recordEvent({ object: statusMap, type: "Normal", reason, message });
}
