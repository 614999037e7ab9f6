// The register of the drawings in src/pictures/drawings, with the options of each. docs/contributing/drawings.md says how to add one.
import { addressMapFormat, type AddressMapOptions } from "./cluster/address-map.ts";
import { poolFormat, type PoolOptions, flannelFormat, type FlannelOptions } from "./cluster/addresses.ts";
import { componentsFormat, type ComponentsOptions, quorumFormat, type QuorumOptions } from "./cluster/control-plane.ts";
import {
  packetsFormat,
  type PacketsOptions,
  endpointsFormat,
  type EndpointsOptions,
  mtuFormat,
  type MtuOptions,
  subnetsFormat,
  type SubnetsOptions,
} from "./cluster/network.ts";
import { nodesFormat, type NodesOptions } from "./cluster/nodes.ts";
import { plugboardFormat, type PlugboardOptions } from "./cluster/plugboard.ts";
import { raftFormat, type RaftOptions } from "./cluster/raft.ts";
import { rankingFormat, type RankingOptions } from "./cluster/ranking.ts";
import { capacityFormat, type CapacityOptions, limitsFormat, type LimitsOptions } from "./cluster/resources.ts";
import { switchboardFormat, type SwitchboardOptions } from "./cluster/switchboard.ts";
import {
  expiryFormat,
  type ExpiryOptions,
  machineFormat,
  type MachineOptions,
  versionsFormat,
  type VersionsOptions,
} from "./cluster/upkeep.ts";
import type { PictureFormats } from "./format.ts";
import { appsFormat, type AppsOptions } from "./paths/apps.ts";
import {
  albFormat,
  type AlbOptions,
  conntrackFormat,
  type ConntrackOptions,
  nlbFormat,
  type NlbOptions,
} from "./paths/balancers.ts";
import { journeyFormat, type JourneyOptions } from "./paths/journey.ts";
import { loadsFormat, type LoadsOptions } from "./paths/loads.ts";
import { lookupsFormat, type LookupsOptions } from "./paths/lookups.ts";
import { overloadFormat, type OverloadOptions } from "./paths/overload.ts";
import { requestsFormat, type RequestsOptions } from "./paths/requests.ts";
import { sharesFormat, type SharesOptions } from "./paths/shares.ts";
import { trialsFormat, type TrialsOptions } from "./paths/trials.ts";
import { webhooksFormat, type WebhooksOptions } from "./paths/webhooks.ts";
import {
  auditFormat,
  type AuditOptions,
  encryptionFormat,
  type EncryptionOptions,
  protectionFormat,
  type ProtectionOptions,
  upgradeFormat,
  type UpgradeOptions,
} from "./workloads/api-server.ts";
import { bakeryFormat, type BakeryOptions } from "./workloads/bakery.ts";
import { gitopsFormat, type GitopsOptions } from "./workloads/gitops.ts";
import {
  buildsFormat,
  type BuildsOptions,
  deliveryFormat,
  type DeliveryOptions,
  layersFormat,
  type LayersOptions,
  pullsFormat,
  type PullsOptions,
} from "./workloads/images.ts";
import {
  privilegesFormat,
  type PrivilegesOptions,
  settingsFormat,
  type SettingsOptions,
  socketsFormat,
  type SocketsOptions,
} from "./workloads/inside.ts";
import { lanesFormat, type LanesOptions } from "./workloads/lanes.ts";
import {
  probesFormat,
  type ProbesOptions,
  rolloutFormat,
  type RolloutOptions,
  scheduleFormat,
  type ScheduleOptions,
  shutdownFormat,
  type ShutdownOptions,
  sidecarsFormat,
  type SidecarsOptions,
} from "./workloads/lifecycle.ts";
import { lifelinesFormat, type LifelinesOptions } from "./workloads/lifelines.ts";
import {
  latencyFormat,
  type LatencyOptions,
  pagingFormat,
  type PagingOptions,
  queriesFormat,
  type QueriesOptions,
} from "./workloads/monitoring.ts";
import {
  autoscalerFormat,
  type AutoscalerOptions,
  quarantineFormat,
  type QuarantineOptions,
  reconcileFormat,
  type ReconcileOptions,
} from "./workloads/scaling.ts";
import { shopFormat, type ShopOptions } from "./workloads/shop.ts";
import {
  provisioningFormat,
  type ProvisioningOptions,
  volumesFormat,
  type VolumesOptions,
  writersFormat,
  type WritersOptions,
} from "./workloads/storage.ts";
import { vitalsFormat, type VitalsOptions } from "./workloads/vitals.ts";

/** The options of each drawing, by its `view`. */
export interface PictureOptions {
  readonly "address-map": AddressMapOptions;
  readonly alb: AlbOptions;
  readonly apps: AppsOptions;
  readonly audit: AuditOptions;
  readonly autoscaler: AutoscalerOptions;
  readonly bakery: BakeryOptions;
  readonly builds: BuildsOptions;
  readonly capacity: CapacityOptions;
  readonly components: ComponentsOptions;
  readonly conntrack: ConntrackOptions;
  readonly delivery: DeliveryOptions;
  readonly encryption: EncryptionOptions;
  readonly endpoints: EndpointsOptions;
  readonly expiry: ExpiryOptions;
  readonly flannel: FlannelOptions;
  readonly gitops: GitopsOptions;
  readonly journey: JourneyOptions;
  readonly lanes: LanesOptions;
  readonly latency: LatencyOptions;
  readonly layers: LayersOptions;
  readonly lifelines: LifelinesOptions;
  readonly limits: LimitsOptions;
  readonly loads: LoadsOptions;
  readonly lookups: LookupsOptions;
  readonly machine: MachineOptions;
  readonly mtu: MtuOptions;
  readonly nlb: NlbOptions;
  readonly nodes: NodesOptions;
  readonly overload: OverloadOptions;
  readonly packets: PacketsOptions;
  readonly paging: PagingOptions;
  readonly plugboard: PlugboardOptions;
  readonly pool: PoolOptions;
  readonly privileges: PrivilegesOptions;
  readonly probes: ProbesOptions;
  readonly protection: ProtectionOptions;
  readonly provisioning: ProvisioningOptions;
  readonly pulls: PullsOptions;
  readonly quarantine: QuarantineOptions;
  readonly queries: QueriesOptions;
  readonly quorum: QuorumOptions;
  readonly raft: RaftOptions;
  readonly ranking: RankingOptions;
  readonly reconcile: ReconcileOptions;
  readonly requests: RequestsOptions;
  readonly rollout: RolloutOptions;
  readonly schedule: ScheduleOptions;
  readonly settings: SettingsOptions;
  readonly shares: SharesOptions;
  readonly shop: ShopOptions;
  readonly shutdown: ShutdownOptions;
  readonly sidecars: SidecarsOptions;
  readonly sockets: SocketsOptions;
  readonly subnets: SubnetsOptions;
  readonly switchboard: SwitchboardOptions;
  readonly trials: TrialsOptions;
  readonly upgrade: UpgradeOptions;
  readonly versions: VersionsOptions;
  readonly vitals: VitalsOptions;
  readonly volumes: VolumesOptions;
  readonly webhooks: WebhooksOptions;
  readonly writers: WritersOptions;
}

export const PICTURE_FORMATS: PictureFormats<PictureOptions> = {
  "address-map": addressMapFormat,
  alb: albFormat,
  apps: appsFormat,
  audit: auditFormat,
  autoscaler: autoscalerFormat,
  bakery: bakeryFormat,
  builds: buildsFormat,
  capacity: capacityFormat,
  components: componentsFormat,
  conntrack: conntrackFormat,
  delivery: deliveryFormat,
  encryption: encryptionFormat,
  endpoints: endpointsFormat,
  expiry: expiryFormat,
  flannel: flannelFormat,
  gitops: gitopsFormat,
  journey: journeyFormat,
  lanes: lanesFormat,
  latency: latencyFormat,
  layers: layersFormat,
  lifelines: lifelinesFormat,
  limits: limitsFormat,
  loads: loadsFormat,
  lookups: lookupsFormat,
  machine: machineFormat,
  mtu: mtuFormat,
  nlb: nlbFormat,
  nodes: nodesFormat,
  overload: overloadFormat,
  packets: packetsFormat,
  paging: pagingFormat,
  plugboard: plugboardFormat,
  pool: poolFormat,
  privileges: privilegesFormat,
  probes: probesFormat,
  protection: protectionFormat,
  provisioning: provisioningFormat,
  pulls: pullsFormat,
  quarantine: quarantineFormat,
  queries: queriesFormat,
  quorum: quorumFormat,
  raft: raftFormat,
  ranking: rankingFormat,
  reconcile: reconcileFormat,
  requests: requestsFormat,
  rollout: rolloutFormat,
  schedule: scheduleFormat,
  settings: settingsFormat,
  shares: sharesFormat,
  shop: shopFormat,
  shutdown: shutdownFormat,
  sidecars: sidecarsFormat,
  sockets: socketsFormat,
  subnets: subnetsFormat,
  switchboard: switchboardFormat,
  trials: trialsFormat,
  upgrade: upgradeFormat,
  versions: versionsFormat,
  vitals: vitalsFormat,
  volumes: volumesFormat,
  webhooks: webhooksFormat,
  writers: writersFormat,
};

/** The drawings whose options have names, but no schema. A lab can use those among `REPLAY_VIEWS`. */
export const OPTION_NAMES: Readonly<Record<string, readonly string[]>> = {
  alert: ["actual"],
  answers: ["pod", "names", "servers"],
  blocks: [],
  cards: ["rows", "tones", "phrases", "shown"],
  chain: ["node", "port", "sent", "showsOdds", "service"],
  copies: ["passwords", "places"],
  distance: ["cities", "label", "axisMillis"],
  duties: ["running", "killed", "assigned", "port"],
  gates: ["of", "gates"],
  ingress: [],
  linked: ["across", "builds", "deletes", "file", "image", "namespace", "steps"],
  memory: [],
  outputs: ["rows", "bars", "marks"],
  placement: ["show"],
  reach: ["deployment", "places", "client", "backend"],
  relay: ["label", "follow", "show", "control"],
  replicas: ["groups", "show", "marks", "axisSeconds"],
  rooms: ["pod", "files"],
  routes: ["node", "label", "icon"],
  scaling: ["label", "note", "podsMax"],
  sight: ["node", "within", "rows"],
  sites: ["cities", "control", "lost"],
  spread: ["proxy", "service", "notes", "servers", "only"],
  terminal: ["lines", "from"],
  usage: ["deployment", "target"],
  wiring: [],
  zones: ["control"],
};

/** Each drawing, with the names of its options. */
export function listDrawings(): Readonly<Record<string, readonly string[]>> {
  const withSchema = Object.entries(PICTURE_FORMATS).map(([view, { fields }]) => [view, Object.keys(fields)] as const);
  return { ...Object.fromEntries(withSchema), ...OPTION_NAMES };
}
