// Reads the three kinds of links from a world: storage, ownership and images.
import { exec, imagesInRegistries, imagesOnNode, type StoredObject, objectsIn, type World } from "@workbook/engine";
import type { LinkedObject } from "./graph.ts";

interface PodVolume {
  readonly name: string;
  readonly emptyDir?: object;
  readonly persistentVolumeClaim?: { readonly claimName: string };
}

/** The fields that are read from Pods, claims, volumes and CRDs. */
type Stored = Pick<StoredObject, "kind" | "metadata"> & {
  readonly spec?: {
    readonly nodeName?: string;
    readonly volumes?: readonly PodVolume[];
    readonly containers?: readonly {
      readonly name: string;
      readonly volumeMounts?: readonly { readonly name: string; readonly mountPath: string }[];
    }[];
    readonly claimRef?: { readonly uid?: string };
    readonly persistentVolumeReclaimPolicy?: string;
    readonly group?: string;
    readonly names?: { readonly plural: string };
  };
  readonly status?: { readonly phase?: string; readonly containerStatuses?: readonly { readonly imageID: string }[] };
};

const STORAGE_LEVELS = { pod: 0, claim: 1, volume: 2 };
const IMAGE_LEVELS = { registry: 0, node: 1, pod: 2 };
const NAMESPACE_LEVEL = -1;
const SYSTEM_NAMESPACE = /^kube-|-system$|^local-path-storage$/;

function list(world: World, plural: string, group?: string): readonly Stored[] {
  const objects = objectsIn(world, group === undefined ? { plural } : { group, plural }) as readonly Stored[];
  return objects.filter(({ metadata }) => !SYSTEM_NAMESPACE.test(metadata.namespace ?? ""));
}

function idOf({ metadata }: Stored): string {
  return metadata.uid;
}

function statusOf({ metadata, status }: Stored): LinkedObject["status"] {
  if (metadata.deletionTimestamp !== undefined)
    return (metadata.finalizers ?? []).length > 0 ? "finalizer" : "Terminating";
  return status?.phase === "Released" || status?.phase === "Pending" ? status.phase : undefined;
}

function linked(object: Stored, level: number, parents: readonly string[] = []): LinkedObject {
  const { kind = "", metadata } = object;
  const hasFinalizer = (metadata.finalizers ?? []).some((name) => !/(kubernetes|k8s)\.io\//.test(name));
  return { id: idOf(object), kind, name: metadata.name, level, parents, status: statusOf(object), hasFinalizer };
}

interface Mount {
  readonly pod: Stored;
  readonly volume: PodVolume;
}

function mountsIn(world: World): readonly Mount[] {
  return list(world, "pods")
    .flatMap((pod) => (pod.spec?.volumes ?? []).map((volume) => ({ pod, volume })))
    .filter(({ volume }) => (volume.emptyDir ?? volume.persistentVolumeClaim) !== undefined);
}

export function hasStorage(world: World): boolean {
  return mountsIn(world).length > 0 || list(world, "persistentvolumeclaims").length > 0;
}

/** Pods, claims and volumes. */
export function storageIn(world: World, file: string | undefined): readonly LinkedObject[] {
  const mounts = mountsIn(world);
  const claims = list(world, "persistentvolumeclaims");
  const mountsOf = ({ metadata }: Stored): readonly Mount[] =>
    mounts.filter(
      ({ pod, volume }) =>
        pod.metadata.namespace === metadata.namespace && volume.persistentVolumeClaim?.claimName === metadata.name,
    );
  const volumes = list(world, "persistentvolumes").map((volume) => {
    const bound = claims.filter((claim) => idOf(claim) === volume.spec?.claimRef?.uid);
    const mount = bound.flatMap(mountsOf).find(({ pod }) => pod.status?.phase === "Running");
    return {
      ...linked(volume, STORAGE_LEVELS.volume, bound.map(idOf)),
      reclaimPolicy: volume.spec?.persistentVolumeReclaimPolicy,
      contents: mount === undefined ? undefined : contentsOf(world, mount, file),
    };
  });
  const emptyDirs = mounts
    .filter(({ volume }) => volume.emptyDir !== undefined)
    .map((mount) => ({
      id: `${idOf(mount.pod)}/${mount.volume.name}`,
      kind: "emptyDir",
      name: mount.volume.name,
      level: STORAGE_LEVELS.volume,
      parents: [idOf(mount.pod)],
      contents: contentsOf(world, mount, file),
    }));
  const usersOf = (claim: Stored): readonly string[] => mountsOf(claim).map(({ pod }) => idOf(pod));
  return [
    ...[...new Set(mounts.map(({ pod }) => pod))].map((pod) => linked(pod, STORAGE_LEVELS.pod)),
    ...claims.map((claim) => linked(claim, STORAGE_LEVELS.claim, usersOf(claim))),
    ...volumes,
    ...emptyDirs,
  ];
}

/** A volume's file names, or the lines of `file`, from the first container that can read them. */
function contentsOf(world: World, { pod, volume }: Mount, file: string | undefined): readonly string[] | undefined {
  const { namespace = "", name } = pod.metadata;
  for (const container of pod.spec?.containers ?? []) {
    const path = container.volumeMounts?.find((mount) => mount.name === volume.name)?.mountPath;
    if (path === undefined) continue;
    const command = file === undefined ? `ls '${path}'` : `cat '${path}/${file}'`;
    const { stdout, exitCode } = exec(world, `kubectl exec -n ${namespace} ${name} -c ${container.name} -- ${command}`);
    if (exitCode === 0) return stdout.split("\n").filter((line) => line !== "" && line !== "lost+found");
  }
  return undefined;
}

/** Workloads, custom resources, and what they own. */
export function ownersIn(world: World, namespace: string | undefined): readonly LinkedObject[] {
  const custom = list(world, "customresourcedefinitions", "apiextensions.k8s.io").flatMap(({ spec }) =>
    list(world, spec?.names?.plural ?? "", spec?.group),
  );
  const dependents = [...list(world, "configmaps"), ...list(world, "services")].filter(
    ({ metadata }) => (metadata.ownerReferences ?? metadata.finalizers) !== undefined,
  );
  const apps = (plural: string): readonly Stored[] => list(world, plural, "apps");
  const levels = [
    custom,
    [...apps("deployments"), ...list(world, "cronjobs", "batch"), ...dependents],
    [...["replicasets", "statefulsets", "daemonsets"].flatMap(apps), ...list(world, "jobs", "batch")],
    list(world, "pods"),
  ];
  const ownersOf = ({ metadata }: Stored): readonly string[] => (metadata.ownerReferences ?? []).map(({ uid }) => uid);
  const namespaces = list(world, "namespaces").filter(({ metadata }) => metadata.name === namespace);
  return [
    ...namespaces.map((object) => linked(object, NAMESPACE_LEVEL)),
    ...levels.flatMap((objects, level) =>
      objects
        .filter(({ metadata }) => namespace === undefined || metadata.namespace === namespace)
        .map((object) => linked(object, level, ownersOf(object))),
    ),
  ];
}

/** The images of a repository in the registry, their copies on the nodes, and the Pods that run them. */
export function imagesIn(world: World, repository: string): readonly LinkedObject[] {
  const imagesAt = (node?: string): readonly LinkedObject[] => {
    const stored = node === undefined ? imagesInRegistries(world) : imagesOnNode(world, node);
    const builds = [...Map.groupBy(stored, ({ id }) => id)].filter(([id]) => id.startsWith(`${repository}@`));
    return builds.map(([build, names]) => ({
      id: node === undefined ? build : `${node}/${build}`,
      kind: "Image",
      name: repository,
      level: node === undefined ? IMAGE_LEVELS.registry : IMAGE_LEVELS.node,
      parents: node === undefined ? [] : [build],
      contents: names.flatMap(({ reference }) => reference.split(`${repository}:`).slice(1)),
      build,
      node,
    }));
  };
  const pods = list(world, "pods").flatMap((pod) => {
    const build = pod.status?.containerStatuses?.find(({ imageID }) => imageID.startsWith(`${repository}@`))?.imageID;
    const node = pod.spec?.nodeName ?? "";
    return build === undefined ? [] : [{ ...linked(pod, IMAGE_LEVELS.pod, [`${node}/${build}`]), build, node }];
  });
  return [...imagesAt(), ...list(world, "nodes").flatMap(({ metadata }) => imagesAt(metadata.name)), ...pods];
}
