// After kubernetes v1.36 pkg/controller/replicaset/replica_set.go.
import type { Controller } from "../controller.ts";
import type { Expectations } from "../library/expectations.ts";
import { replicaController } from "../library/replicas.ts";
import { selects } from "../library/selector.ts";
import { replicaSets } from "../library/watched.ts";

/** Maintains the desired number of pods of each ReplicaSet. */
export const replicaSet: Controller<Expectations> = replicaController({
  name: "replica-set",
  identity: "replicaset-controller",
  watched: replicaSets,
  ownKind: { apiVersion: "apps/v1", kind: "ReplicaSet" },
  matches: (set, pod) => selects(set.spec.selector, pod.metadata.labels),
  countsTerminating: true,
  waitsForOwnWrites: true,
});
