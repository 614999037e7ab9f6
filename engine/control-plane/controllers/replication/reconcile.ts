// After kubernetes v1.36 pkg/controller/replication/replication_controller.go, conversion.go.
import type { ReplicaSet } from "../../../api/generated/stored.ts";
import type { Labels } from "../../../api/selectors/label-selector.ts";
import type { Watched } from "../library/cache.ts";
import type { Controller } from "../controller.ts";
import type { Expectations } from "../library/expectations.ts";
import { replicaController } from "../library/replicas.ts";
import { selectsAll } from "../library/selector.ts";
import { replicationControllers } from "../library/watched.ts";

/** Maintains the desired number of pods of each ReplicationController, the predecessor of the ReplicaSet. */
export const replication: Controller<Expectations> = replicaController({
  name: "replication",
  identity: "replication-controller",
  watched: replicationControllers as unknown as Watched<ReplicaSet>,
  ownKind: { apiVersion: "v1", kind: "ReplicationController" },
  // Its selector is a plain map of labels, and an empty one selects nothing.
  matches: (controller, pod) => {
    const selector = controller.spec.selector as unknown as Labels | undefined;
    return Object.keys(selector ?? {}).length > 0 && selectsAll(selector, pod.metadata.labels);
  },
  countsTerminating: false,
  waitsForOwnWrites: false,
});
