// A workload with everything that decides its drills.
import { type Api, type ImageProfile, profileNaming } from "@workbook/engine";
import type { Manifest, WorkloadSpec } from "./manifest.ts";
import type { Assumptions, DrillTarget } from "./report.ts";

export interface Subject {
  readonly id: string;
  readonly workload: Manifest<WorkloadSpec>;
  readonly pod: Api.PodSpec;
  /** How many replicas run. An autoscaler is taken at its minimum, and a large number is reduced. */
  readonly replicas: number;
  /** The first is the main one. */
  readonly targets: readonly [Target, ...Target[]];
  readonly budgets: readonly Budget[];
  readonly autoscaler: Manifest<Api.HorizontalPodAutoscalerSpec> | undefined;
  readonly assumptions: Assumptions;
  /** The objects from which this subject can be found again, after a patch. */
  readonly related: readonly Manifest[];
}

export interface Target extends Omit<DrillTarget, "service" | "container"> {
  readonly service: Manifest<Api.ServiceSpec>;
  readonly container: Api.Container;
}

export interface Budget extends Manifest<Api.PodDisruptionBudgetSpec> {
  /** How many of the Pods that it covers do not run in the drill. */
  readonly absent: number;
}

export const PROBES = ["readinessProbe", "livenessProbe", "startupProbe"] as const;

/** The containers that keep running, which includes sidecars. */
export function runningContainers({ containers, initContainers = [] }: Api.PodSpec): readonly Api.Container[] {
  return [...containers, ...initContainers.filter(({ restartPolicy }) => restartPolicy === "Always")];
}

/** What the reader has said about an image. A profile that names it overrides the one for `*`. */
export function describedAs(image: string | undefined, { images }: Assumptions): Partial<ImageProfile> {
  return { ...images.find((profile) => profile.image === "*"), ...profileNaming(image ?? "", images) };
}

export function graceSecondsOf({ pod }: Subject): number {
  return pod.terminationGracePeriodSeconds ?? 30;
}

export function pauseSecondsOf({ lifecycle }: Api.Container): number {
  return sleepSecondsOf(lifecycle?.preStop);
}

/** How long a hook waits. Whatever else it does is assumed to take no time. */
export function sleepSecondsOf({ sleep, exec }: Api.LifecycleHandler = {}): number {
  const sleeps = [...(exec?.command ?? []).join(" ").matchAll(/\bsleep +(\d+(?:\.\d+)?)(m?)/g)];
  const seconds = sleeps.reduce((sum, [, count, unit]) => sum + Number(count) * (unit === "m" ? 60 : 1), 0);
  return sleep?.seconds ?? Math.ceil(seconds);
}

export function hasOnlySleep({ lifecycle }: Api.Container): boolean {
  const { sleep, exec } = lifecycle?.preStop ?? {};
  return sleep !== undefined || /^(?:\S*sh -c )?\S*sleep +[\d.]+[sm]?;?\s*$/.test((exec?.command ?? []).join(" "));
}

/** The port that a probe connects to, unless it runs a command or names an unknown port. */
export function probedPort(container: Api.Container, probe: Api.Probe | undefined): number | undefined {
  const port = (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port;
  return typeof port === "string" ? container.ports?.find(({ name }) => name === port)?.containerPort : port;
}

/** Whether a volume can be attached to only one node, so that a Deployment cannot simply get more Pods. */
export function hasExclusiveVolume({ pod, related }: Subject): boolean {
  const isShared = (name: string): boolean =>
    related.some(
      ({ object: { kind, metadata, spec } }) =>
        kind === "PersistentVolumeClaim" && metadata.name === name && /Read\w+Many/.test(JSON.stringify(spec ?? {})),
    );
  return (pod.volumes ?? []).some(({ persistentVolumeClaim: claim }) => claim && !isShared(claim.claimName));
}

const DATA_STORE =
  /(?:^|[-_])(?:postgres|postgis|pgvector|timescale|mysql|mariadb|percona|mssql|mongo|redis|valkey|keydb|dragonfly|memcached|cassandra|scylla|couchdb|couchbase|cockroach|clickhouse|influxdb|neo4j|elasticsearch|opensearch|solr|meilisearch|qdrant|etcd|zookeeper|consul|kafka|redpanda|rabbitmq|activemq|nats(?:$|-)|minio(?:$|-))/;
const DATA_STORE_TOOL =
  /exporter|operator|proxy|router|admin|express|commander|insight|dashboard|postgrest|[-_](?:ui|api|app|web|client|rest|connect|demo)(?:$|[-_])/;

/** The container whose image is a well-known data store. Its Pods would each have data of their own. */
export function dataStoreOf({ targets }: Subject): Api.Container | undefined {
  return targets.find(({ image }) => {
    const name = image.replace("mssql/server", "mssql").split("/").at(-1)?.split(/[:@]/)[0] ?? "";
    return DATA_STORE.test(name) && !DATA_STORE_TOOL.test(name);
  })?.container;
}
