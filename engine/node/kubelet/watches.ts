import type { Node, Service } from "../../api/generated/stored.ts";
import type { Pod } from "./pod-type.ts";
import { type Informed, type InformerSource, openInformer } from "../../api-client/informer.ts";
import { callerOf } from "./send.ts";
import type { KubeletSettings } from "./settings.ts";

/** The IDs of the kubelet's watches. Request IDs start at `FIRST_ID`. */
const POD_WATCH = 1;
const SERVICE_WATCH = 2;
const NODE_WATCH = 3;
export const FIRST_ID = 10;

interface Watches {
  readonly pods: Informed<Pod>;
  readonly services: Informed<Service>;
  readonly nodes: Informed<Node>;
}

/** Watches the Pods bound to this node, all Services (for environment variables), and the Node itself. */
export function openWatches(settings: KubeletSettings): Watches {
  const { name } = settings.node;
  const source = (plural: string, id: number, fieldSelector?: string): InformerSource => ({
    resource: { group: "", version: "v1", plural },
    server: settings.server,
    caller: callerOf(settings),
    id,
    ...(fieldSelector === undefined ? {} : { fieldSelector }),
  });
  return {
    pods: openInformer<Pod>(source("pods", POD_WATCH, `spec.nodeName=${name}`)),
    services: openInformer<Service>(source("services", SERVICE_WATCH)),
    nodes: openInformer<Node>(source("nodes", NODE_WATCH, `metadata.name=${name}`)),
  };
}
