import { cluster as plainCluster, freeCluster, type Topology } from "@workbook/engine";
import { CHAPTER_SEED, clusterOfChapter, SETTLING_SECONDS, type Lab } from "@workbook/labs";
import { ETCD_CLUSTER, isFreeCluster, STARTER_FILES } from "../../protocol/free-cluster.ts";
import { type LabMoment, releaseOf } from "../../protocol/moment.ts";
import { chapterOf, QUESTION_PLAYGROUND } from "../../protocol/playground.ts";
import { questionWorldOf, questionRunOf } from "./question-cluster.ts";
import { clusterVersion, formerCluster, withManifestsOf } from "./former-clusters.ts";

/** Version 1 of the free clusters had no Pod for metrics-server, and versions 1 and 2 opened empty. */
const FREE_VERSION = 3;

/** Whether it is a playground that opens with the starter file applied and requests flowing. */
export function opensAlive({ id, version }: Pick<Lab, "id" | "version">): boolean {
  return isFreeCluster(id) && version > 2;
}

/** A lab to play in, with nothing to grade. */
const UNGRADED: Omit<Lab, "id" | "cluster" | "setUp"> = {
  version: 1,
  kind: "kubectl task",
  claims: [],
  seed: 7,
  files: [],
  handIn: [],
  predictions: [],
  play: {
    isWarm: () => true,
    warmUpMillis: 0,
    idle: [],
    parameters: {},
    moves: () => [],
    lengthMillis: () => 0,
    schedules: 0,
  },
  checks: [],
  tells: [],
  diagnoses: [],
  solution: { files: {}, answers: {}, commands: [] },
};

/** The cluster in which a chapter's commands run: the one in which the tests run them. */
export function playgroundLab(id: string, moment?: LabMoment): Lab {
  if (id.startsWith(QUESTION_PLAYGROUND)) {
    const { topology: cluster, seed } = questionWorldOf(id);
    const files = Object.entries(questionRunOf(id).files ?? {}).map(([path, text]) => ({
      path,
      text,
      isEditable: true,
    }));
    return { ...UNGRADED, id, cluster, seed, files, setUp: [] };
  }
  if (isFreeCluster(id)) {
    const version = moment?.version ?? FREE_VERSION;
    // Stored playgrounds are replayed from boot, so each version keeps its objects: one more would change the generated names that their commands use.
    const cluster = { ...(id === ETCD_CLUSTER ? externalEtcdCluster() : freeCluster()), hasMetricsPod: version > 1 };
    const deploy = ["kubectl apply -f web.yaml", "kubectl rollout status deployment/web", "sleep 2"];
    const setUp = [`sleep ${SETTLING_SECONDS}`, ...(opensAlive({ id, version }) ? deploy : [])];
    return { ...UNGRADED, id, version, cluster, files: STARTER_FILES, setUp };
  }
  const chapter = chapterOf(id);
  const release = moment === undefined ? undefined : releaseOf(moment);
  const topology = withManifestsOf(release, formerCluster(chapter, release) ?? clusterOfChapter(chapter));
  const cluster = { ...topology, unknownImages: "placeholder" } as const;
  const setUp = cluster.addOns === undefined ? [] : [`sleep ${SETTLING_SECONDS}`];
  return { ...UNGRADED, id, version: clusterVersion(chapter, release), cluster, seed: CHAPTER_SEED, setUp };
}

/** Its control plane runs as host processes, because the simulated kubeadm sets up only a local etcd. */
function externalEtcdCluster(): Topology {
  const { addOns = [], nodes, ...free } = freeCluster();
  const remaining = addOns.filter((name) => !name.startsWith("kubeadm"));
  return { ...free, nodes: plainCluster(nodes.length).nodes, addOns: remaining, etcd: { members: 3 } };
}
