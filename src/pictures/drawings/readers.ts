// Generated from labs/format/pictures/formats.ts by `npm test -- src/pictures/drawings/register labs/format/pictures -u`.
import { addressFilesReader } from "./address-files/reader.ts";
import { albReader } from "./alb/reader.ts";
import { alertReader } from "./alert/reader.ts";
import { appsReader } from "./apps/reader.ts";
import { auditReader } from "./audit/reader.ts";
import { autoscalerReader } from "./autoscaler/reader.ts";
import { blocksReader } from "./blocks/reader.ts";
import { buildsReader } from "./builds/reader.ts";
import { capacityReader } from "./capacity/reader.ts";
import { cardsReader } from "./cards/reader.ts";
import { componentsReader } from "./components/reader.ts";
import { conntrackReader } from "./conntrack/reader.ts";
import { copiesReader } from "./copies/reader.ts";
import { deliveryReader } from "./delivery/reader.ts";
import { dutiesReader } from "./duties/reader.ts";
import { encryptionReader } from "./encryption/reader.ts";
import { expiryReader } from "./expiry/reader.ts";
import { flannelReader } from "./flannel/reader.ts";
import { gatesReader } from "./gates/reader.ts";
import { gitopsReader } from "./gitops/reader.ts";
import { ingressReader } from "./ingress/reader.ts";
import { journeyReader } from "./journey/reader.ts";
import { lanesReader } from "./lanes/reader.ts";
import { latencyReader } from "./latency/reader.ts";
import { layersReader } from "./layers/reader.ts";
import { lifelinesReader } from "./lifelines/reader.ts";
import { limitsReader } from "./limits/reader.ts";
import { linkedReader } from "./linked/reader.ts";
import { lookupsReader } from "./lookups/reader.ts";
import { machineReader } from "./machine/reader.ts";
import { memoryReader } from "./memory/reader.ts";
import { mtuReader } from "./mtu/reader.ts";
import { nlbReader } from "./nlb/reader.ts";
import { nodesReader } from "./nodes/reader.ts";
import { overloadReader } from "./overload/reader.ts";
import { packetsReader } from "./packets/reader.ts";
import { pagingReader } from "./paging/reader.ts";
import { placementReader } from "./placement/reader.ts";
import { pluggingReader } from "./plugging/reader.ts";
import { pluginCallsReader } from "./plugin-calls/reader.ts";
import { poolReader } from "./pool/reader.ts";
import { prefixReader } from "./prefix/reader.ts";
import { privilegesReader } from "./privileges/reader.ts";
import { probesReader } from "./probes/reader.ts";
import { protectionReader } from "./protection/reader.ts";
import { provisioningReader } from "./provisioning/reader.ts";
import { pullsReader } from "./pulls/reader.ts";
import { quarantineReader } from "./quarantine/reader.ts";
import { queriesReader } from "./queries/reader.ts";
import { queuesReader } from "./queues/reader.ts";
import { quorumReader } from "./quorum/reader.ts";
import { raftReader } from "./raft/reader.ts";
import { rangesReader } from "./ranges/reader.ts";
import { rankingReader } from "./ranking/reader.ts";
import { reachReader } from "./reach/reader.ts";
import { reconcileReader } from "./reconcile/reader.ts";
import { relayReader } from "./relay/reader.ts";
import { replicasReader } from "./replicas/reader.ts";
import { requestsReader } from "./requests/reader.ts";
import { rolloutReader } from "./rollout/reader.ts";
import { roomsReader } from "./rooms/reader.ts";
import { routesReader } from "./routes/reader.ts";
import { scalingReader } from "./scaling/reader.ts";
import { scheduleReader } from "./schedule/reader.ts";
import { settingsReader } from "./settings/reader.ts";
import { sharesReader } from "./shares/reader.ts";
import { shopReader } from "./shop/reader.ts";
import { shutdownReader } from "./shutdown/reader.ts";
import { sidecarsReader } from "./sidecars/reader.ts";
import { sightReader } from "./sight/reader.ts";
import { sitesReader } from "./sites/reader.ts";
import { socketsReader } from "./sockets/reader.ts";
import { spreadReader } from "./spread/reader.ts";
import { subnetsReader } from "./subnets/reader.ts";
import { terminalReader } from "./terminal/reader.ts";
import { trialsReader } from "./trials/reader.ts";
import { upgradeReader } from "./upgrade/reader.ts";
import { versionsReader } from "./versions/reader.ts";
import { volumesReader } from "./volumes/reader.ts";
import { wallsReader } from "./walls/reader.ts";
import { webhooksReader } from "./webhooks/reader.ts";
import { wiringReader } from "./wiring/reader.ts";
import { writersReader } from "./writers/reader.ts";
import { zonesReader } from "./zones/reader.ts";

export const READERS: Readonly<Record<string, object>> = {
  "address-files": addressFilesReader,
  alb: albReader,
  alert: alertReader,
  apps: appsReader,
  audit: auditReader,
  autoscaler: autoscalerReader,
  blocks: blocksReader,
  builds: buildsReader,
  capacity: capacityReader,
  cards: cardsReader,
  components: componentsReader,
  conntrack: conntrackReader,
  copies: copiesReader,
  delivery: deliveryReader,
  duties: dutiesReader,
  encryption: encryptionReader,
  expiry: expiryReader,
  flannel: flannelReader,
  gates: gatesReader,
  gitops: gitopsReader,
  ingress: ingressReader,
  journey: journeyReader,
  lanes: lanesReader,
  latency: latencyReader,
  layers: layersReader,
  lifelines: lifelinesReader,
  limits: limitsReader,
  linked: linkedReader,
  lookups: lookupsReader,
  machine: machineReader,
  memory: memoryReader,
  mtu: mtuReader,
  nlb: nlbReader,
  nodes: nodesReader,
  overload: overloadReader,
  packets: packetsReader,
  paging: pagingReader,
  placement: placementReader,
  plugging: pluggingReader,
  "plugin-calls": pluginCallsReader,
  pool: poolReader,
  prefix: prefixReader,
  privileges: privilegesReader,
  probes: probesReader,
  protection: protectionReader,
  provisioning: provisioningReader,
  pulls: pullsReader,
  quarantine: quarantineReader,
  queries: queriesReader,
  queues: queuesReader,
  quorum: quorumReader,
  raft: raftReader,
  ranges: rangesReader,
  ranking: rankingReader,
  reach: reachReader,
  reconcile: reconcileReader,
  relay: relayReader,
  replicas: replicasReader,
  requests: requestsReader,
  rollout: rolloutReader,
  rooms: roomsReader,
  routes: routesReader,
  scaling: scalingReader,
  schedule: scheduleReader,
  settings: settingsReader,
  shares: sharesReader,
  shop: shopReader,
  shutdown: shutdownReader,
  sidecars: sidecarsReader,
  sight: sightReader,
  sites: sitesReader,
  sockets: socketsReader,
  spread: spreadReader,
  subnets: subnetsReader,
  terminal: terminalReader,
  trials: trialsReader,
  upgrade: upgradeReader,
  versions: versionsReader,
  volumes: volumesReader,
  walls: wallsReader,
  webhooks: webhooksReader,
  wiring: wiringReader,
  writers: writersReader,
  zones: zonesReader,
};
