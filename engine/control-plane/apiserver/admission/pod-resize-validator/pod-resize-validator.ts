import type { AdmissionPlugin } from "../plugin.ts";
import { checkNode } from "./check-node.ts";

/** Checks a resize that changes the spec against the Pod's node. */
export const podResizeValidator: AdmissionPlugin = {
  name: "PodResizeValidator",
  validate: (turn, admission) => {
    const { call, object, old } = admission;
    const isResize = call.info.subresource === "resize" && old?.metadata.generation !== object.metadata.generation;
    return isResize ? checkNode(turn, admission) : undefined;
  },
};
