/**
 * The engine: a Kubernetes cluster as an immutable value.
 *
 * `boot` returns a world, and each other function takes a world and returns the next one. Keeping a world bookmarks it,
 * and using it twice forks it. The engine reads no clock, uses only seeded randomness and does no I/O, so the same
 * topology, seed and inputs produce the same world on every machine.
 *
 * This is what `labs` and `src` import. The package publishes only the names in public.ts.
 */
export { boot } from "./cluster/boot/boot.ts";
export { type Siblings, siblings } from "./cluster/siblings.ts";
export { sharedSteps } from "./cluster/shared-steps.ts";
export { advance, advanceWhen, type Distance } from "./cluster/time.ts";
export {
  ADMIN,
  collected,
  editorOf,
  exec,
  type Executed,
  interrupt,
  open,
  outcomeOf,
  requestsSince,
} from "./cluster/commands/command.ts";
export { accessesOf, type CommandAccesses } from "./cluster/commands/accesses.ts";
export { type LineSpan, readsOf, worldAtStep } from "./cluster/reads.ts";
export type { LoggedRead } from "./foundations/kernel/read-log.ts";
export { letters, request, type Requested, say, send } from "./cluster/commands/request.ts";
export { sendHttp } from "./cluster/commands/http-request.ts";
export { processesOf } from "./cluster/queries/processes.ts";
export { promptOf } from "./cluster/commands/prompt.ts";
export { writeFile } from "./cluster/commands/file.ts";
export { forgetHistory } from "./cluster/housekeeping.ts";
export { inject } from "./cluster/faults/inject.ts";
export type { Fault, TrafficSpec } from "./cluster/faults/fault.ts";
export { trafficOf, type TrafficView, type View, view } from "./cluster/views/view.ts";
export type { EtcdEntryView } from "./cluster/views/etcd-view.ts";
export { viewFacts } from "./cluster/views/view-facts.ts";
export { isProxiedTo, podActivities, type PodActivity } from "./cluster/views/pod-activity.ts";
export { formatViewText } from "./cluster/text/view-text.ts";
export { formatRaftText } from "./cluster/text/raft-text.ts";
export type { Message, Text } from "./cluster/text/message.ts";
export type { ChartsView, ChartView, SeriesView } from "./cluster/views/charts-view.ts";
export type { ClusterView, Health, PodSummary, WorkloadView } from "./cluster/views/cluster-view.ts";
export type { GraphView, LineView, MetricsView } from "./cluster/views/metrics-view.ts";
export { pooledUntil, type RequestView } from "./cluster/views/request-view.ts";
export type { ComponentView, SignalView } from "./cluster/views/signal-view.ts";
export type { ObjectView } from "./cluster/views/object-view.ts";
export type { PodInside, PodInsideView } from "./cluster/views/pod-view.ts";
export type { KeyCall } from "./cluster/views/key-calls.ts";
export type { KeyMember, KeyView } from "./cluster/views/key-view.ts";
export type { RaftMemberView, RaftMoment, RaftView } from "./cluster/views/raft-view.ts";
export type { RelayView } from "./cluster/views/relay-view.ts";
export type { DecisionView, SchedulerView } from "./cluster/views/scheduler-view.ts";
export type { EventView, PodHistory, TimelineView } from "./cluster/views/timeline-view.ts";
export type { HostView, InterfaceView, NamespaceView, NetworkView } from "./cluster/views/network-view.ts";
export { exchangesIn } from "./cluster/views/network-view-packets.ts";
export { isLookup, requestsIn } from "./cluster/views/network-requests.ts";
export type { ExchangeView, Headers, HopView, IpHeaders } from "./cluster/views/network-view-packets.ts";
export {
  type FirstPacket,
  type NewFlow,
  nodeNetwork,
  type NodeNetwork,
  nodeRules,
} from "./cluster/queries/node-network.ts";
export type { Crossing } from "./network/stack/traffic-samples.ts";
export { upstreamsOf } from "./network/stack/corefile.ts";
export { type ContainerPort, containerPorts } from "./cluster/queries/container-ports.ts";
export { type ContainerLog, containerLogs } from "./cluster/queries/container-logs.ts";
export { leakingPods } from "./cluster/queries/leaking-pods.ts";
export { drainEndsOn } from "./cluster/queries/draining.ts";
export { proxyPools } from "./cluster/queries/proxy-pools.ts";
export { imagesInRegistries, imagesOnNode } from "./cluster/queries/stored-images.ts";
export { auditRules, encryptionKeys, matchingAuditRule, storedSecrets } from "./cluster/queries/server-files.ts";
export type { AuditRule } from "./api/server-files.ts";
export { machineChanges, movedFiles } from "./cluster/queries/machine-changes.ts";
export { hostedFiles } from "./cluster/queries/hosted-files.ts";
export { rulesOf, rulesProblemOf, samplesOf } from "./cluster/queries/monitoring.ts";
export { instantQuery, rangeQuery } from "./addons/prometheus/promql/query.ts";
export { evaluateAlerts } from "./addons/prometheus/promql/rules.ts";
export type { SampleSource } from "./addons/prometheus/promql/series.ts";
export { type Outages, outagesOf } from "./cluster/queries/outages.ts";
export type { QuietOrders, ShopCustomers } from "./cluster/tea-shop/customers.ts";
export { type ShopHealth, shopHealthOf, shopHistoryOf } from "./cluster/tea-shop/health.ts";
export { type RedisServer, redisServersOf } from "./cluster/tea-shop/redis-servers.ts";
export { type ShopOrder, shopOrdersOf, shopReportsOf } from "./cluster/tea-shop/orders.ts";
export { objectAt, objectsIn } from "./cluster/queries/objects.ts";
export { recoveryOf } from "./cluster/queries/recovery.ts";
export type { DatabaseSpec } from "./cluster/boot/databases.ts";
export { eventMessage, kubeletNamed } from "./cluster/text/event-message.ts";
export { displayWidth, interpolate } from "./foundations/formats/wide-text.ts";
export { formatEvent, narrate } from "./cluster/text/narrate.ts";
export { schedulingDecision } from "./cluster/queries/scheduling.ts";
export { schedulingStory } from "./cluster/text/scheduling-story.ts";
export { formatDecision, schedulingTable } from "./cluster/text/scheduling-table.ts";
export type { Explanation as SchedulingDecision } from "./control-plane/scheduler/explanation.ts";
export { explanationIn } from "./control-plane/scheduler/stored-explanation.ts";
export { releases } from "./api/kubeadm/releases.ts";
export { causes, trace, why } from "./cluster/queries/trace.ts";
export { hasIngressForwarded, notSimulatedSince, type Omission, omissionsSince } from "./cluster/queries/gaps.ts";
export { jobsOf } from "./cluster/commands/jobs.ts";
export type { SentRequest } from "./clients/library/sent-requests.ts";
export { parseSchedule } from "./foundations/formats/cron.ts";
export type { NotSimulated } from "./foundations/kernel/not-simulated.ts";
export { digest, ENGINE_VERSION, record, type Recording, replay, resume } from "./cluster/recording.ts";
export {
  type AddOn,
  type NodeSpec,
  type Topology,
  bareMachines,
  cluster,
  freeCluster,
  kubeadmCluster,
  withFormerManifests,
  workers,
} from "./cluster/boot/topology.ts";
export { COREFILE } from "./addons/kubeadm/manifests.ts";
export type { Input, World } from "./cluster/world.ts";
export type { ApiRequest, ApiResponse, FromServer, Identity, WatchEvent } from "./api/wire.ts";
export type { ImageProfile } from "./api/image-profile.ts";
export { annotatedProfile, parseImageAnnotation, parseImageProfiles } from "./api/parse-image-profiles.ts";
export { imageNamed } from "./node/container-runtime/image-store.ts";
export type { KubernetesObject, StoredObject } from "./api/object.ts";
export { issue as issueCertificate, nameOf as certificateName } from "./api/x509/certificate.ts";
export { AUTHORITY_CERTIFICATE, CLUSTER_AUTHORITY } from "./api/x509/cluster-authority.ts";
export { celProblem, celValue, evaluateCel } from "./cluster/queries/expressions.ts";
export { builtInKinds, resourceKindOf } from "./api/resource-kind.ts";
export { structMembers } from "./api/go/json.ts";
export { decodeBase64Text } from "./foundations/formats/encoding/base64.ts";
export { sha256 } from "./foundations/formats/encoding/sha256.ts";
export { textOfBytes, utf8 } from "./foundations/formats/encoding/utf8.ts";
export { editDistance } from "./foundations/formats/edit-distance.ts";
export { parseTar } from "./foundations/formats/tar.ts";
export { podStatusCell } from "./api/pod.ts";
export { podAmounts } from "./api/pod-amounts.ts";
export { formatQuantity, milliValue } from "./api/quantity.ts";
export { ISSUER as TOKEN_ISSUER } from "./control-plane/apiserver/authentication/tokens.ts";
export { sortedDeeply } from "./api/sorted-deeply.ts";
export type { ObjectReference } from "./foundations/kernel/note.ts";
export type { TraceLine } from "./foundations/kernel/trace.ts";
export type { Millis } from "./foundations/kernel/process.ts";
export { type Cidr, contains, formatIpv4, parseCidr, parseIpv4, sizeOf } from "./network/stack/address.ts";
export { type BalancingLayer, ipvsLegs, type IpvsMode, maySplit, type Sent } from "./network/stack/balancing.ts";
export { countPlan, hostsIn, overlaps } from "./network/stack/plan.ts";
export { classOf, specialBlockOf, specialBlocks } from "./network/stack/special-registry.ts";
export { defaultPodSpec } from "./control-plane/apiserver/registry/pod/defaults.ts";
export { majorityOf } from "./control-plane/raft/quorum.ts";
export { albRules, matchesAlbRule } from "./addons/aws-load-balancer/rules.ts";
export { openPorts, type PolicyPeer } from "./addons/network-policy/open-ports.ts";
export { isAlwaysIndented } from "./api/indented-paths.ts";
export { jsonErrorOffset } from "./api/json-problem.ts";
export { findYamlSlip, type YamlSlip } from "./api/yaml/slips/slips.ts";
export { printYaml } from "./api/yaml/print.ts";
export { applyMergePatch, createMergePatch } from "./api/patches/merge-patch.ts";
export { parseYaml, positionOf, YAML_BYTES_MAX, type YamlError } from "./api/yaml/yaml.ts";
export { type Edit, editsBetween, unifiedHunks } from "./foundations/formats/line-diff/line-edits.ts";
export { gunzipFile } from "./foundations/formats/gzip.ts";
export { helmIgnoreRules, isIgnoredByHelm } from "./clients/helm/ignore.ts";
export { kubectl } from "./clients/kubectl/kubectl.ts";
export { needsMoreInput, parseScript } from "./foundations/posix/shell/parser.ts";
export type { CommandAnswer, CommandAsk } from "./clients/library/command.ts";
export { DESCRIPTIONS_PATH, HELP_PATH, type Manuals, manualsFor } from "./clients/library/manuals.ts";
export { IMAGE_ANNOTATION, profileNaming } from "./api/image-profile.ts";
export { applyStrategicMergePatch } from "./api/patches/strategic-merge-patch.ts";
export { schemaOfKind } from "./api/schema.ts";
export { matchesLabels, selectorOfLabels, selectorOfObject } from "./api/selectors/label-selector.ts";
export type * as Api from "./api/generated/types.ts";
export type * as Stored from "./api/generated/stored.ts";
