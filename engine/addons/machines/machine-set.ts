// The deletion order follows kubernetes-sigs/cluster-api internal/controllers/machineset/machineset_deletion_order.go.
// The rest of the controller, and its notes, are this model's own.
import { createRequest, deleteRequest, updateRequest } from "../../api-client/requests.ts";
import { type Controller, listen, ownKey, watch } from "../../control-plane/controllers/controller.ts";
import { isSame } from "../../control-plane/controllers/library/edit.ts";
import {
  DONE,
  isSuccess,
  retry,
  send,
  type ControllerContext,
  type Sync,
  recordNote,
  errorMessageOf,
} from "../../control-plane/controllers/library/sync.ts";
import { nodes } from "../../control-plane/controllers/library/watched.ts";
import { DELETE_MACHINE, type Machine, type MachineSet, machines, machineSets, SET_NAME } from "./kinds.ts";

/** Creates and deletes Machines to match each MachineSet's replica count. */
export const machineSet: Controller<null> = {
  name: "machine-set",
  identity: "capi-manager",
  workers: 1,
  memory: null,
  waitsForOwnWrites: true,
  watches: [
    watch(machineSets, ownKey),
    watch(machines, ({ before, after }) => {
      const { labels = {}, namespace = "" } = (after ?? before)?.metadata ?? {};
      return { keys: labels[SET_NAME] === undefined ? [] : [`${namespace}/${labels[SET_NAME]}`] };
    }),
    listen(nodes),
  ],
  sync: syncSet,
};

function* syncSet(key: string, { lister }: ControllerContext<null>): Sync {
  const set = lister.get(machineSets, key);
  if (set === undefined || set.metadata.deletionTimestamp !== undefined) return DONE;
  const { name, namespace } = set.metadata;
  const members = lister.list(machines, namespace).filter(({ metadata }) => metadata.labels?.[SET_NAME] === name);
  const active = members.filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const missing = set.spec.replicas - active.length;
  const problem =
    missing > 0 ? yield* createMachines(set, members, missing) : yield* deleteMachines(set, active, -missing);
  if (problem !== undefined) return retry(problem);
  const ready = members.filter((machine) => machine.status?.phase === "Running").length;
  const counts = { readyReplicas: ready, availableReplicas: ready, upToDateReplicas: members.length };
  const status = { replicas: members.length, ...counts, selector: `${SET_NAME}=${name}` };
  if (isSame(set.status, status)) return DONE;
  const target = { resource: machineSets.resource, namespace, name, subresource: "status" };
  const response = yield* send(updateRequest(target, { ...set, ...typeMeta("MachineSet"), status }));
  return isSuccess(response) ? DONE : retry(errorMessageOf(response));
}

function typeMeta(kind: string): { readonly apiVersion: string; readonly kind: string } {
  const { group, version } = machineSets.resource;
  return { apiVersion: `${group}/${version}`, kind };
}

/** Each new machine gets the lowest number that is free. */
function* createMachines(set: MachineSet, existing: readonly Machine[], count: number): Sync<string | undefined> {
  const { name, namespace, uid } = set.metadata;
  const names = new Set(existing.map(({ metadata }) => metadata.name));
  yield* recordNote({ reason: "MachinesWanted", object: { kind: "MachineSet", namespace, name }, facts: { count } });
  for (let number = 1, created = 0; created < count; number++) {
    if (names.has(`${name}-${number}`)) continue;
    const owner = { ...typeMeta("MachineSet"), name, uid, controller: true, blockOwnerDeletion: true };
    const metadata = { name: `${name}-${number}`, namespace, labels: { [SET_NAME]: name }, ownerReferences: [owner] };
    const body = { ...typeMeta("Machine"), metadata, spec: { clusterName: set.spec.clusterName } };
    const response = yield* send(createRequest({ resource: machines.resource, namespace }, body));
    if (!isSuccess(response)) return errorMessageOf(response);
    created += 1;
  }
  return undefined;
}

/** Deletes marked machines first, then those that are not running. Names break ties. */
function* deleteMachines(set: MachineSet, active: readonly Machine[], count: number): Sync<string | undefined> {
  const { namespace } = set.metadata;
  const keepPriority = ({ metadata, status }: Machine): number =>
    (metadata.annotations?.[DELETE_MACHINE] === undefined ? 2 : 0) + (status?.phase === "Running" ? 1 : 0);
  const ranked = active.toSorted(
    (one, other) => keepPriority(one) - keepPriority(other) || (one.metadata.name < other.metadata.name ? -1 : 1),
  );
  for (const { metadata } of ranked.slice(0, count)) {
    const { name } = metadata;
    const response = yield* send(deleteRequest({ resource: machines.resource, namespace, name }));
    if (!isSuccess(response) && response.code !== 404) return errorMessageOf(response);
  }
  return undefined;
}
