// Looks for signs that a workload must not get another Pod. A wrong alarm costs a suggestion, and a missed one costs data, so
// any sign is enough.
import type { Api } from "@workbook/engine";
import { declaredReplication } from "./annotations.ts";
import { fieldAt, idIn, isFields, namespaceOf } from "./manifest.ts";
import { alwaysSucceeds } from "./probe-commands.ts";
import { runningContainers, servicesOf, type Subject } from "./subject.ts";
import { hostsIn, type Setting, settingsOf } from "./surroundings.ts";
import { type DrillSentence, sentence } from "./text/catalog.ts";
import { contestedVolumeOf, dataVolumeOf, hasExclusiveVolume, persistentVolumeOf, surges } from "./volumes.ts";

type Sign = (subject: Subject) => DrillSentence | undefined;

const SIGNS_OF_DATA: readonly Sign[] = [dataStore, volume, port, setting, identity];

/** These mean little once the author lets several Pods run. */
const SIGNS_OF_ONE: readonly Sign[] = [
  noSurge,
  stickySessions,
  repeatedWork,
  configuredStorage,
  unseenConfiguration,
  nowhereElse,
];

/** Why the workload must not get another Pod, if so. */
export function reasonForOnePod(subject: Subject): DrillSentence | undefined {
  const declared = declaredReplication(subject.workload);
  if (declared === "single") return sentence("noPatchSingle");
  if (hasExclusiveVolume(subject)) return sentence("noPatchVolume");
  if (declared === "safe") return undefined;
  const isReplicated = subject.desired > 1 || (subject.autoscaler?.object.spec.maxReplicas ?? 0) > 1;
  return firstSign([...SIGNS_OF_DATA, recreates, ...(isReplicated ? [] : SIGNS_OF_ONE)], subject);
}

/** Whether the Pods seem to hold data, and so may also need each other in order to start. */
export function holdsData(subject: Subject): boolean {
  const declared = declaredReplication(subject.workload);
  return declared === undefined ? firstSign(SIGNS_OF_DATA, subject) !== undefined : declared === "single";
}

/** Whether the only Pod holds data that goes with it. */
export function losesDataWithPod(subject: Subject): boolean {
  const isEphemeral = subject.desired === 1 && persistentVolumeOf(subject) === undefined;
  return isEphemeral && declaredReplication(subject.workload) === undefined && holdsData(subject);
}

/** Whether the old and the new Pod of a rollout get in each other's way, so that a pause would make things worse. */
export function suffersFromOverlap(subject: Subject): boolean {
  const declared = declaredReplication(subject.workload);
  if (subject.desired > 1 || declared === "safe" || !surges(subject)) return false;
  // The rollout fails for such a volume anyway, which is the more useful thing to say.
  if (contestedVolumeOf(subject, "rollout") !== undefined) return false;
  return declared === "single" || persistentVolumeOf(subject) !== undefined || repeatedWork(subject) !== undefined;
}

/** Whether the Pod is told the address of one of its own Services, which leads nowhere until the Pod is ready. */
export function callsItself(subject: Subject): boolean {
  const hosts = allSettings(subject)
    .flatMap(({ value = "" }) => [...value.matchAll(/(?:^|[^\w.-])([a-z][a-z\d-]*)(?:\.[\w.$()-]+)?:\d/g)])
    .map(([, host]) => host);
  return subject.related.some(({ object }) => object.kind === "Service" && hosts.includes(object.metadata.name));
}

function firstSign(signs: readonly Sign[], subject: Subject): DrillSentence | undefined {
  return signs.reduce((found: DrillSentence | undefined, sign) => found ?? sign(subject), undefined);
}

function allSettings({ pod, workload, surroundings }: Subject): readonly Setting[] {
  return runningContainers(pod).flatMap((container) => settingsOf(container, workload, surroundings.byId));
}

function imageNameOf({ image = "" }: Api.Container): string {
  return image.replace("mssql/server", "mssql").split("/").at(-1)?.split(/[:@]/)[0] ?? "";
}

const DATA_STORE =
  /(?:^|[-_])(?:postgres|postgis|pgvector|timescale|mysql|mariadb|percona|mssql|mongo|redis|valkey|keydb|dragonfly|memcached|cassandra|scylla|couchdb|couchbase|cockroach|clickhouse|influxdb|neo4j|elasticsearch|opensearch|solr|meilisearch|qdrant|etcd|zookeeper|consul|kafka|redpanda|rabbitmq|activemq|(?:nats|minio|db|database|broker)(?:$|-))/;
const DATA_STORE_TOOL =
  /exporter|operator|proxy|router|admin|express|commander|insight|dashboard|postgrest|[-_](?:ui|api|app|web|client|rest|connect|demo)(?:$|[-_])/;

function dataStore({ pod, workload, targets }: Subject): DrillSentence | undefined {
  const isStore = (name: string): boolean => DATA_STORE.test(name) && !DATA_STORE_TOOL.test(name);
  const isNamedSo = /(?:^|-)(?:db|database|cache|broker|queue)$/.test(workload.object.metadata.name ?? "");
  const store = runningContainers(pod).find((container) => isStore(imageNameOf(container)));
  const container = store ?? (isNamedSo ? targets[0].container : undefined);
  return container && sentence("noPatchData", { container: container.name });
}

function volume(subject: Subject): DrillSentence | undefined {
  const name = persistentVolumeOf(subject) ?? dataVolumeOf(subject);
  return name === undefined ? undefined : sentence("noPatchStorage", { volume: name });
}

/** The default ports of databases, caches, brokers, search engines and stores of secrets, and those of their clusters. */
const DATA_PORTS: ReadonlySet<number> = new Set([
  1433, 1521, 1883, 2181, 2379, 2380, 3306, 4222, 4369, 5432, 5671, 5672, 5701, 5984, 6333, 6379, 6650, 7687, 7700,
  7800, 7946, 8123, 8201, 8300, 8301, 8529, 8883, 8983, 9042, 9092, 9200, 9300, 11_211, 19_530, 26_257, 26_379, 27_017,
  28_015, 61_616,
]);
const DATA_PORT_NAME =
  /\b(?:\w*sql|postgres|redis|mongo(?:db)?|memcached?|db|database|amqps?|mqtts?|kafka|broker|gossip|raft|peers?|memberlist|cluster|replication)\b/;

/** A sidecar's port does not count, because a proxy for a database has the same one. */
function port(subject: Subject): DrillSentence | undefined {
  const ports = [
    ...subject.targets.flatMap(({ container, containerPort }) => [
      { name: "", number: containerPort },
      ...(container.ports ?? []).map(({ name, containerPort: number }) => ({ name, number })),
    ]),
    ...servicesOf(subject).flatMap(({ object }) =>
      (object.spec.ports ?? []).map(({ name, port: number }) => ({ name, number })),
    ),
  ];
  const found = ports.find(
    ({ name = "", number }) => !name.includes("metrics") && (DATA_PORTS.has(number) || DATA_PORT_NAME.test(name)),
  );
  return found && sentence("noPatchPort", { port: found.number });
}

/** These patterns see a name in the form `DATA_DIR`, whether it is a variable or a flag. */
const STORAGE_NAME =
  /^PGDATA$|ROOT_(?:PASSWORD|USER|TOKEN)|INITDB|ADVERTISED?_|QUORUM|(?:^|_)(?:DATA_?(?:DIR|DIRECTORY|PATH|ROOT|FOLDER)|PATHS?_DATA|(?:DB|DATABASE|STORAGE|STORE|STATE|TSDB|UPLOADS?|WAL)_?(?:PATH|DIR|FILE)|APPENDONLY|IN_?MEMORY|SQLITE3?|NODE_ID|BROKER_ID|SERVER_ID|DISCOVERY_TYPE|STANDALONE|SINGLE_(?:NODE|INSTANCE)|SINGLETON|REPLICAS|REPLICA_COUNT)(?:_|$)|^MEMORY_MAX/;
const STORAGE_CHOICE = /STOR(?:E|AGE)|BACKEND|DATABASE|(?:^|_)DB(?:_|$)|SESSION|PERSIST|DRIVER|CACHE|QUEUE|DATASOURCE/;
const LOCAL_STORAGE =
  /^(?:(?:in[-_]?)?mem(?:ory)?|local|file(?:system|s)?|fs|disk|embedded|h2|bolt(?:db)?|badger|leveldb|rocksdb)$/i;
const EMBEDDED_DATABASE = /sqlite|jdbc:(?:h2|hsqldb|derby)|:memory:|^(?:file:|\.?\/)\S*\.db\b/i;
const SERVER_ACCOUNT = /^(?:POSTGRES(?:QL)?|MYSQL|MARIADB|MSSQL_SA|RABBITMQ_DEFAULT)_PASS(?:WORD)?$/;
const ADDRESS = /(?:^|_)(?:ADDR|ADDRESS|HOST|HOSTNAME|URL|URI|DSN|ENDPOINT|SERVER|BROKER|CONNECTION_STRING)S?$/;

function plainNameOf({ name }: Setting): string {
  return name.replace(/^-+/, "").replaceAll(/[.-]/g, "_").toUpperCase();
}

function setting(subject: Subject): DrillSentence | undefined {
  const settings = allSettings(subject).filter(({ value }) => value !== "false");
  // A client has the same password as the server, but also its address.
  const isClient = settings.some((it) => ADDRESS.test(plainNameOf(it)));
  const found = settings.find((it) => {
    const [name, value] = [plainNameOf(it), it.value ?? ""];
    const isLocal = EMBEDDED_DATABASE.test(value) || (STORAGE_CHOICE.test(name) && LOCAL_STORAGE.test(value));
    return isLocal || STORAGE_NAME.test(name) || (!isClient && SERVER_ACCOUNT.test(name));
  });
  return found && sentence("noPatchSetting", { setting: found.name });
}

const STORAGE_IN_FILE =
  /sqlite|jdbc:h2|\bin[-_]?mem(?:ory)?\b|\b(?:storage|store|backend)\W{1,20}(?:type\W{1,9})?(?:memory|file(?:system)?|local)\b/i;

function configuredStorage({ pod, workload, surroundings }: Subject): DrillSentence | undefined {
  const name = (pod.volumes ?? [])
    .flatMap(({ configMap }) => configMap?.name ?? [])
    .find((candidate) => {
      const data = fieldAt(
        surroundings.byId.get(idIn(namespaceOf(workload.object), "ConfigMap", candidate))?.object,
        "data",
      );
      return isFields(data) && Object.values(data).some((text) => STORAGE_IN_FILE.test(String(text)));
    });
  return name === undefined ? undefined : sentence("noPatchSetting", { setting: `configmap/${name}` });
}

/** A program that is told to read a file, which the input lacks, may do anything. */
function unseenConfiguration({ pod, workload, targets, surroundings }: Subject): DrillSentence | undefined {
  const isRead = ({ name }: Api.Volume): boolean =>
    targets.some(({ container }) => {
      const files = settingsOf(container, workload, surroundings.byId).filter((it) => /^-.*conf/.test(it.name));
      const mounts = (container.volumeMounts ?? []).filter((mount) => mount.name === name);
      return mounts.some(({ mountPath }) => files.some(({ value }) => value?.startsWith(mountPath)));
    });
  const name = (pod.volumes ?? [])
    .filter(isRead)
    .flatMap(({ configMap }) => configMap?.name ?? [])
    .find((candidate) => !surroundings.byId.has(idIn(namespaceOf(workload.object), "ConfigMap", candidate)));
  return name === undefined ? undefined : sentence("noPatchConfiguration", { name });
}

function identity({ workload }: Subject): DrillSentence | undefined {
  return workload.object.kind === "StatefulSet" ? sentence("noPatchIdentity") : undefined;
}

function recreates({ workload }: Subject): DrillSentence | undefined {
  return workload.object.spec.strategy?.type === "Recreate" ? sentence("noPatchStrategy") : undefined;
}

function noSurge(subject: Subject): DrillSentence | undefined {
  return surges(subject) ? undefined : sentence("noPatchStrategy");
}

function stickySessions(subject: Subject): DrillSentence | undefined {
  const service = servicesOf(subject).find(({ object }) => object.spec.sessionAffinity === "ClientIP");
  return service && sentence("noPatchSessions", { service: service.object.metadata.name ?? "" });
}

const ROLE =
  /\b(?:controller|operator|reconciler|scheduler|cron\w*|beat|worker|consumer|poller|watcher|syncer|sync|indexer|importer|crawler|scraper|collector|aggregator|migrations?|migrate|migrator|generator|loadgen\w*|bot|master|primary|leader|singleton|coordinator)\b/;
const OWN_INITIATIVE =
  /(?:^|_)(?:CRON\w*|SCHEDULER?|AUTOSTART|(?:POLL|POLLING|SYNC|SCRAPE)_(?:INTERVAL|PERIOD))(?:_|$)/;
const ELECTION = /LEADER_?ELECT(?:ION)?(?:_ENABLED?)?$|ELECTION_ID$/;

function repeatedWork(subject: Subject): DrillSentence | undefined {
  const settings = allSettings(subject);
  const elections = settings.filter((it) => ELECTION.test(plainNameOf(it)));
  const off = elections.find((it) => !electsLeader(it));
  if (off !== undefined) return sentence("noPatchWork", { sign: off.name });
  if (elections.length > 0) return undefined;
  const words = runningContainers(subject.pod).flatMap((container) => [
    container.name,
    imageNameOf(container),
    ...[...(container.command ?? []), ...(container.args ?? [])].filter((word) => /^[\w/][\w./ -]*$/.test(word)),
  ]);
  const sign =
    ROLE.exec([subject.workload.object.metadata.name, ...words].join(" "))?.[0] ??
    settings.find((it) => it.value !== "false" && OWN_INITIATIVE.test(plainNameOf(it)))?.name;
  return sign === undefined ? undefined : sentence("noPatchWork", { sign });
}

function electsLeader(election: Setting): boolean {
  const name = plainNameOf(election);
  if (name.endsWith("_ID")) return true;
  return (/DISABLE|(?:^|_)NO_/.test(name) ? /^(?:false|0)$/i : /^(?:true|1)$/i).test(election.value ?? "");
}

export const ADDED_PROBE_PERIOD_SECONDS = 2;

const TELEMETRY = /OTEL|OTLP|TRACE|TRACING|ZIPKIN|JAEGER|SENTRY|STATSD|METRICS|LISTEN|BIND/;

/**
 * A workload that is told of no other service may remember things in its own memory. A health check of its own shows that it was
 * written to be run by Kubernetes. A TCP readiness probe shows less: it does not count for a back end that others call, or if it
 * looks like the one that a patch adds.
 */
function nowhereElse(subject: Subject): DrillSentence | undefined {
  const { id, pod, workload, targets, surroundings } = subject;
  const hasHealthCheck = targets.some(
    ({ container: { livenessProbe, readinessProbe } }) =>
      canFail(livenessProbe) || (canFail(readinessProbe) && readinessProbe.tcpSocket === undefined),
  );
  const names = targets.flatMap(({ service, container }) => [service.object.metadata.name ?? "", container.name]);
  const caller = names.flatMap((name) => surroundings.mentions.get(name) ?? []).find((other) => other !== id);
  const isOtherService = (host: string): boolean =>
    !names.includes(host) && surroundings.byId.has(idIn(namespaceOf(workload.object), "Service", host));
  const callsOthers =
    runningContainers(pod).some(({ envFrom = [] }) => envFrom.some(({ secretRef }) => secretRef !== undefined)) ||
    allSettings(subject)
      .filter((it) => !TELEMETRY.test(plainNameOf(it)))
      .some((it) => ADDRESS.test(plainNameOf(it)) || hostsIn(it).some(isOtherService));
  const hasOwnProbe = targets.some(
    ({ container: { readinessProbe } }) =>
      canFail(readinessProbe) && readinessProbe.periodSeconds !== ADDED_PROBE_PERIOD_SECONDS,
  );
  const isTrusted = hasHealthCheck || (caller === undefined && hasOwnProbe);
  return isTrusted || callsOthers ? undefined : sentence("noPatchMemory");
}

function canFail(probe: Api.Probe | undefined): probe is Api.Probe {
  return probe !== undefined && !alwaysSucceeds(probe);
}
