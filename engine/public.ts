// What a program gets from `kube-workbook/engine`. docs/guide/install.md lists these values, so a change that breaks a
// program which uses one needs an upgrade step. A name that only the labs, the site or the command needs belongs in index.ts alone.

// Booting a cluster, and changing it.
export {
  advance,
  advanceWhen,
  type ApiRequest,
  type ApiResponse,
  boot,
  cluster,
  type Distance,
  exec,
  type Executed,
  type Fault,
  inject,
  kubeadmCluster,
  type NodeSpec,
  request,
  type Requested,
  type Topology,
  type TrafficSpec,
  workers,
  type World,
  writeFile,
} from "./index.ts";

// Reading a cluster.
export {
  type ContainerLog,
  containerLogs,
  type KubernetesObject,
  narrate,
  type NotSimulated,
  notSimulatedSince,
  objectAt,
  objectsIn,
  type StoredObject,
  trace,
  type TraceLine,
  trafficOf,
  type TrafficView,
  type View,
  view,
} from "./index.ts";

// Recordings.
export { digest, record, type Recording, replay } from "./index.ts";
